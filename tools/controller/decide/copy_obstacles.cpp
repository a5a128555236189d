#include "controller/decide/copy_obstacles.hpp"

#include <fmt/format.h>

#include "controller/model/cnpg.hpp"
#include "decide/status/evidence.hpp"

namespace pgmahout::decide {

namespace {

void add_obstacle(model::Errors& errors, std::string what, std::string hint) {
  errors.push_back(
      {.kind = model::ErrorKind::refused, .what = std::move(what), .hint = std::move(hint)});
}

// Another C library may sort text differently, which corrupts indexes without a warning.
void add_image_obstacles(const std::string& image, const model::MoveSource& source,
                         model::Errors& errors) {
  const std::string tag = model::tag_of_image(image);
  if (source.system != "debian" && image.empty())
    add_obstacle(errors,
                 "CloudNativePG's images are Debian's, and the primary runs " + source.system,
                 "name an image with the primary's C library in pgmahout_kubernetes_image");
  for (const std::string release : {"bullseye", "bookworm", "trixie", "forky"})
    if (tag.contains(release) && release != source.release)
      add_obstacle(errors,
                   fmt::format("the image is of {}, which may sort text unlike the primary's {} {}",
                               release, source.system, source.release),
                   "change pgmahout_kubernetes_image");
  if (tag.contains("minimal") && !source.locales.empty())
    add_obstacle(errors, "a minimal image lacks the locale " + listed(source.locales),
                 "name a standard one in pgmahout_kubernetes_image");
  if (source.architecture != "x86_64" && source.architecture != "aarch64")
    add_obstacle(errors, "CloudNativePG does not run on " + source.architecture,
                 "move the data with pg_dump");
}

// The operator leaves both files as the copy has them, and postgresql.auto.conf wins over its own.
// promote.sh resets the standbys' names, and the operator wants the latest timeline too.
void add_file_obstacles(const model::MoveSource& source, model::Errors& errors) {
  for (const auto& name : source.altered)
    if (model::is_fixed_by_cnpg(name) && name != "synchronous_standby_names" &&
        name != "recovery_target_timeline")
      add_obstacle(errors, "ALTER SYSTEM has set " + name + ", which would override the operator's",
                   "ALTER SYSTEM RESET " + name + " on the primary");
  for (const auto& name : source.inside)
    if (name.starts_with("include") || (name.ends_with("_file") && !name.starts_with("ssl_")) ||
        name == "data_directory")
      add_obstacle(errors,
                   "a postgresql.conf in the data directory has " + name + ", and would be copied",
                   "remove that file from the primary, which does not read it");
}

}  // namespace

model::Errors copy_obstacles(const model::Cluster& cluster, const model::MoveSource& source) {
  constexpr std::int64_t kBytesOfGibibyte = std::int64_t{1} << 30U;
  model::Errors errors;
  if (!source.admits_replica)
    add_obstacle(errors, "the primary does not admit a replica from Kubernetes yet",
                 "run site.yml with pgmahout_kubernetes_networks");
  if (!source.tablespaces.empty())
    add_obstacle(errors, "the pods have no place for the tablespace " + listed(source.tablespaces),
                 "move its tables to pg_default, and drop it");
  if (source.bytes >= cluster.kubernetes.storage_gb * kBytesOfGibibyte)
    add_obstacle(errors,
                 fmt::format("the data do not fit into {} GiB", cluster.kubernetes.storage_gb),
                 fmt::format("set pgmahout_kubernetes_storage_gb well above {}",
                             source.bytes / kBytesOfGibibyte + 1));
  add_image_obstacles(cluster.kubernetes.image, source, errors);
  add_file_obstacles(source, errors);
  return errors;
}

}  // namespace pgmahout::decide
