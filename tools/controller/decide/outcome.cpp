#include "controller/decide/outcome.hpp"

#include <algorithm>

namespace pgmahout::decide {

void Outcome::merge(const Outcome& other) {
  verdict = std::max(verdict, other.verdict);
  evidence.append_range(other.evidence);
}

void Outcome::merge(const std::string& node, Outcome other) {
  for (std::string& line : other.evidence) line.insert(0, node + ": ");
  merge(other);
}

void Outcome::add(model::Verdict at_least, std::string text) {
  verdict = std::max(verdict, at_least);
  evidence.push_back(std::move(text));
}

Outcome ok_because(const std::string& reason) { return {model::Verdict::ok, {reason}}; }

Outcome failed_request(const model::Error& error) {
  const bool silent = error.kind == model::ErrorKind::no_answer;
  return {silent ? model::Verdict::no_answer : model::Verdict::fail, {error.what}};
}

}  // namespace pgmahout::decide
