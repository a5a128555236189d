#include "witness.hpp"

#include "ports.hpp"

namespace pgmahout::simulate {

ports::WalStock WitnessWal::stock(std::uint64_t /*segment_bytes*/) {
  const auto& wal = owner_.own_server();
  if (!wal.first_segment || !wal.branch) return {.first = wal.first_segment};
  return {wal.first_segment, model::WalPosition{wal.branch->number(), wal.end},
          *model::parse_history(wal.branch->number(), wal.branch->history())};
}

std::uint64_t WitnessWal::free_bytes() { return *owner_.server.free_bytes(); }

bool WitnessWal::is_receiving() { return owner_.own_server().is_receiving(); }

model::Result<void> WitnessWal::receive(const ports::WalSource& source,
                                        const std::function<bool()>& may) {
  owner_.spend(Time{1000}, Time{30'000});
  if (is_receiving() || !may()) return {};
  const auto host = source.conninfo.find('\'') + 1;
  const auto address = source.conninfo.substr(host, source.conninfo.find('\'', host) - host);
  owner_.own_server().receive_only(owner_.world.at_address(address), owner_.process);
  return {};
}

model::Result<void> WitnessWal::stop(const ports::Deadline& /*deadline*/) {
  owner_.spend(Time{500}, Time{10'000});
  owner_.own_server().crash();
  return {};
}

model::Result<void> WitnessWal::resume_at(const model::WalFile& next, model::Timeline /*newest*/,
                                          std::uint64_t segment_bytes) {
  owner_.spend(Time{500}, Time{10'000});
  auto& wal = owner_.own_server();
  if (wal.first_segment) return {};
  wal.first_segment = next.number;
  wal.end = {next.number * segment_bytes};
  return {};
}

model::Result<void> WitnessWal::remove_before(std::uint64_t number,
                                              std::uint64_t /*segment_bytes*/) {
  if (auto& first = owner_.own_server().first_segment) first = std::max(*first, number);
  return {};
}

model::Result<void> WitnessWal::clear(const std::string& /*aside*/) {
  owner_.spend(Time{500}, Time{10'000});
  owner_.own_server().wipe();
  return {};
}

model::Result<std::string> WitnessWal::read(const model::WalPosition& from, model::Lsn to,
                                            std::uint64_t segment_bytes) {
  const auto& wal = owner_.own_server();
  if (!wal.first_segment || from.lsn.bytes / segment_bytes < *wal.first_segment)
    return std::unexpected(model::Error{.what = "the witness does not have the WAL file"});
  auto& pieces = owner_.world.pieces;
  pieces.emplace_back(writer_of(wal.branch, to), to);
  auto bytes = std::to_string(pieces.size() - 1);
  bytes.resize(to.bytes - from.lsn.bytes, ' ');
  return bytes;
}

model::Result<void> WitnessWal::give_to_server(const ports::WalPiece& piece) {
  owner_.spend(Time{1000}, Time{30'000});
  owner_.await_disk();
  if (owner_.own_host().data_full) return std::unexpected(model::Error{.what = "no space left"});
  const auto [branch, to] = owner_.world.pieces.at(std::stoul(piece.bytes));
  auto& server = owner_.own_server();
  if (server.phase == Phase::primary || piece.from > server.end || to <= server.end ||
      !branch->continues(*server.branch, server.end))
    return {};
  server.branch = branch;
  server.end = to;
  server.control.min_recovery = {branch->number(), to};
  return {};
}

}  // namespace pgmahout::simulate
