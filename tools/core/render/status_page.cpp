#include "render/status_page.hpp"

#include <crypt.h>

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>

#include "model/server_certificate.hpp"
#include "settings/derived.hpp"

namespace pgmahout::render {

model::Result<std::string> page_certificate(const model::Cluster& cluster,
                                            const std::string& address) {
  const auto node = std::ranges::find(cluster.nodes, address, &model::Node::address);
  const bool is_node = node != cluster.nodes.end();
  if (is_node && !node->given_certificate.empty())
    return node->given_certificate + "\n" + node->given_key.reveal();
  const auto names =
      is_node ? model::server_names(cluster, *node) : model::ServerNames{.names = {address}};
  // No key is signed twice.
  std::string purpose = cluster.tls.authorities;
  for (const auto& name : names.names) purpose += " " + name;
  const model::CertificateAndKey authority{cluster.tls.authorities, cluster.tls.authority_key};
  const auto made =
      model::derived_certificate(authority.key.empty() ? nullptr : &authority,
                                 settings::derived_page_seed(cluster, purpose), names);
  if (!made) return std::unexpected(made.error());
  return made->certificate + made->key.reveal();
}

// The password is random, so the lowest cost of bcrypt does.
model::Result<std::string> page_access(const model::Cluster& cluster,
                                       const std::string& certificate_file) {
  const auto work = std::make_unique<crypt_data>();
  const std::string salt = "$2b$04$" + settings::derived_page_seed(cluster, "salt").reveal();
  const char* hash =
      crypt_r(settings::derived_page_password(cluster).reveal().c_str(), salt.c_str(), work.get());
  if (hash == nullptr || *hash != '$')
    return std::unexpected(model::Error{.what = "libcrypt has no bcrypt"});
  return nlohmann::json{{"tls_server_config",
                         {{"cert_file", certificate_file}, {"key_file", certificate_file}}},
                        {"basic_auth_users", {{kPageUser, hash}}}}
             .dump(2) +
         "\n";
}

}  // namespace pgmahout::render
