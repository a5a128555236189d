#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "render/manifest.hpp"

namespace pgmahout::act {

/// A file below the output directory. All are written with mode 0600 in directories of mode 0700.
struct OutputFile {
  std::filesystem::path path;  ///< relative
  std::string content;
  bool secret = false;  ///< a diff reports a change without showing the content
};

/// What --out writes: HOST/<destination> for every file of every host, HOST/manifest.json and
/// cluster.json. Error invalid: a host name is not a valid directory name.
[[nodiscard]] model::Result<std::vector<OutputFile>> output_files(
    const model::Cluster& cluster, const std::vector<render::RenderedHost>& hosts);

/// Updates the directory, each file atomically (temporary file, fsync, rename, fsync of the
/// directory). Unchanged files are not touched. Returns the relative paths written. Errors: failed;
/// refused if another process is writing there.
[[nodiscard]] model::Result<std::vector<std::filesystem::path>> write_output(
    const std::filesystem::path& directory, const std::vector<OutputFile>& files);

/// The unified diff between the directory and the files; empty when nothing differs. Nothing is
/// written. Error failed: an existing file cannot be read.
[[nodiscard]] model::Result<std::string> diff_output(const std::filesystem::path& directory,
                                                     const std::vector<OutputFile>& files);

}  // namespace pgmahout::act
