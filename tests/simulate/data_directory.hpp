#pragma once

#include <filesystem>
#include <string>

namespace pgmahout::simulate {

/// A real directory that looks like a cluster's, for code that bypasses the ports. One directory
/// serves all servers of all days.
class DataDirectory {
 public:
  DataDirectory();
  ~DataDirectory();
  DataDirectory(const DataDirectory&) = delete;
  DataDirectory& operator=(const DataDirectory&) = delete;

  [[nodiscard]] static const std::string& path() { return path_; }

 private:
  static std::string path_;
};

}  // namespace pgmahout::simulate
