#include "controller/render/cnpg_files.hpp"

#include <fmt/format.h>

#include "controller/render/yaml_text.hpp"
#include "model/byte_text.hpp"
#include "render/quote.hpp"
#include "render/roles.hpp"
#include "render/subject.hpp"
#include "render/template.hpp"
#include "settings/backup_target.hpp"
#include "settings/derived.hpp"

namespace pgmahout::render::cnpg {

namespace {

using Objects = std::vector<Object>;

Object of_cluster(const Subject& subject) { return {{"name", subject.cluster.kubernetes.name}}; }

Objects database_objects(const Subject& subject) {
  Objects objects;
  for (const auto& database : databases_of(subject.cluster)) {
    const auto owner = subject.origin ? database.owner : subject.role_in_pods(database.owner);
    Object spec{{"cluster", of_cluster(subject)},
                {"name", database.name},
                {"owner", owner.empty() ? "postgres" : owner}};
    if (!database.locale.empty()) spec["locale"] = database.locale;
    if (!database.encoding.empty()) spec["encoding"] = database.encoding;
    if (spec.contains("locale") || spec.contains("encoding")) spec["template"] = "template0";
    if (!database.template_name.empty()) spec["template"] = database.template_name;
    for (const auto& extension : subject.cluster.postgresql.extensions)
      if (extension.database == database.name)
        spec["extensions"].push_back({{"name", extension.name}});
    objects.push_back(object_of("Database", subject.name("database", database.name), spec));
  }
  return objects;
}

// The server sees only the Pooler's own connections. After our rules the operator admits all
// addresses.
Objects pooler_objects(const Subject& subject) {
  const auto& cluster = subject.cluster;
  if (!cluster.pooler.wanted) return {};
  Object pgbouncer{{"poolMode", "transaction"},
                   {"parameters",
                    {{"default_pool_size", std::to_string(settings::pooler_pool_size(cluster))},
                     {"max_client_conn", "10000"}}}};
  if (cluster.tls.mode == model::TlsMode::required)
    pgbouncer["parameters"]["client_tls_sslmode"] = "require";
  for (const auto& network : subject.admitted_networks())
    pgbouncer["pg_hba"].push_back("host all all " + network + " md5");
  for (const char* others : {"0.0.0.0/0", "::/0"})
    pgbouncer["pg_hba"].push_back(fmt::format("host all all {} reject", others));
  return {object_of("Pooler", subject.name("pooler"),
                    {{"cluster", of_cluster(subject)},
                     {"instances", 2},
                     {"type", "rw"},
                     {"pgbouncer", pgbouncer}})};
}

// The operator's schedule begins with the second.
std::string cron_of(const model::Schedule& schedule) {
  std::vector<unsigned> days;
  for (unsigned day = 0; day < 7; ++day)
    if (((static_cast<unsigned>(schedule.days) >> day) & 1U) != 0) days.push_back(day);
  return fmt::format("0 {} {} * * {}", schedule.minute % 60, schedule.minute / 60,
                     fmt::join(days, ","));
}

Object store_object(const Subject& subject, const settings::ObjectStore& store) {
  const auto& backup = subject.cluster.backup;
  const auto key = [&](const char* name) {
    return Object{{"name", subject.name("backups")}, {"key", name}};
  };
  Object where{{"destinationPath", fmt::format("s3://{}{}/cnpg", store.bucket, store.folder)},
               {"s3Credentials",
                {{"accessKeyId", key("key")},
                 {"secretAccessKey", key("secret")},
                 {"region", key("region")}}},
               {"wal", {{"compression", "gzip"}}},
               {"data", {{"compression", "gzip"}}}};
  if (!settings::is_amazons(store))
    where["endpointURL"] = "https://" + place(store.host, store.port);
  if (!backup.authorities.empty()) where["endpointCA"] = key("ca.crt");
  auto object = object_of(
      "ObjectStore", subject.name("backups"),
      {{"configuration", where}, {"retentionPolicy", fmt::format("{}d", backup.keep_days)}});
  object["apiVersion"] = "barmancloud.cnpg.io/v1";
  return object;
}

Objects backup_objects(const Subject& subject) {
  const auto& backup = subject.cluster.backup;
  const auto store = settings::parse_object_store(backup.target);
  if (!store) return {};
  Objects objects{store_object(subject, *store)};
  if (const auto& when = backup.full.days == 0 ? backup.difference : backup.full; when.days != 0)
    objects.push_back(object_of("ScheduledBackup", subject.name("backups"),
                                {{"cluster", of_cluster(subject)},
                                 {"schedule", cron_of(when)},
                                 {"immediate", true},
                                 {"method", "plugin"},
                                 {"pluginConfiguration", {{"name", kBackupPlugin}}}}));
  return objects;
}

Object secret_object(const std::string& name, const model::Parameters& values) {
  Object secret{{"apiVersion", "v1"},
                {"kind", "Secret"},
                {"metadata", {{"name", name}, {"labels", {{"cnpg.io/reload", "true"}}}}},
                {"type", values.contains("username") ? "kubernetes.io/basic-auth" : "Opaque"}};
  for (const auto& [key, value] : values)
    if (!value.empty()) secret["data"][key] = model::to_base64(value);
  return secret;
}

Objects secret_objects(const Subject& subject) {
  const auto& cluster = subject.cluster;
  Objects secrets;
  if (cluster.postgresql.superuser_from_network)
    secrets.push_back(secret_object(
        subject.name("postgres"),
        {{"username", "postgres"}, {"password", cluster.postgresql.superuser_password.reveal()}}));
  if (subject.origin)
    secrets.push_back(secret_object(
        subject.name("source"), {{"username", model::kReplicaRole},
                                 {"password", settings::derived_replica_password(cluster).reveal()},
                                 {"ca.crt", cluster.tls.authorities}}));
  for (const auto& user : cluster.postgresql.users) {
    const auto& password = user.password_hash.empty() ? user.password : user.password_hash;
    if (!subject.origin)
      secrets.push_back(secret_object(subject.name("role", user.name),
                                      {{"username", user.name}, {"password", password.reveal()}}));
  }
  if (subject.has_object_store())
    secrets.push_back(
        secret_object(subject.name("backups"), {{"key", cluster.backup.key.reveal()},
                                                {"secret", cluster.backup.secret.reveal()},
                                                {"region", cluster.backup.region},
                                                {"ca.crt", cluster.backup.authorities}}));
  return secrets;
}

model::Result<std::string> promotion_script(const model::Cluster& cluster) {
  const auto replication = quote_sh(cluster.postgresql.replication_user);
  const auto manager = quote_sh(cluster.pgpool.user);
  if (!replication || !manager) return replication ? manager : replication;
  TemplateData data;
  data.set("cluster", cluster.kubernetes.name);
  data.set("replication_role", *replication);
  data.set("manager_role", *manager);
  data.set("node_role", model::kNodeRole);
  data.set("pooler_role", model::kPoolerRole);
  return fill("promote.sh", data);
}

}  // namespace

model::Result<std::map<std::string, std::string>> manifest_files(const Subject& subject,
                                                                 bool with_secrets) {
  const auto cluster = cluster_object(subject);
  if (!cluster) return std::unexpected(cluster.error());
  std::map<std::string, std::string> files;
  Object kustomization{{"apiVersion", "kustomize.config.k8s.io/v1beta1"},
                       {"kind", "Kustomization"}};
  const auto add = [&](const char* name, const Objects& objects) {
    if (objects.empty()) return;
    files[name] = yaml_text(objects);
    kustomization["resources"].push_back(name);
  };
  if (with_secrets) add(kSecretsFile, secret_objects(subject));
  add("cluster.yaml", Objects(1, *cluster));
  add("databases.yaml", database_objects(subject));
  add("poolers.yaml", pooler_objects(subject));
  add("backups.yaml", backup_objects(subject));
  files["kustomization.yaml"] = yaml_text(Objects(1, kustomization));
  if (!subject.origin) return files;
  const auto script = promotion_script(subject.cluster);
  if (!script) return std::unexpected(script.error());
  files["promote.sh"] = *script;
  return files;
}

}  // namespace pgmahout::render::cnpg
