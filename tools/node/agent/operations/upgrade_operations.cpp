#include "node/act/upgrade/aftercare.hpp"
#include "node/act/upgrade/new_version.hpp"
#include "node/act/upgrade/obstacles.hpp"
#include "node/act/upgrade/rehearsal.hpp"
#include "node/act/upgrade/version_switch.hpp"
#include "node/agent/operations/operations.hpp"
#include "ports/agent/upgrade_request.hpp"
#include "ports/process.hpp"

namespace pgmahout::agent {

namespace {

// The agent of a command that was killed may need a moment to clean up.
model::Result<ports::FileDescriptor> lock_upgrade(const act::Context& context) {
  constexpr ports::Duration kLockPatience{15000};
  constexpr ports::Duration kLockPoll{100};
  model::Result<ports::FileDescriptor> lock;
  const auto take = [&] {
    return (lock = ports::lock_file(context.layout.state + "/upgrade.lock", "upgrade")).has_value();
  };
  (void)ports::wait_until(take, context.deadline.within(kLockPatience), kLockPoll);
  return lock;
}

// The caller has decided by that record. Another command may have gone on since.
model::Result<void> check_record_is_current(const act::Context& context,
                                            const model::UpgradeRecord& record) {
  const auto own = act::upgrade::read_record(context);
  if (!own) return std::unexpected(own.error());
  if (!*own || (*own)->serial <= record.serial) return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "the upgrade has gone on since this command looked",
                                      .hint = "run the command again"});
}

model::Result<void> lead_upgrade(const UpgradeRequest& request, const model::UpgradeRecord& record,
                                 const Session& session, std::string& summary) {
  namespace steps = act::upgrade;
  const auto& context = session.context;
  const act::OnStep on_step = session.on_step();
  if (request.step == "publish") return steps::prepare_mirror(context, record);
  if (request.step == "build")
    return (record.links ? steps::build_copies : steps::build_online)(context, record, on_step);
  if (request.step == "mirror") return steps::resume_mirror(context, record);
  if (request.step == "recover") return steps::recover_switch(context, record, on_step);
  if (request.step == "extensions") {
    steps::tell_notes(on_step, steps::update_extensions(context));
    return {};
  }
  if (request.step == "switch")
    return steps::switch_version(context, record,
                                 {.limit = std::chrono::seconds(request.seconds),
                                  .end_transactions = request.end_transactions},
                                 on_step);
  if (request.step != "rehearse") return steps::take_step(context, request.step, record);
  const auto compared = steps::rehearse_switch(context, record, on_step);
  summary = compared.value_or("");
  return model::without_value(compared);
}

model::Result<nlohmann::json> as_answer(const model::Result<model::UpgradeFacts>& facts) {
  if (!facts) return std::unexpected(facts.error());
  return to_json(*facts);
}

}  // namespace

model::Result<nlohmann::json> upgrade(const Request& request, const Session& session) {
  const auto asked = request.as<UpgradeRequest>();
  if (!asked) return std::unexpected(asked.error());
  if (asked->step == "look") return as_answer(act::upgrade::look(session.context));
  const auto record = model::parse_upgrade_record(asked->record.value_or(nlohmann::json()));
  if (!record)
    return std::unexpected(model::Error{.kind = model::ErrorKind::invalid,
                                        .what = "\"record\" must be the record of an upgrade"});
  const auto alone = lock_upgrade(session.context);
  if (!alone) return std::unexpected(alone.error());
  if (auto done = check_record_is_current(session.context, *record); !done)
    return std::unexpected(done.error());
  if (asked->step == "check") return as_answer(act::upgrade::check(session.context, *record));
  std::string summary;
  if (auto done = lead_upgrade(*asked, *record, session, summary); !done)
    return std::unexpected(done.error());
  return nlohmann::json{{"summary", summary}};
}

}  // namespace pgmahout::agent
