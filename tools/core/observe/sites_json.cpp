#include "observe/sites_json.hpp"

#include "observe/sites_codec.hpp"

namespace pgmahout::observe {

template <typename Part>
nlohmann::json site_to_json(const Part& part) {
  return part;
}

template <typename Part>
model::Result<Part> site_from_json(const nlohmann::json& document) {
  return read_part<Part>(document);
}

template nlohmann::json site_to_json(const model::SiteRecord&);
template nlohmann::json site_to_json(const model::NodeWal&);
template nlohmann::json site_to_json(const model::SiteAnswer&);
template nlohmann::json site_to_json(const model::SiteNote&);
template nlohmann::json site_to_json(const std::vector<model::SiteServer>&);
template model::Result<model::SiteRecord> site_from_json(const nlohmann::json&);
template model::Result<model::NodeWal> site_from_json(const nlohmann::json&);
template model::Result<model::SiteAnswer> site_from_json(const nlohmann::json&);
template model::Result<model::SiteNote> site_from_json(const nlohmann::json&);
template model::Result<std::vector<model::SiteServer>> site_from_json(const nlohmann::json&);

}  // namespace pgmahout::observe
