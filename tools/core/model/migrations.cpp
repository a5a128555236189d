#include "model/migrations.hpp"

#include "model/json.hpp"
#include "model/pause_record.hpp"

namespace pgmahout::model {

namespace {

const char* owner_by_reason(const std::string& reason) {
  if (reason == "the primary restarts in place") return kByRestart;
  if (reason.starts_with("the cluster goes back to ")) return kByRestore;
  if (reason == "PostgreSQL changes its major version") return kByUpgrade;
  if (reason == "the cluster moves to Kubernetes") return kByMove;
  if (reason == "site.yml restarts the primary for its new parameters") return kBySite;
  return kByPerson;
}

}  // namespace

nlohmann::json migrated_description(nlohmann::json stored) {
  // From 0.1.0.
  if (!stored.contains("restart"))
    stored["restart"] = stored.at("restart_first").get<bool>() ? "first" : "never";
  stored.emplace("tls", "off");
  // From 0.2.0. Its pgpool.conf moves the virtual IP until site.yml runs, also after `update`.
  stored.emplace("stack", stored.contains("patroni") ? "patroni" : "pgpool");
  if (const bool has_pgpool = stored["stack"] == "pgpool"; stored.contains("proxy"))
    stored.emplace("entrance", nlohmann::json{{"address", ""},
                                              {"hook", ""},
                                              {"follows_primary", !has_pgpool},
                                              {"left_to_pgpool", has_pgpool}});
  return stored;
}

// From 0.3.0.
nlohmann::json migrated_pause(nlohmann::json stored) {
  stored.emplace("owner", owner_by_reason(field<std::string>(stored, "reason", "")));
  return stored;
}

}  // namespace pgmahout::model
