#include "node/model/heard.hpp"

#include <sstream>

namespace pgmahout::model {

namespace {

// The guard polls four times a second, or once a second when the server is slow.
constexpr std::int64_t kFresh = 1500;

std::optional<Heard> if_fresh(const std::string& record, std::int64_t uptime) {
  Heard heard;
  std::istringstream words(record);
  if (!(words >> heard.written >> heard.last >> heard.receiving)) return std::nullopt;
  if (heard.written <= 0 || heard.last <= 0) return std::nullopt;
  const bool fresh = uptime >= heard.written && uptime - heard.written <= kFresh;
  if (!fresh || heard.last > uptime) return std::nullopt;
  return heard;
}

}  // namespace

std::string to_text(const Heard& heard) {
  return std::to_string(heard.written) + " " + std::to_string(heard.last) + " " +
         (heard.receiving ? "1" : "0") + "\n";
}

std::optional<std::int64_t> silence_by(const std::string& record, std::int64_t uptime) {
  const auto heard = if_fresh(record, uptime);
  if (!heard || heard->receiving) return std::nullopt;
  return uptime - heard->last;
}

std::optional<std::int64_t> longest_silence_by(const std::string& record, std::int64_t uptime) {
  return if_fresh(record, uptime).transform([&](const Heard& heard) {
    return uptime - heard.last;
  });
}

}  // namespace pgmahout::model
