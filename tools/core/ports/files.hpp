#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "model/error.hpp"

namespace pgmahout::ports {

/// The whole content of a file that is at most 16 MiB. Does not wait for a FIFO's writer.
[[nodiscard]] model::Result<std::string> read_file(const std::filesystem::path& path);

/// A file and its intended content.
struct FileContent {
  std::filesystem::path path;
  std::string_view content;
};

/// Writes each file with mode 0600. All are synced under temporary names before the first rename,
/// so that a full disk changes nothing. After a crash each file has either its old or its new
/// content. Temporary files left by a killed process are reused.
[[nodiscard]] model::Result<void> replace_files(const std::vector<FileContent>& files);

/// The same for one file.
[[nodiscard]] model::Result<void> write_file(const std::filesystem::path& path,
                                             std::string_view content);

/// Creates a new file with that mode, less the umask. The content is durable on return; the name
/// needs sync_directory().
[[nodiscard]] model::Result<void> create_file(const std::filesystem::path& path,
                                              std::string_view content, unsigned int mode);

/// Writes into a file that exists, at that offset. Durable on return.
[[nodiscard]] model::Result<void> overwrite(const std::filesystem::path& path, std::uint64_t offset,
                                            std::string_view bytes);

/// Creates the directory and any missing parents, with mode 0700. Durable on return.
[[nodiscard]] model::Result<void> make_directories(const std::filesystem::path& path);

/// Makes the creation, renaming and removal of the directory's entries durable.
[[nodiscard]] model::Result<void> sync_directory(const std::filesystem::path& directory);

/// Replaces `to` with `from`. If `to` is a non-empty directory, the two are swapped atomically
/// where the filesystem supports it; elsewhere `to` is first renamed to `aside`. Returns true if
/// the former content of `to` is now at `from`, false if it is at `aside` or there was none.
/// Durable on return.
[[nodiscard]] model::Result<bool> exchange(const std::filesystem::path& from,
                                           const std::filesystem::path& to,
                                           const std::filesystem::path& aside);

/// Copies to a new file and keeps the modification time. The content is durable on return; the name
/// needs sync_directory().
[[nodiscard]] model::Result<void> copy_file(const std::filesystem::path& from,
                                            const std::filesystem::path& to);

/// Removes a file or directory recursively. A missing path is no error.
[[nodiscard]] model::Result<void> remove_tree(const std::filesystem::path& path);

}  // namespace pgmahout::ports
