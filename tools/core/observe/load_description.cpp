#include "observe/load_description.hpp"

#include "model/description.hpp"
#include "model/json.hpp"
#include "ports/files.hpp"

namespace pgmahout::observe {

model::Result<model::Cluster> load_description(const std::filesystem::path& path) {
  const auto text = ports::read_file(path);
  auto cluster = text ? model::from_json(model::parse_json(*text)) : std::unexpected(text.error());
  if (cluster) return cluster;
  cluster.error().kind = model::ErrorKind::invalid;
  cluster.error().where = model::SourcePosition{path.string()};
  return cluster;
}

}  // namespace pgmahout::observe
