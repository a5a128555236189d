#include "node/agent/operation.hpp"

#include <algorithm>
#include <array>

#include "node/agent/operations/operations.hpp"

namespace pgmahout::agent {

namespace {

constexpr std::array<std::string_view, 1> kAttachFields{"node"};
constexpr std::array<std::string_view, 2> kBackupFields{"kind", "primary"};
constexpr std::array<std::string_view, 1> kMarkFields{"name"};
constexpr std::array<std::string_view, 3> kNoteMarkFields{"name", "lsn", "at"};
constexpr std::array<std::string_view, 1> kGivenUpFields{"cluster"};
constexpr std::array<std::string_view, 6> kCloneFields{"primary",  "replace", "start",
                                                       "max_rate", "dry_run", "from_backups"};
constexpr std::array<std::string_view, 1> kEvidenceFields{"files"};
constexpr std::array<std::string_view, 1> kFactsFields{"address"};
constexpr std::array<std::string_view, 3> kFailoverFields{"lost", "to", "allow_data_loss"};
constexpr std::array<std::string_view, 4> kFenceFields{"mode", "reason", "for", "gives_way"};
constexpr std::array<std::string_view, 1> kUnfenceFields{"for"};
constexpr std::array<std::string_view, 2> kHoldFields{"reason", "beside"};
constexpr std::array<std::string_view, 1> kInspectFields{"request"};
constexpr std::array<std::string_view, 1> kPauseFields{"reason"};
constexpr std::array<std::string_view, 1> kProbeWriteFields{"password"};
constexpr std::array<std::string_view, 1> kProbeReadFields{"transaction"};
constexpr std::array<std::string_view, 3> kRejoinFields{"primary", "dry_run", "by_hand"};
constexpr std::array<std::string_view, 7> kRestoreFields{"timeline", "marked",  "directory", "by",
                                                         "target",   "primary", "lost"};
constexpr std::array<std::string_view, 7> kPrepareFields{"marked", "cluster", "primary", "by",
                                                         "target", "moment",  "timeline"};
constexpr std::array<std::string_view, 8> kDumpFields{"timeline", "database", "tables",  "by",
                                                      "target",   "marked",   "primary", "lost"};
constexpr std::array<std::string_view, 2> kLeadFields{"from", "moment"};
constexpr std::array<std::string_view, 1> kRestartFields{"primary"};
constexpr std::array<std::string_view, 2> kSwitchoverFields{"from", "to"};
constexpr std::array<std::string_view, 1> kVipFields{"from"};
constexpr std::chrono::hours kBackupTime{24};
constexpr std::chrono::seconds kBackupsTime{60};
constexpr std::chrono::seconds kLastWalTime{120};
constexpr std::chrono::seconds kLeadTime{600};
constexpr std::chrono::hours kCloneTime{24};
constexpr std::chrono::hours kRejoinTime{24};  // it may end in a clone
constexpr std::chrono::seconds kServiceTime{120};
constexpr std::chrono::seconds kAttachTime{20};
constexpr std::chrono::seconds kHoldTime{60};
constexpr std::chrono::seconds kReloadTime{15};
constexpr std::chrono::seconds kRestartTime{240};
constexpr std::chrono::seconds kObserveTime{5};
constexpr std::chrono::seconds kEvidenceTime{8};
constexpr std::chrono::seconds kInspectTime{20};
constexpr std::chrono::seconds kProbeTime{5};
constexpr std::chrono::seconds kFenceTime{10};
constexpr std::chrono::seconds kHistoryTime{10};
constexpr std::chrono::seconds kVipTime{3};
constexpr std::chrono::seconds kFailoverTime{60};
constexpr std::chrono::seconds kSwitchoverTime{150};
constexpr std::chrono::seconds kWatchTime{60};
constexpr std::chrono::seconds kWaysTime{7};

// A stolen node key must not allow reading files or trying passwords on the other nodes. So the
// operations that only `verify` and `drill` need are reserved for the controller.
constexpr std::array<Operation, 49> kOperations{{
    {"attach", Asker::node, kAttachFields, kAttachTime, attach},
    {"backup", Asker::node, kBackupFields, kBackupTime, backup},
    {"backups", Asker::node, {}, kBackupsTime, backups},
    {"beliefs", Asker::node, {}, kProbeTime, beliefs},
    {"clone", Asker::node, kCloneFields, kCloneTime, clone},
    {"clusters", Asker::node, {}, kBackupsTime, clusters},
    {"evidence", Asker::node, kEvidenceFields, kEvidenceTime, evidence},
    {"facts", Asker::controller, kFactsFields, kProbeTime, facts},
    {"failover", Asker::node, kFailoverFields, kFailoverTime, failover},
    {"fence", Asker::node, kFenceFields, kFenceTime, fence},
    {"given-up", Asker::controller, kGivenUpFields, kBackupsTime, given_up},
    {"history", Asker::node, {}, kHistoryTime, history},
    {"hold", Asker::node, kHoldFields, kHoldTime, hold},
    {"inspect", Asker::controller, kInspectFields, kInspectTime, inspect},
    {"ledger", Asker::controller, {}, kProbeTime, ledger},
    {"last-wal", Asker::node, {}, kLastWalTime, last_wal},
    {"let-go", Asker::node, {}, kProbeTime, let_go},
    {"mark", Asker::node, kMarkFields, kProbeTime, mark},
    {"marks", Asker::node, {}, kProbeTime, marks},
    {"note-mark", Asker::controller, kNoteMarkFields, kProbeTime, note_mark},
    {"observe", Asker::node, {}, kObserveTime, observe_node},
    {"pause", Asker::node, kPauseFields, kProbeTime, pause},
    {"probe-read", Asker::controller, kProbeReadFields, kProbeTime, probe_read},
    {"probe-write", Asker::controller, kProbeWriteFields, kProbeTime, probe_write},
    {"rehearse", Asker::node, {}, kProbeTime, rehearse},
    {"rejoin", Asker::node, kRejoinFields, kRejoinTime, rejoin},
    {"release", Asker::node, kUnfenceFields, kFenceTime, release},
    {"reload", Asker::node, {}, kReloadTime, reload},
    {"restart", Asker::node, kRestartFields, kRestartTime, restart},
    {"restore-aside", Asker::controller, kRestoreFields, kBackupTime, restore_aside},
    {"restore-dump", Asker::controller, kDumpFields, kBackupTime, restore_dump},
    {"restore-give-up", Asker::controller, kRestartFields, kBackupTime, restore_give_up},
    {"restore-lead", Asker::controller, kLeadFields, kLeadTime, restore_lead},
    {"restore-plan", Asker::controller, kPrepareFields, kLeadTime, restore_plan},
    {"restore-prepare", Asker::controller, kPrepareFields, kBackupTime, restore_prepare},
    {"restore-try", Asker::node, kRestartFields, kBackupTime, restore_try},
    {"restore-turn", Asker::controller, {}, kBackupTime, restore_turn},
    {"resume", Asker::node, {}, kProbeTime, resume},
    {"start", Asker::node, {}, kServiceTime, start},
    {"status", Asker::node, {}, kObserveTime, status},
    {"stop", Asker::node, {}, kServiceTime, stop},
    {"switchover", Asker::node, kSwitchoverFields, kSwitchoverTime, switchover},
    {"timeline", Asker::node, {}, kObserveTime, timeline},
    {"unfence", Asker::node, kUnfenceFields, kFenceTime, unfence},
    {"vip-drop", Asker::node, {}, kVipTime, vip_drop},
    {"vip-take", Asker::node, kVipFields, kVipTime, vip_take},
    {"wal-so-far", Asker::node, {}, kLastWalTime, wal_so_far},
    {"watch", Asker::controller, {}, kWatchTime, watch},
    {"ways", Asker::node, {}, kWaysTime, ways},
}};

}  // namespace

std::span<const Operation> operations() { return kOperations; }

model::Result<const Operation*> find_operation(const Request& request, Asker asker) {
  const auto all = operations();
  const auto found = std::ranges::find(all, request.operation(), &Operation::name);
  if (found == all.end())
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::invalid,
                     .what = "this agent knows no operation \"" + request.operation() + "\"",
                     .hint = "is the same version of pgmahout installed on every node?"});
  if (asker == Asker::node && found->asker == Asker::controller)
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::refused,
                     .what = "a node's key may not order \"" + request.operation() + "\"",
                     .hint = "run the command on the controller, with -i and the inventory"});
  if (auto checked = request.allow_only(found->fields); !checked)
    return std::unexpected(checked.error());
  return &*found;
}

}  // namespace pgmahout::agent
