#include "model/stack.hpp"
#include "render/subject.hpp"
#include "render/template.hpp"

namespace pgmahout::render {

namespace {

struct AptRules {
  const char* preferences;  ///< the template
  const char* held_back;    ///< further patterns that unattended upgrades skip
};

constexpr model::PerStack<AptRules> kAptRules{
    {"apt_preferences", ""}, {"apt_preferences_patroni", R"( "patroni"; "etcd-";)"}};

}  // namespace

Files apt_preferences(const Subject& subject) {
  if (subject.node.os_family != model::OsFamily::debian) return {};
  const auto& rules = kAptRules.of(subject.cluster.stack);
  TemplateData data;
  data.set("branch", model::traits_of(subject.cluster).branch);
  data.set("of_manager", rules.held_back);
  const auto file = [&](const char* destination, const char* name) {
    return RenderedFile{
        .stage = Stage::system, .destination = destination, .content = fill(name, data)};
  };
  return std::vector{file("/etc/apt/preferences.d/pgmahout", rules.preferences),
                     file("/etc/apt/apt.conf.d/52pgmahout", "apt_unattended"),
                     file("/etc/needrestart/conf.d/pgmahout.conf", "needrestart")};
}

}  // namespace pgmahout::render
