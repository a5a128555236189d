#include "controller/decide/diagnose/diagnose.hpp"

#include <algorithm>

#include "controller/decide/diagnose/causes.hpp"

namespace pgmahout::decide {

namespace {

using model::Diagnosis;

std::vector<Diagnosis> diagnoses_of(std::vector<Sighting> sightings) {
  std::vector<Diagnosis> all;
  for (auto& [rule, node, evidence, severity, next] : sightings)
    all.push_back({.id = std::string(rule->id),
                   .severity = severity.value_or(rule->severity),
                   .node = node,
                   .what = with_names(rule->what, {.node = node}),
                   .evidence = std::move(evidence),
                   .why = with_names(rule->why, {.node = node}),
                   .next = next.empty() ? with_names(rule->next, {.node = node}) : next});
  return all;
}

// The root cause of a diagnosis, which may be the diagnosis itself. Only earlier entries count as
// causes, so there are no cycles.
std::size_t root_of(const std::vector<Diagnosis>& all, std::size_t effect) {
  for (std::size_t cause = 0; cause < effect; ++cause)
    if (explains(all[cause], all[effect])) return root_of(all, cause);
  return effect;
}

// Lists each effect under its root cause, which takes the worst severity among them.
std::vector<Diagnosis> fold(const std::vector<Diagnosis>& all) {
  auto folded = all;
  std::vector<bool> is_root(all.size(), true);
  for (std::size_t index = 0; index < all.size(); ++index) {
    const auto root = root_of(all, index);
    if (root == index) continue;
    is_root[index] = false;
    folded[root].severity = std::max(folded[root].severity, all[index].severity);
    folded[root].follows.push_back({all[index].id, all[index].node, all[index].what});
  }
  std::vector<Diagnosis> roots;
  for (std::size_t index = 0; index < all.size(); ++index)
    if (is_root[index]) roots.push_back(std::move(folded[index]));
  return roots;
}

bool concerns(const Diagnosis& diagnosis, const std::string& node) {
  return diagnosis.node.empty() || diagnosis.node == node ||
         std::ranges::any_of(diagnosis.follows,
                             [&](const auto& each) { return each.node == node; });
}

std::string error_on(const model::Node& node, const model::Error& error) {
  return node.name + ": " + error.what + (error.hint.empty() ? "" : "; " + error.hint);
}

void add_unseen(const Symptoms& given, const std::string& about, model::Diagnoses& diagnoses) {
  for (const model::Node& node : given.cluster.nodes) {
    if (!about.empty() && node.name != about) continue;
    const auto index = static_cast<std::size_t>(node.id);
    const auto& evidence = given.evidences.nodes.at(index);
    if (!given.reports.nodes.at(index)) diagnoses.silent.push_back(node.name);
    if (!evidence) {
      diagnoses.unseen.push_back(error_on(node, evidence.error()));
      continue;
    }
    if (!evidence->log) diagnoses.unseen.push_back(error_on(node, evidence->log.error()));
    if (!evidence->journal) diagnoses.unseen.push_back(error_on(node, evidence->journal.error()));
  }
  if (given.verification == nullptr)
    diagnoses.unseen.emplace_back(
        "files, settings and logins: pgmahout verify compares them with an inventory; name it with "
        "-i");
}

}  // namespace

model::Diagnoses diagnose(const Symptoms& symptoms, const std::string& about) {
  model::Diagnoses diagnoses{.cluster = symptoms.cluster.name, .about = about};
  diagnoses.all_silent = std::ranges::none_of(
      symptoms.reports.nodes, [](const auto& report) { return report.has_value(); });
  diagnoses.found = fold(diagnoses_of(find_causes(symptoms)));
  if (!about.empty())
    std::erase_if(diagnoses.found, [&](const Diagnosis& each) { return !concerns(each, about); });
  std::ranges::stable_sort(diagnoses.found, std::ranges::greater{}, &Diagnosis::severity);
  add_unseen(symptoms, about, diagnoses);
  return diagnoses;
}

}  // namespace pgmahout::decide
