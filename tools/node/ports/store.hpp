#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "model/error.hpp"

namespace pgmahout::ports {

/// Small named records that survive a power loss. Every change is durable on return.
class Store {
 public:
  virtual ~Store() = default;

  /// The record, or nothing when there is none.
  [[nodiscard]] virtual model::Result<std::optional<std::string>> read(const std::string& name) = 0;
  /// Replaces the record as a whole: after a crash it is the old or the new one. It takes no
  /// lock, so a record that replace_if() changes is written with exchange().
  [[nodiscard]] virtual model::Result<void> write(const std::string& name,
                                                  std::string_view content) = 0;
  /// Like write(), but returns the previous record. It is atomic: of several concurrent callers
  /// only one sees the original state. An unreadable record counts as empty.
  [[nodiscard]] virtual model::Result<std::optional<std::string>> exchange(
      const std::string& name, std::string_view content) = 0;
  /// Appends a line. After a crash the line may be complete, partial or missing.
  [[nodiscard]] virtual model::Result<void> append(const std::string& name,
                                                   std::string_view line) = 0;
  /// A record that is not there is no error.
  [[nodiscard]] virtual model::Result<void> remove(const std::string& name) = 0;
  /// Atomically replaces the record if it equals `before`. Returns whether it did.
  [[nodiscard]] virtual model::Result<bool> replace_if(const std::string& name,
                                                       std::string_view before,
                                                       std::string_view after) = 0;
  /// Atomically removes the record if it equals `content`. Returns whether it is absent now.
  [[nodiscard]] virtual model::Result<bool> remove_if(const std::string& name,
                                                      std::string_view content) = 0;
};

/// Records as files of one directory, which exists.
class FileStore : public Store {
 public:
  explicit FileStore(std::filesystem::path directory) : directory_(std::move(directory)) {}

  [[nodiscard]] model::Result<std::optional<std::string>> read(const std::string& name) override;
  [[nodiscard]] model::Result<void> write(const std::string& name,
                                          std::string_view content) override;
  [[nodiscard]] model::Result<std::optional<std::string>> exchange(
      const std::string& name, std::string_view content) override;
  [[nodiscard]] model::Result<void> append(const std::string& name, std::string_view line) override;
  [[nodiscard]] model::Result<void> remove(const std::string& name) override;
  [[nodiscard]] model::Result<bool> replace_if(const std::string& name, std::string_view before,
                                               std::string_view after) override;
  [[nodiscard]] model::Result<bool> remove_if(const std::string& name,
                                              std::string_view content) override;

 private:
  std::filesystem::path directory_;
};

}  // namespace pgmahout::ports
