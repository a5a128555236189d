#pragma once

#include <filesystem>
#include <span>
#include <string>
#include <vector>

#include "model/error.hpp"
#include "model/secret.hpp"
#include "ports/shell.hpp"

namespace pgmahout::act {

struct BundleFile {
  std::string path;  ///< relative; a path that leads out of the bundle is left out
  std::string content;
};

/// Packs the files into a new archive (.tar.gz, mode 0600), with `secrets` removed in any spelling.
/// The archive appears complete or not at all. Errors: refused if the path exists; failed.
[[nodiscard]] model::Result<void> write_bundle(ports::Shell& shell,
                                               const std::filesystem::path& archive,
                                               const std::vector<BundleFile>& files,
                                               std::span<const model::Secret> secrets,
                                               const ports::Deadline& deadline);

}  // namespace pgmahout::act
