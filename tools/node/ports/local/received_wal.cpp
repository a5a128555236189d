#include "node/ports/local/received_wal.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <fstream>
#include <map>
#include <ranges>
#include <vector>

#include "model/parse.hpp"
#include "node/ports/local/wal_end.hpp"
#include "ports/files.hpp"
#include "ports/process.hpp"

namespace pgmahout::ports::local {

namespace {

constexpr std::string_view kPartialSuffix = ".partial";
constexpr Duration kReceiverPoll{2};

struct KeptFile {
  model::WalFile file;
  std::filesystem::path path;
};

std::vector<std::filesystem::path> entries_of(const std::filesystem::path& directory) {
  std::vector<std::filesystem::path> paths;
  std::error_code failure;
  for (std::filesystem::directory_iterator entry(directory, failure), end; !failure && entry != end;
       entry.increment(failure))
    if (std::error_code gone; entry->is_regular_file(gone)) paths.push_back(entry->path());
  std::ranges::sort(paths);
  return paths;
}

// The oldest first.
std::vector<KeptFile> segments_in(const std::filesystem::path& directory,
                                  std::uint64_t segment_bytes) {
  std::vector<KeptFile> files;
  for (auto& path : entries_of(directory))
    if (const auto file = model::parse_wal_name(path.stem().string(), segment_bytes))
      files.push_back({*file, std::move(path)});
  std::ranges::stable_sort(files, {}, [](const KeptFile& each) { return each.file.number; });
  return files;
}

// A stop between the look at the record and the start would miss the receiver.
model::Result<FileDescriptor> lock_receiver(const std::string& pid_file, const Deadline& deadline) {
  model::Result<FileDescriptor> lock;
  (void)wait_until(
      [&] {
        lock = lock_file(pid_file + ".lock", "start or stop of the WAL receiver");
        return lock || lock.error().kind != model::ErrorKind::refused;
      },
      deadline, kReceiverPoll);
  return lock;
}

model::Result<void> move_to(const std::filesystem::path& file,
                            const std::filesystem::path& directory) {
  if (auto done = make_directories(directory); !done) return done;
  std::error_code failure;
  std::filesystem::rename(file, directory / file.filename(), failure);
  // The WAL may be on a file system of its own.
  if (failure)
    if (auto done = ports::copy_file(file, directory / file.filename()); !done) return done;
  return sync_directory(directory);
}

}  // namespace

ReceivedWal::ReceivedWal(const model::Layout& layout, std::filesystem::path pg_wal)
    : directory_(layout.kept_wal),
      pg_wal_(std::move(pg_wal)),
      program_(layout.postgresql_bin + "/pg_receivewal"),
      pid_file_(layout.postgresql_socket + "/.pgmahout-receiver") {}

WalStock ReceivedWal::stock(std::uint64_t segment_bytes) {
  WalStock stock;
  std::map<model::Timeline, SegmentRange, std::greater<>> timelines;
  for (const auto& [file, path] : segments_in(directory_, segment_bytes)) {
    stock.first = stock.first.value_or(file.number);
    timelines.try_emplace(file.timeline, file.number, file.number).first->second.last = file.number;
  }
  for (const auto& [timeline, range] : timelines) {
    const auto end = last_record_end(directory_, timeline, range, segment_bytes);
    const auto history = model::parse_history(timeline, history_text(timeline));
    if (!end || !history || history->ancestors.empty() != (timeline.number == 1)) continue;
    if (!history->ancestors.empty() && *end <= history->ancestors.back().at) continue;
    stock.end = {timeline, *end};
    stock.history = *history;
    break;
  }
  return stock;
}

std::uint64_t ReceivedWal::free_bytes() {
  std::error_code failure;
  const auto space = std::filesystem::space(
      std::filesystem::exists(directory_, failure) ? directory_ : directory_.parent_path(),
      failure);
  return failure ? 0 : space.available;
}

// The id may belong to another process by now, or to one that has ended and is not reaped yet.
std::optional<int> ReceivedWal::receiver() const {
  const auto pid = model::parse_number<int>(read_file(pid_file_).value_or(""));
  if (!pid) return std::nullopt;
  std::string status;
  std::getline(std::ifstream(fmt::format("/proc/{}/stat", *pid)), status);
  return status.contains("(pg_receivewal) ") && !status.contains(") Z ") ? pid : std::nullopt;
}

bool ReceivedWal::is_receiving() { return receiver().has_value(); }

model::Result<void> ReceivedWal::receive(const WalSource& source,
                                         const std::function<bool()>& may) {
  constexpr Duration kLockPatience{2000};
  SystemClock clock;
  const auto lock = lock_receiver(pid_file_, Deadline(clock, kLockPatience));
  if (!lock) return std::unexpected(lock.error());
  if (child_) kill_child(*std::exchange(child_, std::nullopt));
  if (is_receiving() || !may()) return {};
  auto child = start_child({.argv = {program_, "--synchronous", "--no-loop", "--no-password",
                                     "--status-interval=1", "--directory=" + directory_.string(),
                                     "--slot=" + source.slot, "--dbname=" + source.conninfo},
                            .environment = {{"LC_ALL", "C"}}});
  if (!child) return std::unexpected(child.error());
  auto noted = write_file(pid_file_, std::to_string(child->pid));
  if (noted)
    child_ = std::move(*child);
  else
    kill_child(*child);
  return noted;
}

// It has synced all that it has confirmed, so nothing is gained by letting it finish.
model::Result<void> ReceivedWal::stop(const Deadline& deadline) {
  const auto lock = lock_receiver(pid_file_, deadline);
  if (!lock) return std::unexpected(lock.error());
  if (const auto pid = receiver()) ::kill(*pid, SIGKILL);
  if (wait_until([&] { return !is_receiving(); }, deadline, kReceiverPoll)) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::no_answer, .what = "pg_receivewal does not end"});
}

std::string ReceivedWal::last_error() {
  if (!child_ || !exit_status(*child_)) return "";
  std::array<char, 1024> buffer{};
  const auto got = ::read(child_->errors.get(), buffer.data(), buffer.size());
  child_.reset();
  const std::string words(buffer.data(), static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
  return words.substr(0, words.find('\n'));
}

// pg_receivewal begins with its last file, and fills a new one with zeros before it writes WAL. It
// refuses a file that a full disk or a kill has left shorter.
model::Result<void> ReceivedWal::resume_at(const model::WalFile& next, model::Timeline newest,
                                           std::uint64_t segment_bytes) {
  if (auto done = make_directories(directory_); !done) return done;
  bool has_next = false;
  for (const auto& [file, path] : segments_in(directory_, segment_bytes) | std::views::reverse) {
    std::error_code failure;
    const bool stays = file.number <= next.number && file.timeline <= newest &&
                       std::filesystem::file_size(path, failure) == segment_bytes;
    has_next = has_next || (stays && file == next);
    if (!stays)
      if (auto done = remove_tree(path); !done) return done;
  }
  for (const auto& path : entries_of(directory_))
    if (path.extension() == ".history" && model::parse_hex(path.stem().string()) > newest.number)
      if (auto done = remove_tree(path); !done) return done;
  if (has_next) return {};
  return write_file(directory_ / (model::wal_name(next, segment_bytes) += kPartialSuffix), "");
}

model::Result<void> ReceivedWal::remove_before(std::uint64_t number, std::uint64_t segment_bytes) {
  for (const auto& [file, path] : segments_in(directory_, segment_bytes))
    if (file.number < number)
      if (auto done = remove_tree(path); !done) return done;
  return {};
}

// The files go in the order of their names. After an interruption the WAL thus has the same end, or
// none.
model::Result<void> ReceivedWal::clear(const std::string& aside) {
  const auto files = entries_of(directory_);
  for (const auto& path : files) {
    auto done = aside.empty() ? model::Result<void>{} : move_to(path, aside);
    if (done) done = remove_tree(path);
    if (!done) return done;
  }
  return files.empty() ? model::Result<void>{} : sync_directory(directory_);
}

model::Result<std::string> ReceivedWal::read(const model::WalPosition& from, model::Lsn to,
                                             std::uint64_t segment_bytes) {
  const auto name = model::wal_name({from.timeline, from.lsn.bytes / segment_bytes}, segment_bytes);
  auto bytes =
      read_segment(directory_ / name, from.lsn.bytes % segment_bytes, to.bytes - from.lsn.bytes);
  if (!bytes.empty()) return bytes;
  return std::unexpected(model::Error{.what = "the witness does not have the WAL file " + name});
}

std::string ReceivedWal::history_text(model::Timeline timeline) {
  return read_file(directory_ / history_file_name(timeline)).value_or("");
}

// The server may have the file open, so a file that is there is written in place.
model::Result<void> ReceivedWal::give_to_server(const WalPiece& piece) {
  const auto size = piece.segment_bytes;
  const auto offset = piece.from.bytes % size;
  if (offset + piece.bytes.size() > size)
    return std::unexpected(model::Error{.what = "a piece of WAL does not fit into its file"});
  const auto path = pg_wal_ / model::wal_name({piece.timeline, piece.from.bytes / size}, size);
  if (std::error_code failure; !std::filesystem::exists(path, failure)) {
    // The server removes files of this name at its start.
    const auto draft = pg_wal_ / fmt::format("xlogtemp.pgmahout.{}", ::getpid());
    auto done = write_file(draft, "");
    std::filesystem::resize_file(draft, size, failure);
    if (!failure) std::filesystem::create_hard_link(draft, path, failure);
    if (done) done = remove_tree(draft);
    if (done) done = sync_directory(pg_wal_);
    if (!done) return done;
  }
  return overwrite(path, offset, piece.bytes);
}

model::Result<void> ReceivedWal::give_history(model::Timeline timeline, const std::string& text) {
  const auto path = pg_wal_ / history_file_name(timeline);
  std::error_code failure;
  return std::filesystem::exists(path, failure) ? model::Result<void>{} : write_file(path, text);
}

}  // namespace pgmahout::ports::local
