#include "controller/render/cnpg_subject.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "settings/backup_target.hpp"

namespace pgmahout::render::cnpg {

// Different texts may have the same letters and digits. Their FNV-1a hash keeps them apart.
std::string Subject::name(const std::string& kind, const std::string& text) const {
  std::string plain;
  std::uint32_t hash = 2166136261U;
  for (const char c : text) {
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) plain += c;
    hash = (hash ^ static_cast<unsigned char>(c)) * 16777619U;
  }
  return name(kind + "-" + (plain == text ? plain : fmt::format("{}-{:08x}", plain, hash)));
}

bool Subject::has_object_store() const {
  return settings::parse_object_store(cluster.backup.target).has_value();
}

bool Subject::lists_user(const std::string& role) const {
  return std::ranges::count(cluster.postgresql.users, role, &model::DatabaseUser::name) > 0;
}

Object object_of(const std::string& kind, const std::string& name, Object spec) {
  return {{"apiVersion", "postgresql.cnpg.io/v1"},
          {"kind", kind},
          {"metadata", {{"name", name}}},
          {"spec", std::move(spec)}};
}

}  // namespace pgmahout::render::cnpg
