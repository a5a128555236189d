#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <vector>

#include "node/act/context.hpp"
#include "node/decide/entrance_decision.hpp"

namespace pgmahout::act {

/// The path at the health port where a guard tells the others of its door.
inline constexpr const char* kDoorPath = "/entrance";

/// The guards' latest words about their nodes, shared between the threads of one guard.
class Doors {
 public:
  void set_own(const decide::Door& door);
  /// As the health port serves it; empty while this guard has not looked yet.
  [[nodiscard]] std::string own_text() const;

  /// Asks that node's guard once.
  void ask(const Context& context, const model::Node& node);
  /// The words that have arrived since then.
  [[nodiscard]] std::vector<decide::Door> heard_since(ports::TimePoint since) const;
  /// The node whose last word was that it holds the address, however long ago; empty: none.
  [[nodiscard]] std::string last_holder() const;

 private:
  struct Word {
    decide::Door door;
    ports::TimePoint when;
  };

  mutable std::mutex mutex_;
  std::optional<decide::Door> own_;
  std::map<std::string, Word> words_;
};

/// "http://10.0.0.1:8008/path"
[[nodiscard]] std::string url_at(const std::string& address, std::uint16_t port,
                                 const std::string& path);

}  // namespace pgmahout::act
