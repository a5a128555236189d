#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"
#include "model/secret.hpp"

namespace pgmahout::model {

/// A certificate and its key, both as PEM.
struct Certified {
  std::string certificate;
  Secret key;
};

/// What clients may call a server, each an address or a name.
struct ServerNames {
  std::vector<std::string> names;
  /// libpq before 15 looks for addresses among the names only.
  bool addresses_are_names = false;
};

/// What clients and the other nodes call the servers of that node: any of them may hold the virtual
/// address.
[[nodiscard]] ServerNames server_names(const Cluster& cluster, const Node& node);

/// A new authority that signs the servers of one cluster. Times are in seconds since 1970.
/// Errors: failed.
[[nodiscard]] Result<Certified> new_authority(const std::string& cluster_name, std::int64_t now);

/// A new certificate for a server, signed by that authority; by itself, where there is none.
/// Errors: invalid, the authority's key does not fit its certificate; failed.
[[nodiscard]] Result<Certified> new_certificate(const Certified* authority,
                                                const ServerNames& server, std::int64_t now);

/// An authority that is the same, byte for byte, for the same seed of 32 bytes: so it can be
/// rendered, and nothing has to be stored. Errors: failed.
[[nodiscard]] Result<Certified> seeded_authority(const Secret& seed);

/// The same of a certificate that serves as a server's and as a client's.
[[nodiscard]] Result<Certified> seeded_member(const Certified& authority, const Secret& seed,
                                              const ServerNames& names);

/// Whether one of these authorities has signed the certificate, or a chain that it brings along.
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
