#include "node/act/sites/site_record.hpp"

#include "model/json.hpp"
#include "observe/sites_json.hpp"
#include "ports/process.hpp"

namespace pgmahout::act::sites {

namespace {

std::string record_text(const model::SiteRecord& record) {
  return model::to_line(observe::site_to_json(record));
}

}  // namespace

std::optional<model::SiteRecord> read_record(const Context& context) {
  constexpr auto kUnreadable = [] { return model::SiteRecord{.is_down = true}; };
  const auto text = context.store.read(model::kSiteRecord);
  if (!text)
    return context.cluster.other_site.exists() ? std::optional(kUnreadable()) : std::nullopt;
  if (!*text) return std::nullopt;
  return observe::site_from_json<model::SiteRecord>(model::parse_json(**text))
      .value_or(kUnreadable());
}

model::Result<void> write_record(const Context& context, const model::SiteRecord& record) {
  return model::without_value(context.store.exchange(model::kSiteRecord, record_text(record)));
}

model::Result<void> replace_record(const Context& context, const model::SiteRecord& before,
                                   const model::SiteRecord& after) {
  if (before == after) return {};
  return model::without_value(
      context.store.replace_if(model::kSiteRecord, record_text(before), record_text(after)));
}

model::Result<void> check_site_leads(const Context& context) {
  if (!read_record(context)) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = model::kOtherSiteLeads,
                   .node = context.self.name,
                   .hint = "do this there, or change that with pgmahout site switchover"});
}

model::Result<ports::FileDescriptor> take_lock(const Context& context, SiteLock lock) {
  constexpr ports::Duration kSiteLockPoll{20};
  const bool is_role = lock == SiteLock::role;
  model::Result<ports::FileDescriptor> taken = std::unexpected(model::Error{});
  const auto is_taken = [&] {
    taken = ports::lock_file(context.layout.state + (is_role ? "/site.lock" : "/follower.lock"),
                             is_role ? "change of site" : "rewind or copy");
    return taken || taken.error().kind != model::ErrorKind::refused;
  };
  std::ignore = ports::wait_until(is_taken, context.deadline, kSiteLockPoll);
  return taken;
}

}  // namespace pgmahout::act::sites
