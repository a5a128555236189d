#pragma once

#include "render/subject.hpp"

namespace pgmahout::render {

/// postgresql.conf and pg_hba.conf of that node's server once pgmahout is removed. It keeps its
/// tuning, its certificate, the user's parameters and the clients' rules. The files of the TLS
/// directory are expected in /etc/ssl/postgresql.
[[nodiscard]] Files plain_server(const model::Cluster& cluster, const model::Node& node);

}  // namespace pgmahout::render
