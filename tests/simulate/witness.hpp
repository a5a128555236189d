#pragma once

#include "node/ports/kept_wal.hpp"

namespace pgmahout::simulate {

struct Ports;

/// So small that a few seconds of commits fill several.
inline constexpr std::uint64_t kWitnessSegment = 2048;

/// The witness's files and receiver, which are those of its host's Postgres. A piece of WAL is a
/// number: that of the branch which the world has put aside for it.
class WitnessWal : public ports::KeptWal {
 public:
  explicit WitnessWal(Ports& owner) : owner_(owner) {}

  ports::WalStock stock(std::uint64_t segment_bytes) override;
  std::uint64_t free_bytes() override;
  bool is_receiving() override;
  model::Result<void> receive(const ports::WalSource& source,
                              const std::function<bool()>& may) override;
  model::Result<void> stop(const ports::Deadline& deadline) override;
  std::string last_error() override { return ""; }
  model::Result<void> resume_at(const model::WalFile& next, model::Timeline newest,
                                std::uint64_t segment_bytes) override;
  model::Result<void> remove_before(std::uint64_t number, std::uint64_t segment_bytes) override;
  model::Result<void> clear(const std::string& aside) override;
  model::Result<std::string> read(const model::WalPosition& from, model::Lsn to,
                                  std::uint64_t segment_bytes) override;
  std::string history_text(model::Timeline /*timeline*/) override { return ""; }
  model::Result<void> give_to_server(const ports::WalPiece& piece) override;
  model::Result<void> give_history(model::Timeline /*timeline*/,
                                   const std::string& /*text*/) override {
    return {};
  }

 private:
  Ports& owner_;
};

}  // namespace pgmahout::simulate
