#include "node/act/entrance/stranded_clients.hpp"

#include <fmt/format.h>

#include "node/act/network/vip.hpp"
#include "node/ports/local/tcp_connections.hpp"
#include "settings/address.hpp"

namespace pgmahout::act {

std::optional<std::string> clients_of_vip(const Context& context) {
  if (context.cluster.vip.empty()) return std::nullopt;
  const auto vip = settings::parse_address(context.cluster.vip);
  std::string list;
  for (const auto& each : ports::local::tcp_connections())
    if (each.own_address != each.peer_address && settings::parse_address(each.own_address) == vip)
      list += fmt::format("{} {} {}\n", each.own_port, each.peer_address, each.peer_port);
  return vip_is_here(context) ? std::optional(list) : std::nullopt;
}

void StrandedClients::poll() {
  if (vip_is_here(context_)) return wake();
  wakes_ = 0;
  pause_.reset();
  learn();
}

// The holder reads all its connections for an answer, and spends a small share of its time on that.
void StrandedClients::learn() {
  constexpr ports::Duration kClientsTimeout{1000};
  constexpr int kRestForEachList = 20;
  constexpr long kHasList = 200;
  const auto& clock = context_.deadline.clock();
  const auto begun = clock.now();
  const auto* holder = context_.cluster.find(doors_.last_holder());
  if (holder == nullptr || begun < next_question_) return;
  const auto answer = context_.http->send(
      {.url = url_at(holder->address, context_.cluster.proxy.health_port, kClientsPath)},
      context_.deadline.within(kClientsTimeout));
  if (!answer || answer->status != kHasList) return;
  clients_ = answer->body;
  next_question_ =
      clock.now() + std::min(clock.since(begun) * kRestForEachList, 2 * kClientsTimeout);
}

// Several times, because a client's answer may still go to the old holder.
void StrandedClients::wake() {
  constexpr int kWakes = 6;
  constexpr ports::Duration kWakeTimeout{10000};
  const auto now = context_.deadline.clock().now();
  if (clients_.empty() || !pause_.is_due(now)) return;
  const auto done = run_program(
      within(context_, kWakeTimeout),
      {.argv = {"sudo", "-n", context_.layout.libexec + "/wake_clients", context_.cluster.vip},
       .input = clients_});
  pause_.failed(now);
  if (++wakes_ < kWakes) return;
  if (!done) context_.log.warn("idle clients may not notice the move: {}", done.error().what);
  clients_.clear();
}

}  // namespace pgmahout::act
