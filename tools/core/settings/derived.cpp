#include "settings/derived.hpp"

#include <fmt/format.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <string>
#include <string_view>

namespace pgmahout::settings {

namespace {

// The user's value of the parameter, or `otherwise`.
std::int64_t number_of(const model::Pgpool& pgpool, const std::string& name,
                       std::int64_t otherwise) {
  const auto found = pgpool.settings.find(name);
  if (found == pgpool.settings.end()) return otherwise;
  std::int64_t number = otherwise;
  std::from_chars(found->second.data(), found->second.data() + found->second.size(), number);
  return number;
}

// Keeps max_connections, which needs a restart, constant for three to five nodes.
constexpr std::size_t kRoomForNodes = 5;

std::int64_t pools(const model::Cluster& cluster, std::size_t nodes) {
  return static_cast<std::int64_t>(nodes) * cluster.pgpool.num_init_children *
         cluster.pgpool.max_pool;
}

// A different secret for each purpose; none of them reveals the key.
model::Secret derived_secret(const model::Cluster& cluster, std::string_view purpose) {
  constexpr std::size_t kDigits = 32;
  const std::string& key = cluster.pgpool.password_key.reveal();
  std::array<unsigned char, EVP_MAX_MD_SIZE> code{};
  unsigned int length = 0;
  if (HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()),
           reinterpret_cast<const unsigned char*>(purpose.data()), purpose.size(), code.data(),
           &length) == nullptr)
    return {};  // an empty one is refused
  std::string text;
  for (std::size_t at = 0; text.size() < kDigits; ++at) text += fmt::format("{:02x}", code.at(at));
  return model::Secret(text);
}

}  // namespace

std::int64_t pool_size(const model::Cluster& cluster) {
  return number_of(cluster.pgpool, "num_init_children", cluster.pgpool.num_init_children);
}

std::int64_t reserved_sessions(const model::Cluster& cluster) {
  return number_of(cluster.pgpool, "reserved_connections", 0);
}

std::int64_t pool_connections(const model::Cluster& cluster) {
  return pools(cluster, cluster.nodes.size());
}

int derived_max_connections(const model::Cluster& cluster) {
  constexpr std::int64_t kSpare = 20;
  constexpr std::int64_t kStep = 50;
  constexpr std::int64_t kLeast = 100;
  // The most that PostgreSQL accepts.
  constexpr std::int64_t kMost = 262143;
  const std::int64_t needed =
      pools(cluster, std::max(cluster.nodes.size(), kRoomForNodes)) + kSpare;
  const std::int64_t rounded = (needed + kStep - 1) / kStep * kStep;
  return static_cast<int>(std::clamp(rounded, kLeast, kMost));
}

model::Secret derived_pcp_password(const model::Cluster& cluster) {
  return derived_secret(cluster, "pgmahout: the password of the PCP user");
}

model::Secret derived_backup_passphrase(const model::Cluster& cluster) {
  return derived_secret(cluster, "pgmahout: the passphrase of the backups");
}

model::Secret derived_member_seed(const model::Cluster& cluster, const model::Node* node) {
  return derived_secret(
      cluster, node == nullptr ? "pgmahout: the members' authority"
                               : "pgmahout: the member " + node->name + " at " + node->address);
}

}  // namespace pgmahout::settings
