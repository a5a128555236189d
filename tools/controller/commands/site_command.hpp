#pragma once

#include "change_dialogue.hpp"

namespace pgmahout::cli {

/// Names the inventory of the other site.
struct OtherSiteOptions {
  std::string inventory;
  std::string vault_password_file;
};

/// Adds `option` for that inventory, and one for its vault.
CLI::Option* add_other_site_options(CLI::App& command, const std::string& option,
                                    OtherSiteOptions& options);

[[nodiscard]] std::expected<std::unique_ptr<Access>, model::Errors> open_other_site(
    const AccessOptions& own, const OtherSiteOptions& other);

/// Two sites, of which `to` shall lead.
struct SitePair {
  Access& from;
  Access& to;
  std::stop_token stop;
  bool may_sort_otherwise = false;
};

[[nodiscard]] model::Proposal propose_switchover_of(const SitePair& sites,
                                                    const PrimaryChange& change);

/// Returns when clients can write at the new site, and the old one follows.
[[nodiscard]] model::Result<model::ChangeResult> switch_sites(const SitePair& sites,
                                                              const ChangeOptions& options);

/// `pgmahout drill site`: there and back, while a client writes.
[[nodiscard]] model::ExitCode drill_sites(const ChangeOptions& options,
                                          const OtherSiteOptions& other,
                                          const PrimaryChange& change,
                                          const std::string& confirmed_name);

}  // namespace pgmahout::cli
