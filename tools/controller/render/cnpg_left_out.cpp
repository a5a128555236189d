#include <fmt/format.h>

#include <algorithm>

#include "controller/render/cnpg_subject.hpp"
#include "model/lower_case.hpp"
#include "model/private_value.hpp"
#include "model/stack.hpp"
#include "render/roles.hpp"

namespace pgmahout::render::cnpg {

namespace {

class Omissions {
 public:
  void add(bool applies, std::string line) {
    if (applies) lines_.push_back(std::move(line));
  }
  [[nodiscard]] std::vector<std::string> lines() const { return lines_; }

 private:
  std::vector<std::string> lines_;
};

void omit_services(const Subject& subject, Omissions& out) {
  const auto& cluster = subject.cluster;
  const auto traits = model::traits_of(cluster);
  out.add(true, traits.manager + " and our guard: the operator fails over and fences");
  out.add(true, fmt::format("our addresses and ports: clients use the services {} and {}",
                            subject.name("rw"), subject.name("ro")));
  out.add(traits.has_pools, "Pgpool-II's pools, its access rules, and its splitting of reads");
  out.add(cluster.tls.mode != model::TlsMode::off,
          "the certificates: the operator has an authority of its own");
  out.add(cluster.monitoring.wanted(), "Prometheus, the alerts and the status page");
  out.add(cluster.postgresql.logical_slots, "logical slots that outlast a change of primary");
  for (const auto& node : cluster.nodes) {
    out.add(node.witness, "the witness " + node.name + ": it becomes an instance");
    out.add(node.is_delayed(), "the delayed standby " + node.name);
    out.add(node.never_promote || node.no_reads, "the tags of " + node.name);
  }
}

void omit_backups(const Subject& subject, Omissions& out) {
  if (!subject.cluster.backup.wanted()) return;
  out.add(!subject.has_object_store(), "ALL BACKUPS: the operator needs an object store");
  out.add(!subject.cluster.second_repository.target.empty(), "the second repository");
  out.add(subject.has_object_store(),
          "the backups made so far, their encryption, differential backups and test restores");
}

void omit_parameters(const Subject& subject, Omissions& out) {
  for (const auto& [name, value] : subject.cluster.postgresql.settings) {
    const bool is_secret = model::is_secret_parameter(name, value);
    out.add(is_secret || is_of_slot_library(name),
            "the parameter " + name + (is_secret ? ", which holds a secret" : ""));
    out.add(model::lower_case(name) == "shared_preload_libraries" && value.contains(kSlotLibrary),
            fmt::format("the library {}", kSlotLibrary));
  }
}

// The pods have neither our replication role nor that of the cluster manager.
void omit_own_roles(const Subject& subject, Omissions& out) {
  for (const auto& user : subject.cluster.postgresql.users)
    for (const auto& group : user.groups)
      out.add(subject.role_in_pods(group).empty(),
              fmt::format("the membership of {} in the role {}", user.name, group));
  for (const auto& database : databases_of(subject.cluster))
    out.add(subject.role_in_pods(database.owner).empty(),
            fmt::format("the owner {} of the database {}: it is postgres there", database.owner,
                        database.name));
}

void omit_content(const Subject& subject, Omissions& out) {
  const auto& postgresql = subject.cluster.postgresql;
  out.add(std::ranges::contains(postgresql.hba_rules, "local", &model::HbaRule::type),
          "access rules of the type local");
  out.add(subject.cluster.pooler.wanted && !postgresql.hba_rules.empty(),
          "pgmahout_postgresql_hba at the Pooler: its rules see the Pooler's address");
  if (subject.origin) {
    auto extensions = subject.origin->source.extensions;
    for (const char* known : {"plpgsql", "pgpool_recovery"}) std::erase(extensions, known);
    out.add(!postgresql.users.empty(), "pgmahout_users: the roles come with the data");
    out.add(!extensions.empty(), fmt::format("the extensions' files: check that the image has {}",
                                             fmt::join(extensions, ", ")));
    return;
  }
  out.add(true, "the data, and tablespaces: with --replica the data come along");
  out.add(postgresql.superuser != "postgres", "the superuser's name: it is postgres there");
  omit_own_roles(subject, out);
  for (const auto& database : postgresql.databases)
    out.add(!database.readers.empty() || !database.writers.empty(),
            "the readers and writers of the database " + database.name);
  for (const auto& [name, database] : postgresql.extensions)
    out.add(database == "postgres" || database == "template1",
            fmt::format("the extension {} in {}", name, database));
}

}  // namespace

std::vector<std::string> left_out(const Subject& subject) {
  Omissions out;
  omit_services(subject, out);
  omit_backups(subject, out);
  omit_parameters(subject, out);
  omit_content(subject, out);
  return out.lines();
}

}  // namespace pgmahout::render::cnpg
