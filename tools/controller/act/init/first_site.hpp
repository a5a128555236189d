#pragma once

#include <filesystem>

#include "controller/act/init/make_inventory.hpp"

// The inventory that a new second site follows.
namespace pgmahout::act {

struct FirstSite {
  std::filesystem::path directory;
  model::Cluster cluster;
  VaultKey key;
  SharedWithFirstSite shared;
};

/// Errors: invalid; refused if it has another site already, or is not laid out as init does it.
[[nodiscard]] std::expected<FirstSite, model::Errors> read_first_site(
    const std::filesystem::path& directory,
    const std::optional<std::filesystem::path>& password_file);

[[nodiscard]] model::OtherSite as_followed(const FirstSite& first);

/// Adds the setting that admits the second site. Returns a sentence for the user.
[[nodiscard]] model::Result<std::string> tell_first_site(const FirstSite& first,
                                                         const model::NewInventory& second);

}  // namespace pgmahout::act
