#pragma once

#include <cstddef>
#include <exception>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "controller/inventory/diagnostics.hpp"

namespace pgmahout::inventory {

/// Limits against YAML bombs: the nesting depth, and the number of values in a file with all
/// aliases expanded. Real inventories are orders of magnitude smaller.
constexpr std::size_t kMaximumDepth = 64;
constexpr std::size_t kMaximumWeight = 1'000'000;

/// Aborts a parser from its callbacks, which cannot return errors. Never leaves read_document().
class Refusal : public std::exception {
 public:
  Refusal(const settings::Place& place, std::string what, std::string hint = {});
  [[nodiscard]] const model::Error& error() const { return error_; }
  [[nodiscard]] const char* what() const noexcept override { return error_.what.c_str(); }

 private:
  model::Error error_;
};

/// A scalar as a parser saw it.
struct ScalarEvent {
  settings::Value value;   ///< with its place
  bool merge_key = false;  ///< a plain "<<": as a key it merges the mapping that follows
  bool bare = false;       ///< written without quotes
  std::size_t anchor = 0;  ///< 0: none
};

/// Builds a Value from a parser's events. It handles anchors, aliases, merge keys, duplicate keys
/// and the limits on depth and size, so that YAML and JSON follow the same rules.
class ValueBuilder {
 public:
  explicit ValueBuilder(Diagnostics& diagnostics) : diagnostics_(&diagnostics) {}

  void scalar(ScalarEvent event);
  void alias(const settings::Place& place, std::size_t anchor);
  void start_list(const settings::Place& place, std::size_t anchor, bool unsafe);
  void start_map(const settings::Place& place, std::size_t anchor, bool unsafe);
  void end();
  /// Whether the next scalar is a key.
  [[nodiscard]] bool expects_key() const;
  /// Whether a surrounding list or mapping is marked !unsafe.
  [[nodiscard]] bool inside_unsafe() const;
  /// The result; null if the parser sent no value.
  [[nodiscard]] settings::ValuePtr take() { return std::move(root_); }

 private:
  struct Frame {
    bool is_map = false;
    bool unsafe = false;
    settings::Place place;
    std::size_t anchor = 0;
    std::size_t weight = 1;
    settings::Value::List list;
    settings::Value::Map entries;
    std::unordered_map<std::string, std::size_t> index;
    std::vector<settings::ValuePtr> merged;
    bool has_key = false;
    bool key_merges = false;
    settings::Entry key;
  };

  void collect_secrets(const ScalarEvent& event);
  void start(const settings::Place& place, std::size_t anchor, bool is_map, bool unsafe);
  void deliver(const settings::ValuePtr& value, bool merge_key);
  void deliver_to_map(Frame& frame, const settings::ValuePtr& value, bool merge_key);
  void add_entry(Frame& frame, settings::Entry entry);
  static void add_all_merged(Frame& frame);
  static void add_merged(Frame& frame, const settings::Entry& entry, std::size_t own);

  Diagnostics* diagnostics_;
  std::vector<Frame> frames_;
  std::unordered_map<std::size_t, settings::ValuePtr> anchors_;
  settings::ValuePtr root_;
};

}  // namespace pgmahout::inventory
