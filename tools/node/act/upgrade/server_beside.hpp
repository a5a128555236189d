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

/// Stops whichever version runs beside, also for the next boot.
[[nodiscard]] Done stop_beside(const Context& beside);

/// What ALTER SYSTEM has set on this node's server, without whom it follows.
[[nodiscard]] std::string own_settings(const Context& context);

/// Refused if that version would not start with these settings. The error quotes no value.
[[nodiscard]] Done check_settings(const Context& beside, const std::string& settings);

/// The fate of files in a data directory that neither PostgreSQL nor pgmahout has made.
enum class OtherFiles : std::uint8_t { go, stay };

/// Removes the data in that directory with their tablespaces. A server on them is ended first.
[[nodiscard]] Done remove_data(const Context& context, const std::string& directory, int major,
                               OtherFiles others = OtherFiles::go);

/// Removes that version's data, and the WAL in its archive.
[[nodiscard]] Done remove_version(const Context& beside, OtherFiles others);

}  // namespace pgmahout::act::upgrade
