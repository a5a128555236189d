#include "node/act/clone/workplace.hpp"

#include <algorithm>
#include <filesystem>

#include "model/json.hpp"
#include "node/act/clone/tablespaces.hpp"
#include "node/act/storage/own_places.hpp"
#include "node/observe/stray_files.hpp"
#include "ports/files.hpp"
#include "ports/process.hpp"

namespace pgmahout::act::clone {

namespace fs = std::filesystem;

namespace {

constexpr const char* kKeptMark = ".pgmahout-kept-";

std::string real_path(const std::string& path) {
  std::error_code failure;
  const auto real = fs::weakly_canonical(path, failure);
  std::string text = failure ? path : real.string();
  while (text.size() > 1 && text.back() == '/') text.pop_back();
  return text;
}

bool holds_something(const fs::path& directory) {
  std::error_code failure;
  return fs::exists(directory, failure) && !fs::is_empty(directory, failure) && !failure;
}

}  // namespace

std::string to_text(const UndoList& undo_list) {
  return model::to_line({{"slot", undo_list.slot},
                         {"slot_node", undo_list.slot_node},
                         {"tablespaces", undo_list.tablespaces}}) +
         "\n";
}

std::optional<UndoList> parse_undo_list(const std::string& text) {
  try {
    const auto json = model::parse_json(text);
    return UndoList{.slot = json.value("slot", ""),
                    .slot_node = json.value("slot_node", ""),
                    .tablespaces = json.value("tablespaces", std::vector<std::string>{})};
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

Workplace::Workplace(const std::string& data_directory, int major_version)
    : major_(major_version),
      data_(real_path(data_directory)),
      copy_(data_ + ".pgmahout-new"),
      aside_(data_ + ".pgmahout-old"),
      undo_list_(data_ + ".pgmahout-journal"),
      lock_(data_ + ".pgmahout-lock") {}

model::Result<ports::FileDescriptor> Workplace::lock() const {
  return ports::lock_file(lock_, "clone or rejoin");
}

model::Result<UndoList> Workplace::read_undo_list() const {
  if (!fs::exists(undo_list_)) return UndoList{};
  const auto text = ports::read_file(undo_list_);
  if (!text) return std::unexpected(text.error());
  if (auto undo_list = parse_undo_list(*text)) return std::move(*undo_list);
  return std::unexpected(model::Error{.what = "the undo list " + undo_list_ + " is damaged",
                                      .hint = "inspect it, then remove it"});
}

model::Result<void> Workplace::write_undo_list(const UndoList& undo_list) const {
  return ports::write_file(undo_list_, to_text(undo_list));
}

model::Result<void> Workplace::remove_undo_list() const { return ports::remove_tree(undo_list_); }

model::Result<void> Workplace::remove_cluster(const std::string& directory) const {
  const auto in_use = used_locations(data_);
  for (const auto& location : used_locations(directory))
    if (!std::ranges::contains(in_use, location))
      if (auto done = clear_location(location, major_); !done) return done;
  if (auto done = remove_linked_wal(directory, data_); !done) return done;
  auto removed = ports::remove_tree(directory);
  if (removed || observe::stray_files(directory).empty()) return removed;
  // Only root can remove the rest, which must not stand in the way of this copy or the next.
  std::error_code failure;
  fs::rename(directory, data_ + kKeptMark + "rest-" + std::to_string(kept_directories().size()),
             failure);
  return failure ? removed : model::Result<void>{};
}

model::Result<void> Workplace::clean(const UndoList& undo_list) const {
  if (!holds_something(data_) && holds_something(aside_)) {
    const auto done = ports::exchange(aside_, data_, aside_);
    if (!done) return std::unexpected(done.error());
  }
  const auto in_use = used_locations(data_);
  for (const auto& location : undo_list.tablespaces)
    if (!std::ranges::contains(in_use, location))
      if (auto done = clear_location(location, major_); !done) return done;
  for (const auto& leftover : {copy_, aside_})
    if (auto done = remove_cluster(leftover); !done) return done;
  return {};
}

// A link to the data directory must not be left dangling.
model::Result<std::string> Workplace::set_aside(const std::string& moment) const {
  std::string kept = data_ + kKeptMark;
  std::ranges::copy_if(moment, std::back_inserter(kept), [](char each) { return each != ':'; });
  std::error_code failure;
  fs::rename(data_, kept, failure);
  if (failure)
    return std::unexpected(
        model::Error{.what = "cannot rename " + data_ + " to " + kept + ": " + failure.message(),
                     .hint = "move its content away by hand"});
  if (auto done = ports::make_directories(data_); !done) return std::unexpected(done.error());
  return kept;
}

// Under the name of an unfinished copy, the next run removes what an interruption leaves.
model::Result<void> Workplace::discard() const {
  if (!holds_something(data_)) return {};
  auto done = model::without_value(ports::exchange(data_, copy_, aside_));
  if (done) done = ports::make_directories(data_);
  return done ? remove_cluster(copy_) : done;
}

std::vector<std::string> Workplace::kept_directories() const {
  std::vector<std::string> kept;
  std::error_code failure;
  for (fs::directory_iterator entry(fs::path(data_).parent_path(), failure), none;
       !failure && entry != none; entry.increment(failure))
    if (entry->path().string().starts_with(data_ + kKeptMark)) kept.push_back(entry->path());
  std::ranges::sort(kept);
  return kept;
}

model::Result<void> Workplace::swap_in() const {
  return model::without_value(ports::exchange(copy_, data_, aside_));
}

}  // namespace pgmahout::act::clone
