#pragma once

#include <map>

#include "controller/render/cnpg_subject.hpp"

namespace pgmahout::render::cnpg {

/// The only file with secrets.
inline constexpr const char* kSecretsFile = "secrets.yaml";

/// The files of a directory for `kubectl apply -k`, by name. Errors: those of cluster_object().
[[nodiscard]] model::Result<std::map<std::string, std::string>> manifest_files(
    const Subject& subject, bool with_secrets);

}  // namespace pgmahout::render::cnpg
