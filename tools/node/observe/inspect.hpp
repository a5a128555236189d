#pragma once

#include "node/ports/login.hpp"
#include "observe/inspect_request.hpp"
#include "ports/shell.hpp"
#include "ports/sql.hpp"

namespace pgmahout::observe {

/// The ports that an inspection needs. Two threads use them at once.
struct InspectPorts {
  ports::Shell& shell;
  ports::Sql& sql;
  ports::Login& login;
};

/// Collects all parts but the report, and changes nothing. Runs on the node as the OS user
/// postgres. It never fails: a part that cannot be collected holds its error.
[[nodiscard]] model::NodeInspection inspect(const InspectRequest& request,
                                            const InspectPorts& ports,
                                            const ports::Deadline& deadline);

}  // namespace pgmahout::observe
