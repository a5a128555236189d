#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace pgmahout::observe {

/// The first few entries below the data directory that this user cannot read and write. One of them
/// fails pg_rewind, pg_basebackup and every backup.
[[nodiscard]] std::vector<std::string> stray_files(const std::filesystem::path& data_directory);

}  // namespace pgmahout::observe
