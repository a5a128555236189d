#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"
#include "model/secret.hpp"

namespace pgmahout::model {

/// A certificate and its key, both as PEM.
struct CertificateAndKey {
  std::string certificate;
  Secret key;
};

/// The host names and addresses by which clients reach a server.
struct ServerNames {
  std::vector<std::string> names;
  /// libpq before 15 looks for addresses only among the DNS names.
  bool addresses_are_names = false;
};

/// The names by which clients and other nodes reach that node's servers. They include the virtual
/// IP, which any node may hold.
[[nodiscard]] ServerNames server_names(const Cluster& cluster, const Node& node);

/// A new certificate authority (CA) for one cluster's servers. Times are seconds since 1970.
/// Errors: failed.
[[nodiscard]] Result<CertificateAndKey> new_authority(const std::string& cluster_name,
                                                      std::int64_t now);

/// A new server certificate, signed by that CA, or self-signed if `authority` is null.
/// Errors: invalid (the CA's key does not match its certificate), failed.
[[nodiscard]] Result<CertificateAndKey> new_certificate(const CertificateAndKey* authority,
                                                        const ServerNames& server,
                                                        std::int64_t now);

/// A CA derived from a 32-byte seed. The same seed gives the same bytes, so the CA can be rendered
/// and need not be stored. Errors: failed.
[[nodiscard]] Result<CertificateAndKey> seeded_authority(const Secret& seed);

/// The same with a key of P-256, which every driver accepts.
[[nodiscard]] Result<CertificateAndKey> derived_authority(const Secret& seed);

/// A server's certificate in that way; self-signed if `authority` is null.
[[nodiscard]] Result<CertificateAndKey> derived_certificate(const CertificateAndKey* authority,
                                                            const Secret& seed,
                                                            const ServerNames& names);

/// A certificate for both server and client use, derived from a seed in the same way.
[[nodiscard]] Result<CertificateAndKey> seeded_member(const CertificateAndKey& authority,
                                                      const Secret& seed, const ServerNames& names);

/// Whether one of these CAs signed the certificate, directly or through its attached chain.
[[nodiscard]] bool is_signed_by(const std::string& certificate, const std::string& authorities);

/// The first certificate of the text alone.
[[nodiscard]] std::string first_of(const std::string& certificates);

/// Whether the key belongs to the certificate.
[[nodiscard]] bool fits(const std::string& certificate, const Secret& key);

/// Those of the names that the certificate does not cover.
[[nodiscard]] std::vector<std::string> names_missing(const std::string& certificate,
                                                     const std::vector<std::string>& names);

/// How long a certificate is valid.
struct Validity {
  std::int64_t from = 0;
  std::int64_t until = 0;
};

/// Errors: invalid, this is no certificate.
[[nodiscard]] Result<Validity> validity_of(const std::string& certificate);

}  // namespace pgmahout::model
