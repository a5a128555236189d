#pragma once

#include <string>
#include <string_view>

#include "model/cluster.hpp"

namespace pgmahout::settings {

// A role, a database or the server's configuration may set any of these parameters for everybody.
// Our questions need the values given here.

/// For the roles that other programs log in with for us. None is empty: pg_dumpall cannot write an
/// empty list.
[[nodiscard]] model::Parameters role_settings(const model::Cluster& cluster);

/// "NAME=VALUE" as one of libpq's "options", whatever the value holds.
[[nodiscard]] std::string as_option(std::string_view setting);

/// For the sessions that we open as a superuser, in the form of libpq's "options". These win over
/// every setting of a role or database.
[[nodiscard]] std::string session_options(const model::Cluster& cluster);

}  // namespace pgmahout::settings
