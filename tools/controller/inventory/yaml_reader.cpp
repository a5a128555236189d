#include <fmt/format.h>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "controller/inventory/builder.hpp"
#include "controller/inventory/document.hpp"
#include "controller/inventory/file.hpp"
#include "controller/inventory/scalar.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::inventory {

using settings::Place;
using settings::Value;

namespace {

constexpr std::string_view kYamlTag = "tag:yaml.org,2002:";

// yaml-cpp's tag of a plain scalar without a tag, and of a quoted one.
constexpr std::string_view kPlain = "?";
constexpr std::string_view kQuoted = "!";

class Handler : public YAML::EventHandler {
 public:
  Handler(const std::string& file, Diagnostics& diagnostics)
      : file_(std::make_shared<const std::string>(file)),
        diagnostics_(&diagnostics),
        builder_(diagnostics) {}

  settings::ValuePtr take() { return builder_.take(); }

  void OnDocumentStart(const YAML::Mark& /*mark*/) override {}
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    builder_.scalar({.value = {.place = place(mark)}, .anchor = anchor});
  }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    builder_.alias(place(mark), anchor);
  }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& text) override {
    ScalarEvent event{.value = {.place = place(mark)}, .anchor = anchor};
    event.bare = tag != kQuoted;
    event.merge_key = tag == kPlain && text == "<<";
    fill(event.value, tag, text);
    builder_.scalar(std::move(event));
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value /*style*/) override {
    check_container(place(mark), tag, "seq");
    builder_.start_list(place(mark), anchor, tag == "!unsafe");
  }
  void OnSequenceEnd() override { builder_.end(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value /*style*/) override {
    check_container(place(mark), tag, "map");
    builder_.start_map(place(mark), anchor, tag == "!unsafe");
  }
  void OnMapEnd() override { builder_.end(); }

 private:
  [[nodiscard]] Place place(const YAML::Mark& mark) const {
    return {file_, mark.line + 1, mark.column + 1};
  }

  // The tag is not shown: it may be an unquoted password that begins with "!".
  static Refusal unknown_tag(const Place& place) {
    return {place, "this YAML tag is not supported", "text that begins with ! needs quotes"};
  }

  static void check_container(const Place& place, const std::string& tag, std::string_view own) {
    if (tag == kPlain || tag == kQuoted || tag.empty() || tag == "!unsafe") return;
    if (tag != fmt::format("{}{}", kYamlTag, own)) throw unknown_tag(place);
  }

  void fill(Value& value, const std::string& tag, const std::string& text) {
    if (tag == "!vault" || tag == "!vault-encrypted") {
      value.vault = true;
      value.data = text;
    } else if (tag == "!unsafe") {
      value.unsafe = true;
      value.data = text;
    } else {
      set(value, resolve(value.place, tag, text));
      if (tag == kPlain && value.text() && *value.text() != text)
        diagnostics_->times.insert(place_key(value.place));
      value.respelled = !value.text() && settings::as_text(value).value_or(text) != text;
      value.unsafe = value.text() != nullptr && builder_.inside_unsafe();
    }
  }

  static Scalar resolve(const Place& place, const std::string& tag, const std::string& text) {
    if (tag == kQuoted) return Scalar{text};
    if (tag != kPlain && !tag.starts_with(kYamlTag)) throw unknown_tag(place);
    const auto scalar =
        tag == kPlain ? resolve_plain(text) : resolve_tagged(tag.substr(kYamlTag.size()), text);
    if (!scalar) throw Refusal(place, scalar.error());
    return *scalar;
  }

  static void set(Value& value, const Scalar& scalar) {
    std::visit([&value](const auto& data) { value.data = data; }, scalar);
  }

  std::shared_ptr<const std::string> file_;
  Diagnostics* diagnostics_;
  ValueBuilder builder_;
};

// After a colon, yaml-cpp's message quotes the input, which may be a secret.
std::string without_quotation(const std::string& message) {
  return message.substr(0, message.find(':'));
}

// Describes typical damage from editors and web pages; empty if the line is fine.
std::string_view oddity_of(std::string line) {
  line.erase(0, line.find_first_not_of(' '));
  if (line.starts_with('\t')) return "is indented with a tab: use plain spaces";
  if (line.starts_with("\u00A0")) return "is indented with a no-break space: use plain spaces";
  if (line.contains(":\u00A0")) return "has a no-break space after its colon: use a plain one";
  if (line.starts_with("```")) return "is a Markdown code fence: remove it";
  return {};
}

// The parser fails only after such a line, with a misleading message. Empty if there is none.
std::string last_odd_line(const std::string& text, int last_line) {
  std::istringstream lines(text);
  std::string found;
  std::string line;
  for (int number = 1; number <= last_line && std::getline(lines, line); ++number)
    if (const auto oddity = oddity_of(line); !oddity.empty())
      found = "line " + std::to_string(number) + " " + std::string(oddity);
  return found;
}

model::Error syntax_error(const Document& document, const YAML::Exception& error) {
  model::Error refused{.kind = model::ErrorKind::invalid,
                       .what = "this is not YAML: " + without_quotation(error.msg),
                       .where = model::SourcePosition{document.file}};
  // yaml-cpp 0.7 asks for one more column than YAML does in "- !vault |".
  if (error.msg == "end of sequence not found")
    refused.hint = "a block after \"- !vault |\" must be indented further than the tag";
  if (auto odd = last_odd_line(document.text, error.mark.line + 1); !odd.empty())
    refused.hint = std::move(odd);
  if (!error.mark.is_null())
    refused.where = {document.file, error.mark.line + 1, error.mark.column + 1};
  return refused;
}

model::Error second_document(const Document& document) {
  return {.kind = model::ErrorKind::invalid,
          .what = "there is a second document in it (after a line ---)",
          .hint = "put each document into a file of its own",
          .where = model::SourcePosition{document.file}};
}

}  // namespace

model::Result<settings::ValuePtr> read_yaml(const Document& document, Diagnostics& diagnostics) {
  std::istringstream stream(document.text);
  Handler handler(document.file, diagnostics);
  try {
    YAML::Parser parser(stream);
    parser.HandleNextDocument(handler);
    auto value = handler.take();
    if (parser.HandleNextDocument(handler)) return std::unexpected(second_document(document));
    if (value) return value;
    const Place place{std::make_shared<const std::string>(document.file), 1, 1};
    return std::make_shared<const Value>(Value{.place = place});
  } catch (const Refusal& refusal) {
    return std::unexpected(refusal.error());
  } catch (const YAML::Exception& error) {
    return std::unexpected(syntax_error(document, error));
  }
}

model::Result<settings::ValuePtr> read_document(const Document& document,
                                                Diagnostics& diagnostics) {
  auto text = checked_text(document.text, document.file);
  if (!text) return std::unexpected(text.error());
  const Document checked{*std::move(text), document.file};
  // Try JSON only after an opening bracket; a lone scalar reads the same in YAML.
  const std::size_t first = checked.text.find_first_not_of(" \t\r\n");
  const bool bracket =
      first != std::string::npos && (checked.text[first] == '{' || checked.text[first] == '[');
  if (bracket && nlohmann::json::accept(checked.text)) return read_json(checked, diagnostics);
  return read_yaml(checked, diagnostics);
}

}  // namespace pgmahout::inventory
