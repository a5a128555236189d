#include "controller/inventory/variables.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "controller/inventory/file.hpp"
#include "controller/inventory/lookalike.hpp"
#include "controller/inventory/source.hpp"

namespace pgmahout::inventory {

namespace fs = std::filesystem;
using settings::Variables;

namespace {

constexpr std::array<std::string_view, 4> kExtensions{"", ".yml", ".yaml", ".json"};

// Python's os.path.splitext: a leading dot begins no extension.
std::string extension_of(const std::string& name) { return fs::path(name).extension().string(); }

bool is_readable_name(const std::string& name) {
  return !name.starts_with('.') && !name.ends_with('~');
}

// The files of a directory group_vars/NAME and of those below it, in Ansible's order.
void collect(const fs::path& directory, int depth, std::vector<fs::path>& files) {
  if (depth > kMaximumDirectoryDepth) return;
  std::error_code failure;
  std::vector<std::string> names;
  for (fs::directory_iterator entry(directory, failure), end; !failure && entry != end;
       entry.increment(failure))
    names.push_back(entry->path().filename().string());
  std::ranges::sort(names);
  for (const auto& name : names) {
    if (!is_readable_name(name)) continue;
    const std::string extension = extension_of(name);
    const fs::path path = directory / name;
    if (fs::is_directory(path, failure)) {
      if (extension.empty()) collect(path, depth + 1, files);
    } else if (std::ranges::contains(kExtensions, extension)) {
      files.push_back(path);
    }
  }
}

// The first of NAME, NAME.yml, NAME.yaml, NAME.json that exists; for a directory, its files.
std::vector<fs::path> files_of(const fs::path& folder, const std::string& name) {
  std::vector<fs::path> files;
  for (const auto extension : kExtensions) {
    const fs::path path = folder / (name + std::string(extension));
    std::error_code failure;
    const auto status = fs::status(path, failure);
    if (!fs::exists(status)) continue;
    if (fs::is_directory(status))
      collect(path, 0, files);
    else
      files.push_back(path);
    break;
  }
  return files;
}

void add_file(const settings::Value& file, Variables& variables, Diagnostics& diagnostics) {
  // Ansible skips any value that is false in Python; only null and an empty list are plausible.
  if (file.is_null() || (file.list() && file.list()->empty())) return;
  if (!file.map())
    return diagnostics.refuse(file.place,
                              fmt::format("a file of variables must be a mapping, this is {}",
                                          settings::kind_name(file)));
  for (const auto& entry : *file.map()) {
    warn_of_lookalike(entry, diagnostics);
    variables[entry.key] = {entry.place, entry.value};
  }
}

// Collects the first word after each "{{". Words that are not variable names do no harm.
void add_words(const settings::Value& value, std::vector<std::string>& words) {
  if (value.list())
    for (const auto& item : *value.list()) add_words(*item, words);
  if (value.map())
    for (const auto& entry : *value.map()) add_words(*entry.value, words);
  if (!value.text() || value.vault || value.unsafe) return;
  const std::string& text = *value.text();
  for (auto open = text.find("{{"); open != std::string::npos; open = text.find("{{", open + 2)) {
    const auto begin = text.find_first_not_of(" \t\r\n", open + 2);
    if (begin == std::string::npos) return;
    words.push_back(text.substr(begin, text.find_first_of(" \t\r\n}|.[", begin) - begin));
  }
}

void add_with_prefix(const Variables& layer, const std::string& prefix, Variables& variables) {
  for (auto each = layer.lower_bound(prefix);
       each != layer.end() && each->first.starts_with(prefix); ++each)
    variables[each->first] = each->second;
}

void add_strongest(const std::vector<const Variables*>& layers, const std::string& name,
                   Variables& variables) {
  for (const Variables* layer : layers)
    if (const auto found = layer->find(name); found != layer->end())
      variables[name] = found->second;
}

bool is_same(const fs::path& left, const fs::path& right) {
  std::error_code failure;
  return fs::equivalent(left.empty() ? "." : left, right.empty() ? "." : right, failure);
}

}  // namespace

VariableReader::VariableReader(const VariablePlaces& places, const Vault& vault) : vault_(&vault) {
  // A repeated folder takes its last position in the order, but keeps its first spelling.
  const auto add = [this](const fs::path& folder) {
    const auto known =
        std::ranges::find_if(folders_, [&](const auto& each) { return is_same(each, folder); });
    const fs::path name = known == folders_.end() ? folder : *known;
    if (known != folders_.end()) folders_.erase(known);
    folders_.push_back(name);
  };
  std::error_code failure;
  for (const auto& inventory : places.inventories)
    add(fs::is_directory(inventory, failure) ? inventory : inventory.parent_path());
  if (!places.playbook_directory.empty()) add(places.playbook_directory);
}

VariableReader::Layers VariableReader::layers_of(const Groups& groups, std::size_t host,
                                                 const Variables& extra, Diagnostics& diagnostics) {
  const auto members = groups.groups_of(host);
  Layers layers{&groups.groups().at(Groups::kAll).variables};
  for (const std::size_t group : members) layers.push_back(&groups.groups().at(group).variables);
  add_files("group_vars", "all", layers, diagnostics);
  for (const auto& folder : folders_)
    for (const std::size_t group : members)
      layers.push_back(read(folder / "group_vars", groups.groups().at(group).name, diagnostics));
  layers.push_back(&groups.hosts().at(host).variables);
  add_files("host_vars", groups.hosts().at(host).name, layers, diagnostics);
  layers.push_back(&extra);
  return layers;
}

Variables VariableReader::variables_of(const Groups& groups, std::size_t host,
                                       const Variables& extra, Diagnostics& diagnostics) {
  Variables variables;
  for (const Variables* layer : layers_of(groups, host, extra, diagnostics))
    for (const auto& [name, variable] : *layer) variables[name] = variable;
  return variables;
}

Variables VariableReader::settings_of(const Groups& groups, std::size_t host,
                                      const Variables& extra, Diagnostics& diagnostics) {
  const auto layers = layers_of(groups, host, extra, diagnostics);
  Variables variables;
  for (const Variables* layer : layers)
    for (const char* prefix : {"ansible_", "pgmahout_"}) add_with_prefix(*layer, prefix, variables);
  std::vector<std::string> words;
  for (const auto& [name, variable] : variables) add_words(*variable.value, words);
  while (!words.empty()) {
    const std::string name = std::move(words.back());
    words.pop_back();
    if (variables.contains(name)) continue;
    add_strongest(layers, name, variables);
    if (const auto found = variables.find(name); found != variables.end())
      add_words(*found->second.value, words);
  }
  return variables;
}

void VariableReader::add_files(const std::string& folder, const std::string& name, Layers& layers,
                               Diagnostics& diagnostics) {
  for (const auto& each : folders_) layers.push_back(read(each / folder, name, diagnostics));
}

const Variables* VariableReader::read(const fs::path& folder, const std::string& name,
                                      Diagnostics& diagnostics) {
  const auto [known, is_new] = known_.try_emplace({folder, name});
  // A name with a slash would leave the folder.
  if (!is_new || name.find('/') != std::string::npos || name.find('\0') != std::string::npos)
    return &known->second;
  for (const auto& file : files_of(folder, name)) {
    const auto value = read_value(file, *vault_, diagnostics);
    if (value) add_file(*value, known->second, diagnostics);
  }
  return &known->second;
}

}  // namespace pgmahout::inventory
