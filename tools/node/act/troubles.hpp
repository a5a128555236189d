#pragma once

#include <string>
#include <vector>

#include "model/node_report.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

// The services tell `pgmahout status` what they could not do. The notes lie beside the server's
// socket: a full or hanging disk cannot stop them, SQL can read them, and a reboot removes them.

/// Replaces the note on that topic. It keeps the time of the first one.
void note_trouble(const Context& context, const std::string& topic, const model::Error& error);

void end_trouble(const Context& context, const std::string& topic);

/// All its texts are empty if there is none.
[[nodiscard]] model::Trouble read_trouble(const Context& context, const std::string& topic);

/// Empty: there is none.
[[nodiscard]] std::string trouble_since(const Context& context, const std::string& topic);

/// Leaves out the notes about what this node no longer does.
[[nodiscard]] std::vector<model::Trouble> noted_troubles(const Context& context);

/// The note's path on every node. The file is empty or missing while there is no trouble.
[[nodiscard]] std::string trouble_path(const Context& context, const std::string& topic);

}  // namespace pgmahout::act
