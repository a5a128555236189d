#pragma once

#include <filesystem>
#include <optional>

#include "model/layout.hpp"
#include "node/ports/kept_wal.hpp"
#include "ports/local/child.hpp"

namespace pgmahout::ports::local {

/// A directory that pg_receivewal fills.
class ReceivedWal : public KeptWal {
 public:
  /// `pg_wal` is that of the local server, on a node that has one.
  ReceivedWal(const model::Layout& layout, std::filesystem::path pg_wal);

  [[nodiscard]] WalStock stock(std::uint64_t segment_bytes) override;
  [[nodiscard]] std::uint64_t free_bytes() override;
  [[nodiscard]] bool is_receiving() override;
  [[nodiscard]] model::Result<void> receive(const WalSource& source,
                                            const std::function<bool()>& may) override;
  [[nodiscard]] model::Result<void> stop(const Deadline& deadline) override;
  [[nodiscard]] std::string last_error() override;
  [[nodiscard]] model::Result<void> resume_at(const model::WalFile& next, model::Timeline newest,
                                              std::uint64_t segment_bytes) override;
  [[nodiscard]] model::Result<void> remove_before(std::uint64_t number,
                                                  std::uint64_t segment_bytes) override;
  [[nodiscard]] model::Result<void> clear(const std::string& aside) override;
  [[nodiscard]] model::Result<std::string> read(const model::WalPosition& from, model::Lsn to,
                                                std::uint64_t segment_bytes) override;
  [[nodiscard]] std::string history_text(model::Timeline timeline) override;
  [[nodiscard]] model::Result<void> give_to_server(const WalPiece& piece) override;
  [[nodiscard]] model::Result<void> give_history(model::Timeline timeline,
                                                 const std::string& text) override;

 private:
  [[nodiscard]] std::optional<int> receiver() const;

  std::filesystem::path directory_;
  std::filesystem::path pg_wal_;
  std::string program_;
  std::string pid_file_;
  std::optional<Child> child_;
};

}  // namespace pgmahout::ports::local
