#include <doctest/doctest.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "source_directory.hpp"

namespace {

namespace fs = std::filesystem;

using Rooms = std::set<std::string>;

// The rooms that each room may include, besides itself. Data flows down this list, and includes
// point up. A new room must be entered here.
const std::map<std::string, Rooms>& allowed() {
  static const std::map<std::string, Rooms> kAllowed = [] {
    std::map<std::string, Rooms> rooms{
        {"model", {}},
        {"settings", {"model"}},
        {"decide", {"model"}},
        {"plan", {"model"}},
        {"report", {"model", "plan"}},
        {"render", {"model", "settings"}},
        {"inventory", {"model", "settings"}},
        {"ports", {"model"}},
        {"observe", {"model", "settings", "inventory", "render", "ports"}},
        {"act",
         {"model", "settings", "inventory", "render", "ports", "observe", "decide", "plan"}}};
    rooms["agent"] = rooms["act"];
    rooms["agent"].insert("act");
    rooms["commands"] = rooms["agent"];
    rooms["commands"].insert({"agent", "report"});
    rooms["programs"] = rooms["commands"];
    return rooms;
  }();
  return kAllowed;
}

// System headers that pure rooms must not include: clock, files, log, network.
const Rooms& impure_headers() {
  static const Rooms kImpure{"chrono",     "ctime",  "thread",     "fstream", "iostream",
                             "filesystem", "cstdio", "mutex",      "future",  "unistd.h",
                             "libpq-fe.h", "time.h", "sys/time.h", "random"};
  return kImpure;
}

struct Include {
  std::string header;
  bool ours = false;  // in quotes
};

std::optional<Include> include_of(const std::string& line) {
  const auto hash = line.find_first_not_of(" \t");
  if (hash == std::string::npos || !line.substr(hash).starts_with("#include")) return std::nullopt;
  const auto open = line.find_first_of("\"<", hash);
  if (open == std::string::npos) return std::nullopt;
  const auto close = line.find_first_of("\">", open + 1);
  return Include{line.substr(open + 1, close - open - 1), line[open] == '"'};
}

std::vector<Include> includes_of(const fs::path& file) {
  std::vector<Include> includes;
  std::ifstream stream(file);
  for (std::string line; std::getline(stream, line);)
    if (const auto include = include_of(line)) includes.push_back(*include);
  return includes;
}

std::vector<fs::path> sources_below(const fs::path& folder) {
  std::vector<fs::path> files;
  for (const auto& entry : fs::recursive_directory_iterator(folder))
    if (entry.path().extension() == ".hpp" || entry.path().extension() == ".cpp")
      files.push_back(entry.path());
  return files;
}

fs::path tools() { return fs::path(source_directory()) / "tools"; }

/// A file's side (core, node or controller) and its room there.
struct Place {
  std::string side;
  std::string room;
};

Place place_of(const fs::path& below_tools) {
  return {below_tools.begin()->string(), std::next(below_tools.begin())->string()};
}

// Headers of core are included without "core/". A command includes its neighbours by name.
fs::path included_file(const fs::path& from, const std::string& header) {
  if (!header.contains('/')) return from.parent_path() / header;
  if (header.starts_with("node/") || header.starts_with("controller/")) return header;
  return fs::path("core") / header;
}

// "file includes header" for each include of another side than core, or of a forbidden room.
std::vector<std::string> trespasses(const fs::path& root) {
  std::vector<std::string> found;
  for (const fs::path& file : sources_below(root)) {
    const auto relative = fs::relative(file, root);
    const Place own = place_of(relative);
    if (!allowed().contains(own.room)) {
      found.push_back(own.room + " is an unknown room");
      continue;
    }
    for (const Include& include : includes_of(file)) {
      if (!include.ours) continue;
      const auto included = included_file(relative, include.header);
      const Place other = place_of(included);
      const bool side_fits = other.side == "core" || other.side == own.side;
      const bool room_fits = other.room == own.room || allowed().at(own.room).contains(other.room);
      if (!side_fits || !room_fits || !fs::exists(root / included))
        found.push_back(relative.string() + " includes " + include.header);
    }
  }
  return found;
}

// The headers that a side needs, directly or through other files of core. The tables of settings
// and of rendered files stay whole, so both sides count as needing them.
std::set<fs::path> needed_by(const fs::path& root, const std::string& side) {
  std::vector<fs::path> unread;
  for (const fs::path& file : sources_below(root)) {
    const Place place = place_of(fs::relative(file, root));
    if (place.side == side || place.room == "render" || place.room == "settings")
      unread.push_back(fs::relative(file, root));
  }
  std::set<fs::path> needed;
  while (!unread.empty()) {
    const auto file = unread.back();
    unread.pop_back();
    for (const Include& include : includes_of(root / file)) {
      const auto header = included_file(file, include.header);
      if (include.ours && needed.insert(header).second)
        unread.insert(unread.end(), {header, fs::path(header).replace_extension(".cpp")});
    }
  }
  return needed;
}

// The headers of core that only one side needs.
std::vector<std::string> one_sided(const fs::path& root) {
  const auto node = needed_by(root, "node");
  const auto controller = needed_by(root, "controller");
  std::vector<std::string> found;
  for (const fs::path& file : sources_below(root / "core")) {
    const auto header = fs::relative(file, root);
    if (node.contains(header) != controller.contains(header))
      found.push_back(header.string() + " belongs to " +
                      (node.contains(header) ? "node" : "controller"));
  }
  return found;
}

std::vector<std::string> impurities(const fs::path& root, const Rooms& rooms) {
  std::vector<std::string> found;
  for (const fs::path& file : sources_below(root)) {
    if (!rooms.contains(place_of(fs::relative(file, root)).room)) continue;
    for (const Include& include : includes_of(file))
      if (impure_headers().contains(include.header))
        found.push_back(file.string() + " includes " + include.header);
  }
  return found;
}

// The folders and modules of node/act, in layers. Each may include only those of earlier layers.
const std::vector<Rooms>& layers_of_act() {
  static const std::vector<Rooms> kLayers{
      {"context", "back_off", "poll_until_stopped", "stopwatch"},
      {"expiring_notes", "journal", "local_wal", "outside_senders", "long_work", "network",
       "storage", "troubles"},
      {"manager"},
      {"login_keeper", "pooler", "process", "records", "reload", "rights_keeper", "sorting"},
      {"fence"},
      {"witness_state"},
      {"ask_nodes"},
      {"lease", "pause", "replication"},
      {"configuration", "entrance", "upkeep"},
      {"alone", "backup", "logical", "move", "restart", "switchover", "witness"},
      {"clone", "failover"},
      {"cluster_restore", "prerequisites", "rejoin", "upgrade"},
      {"sites"},
      {"self_check", "survivor"},
      {"guard", "ladder"},
      {"patroni", "pgpool"}};
  return kLayers;
}

// "file includes header" for each include in node/act that does not point to an earlier layer.
std::vector<std::string> upward_includes(const fs::path& root) {
  const auto part_of = [](const fs::path& file) {
    return file.lexically_relative("node/act").begin()->stem().string();
  };
  const auto layer_of = [](const std::string& part) {
    return std::ranges::find_if(layers_of_act(),
                                [&](const Rooms& layer) { return layer.contains(part); });
  };
  std::vector<std::string> found;
  for (const fs::path& file : sources_below(root / "node/act")) {
    const auto relative = fs::relative(file, root);
    const auto own = part_of(relative);
    if (layer_of(own) == layers_of_act().end()) found.push_back(own + " is in no layer");
    for (const Include& include : includes_of(file))
      if (include.header.starts_with("node/act/") && part_of(include.header) != own &&
          layer_of(part_of(include.header)) >= layer_of(own))
        found.push_back(relative.string() + " includes " + include.header);
  }
  return found;
}

// Code that reads the wall clock changes its behaviour when the clock is set.
std::vector<std::string> clock_readers(const fs::path& root) {
  std::vector<std::string> found;
  for (const fs::path& file : sources_below(root)) {
    std::ifstream stream(file);
    const std::string text{std::istreambuf_iterator<char>(stream), {}};
    for (const char* word : {"wall_time", "system_clock::now", "time(nullptr)", "CLOCK_REALTIME"})
      if (text.find(word) != std::string::npos) found.push_back(fs::relative(file, root).string());
  }
  return found;
}

/// A small source tree in a temporary folder.
class Tree {
 public:
  Tree() : root_(fs::temp_directory_path() / ("architecture_" + std::to_string(::getpid()))) {
    fs::create_directories(root_);
  }
  ~Tree() { fs::remove_all(root_); }
  Tree(const Tree&) = delete;
  Tree& operator=(const Tree&) = delete;

  void add(const std::string& path, const std::string& text) const {
    fs::create_directories((root_ / path).parent_path());
    std::ofstream(root_ / path) << text;
  }
  [[nodiscard]] const fs::path& root() const { return root_; }

 private:
  fs::path root_;
};

}  // namespace

TEST_CASE("a file includes only core or its own side, and only the rooms before its own") {
  CHECK(trespasses(tools()) == std::vector<std::string>{});
}

TEST_CASE("the parts of node/act include each other in one direction only") {
  for (const auto& include : upward_includes(tools())) FAIL_CHECK(include);
}

TEST_CASE("core holds only what both sides need") {
  CHECK(one_sided(tools()) == std::vector<std::string>{});
}

TEST_CASE("a file's name occurs in one folder only") {
  std::map<fs::path, fs::path> folders;
  Rooms namesakes;
  for (const fs::path& file : sources_below(tools()))
    if (folders.emplace(file.stem(), file.parent_path()).first->second != file.parent_path())
      namesakes.insert(file.stem().string());
  CHECK(namesakes == Rooms{"main"});
}

TEST_CASE("model, decide, plan and render have no clock, files, log or network") {
  CHECK(impurities(tools(), {"model", "decide", "plan", "render"}) == std::vector<std::string>{});
}

TEST_CASE("a node's common code reaches a cluster manager only through its port") {
  Rooms outsiders;
  for (const fs::path& file : sources_below(tools() / "node/act"))
    for (const Include& include : includes_of(file))
      for (const std::string manager : {"node/act/pgpool/", "node/act/patroni/"})
        if (include.header.starts_with(manager) && !file.string().contains(manager))
          outsiders.insert(file.string());
  CHECK(outsiders == Rooms{});
}

TEST_CASE("common code never asks which stack it serves") {
  Rooms askers;
  const std::regex question(R"([=!]= *(model::)?Stack::|case (model::)?Stack::|stack *[=!]= *")");
  for (const fs::path& file : sources_below(tools())) {
    std::ifstream text(file);
    for (std::string line; std::getline(text, line);)
      if (line.contains("tack") && std::regex_search(line, question))
        askers.insert(fs::relative(file, tools()).string());
  }
  // The format of cluster.json names the stack by a section that only it has.
  CHECK(askers == Rooms{"core/model/description.cpp"});
}

// Nodes test each other in turns by the calendar, which is the only time that they share.
TEST_CASE("the wall clock is read only for people, certificates, backups and those turns") {
  const auto found = clock_readers(tools());
  const Rooms readers(found.begin(), found.end());
  CHECK(readers == Rooms{"controller/act/init/make_inventory.cpp",
                         "controller/act/init/renew.cpp",
                         "controller/agent/today.hpp",
                         "controller/commands/whole_restore.cpp",
                         "controller/commands/render_command.cpp",
                         "controller/commands/recovery_target.cpp",
                         "controller/commands/status_command.cpp",
                         "controller/inventory/rules/tls_rules.cpp",
                         "core/ports/clock.cpp",
                         "core/ports/clock.hpp",
                         "controller/ports/scheduled_time.cpp",
                         "node/act/backup/former_clusters.cpp",
                         "node/act/backup/hand_over.cpp",
                         "node/act/backup/make_backup.cpp",
                         "node/act/backup/queue.cpp",
                         "node/act/backup/neighbours.cpp",
                         "node/act/cluster_restore/detach_copy.cpp",
                         "node/act/backup/test_restore.cpp",
                         "node/act/cluster_restore/lead.cpp",
                         "node/act/guard/reachability_watch.cpp",
                         "node/act/self_check/report_self.cpp",
                         "node/observe/inspect_programs.cpp",
                         "node/programs/metrics_program.cpp"});
}

TEST_CASE("the test sees a forbidden include") {
  const Tree tree;
  tree.add("core/model/a.hpp", "#include <string>\n");
  tree.add("core/ports/a.hpp", "  #include \"model/a.hpp\"\n");
  tree.add("node/act/a.hpp", "#include \"ports/a.hpp\"\n");
  CHECK(trespasses(tree.root()).empty());
  tree.add("node/decide/a.cpp", "#include \"ports/a.hpp\"\n#include <chrono>\n");
  CHECK(trespasses(tree.root()).size() == 1);
  CHECK(impurities(tree.root(), {"decide"}).size() == 1);
  tree.add("controller/act/a.cpp", "#include \"node/act/a.hpp\"\n");
  CHECK(trespasses(tree.root()).size() == 2);
  tree.add("core/attic/a.cpp", "\n");
  CHECK(trespasses(tree.root()).size() == 3);
}

TEST_CASE("the test sees an include in node/act that points up or sideways") {
  const Tree tree;
  tree.add("node/act/guard/a.cpp",
           "#include \"node/act/guard/a.hpp\"\n#include \"node/act/fence.hpp\"\n");
  CHECK(upward_includes(tree.root()).empty());
  tree.add("node/act/fence.cpp", "#include \"node/act/guard/a.hpp\"\n");
  tree.add("node/act/ladder/a.cpp", "#include \"node/act/guard/a.hpp\"\n");
  tree.add("node/act/attic.cpp", "\n");
  CHECK(upward_includes(tree.root()).size() == 3);
}

TEST_CASE("the test sees a file of core that only one side needs") {
  const Tree tree;
  tree.add("core/ports/a.hpp", "\n");
  tree.add("core/ports/a.cpp", "#include \"ports/a.hpp\"\n");
  tree.add("node/act/a.hpp", "#include \"ports/a.hpp\"\n");
  CHECK(one_sided(tree.root()) == std::vector<std::string>{"core/ports/a.hpp belongs to node"});
  tree.add("controller/act/a.hpp", "#include \"ports/a.hpp\"\n");
  CHECK(one_sided(tree.root()).empty());
}

TEST_CASE("the test sees files of core that only include each other for one side") {
  const Tree tree;
  tree.add("core/model/a.hpp", "\n");
  tree.add("core/report/a.hpp", "\n");
  tree.add("core/report/a.cpp", "#include \"model/a.hpp\"\n");
  tree.add("controller/commands/a.cpp", "#include \"report/a.hpp\"\n");
  CHECK(one_sided(tree.root()).size() == 2);
}
