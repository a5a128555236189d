#include "pgbackrest_login.hpp"

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "node/act/backup/repository.hpp"
#include "settings/backup_target.hpp"

namespace pgmahout {

namespace {

std::optional<ports::local::RemoteBackupRequest> question_of_login() {
  const char* wanted = std::getenv("SSH_ORIGINAL_COMMAND");
  return ports::local::question_in(wanted == nullptr ? "" : wanted);
}

model::Result<std::vector<std::string>> command_for(
    const act::Context& context, const ports::local::RemoteBackupRequest& question) {
  const auto backups = act::backups_of(context);
  if (!question.is_for_repository)
    return act::data_identifier(context).transform(
        [&](const auto& cluster) { return backups.serving(cluster, question); });
  if (context.cluster.repository_node() == &context.self)
    return backups.serving_repository(settings::repository_on_node(context.cluster), question);
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "the backups do not lie on this node",
                                      .node = context.self.name,
                                      .hint = "run site.yml"});
}

}  // namespace

bool pgbackrest_asks() { return question_of_login().has_value(); }

model::Result<void> answer_pgbackrest(act::LocalNodeOptions options, spdlog::logger& log) {
  const auto question = question_of_login();
  if (!question)
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "this key may only be used for backups"});
  constexpr ports::Duration kLoginCheckTimeout{10000};
  options.with_second_repository = question->is_second;
  const auto here = act::LocalNode::open(options, log);
  if (!here) return std::unexpected(here.error());
  const auto context = (*here)->context(ports::Deadline((*here)->clock(), kLoginCheckTimeout));
  if (!context.cluster.backup.wanted())
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::refused,
                     .what = "the cluster has no backups, so pgBackRest may not read this node",
                     .node = context.self.name});
  auto words = command_for(context, *question);
  if (!words) return std::unexpected(words.error());
  std::vector<char*> argv;
  for (auto& word : *words) argv.push_back(word.data());
  argv.push_back(nullptr);
  execvp(argv.front(), argv.data());
  return std::unexpected(
      model::Error{.what = "cannot run pgbackrest: " + std::string(std::strerror(errno)),
                   .node = context.self.name,
                   .hint = "run site.yml again, which installs it"});
}

}  // namespace pgmahout
