#include "node/act/upgrade/both_versions.hpp"

#include <filesystem>

#include "model/stack.hpp"
#include "observe/load_description.hpp"

namespace pgmahout::act::upgrade {

namespace {

std::string kept_description(const Context& context, int major) {
  return kept_file(major, context.layout.etc + "/cluster.json");
}

}  // namespace

std::string kept_file(int major, const std::string& path) {
  return std::string(kKeptFiles) + "/" + std::to_string(major) + path;
}

bool has_both_versions(const Context& context, const Record& record) {
  std::error_code failure;
  return std::filesystem::exists(kept_description(context, record.from), failure) &&
         std::filesystem::exists(kept_description(context, record.to), failure);
}

Done run_files_script(const Context& context, const std::vector<std::string>& words) {
  ports::Command command{.argv = {"sudo", "-n", std::string(kKeptFiles) + "/files"}};
  command.argv.append_range(words);
  return model::without_value(run_program(context, command));
}

Done stop_unit(const Context& context, const std::string& unit) {
  return model::without_value(run_program(
      context, {.argv = {"sudo", "-n", context.layout.systemctl_command, "stop", unit}}));
}

std::string home_of(const Context& context) { return context.layout.state + "/upgrade"; }

BothVersions::Instance::Instance(const Context& base, model::Cluster described, model::Layout paths,
                                 bool is_beside)
    : cluster(std::move(described)),
      layout(std::move(paths)),
      server(base.shell, {.node = base.self.name,
                          .data_directory = cluster.postgresql.data_directory,
                          .socket = layout.postgresql_socket,
                          .binaries = layout.postgresql_bin,
                          .systemctl = layout.systemctl_command,
                          .unit = layout.postgresql_service,
                          .supervised = !is_beside && model::traits_of(cluster).runs_server}),
      store(is_beside ? home_of(base) : layout.state) {}

model::Result<BothVersions> BothVersions::open(const Context& base, const Record& record) {
  BothVersions both(base);
  for (const int major : {record.from, record.to}) {
    auto cluster = observe::load_description(kept_description(base, major));
    if (!cluster) {
      cluster.error().what =
          "it lacks the files of both versions, so the upgrade can only be ended: " +
          cluster.error().what;
      cluster.error().hint = "pgmahout upgrade finish, or pgmahout upgrade cancel";
      return std::unexpected(cluster.error());
    }
    auto layout = model::layout_of(*cluster, base.self);
    both.serving_[major] = std::make_unique<Instance>(base, *cluster, layout, false);
    cluster->postgresql.port = record.port;
    layout.postgresql_service = "pgmahout-upgrade";
    layout.postgresql_socket = layout.postgres_home = home_of(base);
    both.beside_[major] = std::make_unique<Instance>(base, *cluster, layout, true);
    const bool is_old = major == record.from;
    cluster->postgresql.data_directory =
        is_old ? old_copy_directory(record) : record.data_directory + ".pgmahout-new";
    if (!is_old) layout.postgresql_socket += "/trial";
    (is_old ? both.old_copy_ : both.trial_) =
        std::make_unique<Instance>(base, *cluster, layout, true);
  }
  return both;
}

Context BothVersions::context_of(Instance& instance) const {
  return with_parts(base_, {instance.cluster, instance.layout, instance.server, instance.store});
}

}  // namespace pgmahout::act::upgrade
