#include "controller/render/cnpg_subject.hpp"

#include <algorithm>

#include "controller/model/safe_text.hpp"
#include "model/lower_case.hpp"
#include "render/pg_hba.hpp"
#include "render/subject.hpp"
#include "settings/backup_target.hpp"

namespace pgmahout::render::cnpg {

// Different texts may have the same letters and digits. Their hash keeps them apart.
std::string Subject::name(const std::string& kind, const std::string& text) const {
  std::string plain;
  for (const char c : text)
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) plain += c;
  return name(kind + "-" + (plain == text ? plain : plain + "-" + model::short_hash(text)));
}

bool Subject::has_object_store() const {
  return settings::parse_object_store(cluster.backup.target).has_value();
}

std::vector<std::string> Subject::admitted_networks() const {
  std::vector<std::string> all;
  for (const auto& networks : {cluster.kubernetes.networks, client_networks(cluster)})
    for (const auto& each : networks) all.push_back(each.contains('/') ? each : host_network(each));
  return all;
}

std::string Subject::role_in_pods(const std::string& role) const {
  if (role == cluster.postgresql.superuser) return "postgres";
  const bool is_listed =
      std::ranges::contains(cluster.postgresql.users, role, &model::DatabaseUser::name);
  return is_listed || role.starts_with("pg_") ? role : "";
}

bool is_of_slot_library(const std::string& parameter) {
  return model::lower_case(parameter).starts_with(std::string(kSlotLibrary) + ".");
}

Object object_of(const std::string& kind, const std::string& name, Object spec) {
  return {{"apiVersion", "postgresql.cnpg.io/v1"},
          {"kind", kind},
          {"metadata", {{"name", name}}},
          {"spec", std::move(spec)}};
}

}  // namespace pgmahout::render::cnpg
