#pragma once

#include <filesystem>
#include <string_view>

#include "model/error.hpp"
#include "ports/file_descriptor.hpp"

namespace pgmahout::act {

/// The numbered log of one run, readable by its owner only. The newest ten are kept.
class RunLog {
 public:
  /// Creates the next log in that directory, and the directory if needed.
  [[nodiscard]] static model::Result<RunLog> make(const std::filesystem::path& folder);

  /// Appends a line. Ignores write errors (a full disk), because the run matters more than its log.
  void add(std::string_view line);
  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

 private:
  RunLog(std::filesystem::path path, ports::FileDescriptor file)
      : path_(std::move(path)), file_(std::move(file)) {}

  std::filesystem::path path_;
  ports::FileDescriptor file_;
};

}  // namespace pgmahout::act
