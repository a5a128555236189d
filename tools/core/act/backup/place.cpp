#include "act/backup/place.hpp"

#include "settings/backup_target.hpp"

namespace pgmahout::act {

namespace {

std::vector<std::string> login_to_host(const Context& context) {
  const auto host = settings::parse_backup_host(context.cluster.backup.target);
  if (!host) return {};
  return {context.layout.etc + "/ssh_to_backups",
          "-p",
          std::to_string(host->port),
          "-l",
          settings::BackupHost::kUser,
          host->host};
}

}  // namespace

ports::local::PgBackRest backups_of(const Context& context) {
  return {context.shell,
          {.node = context.self.name,
           .options = model::backup_options(context.layout),
           .ssh = context.layout.etc + "/ssh_to_primary",
           .locks = context.layout.state + "/pgbackrest",
           .data_directory = context.cluster.postgresql.data_directory,
           .socket = context.layout.postgresql_socket,
           .port = context.cluster.postgresql.port,
           .superuser = context.cluster.postgresql.superuser,
           .login_to_host = login_to_host(context)}};
}

model::Result<model::SystemIdentifier> data_identifier(const Context& context) {
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  return control->system_identifier;
}

}  // namespace pgmahout::act
