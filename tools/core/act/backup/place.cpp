#include "act/backup/place.hpp"

namespace pgmahout::act {

ports::local::PgBackRest backups_of(const Context& context) {
  return {context.shell,
          {.node = context.self.name,
           .options = model::backup_options(context.layout),
           .ssh = context.layout.etc + "/ssh_to_primary",
           .locks = context.layout.state + "/pgbackrest",
           .data_directory = context.cluster.postgresql.data_directory,
           .socket = context.layout.postgresql_socket,
           .port = context.cluster.postgresql.port,
           .superuser = context.cluster.postgresql.superuser}};
}

model::Result<model::SystemIdentifier> data_identifier(const Context& context) {
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  return control->system_identifier;
}

}  // namespace pgmahout::act
