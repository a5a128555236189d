#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/ports/store.hpp"

namespace pgmahout::simulate {

/// /var/lib/pgmahout of one host: the files that the product's own store writes. Only data synced
/// by fsync(2) survive a power loss.
class Disk {
 public:
  explicit Disk(int host);
  ~Disk();
  Disk(const Disk&) = delete;
  Disk& operator=(const Disk&) = delete;

  [[nodiscard]] ports::Store& store() { return store_; }
  /// The state that processes see, synced or not.
  [[nodiscard]] std::optional<std::string> read(const std::string& name) const;
  /// The store has changed that record.
  void changed(const std::string& name);
  /// The disk has done what it was asked to.
  void settle();
  /// The store has reported the record as durable.
  void promise(const std::string& name) { promised_[name] = read(name); }
  /// Discards unsynced data. Returns the lost records that had been reported as durable.
  [[nodiscard]] std::vector<std::string> lose_power();

  /// A snapshot brings that content back, or no record.
  void put_back(const std::string& name, const std::optional<std::string>& content);
  /// A process syncs a file or a directory.
  static void synced(int file);

 private:
  using Inode = std::uint64_t;

  void list();
  void put(const std::string& name, const std::string& content);

  std::filesystem::path directory_;
  ports::FileStore store_;
  std::map<std::string, std::string> seen_;
  std::map<std::string, Inode> listed_;  ///< the names that a sync of the directory has put there
  std::map<std::string, std::string> durable_;
  std::map<std::string, std::optional<std::string>> promised_;
};

}  // namespace pgmahout::simulate
