#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/act/upgrade/both_versions.hpp"

// The servers that an upgrade runs beside the serving one. `beside` is BothVersions::beside().
namespace pgmahout::act::upgrade {

/// The options of `postgres` for a server that only the nodes can reach, and that archives nothing.
/// It writes the files that they name.
[[nodiscard]] model::Result<std::vector<std::string>> closed_options(const Context& beside);

/// Writes the passfile for the port beside.
[[nodiscard]] Done write_passfile(const Context& serving, const Context& beside);

/// Makes the stopped data start as `primary` itself, or as its standby at the context's port.
[[nodiscard]] Done set_role(const Context& context, const model::Node& primary);

/// Starts it in that role, now and at every boot. A running one is left alone.
[[nodiscard]] Done start_beside(const Context& beside, const model::Node& primary);

/// Starts the stopped data as they are, now and at every boot, with these further parameters.
[[nodiscard]] Done run_beside(const Context& beside, const model::Parameters& more);

/// The directory with its log of the last week.
[[nodiscard]] std::string logs_beside(const Context& context);

/// For a server that lives no longer than the command.
[[nodiscard]] Done pg_ctl(const Context& version, const std::string& data,
                          const std::vector<std::string>& words);

/// Stops whichever version runs beside, also for the next boot.
[[nodiscard]] Done stop_beside(const Context& beside);

/// What ALTER SYSTEM has set on this node's server, without whom it follows.
[[nodiscard]] std::string own_settings(const Context& context);

/// Refused if that version would not start with these settings. The error quotes no value.
[[nodiscard]] Done check_settings(const Context& beside, const std::string& settings);

/// The fate of files in a data directory that neither PostgreSQL nor pgmahout has made.
enum class OtherFiles : std::uint8_t { go, stay };

/// Removes the links alone, and nothing of what they lead to.
[[nodiscard]] Done remove_links_to_tablespaces(const std::string& data_directory);

/// Removes the data in that directory with their tablespaces. A server on them is ended first.
[[nodiscard]] Done remove_data(const Context& context, const std::string& directory, int major,
                               OtherFiles others = OtherFiles::go);

/// Removes that version's data, and the WAL in its archive.
[[nodiscard]] Done remove_version(const Context& beside, OtherFiles others);

}  // namespace pgmahout::act::upgrade
