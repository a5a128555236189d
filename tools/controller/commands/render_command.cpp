#include <ctime>
#include <iostream>
#include <memory>

#include "commands.hpp"
#include "controller/act/rendered_tree.hpp"
#include "controller/act/server_certificates.hpp"
#include "controller/inventory/load.hpp"
#include "inventory_options.hpp"
#include "render/manifest.hpp"
#include "render/plain_server.hpp"
#include "render/proxied_access.hpp"
#include "render_manifests.hpp"

namespace pgmahout::cli {

namespace {

using model::ExitCode;

struct RenderOptions {
  inventory::LoadOptions load;
  std::string host;
  std::string out;
  bool json = false;
  bool diff = false;
  std::string target = "nodes";
  ManifestOptions manifests;
};

ExitCode print(const std::string& text, ExitCode code) {
  std::cout << text << std::flush;
  if (std::cout.good()) return code;
  return refuse({{.what = "cannot write to standard output", .hint = "is its disk full?"}});
}

ExitCode print_rendered(const model::Cluster& cluster,
                        const std::vector<render::RenderedHost>& hosts) {
  auto document = to_json(cluster, hosts);
  const auto keeper = render::render_backup_host(cluster);
  if (!keeper) return refuse({keeper.error()});
  if (*keeper) document["backup_host"] = to_json(**keeper);
  return print(document.dump(2) + "\n", ExitCode::ok);
}

ExitCode print_plain(const model::Cluster& cluster, std::vector<render::RenderedHost> hosts) {
  for (auto& host : hosts) {
    auto files = render::plain_server(cluster, *host.node);
    if (!files) return refuse({files.error()});
    host.files = *std::move(files);
  }
  return print(to_json(cluster, hosts).dump(2) + "\n", ExitCode::ok);
}

ExitCode write(const RenderOptions& options, const std::vector<act::OutputFile>& files) {
  const auto written = act::write_output(options.out, files);
  if (!written) return refuse({written.error()});
  std::string text;
  for (const auto& path : *written) text += "wrote " + path.string() + "\n";
  text += std::to_string(written->size()) + " of " + std::to_string(files.size()) +
          " files written to " + options.out + "\n";
  return print(text, ExitCode::ok);
}

ExitCode compare(const RenderOptions& options, const std::vector<act::OutputFile>& files) {
  const auto difference = act::diff_output(options.out, files);
  if (!difference) return refuse({difference.error()});
  return print(*difference, difference->empty() ? ExitCode::ok : ExitCode::not_as_it_should_be);
}

// Without facts the network devices are unknown. The placeholder is valid in every file and stands
// out to a reader.
void mark_unknown(model::Cluster& cluster) {
  constexpr const char* kMark = "DEVICE-OF-HOST";
  std::string names;
  for (auto& node : cluster.nodes) {
    if (!node.interface.empty()) continue;
    node.interface = kMark;
    names += (names.empty() ? "" : ", ") + node.name;
  }
  if (names.empty()) return;
  std::cerr << "pgmahout: these files were rendered without host facts: " << kMark
            << " stands for the network device of " << names
            << ", sizes are those of a small machine, and host keys are missing. site.yml gathers "
               "the facts; pass them with --facts\n";
}

ExitCode render_for_kubernetes(const RenderOptions& options) {
  if (options.out.empty() || options.json || !options.host.empty())
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "the manifests go into a directory, and are for no host",
                    .hint = "--out DIR, without --json and --host"}});
  const auto manifests = render_manifests(options.load, options.manifests);
  if (!manifests) return refuse(manifests.error());
  if (options.diff) return compare(options, manifests->files);
  const auto code = write(options, manifests->files);
  return code == ExitCode::ok ? print(manifests->remarks, code) : code;
}

ExitCode render_cluster(const RenderOptions& options) {
  if (options.target == "cnpg") return render_for_kubernetes(options);
  if (options.manifests.replica || options.manifests.secrets)
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "--replica and --secrets are for Kubernetes",
                    .hint = "add --target cnpg"}});
  if (options.json == !options.out.empty() || (options.diff && options.json))
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "specify what to do with the files",
                    .hint = "--out DIR, --diff --out DIR, or --json"}});
  if (options.target == "plain" && !options.json)
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "the plain server's files are printed only",
                    .hint = "use --json"}});
  auto loaded = inventory::load(options.load);
  if (!loaded) return refuse(loaded.error());
  for (const auto& warning : loaded->warnings) std::cerr << "pgmahout: " << warning << "\n";
  if (!options.load.facts) mark_unknown(loaded->cluster);
  auto hosts = render::render_hosts(loaded->cluster, options.host);
  if (!hosts) return refuse({hosts.error()});
  for (const auto& sentence : render::shut_out_clients(loaded->cluster))
    std::cerr << "pgmahout: " << sentence << "\n";
  if (options.target == "plain") return print_plain(loaded->cluster, *hosts);
  // Only the facts show which servers already have a usable certificate.
  if (options.load.facts)
    if (const auto renewed = act::renew_certificates(loaded->cluster, *hosts, std::time(nullptr));
        !renewed)
      return refuse({renewed.error()});
  if (options.json) return print_rendered(loaded->cluster, *hosts);
  const auto files = act::output_files(loaded->cluster, *hosts);
  if (!files) return refuse({files.error()});
  return options.diff ? compare(options, *files) : write(options, *files);
}

}  // namespace

void add_render(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand("render", "Render the nodes' files from an inventory");
  command->footer("example: pgmahout render -i inventories/mine --out /tmp/look --diff");
  const auto options = std::make_shared<RenderOptions>();
  add_inventory_options(*command, options->load)->required();
  command->add_option("--facts", options->load.facts, "JSON file with host facts, or - for stdin");
  command->add_option("--host", options->host, "Only this host");
  command->add_option("--out", options->out, "Output directory; only changed files are written");
  command->add_flag(
      "--diff", options->diff,
      "Show what --out would change, without writing; exit code 1 if anything differs");
  command->add_flag("--json", options->json, "Print all files as JSON, including passwords");
  command
      ->add_option("--target", options->target,
                   "What to render: the nodes' files, manifests for CloudNativePG, or the files of "
                   "the plain server that uninstall.yml leaves")
      ->check(CLI::IsMember({"nodes", "cnpg", "plain"}))
      ->capture_default_str();
  command->add_flag("--replica", options->manifests.replica,
                    "The manifests start as a replica of the running cluster");
  command->add_flag("--secrets", options->manifests.secrets,
                    "Write the manifests' passwords and keys too, into secrets.yaml");
  command->callback(
      [options, &action] { action = [options] { return render_cluster(*options); }; });
}

}  // namespace pgmahout::cli
