#include "breaks.hpp"

using namespace pgmahout;

namespace {

std::function<void(Diagnosed&)> leading_with(const model::SiteNote& note) {
  return [note](Diagnosed& reported) { reported.reports.nodes.at(0)->site = note; };
}

std::function<void(Diagnosed&)> following_with(const model::SiteRecord& record) {
  return [record](Diagnosed& reported) {
    for (int node = 0; node < 3; ++node) {
      reported.reports.nodes.at(static_cast<std::size_t>(node))->site = {.record = record};
      reported.server(node).state.in_recovery = true;
      reported.server(node).standbys.clear();
    }
  };
}

}  // namespace

std::vector<Broken> broken_between_sites() {
  return {{"site.two_writers", "", leading_with({.writer = "10.0.1.181"})},
          {"site.not_following", "", leading_with({})},
          {"site.behind", "",
           leading_with({.is_streaming = true, .behind_bytes = 1, .behind_ms = 61000})},
          {"site.other_access", "n1",
           [](Diagnosed& reported) {
             following_with({})(reported);
             for (int node = 0; node < 3; ++node) {
               auto& note = *reported.node(node).site;
               note.writer = "10.0.1.181";
               note.is_streaming = true;
               note.has_other_access = node == 1;
             }
           }},
          {"site.superseded", "", following_with({.is_down = true})},
          {"site.no_leader", "", following_with({.is_leaving = true})}};
}
