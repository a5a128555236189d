#include "controller/inventory/bind.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "controller/inventory/lookalike.hpp"
#include "settings/host_defaults.hpp"

namespace pgmahout::inventory {

using settings::Scope;
using settings::Setting;
using settings::Target;
using settings::ValuePtr;

namespace {

// More reports of misspelt names would not help, and searching for similar names takes time.
constexpr std::size_t kMostUnknown = 100;

class Binder {
 public:
  Binder(const std::vector<HostSettings>& hosts, const model::FoundHosts& found,
         Diagnostics& diagnostics)
      : hosts_(&hosts), found_(&found), diagnostics_(&diagnostics) {
    for (const auto& host : hosts) {
      refuse_unknown(host);
      bound_.broken.insert(host.broken.begin(), host.broken.end());
    }
  }

  BoundCluster bind() {
    add_nodes();
    for (const Setting& setting : settings::settings_table()) {
      if (setting.scope == Scope::cluster) bind_for_all(setting);
      if (setting.scope == Scope::node)
        for (std::size_t index = 0; index < hosts_->size(); ++index) bind_for_node(setting, index);
    }
    return std::move(bound_);
  }

 private:
  void report(const std::string& node, const settings::Place& place, std::string what,
              std::string hint = {}) {
    model::Error error{.kind = model::ErrorKind::invalid,
                       .what = std::move(what),
                       .node = node,
                       .hint = std::move(hint),
                       .where = place.position()};
    // Report a mistake in a group variable once, not once per host.
    if (error.where &&
        !reported_.insert({error.where->file, error.where->line, error.where->column, error.what})
             .second)
      return;
    diagnostics_->errors.push_back(std::move(error));
  }

  void refuse_unknown(const HostSettings& host) {
    for (const auto& [name, variable] : host.variables) {
      if (!name.starts_with(settings::kPrefix) || settings::find_setting(name)) continue;
      if (diagnostics_->errors.size() >= kMostUnknown) return;
      const std::string near = settings::nearest_setting(name);
      const std::string shown = printable_part(name);
      report(host.name, variable.place, "unknown setting " + shown, hint_for(name, shown, near));
    }
  }

  static std::string hint_for(const std::string& name, const std::string& shown,
                              const std::string& near) {
    const std::string lookalike = lookalike_in(name);
    if (!lookalike.empty()) return "retype it: there is " + lookalike + " in its name";
    if (near.empty()) return "pgmahout settings lists the known ones";
    return near == shown ? fmt::format("put a colon and a space after the name: \"{}: \"", near)
                         : fmt::format("did you mean {}?", near);
  }

  // Cuts the name where a value may begin: "pgmahout_x_password=secret" lacks its colon.
  [[nodiscard]] std::string printable_part(const std::string& name) const {
    const std::string shown = diagnostics_->concealed.taken_out_of(name);
    return shown.substr(0, shown.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_"));
  }

  void add_nodes() {
    for (std::size_t index = 0; index < hosts_->size(); ++index) {
      model::Node node;
      node.name = hosts_->at(index).name;
      node.id = static_cast<int>(index);
      bound_.hosts[node.name] = hosts_->at(index).place;
      bound_.cluster.nodes.push_back(std::move(node));
    }
  }

  [[nodiscard]] ValuePtr value_of(const Setting& setting, std::size_t host) const {
    const auto& variables = hosts_->at(host).variables;
    const auto found = variables.find(std::string(setting.key));
    return found == variables.end() ? nullptr : found->second.value;
  }

  void bind_for_all(const Setting& setting) {
    const ValuePtr value = hosts_->empty() ? nullptr : value_of(setting, 0);
    bool agree = true;
    for (std::size_t index = 1; index < hosts_->size(); ++index)
      agree = same(setting, value, index) && agree;
    if (!agree) bound_.broken.insert(std::string(setting.key));
    Target target{&bound_.cluster, nullptr, &bound_.policy, found_};
    if (!value && found_->system.empty() && std::ranges::contains(settings::kOfHosts, setting.key))
      bound_.cluster.guessed.emplace(setting.key);
    apply(setting, value, target, "");
  }

  bool same(const Setting& setting, const ValuePtr& first, std::size_t index) {
    const ValuePtr other = value_of(setting, index);
    if (first == other || (first && other && settings::equal(*first, *other))) return true;
    if (bound_.broken.contains(std::string(setting.key))) return true;
    const auto describe = [](const ValuePtr& value) {
      const auto where = value ? value->place.position() : std::nullopt;
      if (!where) return std::string("not set");
      return where->line == 0 ? where->file
                              : fmt::format("{}:{}:{}", where->file, where->line, where->column);
    };
    report(hosts_->at(index).name, (other ? other : first)->place,
           fmt::format("{} must be the same on every node, but differs from {} ({})", setting.key,
                       hosts_->front().name, describe(first)),
           "set it once, in the variables of the group postgres");
    return false;
  }

  void bind_for_node(const Setting& setting, std::size_t index) {
    model::Node& node = bound_.cluster.nodes.at(index);
    Target target{&bound_.cluster, &node, &bound_.policy};
    apply(setting, value_of(setting, index), target, node.name);
  }

  void apply(const Setting& setting, const ValuePtr& value, Target& target,
             const std::string& node) {
    const std::string key(setting.key);
    if (!value) {
      const bool missing = setting.required && !bound_.broken.contains(key) && !hosts_->empty();
      if (missing && model::applies(setting.only, bound_.cluster)) refuse_missing(setting);
      return settings::apply_default(setting, target);
    }
    bound_.places[{key, node}] = value->place;
    if (std::holds_alternative<settings::ParametersType>(setting.type) && value->map())
      for (const settings::Entry& entry : *value->map())
        bound_.parameters[{key, entry.key}] = entry.value->place;
    const auto complaints = complaints_of(setting, value, target);
    const std::string lookalike = value->text() ? lookalike_in(*value->text()) : std::string();
    if (complaints.empty()) return warn_of(lookalike, key, value->place);
    bound_.broken.insert(key);
    for (const auto& complaint : complaints)
      report(node.empty() ? hosts_->front().name : node, complaint.place,
             fmt::format("{} {}", key, complaint.what),
             lookalike.empty() ? complaint.hint : "retype it: there is " + lookalike + " in it");
    settings::apply_default(setting, target);
  }

  // YAML rewrites text that looks like a timestamp, which would silently change a password.
  settings::Complaints complaints_of(const Setting& setting, const ValuePtr& value,
                                     Target& target) {
    if (std::holds_alternative<settings::SecretType>(setting.type) &&
        diagnostics_->times.contains(place_key(value->place)))
      return {{value->place, "must be text, it is a time",
               "put the secret into quotes, so that YAML does not read it as something else"}};
    return settings::apply(setting, value, target);
  }

  void warn_of(const std::string& lookalike, const std::string& key, const settings::Place& place) {
    if (!lookalike.empty() && warned_.insert(key).second)
      diagnostics_->warn(place, key + ": there is " + lookalike + " in it; is that intended?");
  }

  void refuse_missing(const Setting& setting) {
    bound_.broken.insert(std::string(setting.key));
    const bool secret = std::holds_alternative<settings::SecretType>(setting.type);
    report(hosts_->front().name, hosts_->front().place,
           fmt::format("{} is not set and has no default", setting.key),
           secret ? "set it in a vault beside the group's other variables "
                    "(ansible-vault create group_vars/postgres/vault.yml)"
                  : "set it in the variables of the group postgres");
  }

  const std::vector<HostSettings>* hosts_;
  const model::FoundHosts* found_;
  Diagnostics* diagnostics_;
  BoundCluster bound_;
  std::set<std::tuple<std::string, int, int, std::string>> reported_;
  std::set<std::string> warned_;
};

}  // namespace

BoundCluster bind(const std::vector<HostSettings>& hosts, const model::FoundHosts& found,
                  Diagnostics& diagnostics) {
  return Binder(hosts, found, diagnostics).bind();
}

}  // namespace pgmahout::inventory
