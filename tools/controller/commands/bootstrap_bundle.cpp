#include "bootstrap_command.hpp"
#include "controller/act/bootstrap/playbook.hpp"
#include "controller/act/bundle.hpp"
#include "controller/observe/embedded_scripts.hpp"
#include "controller/observe/root_script.hpp"
#include "controller/report/bootstrap_output.hpp"
#include "model/description.hpp"
#include "model/scrub.hpp"
#include "ports/files.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kLogCollectionTimeout{20000};

std::string output_or_error(BootstrapWork& work, const ports::Target& target,
                            const ports::Command& command) {
  const auto answer = work.shell.run(target, command,
                                     ports::Deadline(work.clock, kLogCollectionTimeout, work.stop));
  return answer ? answer->output + answer->errors : answer.error().what + "\n";
}

std::vector<act::BundleFile> files_of_failure(BootstrapWork& work) {
  auto files = ports::at_once(work.runner, work.targets, [&](const ports::Target& target) {
    return act::BundleFile{
        "nodes/" + target.node + ".txt",
        output_or_error(work, target,
                        observe::root_script(std::string(scripts::collect_logs()), {}))};
  });
  files.push_back({"bootstrap.json", report::bootstrap_json(work.result)});
  files.push_back({"cluster.json", model::to_json(work.cluster).dump(2) + "\n"});
  files.push_back(
      {"controller.txt",
       "pgmahout " PGMAHOUT_VERSION "\n" +
           output_or_error(work, {},
                           {.argv = {"sh", "-c", "cat /etc/os-release; ansible --version"}})});
  if (work.result.playbook)
    files.push_back({"ansible.log", ports::read_file(work.result.playbook->log).value_or("")});
  return files;
}

}  // namespace

// A refusal says all that there is to know.
void offer_bundle(BootstrapWork& work) {
  using enum model::ExitCode;
  const auto code = work.result.exit_code;
  if (work.options.check || code == ok || code == usage || code == refused || code == interrupted)
    return;
  const auto folder = act::state_folder(work.options.load.inventory);
  const auto archive = folder / "failed-bootstrap.tar.gz";
  const auto files = files_of_failure(work);
  auto done = ports::make_directories(folder);
  if (done) done = ports::remove_tree(archive);
  if (done)
    done = act::write_bundle(work.shell, archive, files, model::secrets_of(work.cluster),
                             ports::Deadline(work.clock, kLogCollectionTimeout, work.stop));
  work.print(done ? "to ask for help, attach " + archive.string() +
                        ". It has names, addresses and logs, and no secrets"
                  : "the logs could not be packed: " + done.error().what);
}

}  // namespace pgmahout::cli
