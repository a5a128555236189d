#include <array>

#include "model/server_certificate.hpp"
#include "settings/derived.hpp"
#include "settings/scalars.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::array<std::string_view, 3> kTlsModes{"off", "offered", "required"};

void derive_authority(Target& target) {
  auto& tls = target.cluster->tls;
  if (tls.mode == model::TlsMode::off || !tls.authority_key.empty()) return;
  auto authority = model::derived_authority(derived_authority_seed(*target.cluster));
  if (!authority) return;  // a rule then misses it
  tls.authorities = std::move(authority->certificate);
  tls.authority_key = std::move(authority->key);
}

constexpr std::array kTlsRows{
    Setting{.key = "pgmahout_tls",
            .scope = Scope::cluster,
            .type = ChoiceType{kTlsModes,
                               [](Target& t, std::size_t v) {
                                 t.cluster->tls.mode = static_cast<model::TlsMode>(v);
                               }},
            .default_text = "required",
            .doc = "Whether connections are encrypted. required: always, and the nodes verify each "
                   "other. offered: the client chooses."},
    Setting{.key = "pgmahout_tls_ca_key",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->tls.authority_key = std::move(v);
            }},
            .default_text = "",
            .doc = "Private key of the first CA in pgmahout_tls_ca, kept in the vault. site.yml "
                   "signs the servers' certificates with it. It never leaves the controller."},
    Setting{.key = "pgmahout_tls_ca",
            .scope = Scope::cluster,
            .type = TextType{&form::kCertificates,
                             [](Target& t, std::string v) {
                               t.cluster->tls.authorities = std::move(v);
                             }},
            .default_text = "derived from pgmahout_password_key",
            .doc = "Certificates of the trusted CAs, beginning with the CA that signs the nodes' "
                   "certificates. pgmahout init and pgmahout passwords --new make one whose key no "
                   "node can derive.",
            .derive = derive_authority},
    Setting{.key = "pgmahout_tls_client_ca",
            .scope = Scope::cluster,
            .type = TextType{&form::kCertificates,
                             [](Target& t, std::string v) {
                               t.cluster->tls.client_authorities = std::move(v);
                             }},
            .default_text = "",
            .doc = "Certificates of the CAs that sign clients' certificates, for access rules with "
                   "the method cert or the option clientcert. Empty: no client is asked for one."},
    Setting{.key = "pgmahout_tls_names",
            .scope = Scope::cluster,
            .type = TextType{&form::kServerNames,
                             [](Target& t, std::string v) {
                               const std::string names = std::move(v);
                               t.cluster->tls.names = words_between_commas(names);
                             }},
            .default_text = "",
            .doc = "Additional names and addresses for the certificates, by which clients reach "
                   "the cluster, such as db.example.com. The nodes' own and the virtual address "
                   "are always included."},
    Setting{.key = "pgmahout_tls_certificate",
            .scope = Scope::node,
            .type = TextType{&form::kCertificates,
                             [](Target& t, std::string v) {
                               t.node->given_certificate = std::move(v);
                             }},
            .default_text = "",
            .doc = "The node's certificate with its chain, if a CA other than the cluster's own "
                   "has signed it. Typically \"{{ lookup('file', inventory_dir ~ "
                   "'/../certificates/' ~ inventory_hostname ~ '.pem') }}\"."},
    Setting{
        .key = "pgmahout_tls_key",
        .scope = Scope::node,
        .type = SecretType{[](Target& t, model::Secret v) { t.node->given_key = std::move(v); }},
        .default_text = "",
        .doc = "Private key of pgmahout_tls_certificate, without a passphrase."},
};

}  // namespace

std::span<const Setting> tls_rows() { return kTlsRows; }

}  // namespace pgmahout::settings
