#include "controller/report/diagnosis_output.hpp"

#include <nlohmann/json.hpp>

#include "controller/report/entry.hpp"
#include "controller/report/or_null.hpp"

namespace pgmahout::report {

namespace {

using model::Diagnosis;
using nlohmann::ordered_json;

std::string diagnosis_paragraph(const Diagnosis& diagnosis, const TextStyle& style) {
  Entry entry{.mark = mark_of(diagnosis.severity),
              .what = diagnosis.what + " (" + diagnosis.id + ")",
              .evidence = diagnosis.evidence,
              .explanation = {diagnosis.why},
              .next = diagnosis.next};
  for (const auto& each : diagnosis.follows)
    entry.explanation.push_back("so: " + each.what + " (" + each.id + ")");
  return entry_text(entry, kSeverityMargin, style);
}

std::string last_line(const model::Diagnoses& diagnoses) {
  const std::string of = diagnoses.about.empty() ? "cluster " + diagnoses.cluster
                                                 : diagnoses.about + " of " + diagnoses.cluster;
  if (diagnoses.all_silent) return of + ": no node answers, so nothing is known\n";
  if (diagnoses.found.empty()) return of + ": nothing is wrong\n";
  return of + ": " + std::to_string(diagnoses.found.size()) +
         (diagnoses.found.size() == 1 ? " diagnosis\n" : " diagnoses\n");
}

ordered_json json_of(const Diagnosis& diagnosis) {
  ordered_json follows = ordered_json::array();
  for (const auto& each : diagnosis.follows)
    follows.push_back({{"id", each.id}, {"node", or_null(each.node)}, {"what", each.what}});
  return {{"id", diagnosis.id},
          {"severity", to_string(diagnosis.severity)},
          {"node", or_null(diagnosis.node)},
          {"what", diagnosis.what},
          {"evidence", diagnosis.evidence},
          {"why", diagnosis.why},
          {"next", diagnosis.next},
          {"follows", follows}};
}

}  // namespace

std::string diagnosis_text(const model::Diagnoses& diagnoses, const TextStyle& style) {
  std::string text;
  for (const auto& each : diagnoses.found) text += diagnosis_paragraph(each, style) + "\n";
  for (const auto& each : diagnoses.unseen) text += indented(each, 0, "not seen: ", style.width);
  return text + last_line(diagnoses);
}

std::string diagnosis_json(const model::Diagnoses& diagnoses) {
  ordered_json found = ordered_json::array();
  for (const auto& each : diagnoses.found) found.push_back(json_of(each));
  const ordered_json document{{"version", 1},
                              {"cluster", diagnoses.cluster},
                              {"exit_code", to_int(exit_code(diagnoses))},
                              {"about", or_null(diagnoses.about)},
                              {"silent", diagnoses.silent},
                              {"unseen", diagnoses.unseen},
                              {"diagnoses", found}};
  // Evidence quotes the servers, whose encoding may not be UTF-8.
  return document.dump(2, ' ', false, ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace pgmahout::report
