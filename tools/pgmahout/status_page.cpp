#include "status_page.hpp"

#include <stdexcept>

#include "render/template.hpp"
#include "report/status.hpp"

namespace pgmahout::cli {

namespace {

// Escapes "<", so that JSON inside a script element can neither close it nor open a comment.
std::string in_script(const std::string& json) {
  std::string text;
  for (const char letter : json)
    text += letter == '<' ? std::string("\\u003c") : std::string(1, letter);
  return text;
}

std::string as_text(const std::string& text) {
  std::string escaped;
  for (const char letter : text) {
    if (letter == '&')
      escaped += "&amp;";
    else if (letter == '<')
      escaped += "&lt;";
    else
      escaped += letter;
  }
  return escaped;
}

void replace(std::string& page, const std::string& marked, const std::string& content) {
  const auto at = page.find(marked);
  if (at == std::string::npos) throw std::logic_error("the page has no placeholder for the status");
  page.replace(at, marked.size(), content);
}

}  // namespace

std::string status_page(const model::ClusterStatus& status, std::int64_t at) {
  const std::string json = report::status_json(status, to_int(exit_code(status)));
  std::string page = render::embedded_text("index.html");
  replace(page, "type=\"application/json\">null<",
          "type=\"application/json\">{\"at\": " + std::to_string(at) +
              ", \"status\": " + in_script(json) + "}<");
  replace(page, "This page draws the cluster by a script, which the browser does not run.",
          "<pre>" + as_text(report::status_text(status, {})) + "</pre>");
  return page;
}

}  // namespace pgmahout::cli
