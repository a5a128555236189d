#pragma once

#include <optional>
#include <string>

#include "model/node_state.hpp"
#include "node/act/context.hpp"
#include "node/model/witness_record.hpp"
#include "ports/agent/message.hpp"

// These run on the witness.
namespace pgmahout::act::witness {

/// The record, and the text by which a change of it is made atomic.
struct StoredRecord {
  model::WitnessRecord record;
  std::optional<std::string> text;  ///< nothing: there is none
};

[[nodiscard]] model::Result<StoredRecord> read_record(const Context& context);

/// The WAL that belongs to that record.
[[nodiscard]] ports::WalStock stock_of(const Context& context, const model::WitnessRecord& record);

/// The witness in the terms of a standby. The error says why it vouches for nothing.
[[nodiscard]] model::Result<model::ServerState> own_state(const Context& context);

/// Notes that the primary has just answered.
void note_heard(const Context& context);

/// A failover's request for freeze().
struct FreezeOrder {
  std::string lost;
  std::uint32_t timeline = 0;

  static constexpr const char* kOperation = "witness-freeze";
  static constexpr std::tuple kFields{agent::MessageField{"lost", &FreezeOrder::lost},
                                      agent::MessageField{"timeline", &FreezeOrder::timeline}};
};

/// Makes sure that the witness confirms no more commits of `lost`, also after a reboot. `newest` is
/// the newest timeline that the failover knows of. Returns the state afterwards.
[[nodiscard]] model::Result<model::ServerState> freeze(const Context& context,
                                                       const model::Node& lost,
                                                       model::Timeline newest);

}  // namespace pgmahout::act::witness
