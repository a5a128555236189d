#include <algorithm>
#include <iterator>

#include "model/repositories.hpp"
#include "render/parameters.hpp"
#include "render/quote.hpp"
#include "render/subject.hpp"
#include "render/template.hpp"
#include "settings/backup_target.hpp"

namespace pgmahout::render {

namespace {

constexpr const char* kLoginToHost = "/ssh_to_backups";
constexpr const char* kLoginToNode = "/ssh_to_primary";

std::string store_authorities_file(const Subject& subject) {
  return subject.layout.etc + "/backup-ca" + subject.cluster.backup.suffix() + ".crt";
}

// Options for every kind of repository.
std::vector<Parameter> usual_options(const model::Backup& backup) {
  return {{"repo1-cipher-type", "aes-256-cbc"},
          {"repo1-retention-full-type", "time"},
          {"repo1-retention-full", std::to_string(backup.keep_days)},
          {"process-max", std::to_string(backup.processes)},
          {"compress-type", "zst"},
          // Most database files are small, and each would otherwise need its own request.
          {"repo1-bundle", "y"},
          {"start-fast", "y"},
          // pgBackRest waits twice this long for a repository that does not answer.
          {"io-timeout", "15"},
          {"log-level-file", "off"},
          // Newer versions would mix errors into their standard output.
          {"log-level-stderr", "warn"}};
}

std::vector<Parameter> place_options(const Subject& subject) {
  const auto& backup = subject.cluster.backup;
  if (const auto* keeper = subject.cluster.repository_node()) {
    const Parameter path{"repo1-path", settings::repository_on_node(subject.cluster)};
    if (keeper->name == subject.node.name) return {path};
    return {{"repo1-host", keeper->address},
            {"repo1-host-port", std::to_string(keeper->ssh_port)},
            {"repo1-host-user", "postgres"},
            path,
            {"cmd-ssh", subject.layout.etc + kLoginToNode}};
  }
  if (const auto host = settings::parse_backup_host(backup.target))
    return {{"repo1-host", host->host},
            {"repo1-host-port", std::to_string(host->port)},
            {"repo1-host-user", settings::BackupHost::kUser},
            {"repo1-path", host->directory + "/" + subject.cluster.name},
            {"cmd-ssh", subject.layout.etc + kLoginToHost}};
  const auto store = settings::parse_object_store(backup.target);
  if (!store) return {{"repo1-path", backup.target + "/" + subject.cluster.name}};
  std::vector<Parameter> options{
      {"repo1-type", "s3"},
      {"repo1-path", store->folder + "/" + subject.cluster.name},
      {"repo1-s3-endpoint", store->host},
      {"repo1-storage-port", std::to_string(store->port)},
      {"repo1-s3-bucket", store->bucket},
      {"repo1-s3-region", backup.region},
      {"repo1-s3-uri-style", settings::is_amazons(*store) ? "host" : "path"},
      {"repo1-s3-key", backup.key.reveal()},
      {"repo1-s3-key-secret", backup.secret.reveal()}};
  if (!backup.authorities.empty())
    options.push_back({"repo1-storage-ca-file", store_authorities_file(subject)});
  return options;
}

model::Result<std::string> options_text(std::vector<Parameter> options,
                                        const model::Backup& backup) {
  std::ranges::move(usual_options(backup), std::back_inserter(options));
  TemplateData rows(TemplateData::type::list);
  for (const auto& option : options) {
    const auto value = quote_pgbackrest(option.value);
    if (!value) return std::unexpected(value.error());
    TemplateData row;
    row.set("name", option.name);
    row.set("value", *value);
    rows.push_back(row);
  }
  TemplateData data;
  data.set("options", rows);
  return fill("pgbackrest.conf", data);
}

Files options_file(const Subject& subject) {
  auto options = place_options(subject);
  options.push_back({"repo1-cipher-pass", subject.cluster.backup.passphrase.reveal()});
  options.push_back({"lock-path", model::backup_locks(subject.layout, subject.cluster.backup)});
  const auto text = options_text(std::move(options), subject.cluster.backup);
  if (!text) return std::unexpected(text.error());
  return std::vector{
      RenderedFile{.stage = Stage::backup,
                   .destination = model::backup_options(subject.layout, subject.cluster.backup),
                   .group = "postgres",
                   .mode = "0640",
                   .content = *text,
                   .secret = true,
                   .on_change = OnChange::prepare_backups}};
}

// Quotes each value as one shell word.
model::Result<TemplateData> words_of(const std::vector<Parameter>& values) {
  TemplateData data;
  for (const auto& each : values) {
    const auto word = quote_sh(each.value);
    if (!word) return std::unexpected(word.error());
    data.set(each.name, *word);
  }
  return data;
}

RenderedFile script(const std::string& destination, const char* name, const TemplateData& data) {
  return {.stage = Stage::backup,
          .destination = destination,
          .mode = "0755",
          .content = fill(name, data),
          .validate = "bash -n %s"};
}

Files login(const Subject& subject) {
  const auto& layout = subject.layout;
  const bool to_host = settings::backup_host_of(subject.cluster).has_value();
  const auto words =
      words_of({{"key", layout.postgres_home + "/.ssh/id_ed25519_pgmahout"},
                {"known_hosts", to_host ? layout.etc + "/backup_host_keys"
                                        : layout.postgres_home + "/.ssh/known_hosts"}});
  if (!words) return std::unexpected(words.error());
  return std::vector{
      script(layout.etc + (to_host ? kLoginToHost : kLoginToNode), "backup_login", *words)};
}

model::Result<TemplateData> words_of_host(const Subject& subject, const std::string& etc) {
  const auto& postgresql = subject.cluster.postgresql;
  auto words =
      words_of({{"etc", etc},
                {"key", etc + "/id_ed25519"},
                {"known_hosts", etc + "/known_hosts"},
                {"data", postgresql.data_directory},
                {"port", std::to_string(postgresql.port)},
                {"socket", subject.layout.postgresql_socket},
                {"superuser", model::kNodeRole},
                {"options", model::backup_options(subject.layout, subject.cluster.backup)}});
  if (!words) return words;
  words->set("is_second", subject.cluster.backup.is_second);
  TemplateData nodes(TemplateData::type::list);
  for (const auto& node : subject.cluster.servers()) {
    auto row = words_of({{"name", node.name},
                         {"address", node.address},
                         {"ssh_port", std::to_string(node.ssh_port)}});
    if (!row) return row;
    nodes.push_back(*row);
  }
  words->set("nodes", nodes);
  return words;
}

Files units(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  const auto archive = quote_systemd_value(cluster.postgresql.archive_directory);
  const bool is_directory = cluster.backup.target.starts_with('/');
  const auto target = quote_systemd_value(is_directory ? cluster.backup.target : layout.state);
  const auto& given = cluster.backup.test_directory;
  const auto place = quote_systemd_value(given.empty() ? cluster.postgresql.data_directory : given);
  for (const auto* word : {&archive, &target, &place})
    if (!*word) return std::unexpected(word->error());
  const std::string backups = layout.backup_service + cluster.backup.suffix();
  std::vector<RenderedFile> files;
  for (const auto& [unit, template_name] :
       {std::pair(layout.archive_service + cluster.backup.suffix() + ".service", "archive.service"),
        std::pair(backups + ".service", "backup.service"),
        std::pair(backups + "-test.service", "backup_test.service"),
        std::pair(backups + ".timer", "backup.timer")}) {
    TemplateData data;
    data.set("program", layout.libexec +
                            (cluster.backup.is_second ? "/backup --repository second" : "/backup"));
    data.set("mounts", *archive + " " + *target);
    data.set("place", *place);
    data.set("is_paced", cluster.backup.test_mb_per_second > 0);
    data.set("rate", std::to_string(cluster.backup.test_mb_per_second));
    data.set("name", unit.substr(0, unit.find('.')));
    files.push_back({.stage = Stage::backup,
                     .destination = "/etc/systemd/system/" + unit,
                     .content = fill(template_name, data),
                     .on_change = OnChange::daemon_reload});
  }
  return files;
}

Files store_authorities(const Subject& subject) {
  if (subject.cluster.backup.authorities.empty()) return {};
  return std::vector{RenderedFile{.stage = Stage::backup,
                                  .destination = store_authorities_file(subject),
                                  .content = subject.cluster.backup.authorities}};
}

}  // namespace

// Both repositories may have the same way to the primary.
Files backup(const Subject& subject) {
  std::vector<RenderedFile> all;
  for (const auto& cluster : model::by_repository(subject.cluster))
    for (const auto& build : {options_file, login, units, store_authorities}) {
      auto files = build({cluster, subject.node, subject.layout});
      if (!files) return files;
      for (auto& file : *files)
        if (!std::ranges::contains(all, file.destination, &RenderedFile::destination))
          all.push_back(std::move(file));
    }
  return all;
}

model::Result<std::optional<BackupHostFiles>> render_backup_host(const model::Cluster& whole) {
  const auto cluster =
      settings::backup_host_of(whole) ? whole : model::with_second_repository(whole);
  const auto host = settings::backup_host_of(cluster);
  if (!host) return std::nullopt;
  const auto layout = model::layout_of(cluster, cluster.nodes.front());
  const Subject subject{cluster, cluster.nodes.front(), layout};
  const std::string etc = "/etc/pgmahout-backup/" + cluster.name;
  const std::string directory = host->directory + "/" + cluster.name;
  const auto options =
      options_text({{"repo1-path", directory}, {"cmd-ssh", etc + "/ssh_to_node"}}, cluster.backup);
  if (!options) return std::unexpected(options.error());
  const auto words = words_of_host(subject, etc);
  if (!words) return std::unexpected(words.error());
  const auto keys = known_hosts(subject);
  if (!keys) return std::unexpected(keys.error());
  return BackupHostFiles{
      .host = host->host,
      .port = host->port,
      .user = settings::BackupHost::kUser,
      .directory = directory,
      .etc = etc,
      .files = {
          {.stage = Stage::backup, .destination = etc + "/pgbackrest.conf", .content = *options},
          {.stage = Stage::backup,
           .destination = etc + "/known_hosts",
           .content = keys->front().content},
          script(etc + "/ssh_to_node", "backup_login", *words),
          script(etc + "/serve", "backup_serve", *words)}};
}

model::Result<std::string> render_reading_options(model::Cluster original) {
  original.backup.authorities.clear();
  const auto layout = model::layout_of(original, original.nodes.front());
  auto options = place_options({original, original.nodes.front(), layout});
  options.push_back({"repo1-cipher-pass", original.backup.passphrase.reveal()});
  return options_text(std::move(options), original.backup);
}

}  // namespace pgmahout::render
