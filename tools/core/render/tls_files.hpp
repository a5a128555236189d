#pragma once

#include "model/server_certificate.hpp"
#include "render/parameters.hpp"
#include "render/subject.hpp"

namespace pgmahout::render {

/// Whether PostgreSQL uses our certificate. The user's own TLS settings take precedence.
[[nodiscard]] bool postgresql_has_our_certificate(const model::Cluster& cluster);
/// The same for Pgpool-II.
[[nodiscard]] bool pgpool_has_our_certificate(const model::Cluster& cluster);

/// PostgreSQL's certificate and key file.
[[nodiscard]] RenderedFile postgresql_certificate(const model::Layout& layout,
                                                  const model::CertificateAndKey& server);
/// The same for Pgpool-II.
[[nodiscard]] RenderedFile pgpool_certificate(const model::Layout& layout,
                                              const model::CertificateAndKey& server);

/// The TLS section of postgresql.conf; empty if TLS is off or the user configures it.
[[nodiscard]] Section postgresql_tls(const Subject& subject);
/// The same in pgpool.conf.
[[nodiscard]] Section pgpool_tls(const Subject& subject);

}  // namespace pgmahout::render
