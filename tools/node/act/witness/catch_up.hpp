#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <tuple>

#include "model/node_state.hpp"
#include "node/act/context.hpp"
#include "ports/agent/client.hpp"
#include "ports/agent/message.hpp"

// The way of WAL from the witness into a standby that is about to be promoted. The failover asks
// the standby's agent, which asks the witness's.
namespace pgmahout::act::witness {

/// WAL from that position on.
struct WalWish {
  std::uint64_t from = 0;
  /// The standby's, in the first wish only: the answer then brings what a change of timeline needs.
  std::optional<std::uint32_t> timeline;
  /// To the witness: send piece after piece for so long.
  std::optional<std::int64_t> stream_ms;

  static constexpr std::tuple kFields{agent::MessageField{"from", &WalWish::from},
                                      agent::MessageField{"timeline", &WalWish::timeline},
                                      agent::MessageField{"stream_ms", &WalWish::stream_ms}};
};

/// On the witness: sends the next pieces of its WAL as progress.
[[nodiscard]] model::Result<nlohmann::json> hand_out(const Context& context, WalWish wish,
                                                     const agent::OnProgress& send);

/// On a frozen standby: copies the witness's WAL for a moment. Returns how far it came.
[[nodiscard]] model::Result<model::Lsn> fetch(const Context& context, WalWish wish);

/// Returns once the standby behind that session has replayed the witness's WAL up to `end`. The
/// progress of an attempt that fails stays for the next.
[[nodiscard]] model::Result<void> catch_up(const Context& context, ports::SqlSession& session,
                                           const model::Node& standby, model::Lsn end);

}  // namespace pgmahout::act::witness
