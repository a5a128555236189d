#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "controller/model/new_inventory.hpp"
#include "model/error.hpp"

namespace pgmahout::inventory {

/// The answer for a cluster without a virtual IP.
inline constexpr const char* kNoVip = "none";

/// The user's input for a new inventory, from options or prompts; empty: not given.
struct InitInput {
  std::string cluster_name;
  std::string nodes;    ///< NAME=ADDRESS,...
  std::string witness;  ///< the name of one of the nodes
  std::string vip;      ///< or kNoVip
  std::string entry_address;
  std::string entry_hook;
  std::string network;
  std::string postgresql_version;
  std::string profile;
  std::string synchronous;
  std::string stack;
  std::string ssh_user;
  std::string system;    ///< of the nodes, as model/platforms.hpp names it
  bool pgdg = false;     ///< the PostgreSQL project's packages are wanted
  bool proxmox = false;  ///< the machines are to be made
  std::string proxmox_url;
  std::string proxmox_fingerprint;
  std::string proxmox_storage;
  std::string proxmox_bridge;
  std::string proxmox_vlan;
  std::string proxmox_gateway;
  std::string proxmox_name_server;
  std::string proxmox_source;  ///< the URL of an image, or the ID of a template
};

/// One value that a new inventory needs.
struct Question {
  std::string_view option;   ///< of the command line
  std::string_view key;      ///< the setting that it becomes
  std::string_view text;     ///< the prompt; empty: not asked, the suggestion is used
  std::string_view example;  ///< of an answer
  std::string InitInput::* answer;
  /// The default answer; null: there is none and the user must answer.
  std::string (*suggestion)(const InitInput& input);
  /// Why the answer is invalid, in one line; empty: it is valid. Uses no later answers.
  std::string (*objection)(const InitInput& input);
};

/// The questions for this input, in the order in which they are asked.
[[nodiscard]] std::vector<Question> questions(const InitInput& input = {});

/// The settings table's first complaint about the value; empty if it is valid.
[[nodiscard]] std::string objection_of_table(std::string_view key, const std::string& text);
[[nodiscard]] std::string default_of_table(std::string_view key);

/// Parses "NAME=ADDRESS,NAME=ADDRESS". The error is a message for the user.
[[nodiscard]] std::expected<std::vector<model::NewNode>, std::string> parse_nodes(
    const std::string& text);

/// Whether --witness names a node. Every question must have a valid answer.
[[nodiscard]] model::Result<void> check_witness(const InitInput& input);

/// Converts the answers. Every question must have a valid answer.
[[nodiscard]] model::NewInventory new_inventory(const InitInput& input);

/// The error with setting names replaced by option names. The position is dropped, because the file
/// has been removed.
[[nodiscard]] model::Error with_option_names(model::Error error);

}  // namespace pgmahout::inventory
