#include "node/agent/operation.hpp"

#include <algorithm>
#include <array>

#include "node/act/witness/catch_up.hpp"
#include "node/act/witness_state.hpp"
#include "node/agent/operations/operations.hpp"
#include "ports/agent/lease_order.hpp"
#include "ports/agent/move_request.hpp"
#include "ports/agent/restore_messages.hpp"
#include "ports/agent/site_request.hpp"
#include "ports/agent/upgrade_request.hpp"

namespace pgmahout::agent {

namespace {

constexpr std::array<std::string_view, 2> kAloneFields{"node", "since"};
constexpr std::array<std::string_view, 1> kAttachFields{"node"};
constexpr std::array<std::string_view, 2> kBackupFields{"kind", "primary"};
constexpr std::array<std::string_view, 1> kMarkFields{"name"};
constexpr std::array<std::string_view, 3> kNoteMarkFields{"name", "lsn", "at"};
constexpr std::array<std::string_view, 3> kGivenUpFields{"cluster", "source", "source_ca"};
constexpr std::array<std::string_view, 2> kLastWalFields{"unclean", "may_lose"};
constexpr std::array<std::string_view, 8> kCloneFields{
    "primary", "replace",      "start",         "max_rate",
    "dry_run", "from_backups", "discard_first", "allow_other_sorting"};
constexpr std::array<std::string_view, 1> kEvidenceFields{"files"};
constexpr std::array<std::string_view, 1> kFactsFields{"address"};
constexpr std::array<std::string_view, 3> kFailoverFields{"lost", "to", "allow_data_loss"};
constexpr std::array<std::string_view, 4> kFenceFields{"mode", "reason", "for", "gives_way"};
constexpr std::array<std::string_view, 1> kUnfenceFields{"for"};
constexpr std::array<std::string_view, 2> kHoldFields{"reason", "beside"};
constexpr std::array<std::string_view, 1> kInspectFields{"request"};
constexpr std::array<std::string_view, 2> kPauseFields{"reason", "owner"};
constexpr std::array<std::string_view, 1> kProbeWriteFields{"password"};
constexpr std::array<std::string_view, 1> kProbeReadFields{"transaction"};
constexpr std::array<std::string_view, 3> kRejoinFields{"primary", "dry_run", "by_hand"};
constexpr std::array<std::string_view, 1> kReindexFields{"dry_run"};
constexpr std::array<std::string_view, 1> kRestartFields{"primary"};
constexpr std::array<std::string_view, 4> kSwitchoverFields{"from", "to", "asked_by",
                                                            "end_transactions"};
constexpr std::array<std::string_view, 1> kRestartPrimaryFields{"end_transactions"};
constexpr std::array<std::string_view, 1> kPoolerHoldFields{"replaces"};
constexpr std::array<std::string_view, 1> kVipFields{"from"};
constexpr std::chrono::hours kBackupTime{24};
constexpr std::chrono::seconds kBackupsTime{60};
constexpr std::chrono::seconds kLastWalTime{120};
constexpr std::chrono::seconds kLeadTime{600};
constexpr std::chrono::seconds kMoveTime{900};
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
constexpr std::chrono::seconds kLinksTime{7};

// A stolen node key must not allow reading files or trying passwords on the other nodes. So the
// operations that only `verify` and `drill` need are reserved for the controller.
constexpr std::array<Operation, 75> kOperations{{
    {"attach", Caller::node, kAttachFields, kAttachTime, attach},
    {"backup", Caller::node, kBackupFields, kBackupTime, backup},
    {"backups", Caller::node, {}, kBackupsTime, backups},
    {"beliefs", Caller::node, {}, kProbeTime, beliefs},
    {"cancel", Caller::node, {}, kProbeTime, cancel},
    {"catch-up", Caller::node, kFieldNames<act::witness::WalWish>, kAttachTime, catch_up},
    {"clone", Caller::node, kCloneFields, kCloneTime, clone},
    {"clusters", Caller::controller, kFieldNames<SourceOptions>, kLeadTime, clusters},
    {"contents", Caller::controller, {}, kBackupsTime, contents},
    {"evidence", Caller::node, kEvidenceFields, kEvidenceTime, evidence},
    {"facts", Caller::controller, kFactsFields, kProbeTime, facts},
    {"failover", Caller::node, kFailoverFields, kFailoverTime, failover},
    {"fence", Caller::node, kFenceFields, kFenceTime, fence},
    {"foresee-restart", Caller::node, {}, kInspectTime, foresee_restart},
    {"given-up", Caller::controller, kGivenUpFields, kBackupsTime, given_up},
    {"go-alone", Caller::node, {}, kFailoverTime, go_alone},
    {"history", Caller::node, {}, kHistoryTime, history},
    {"hold", Caller::node, kHoldFields, kHoldTime, hold},
    {"inspect", Caller::controller, kInspectFields, kInspectTime, inspect},
    {"lacks", Caller::controller, {}, kServiceTime, lacks},
    {"ledger", Caller::controller, {}, kProbeTime, ledger},
    {"last-wal", Caller::node, kLastWalFields, kLastWalTime, last_wal},
    {LeaseRequest::kOperation, Caller::node, kFieldNames<LeaseRequest>, kProbeTime, lease},
    {"let-go", Caller::node, {}, kProbeTime, let_go},
    {"mark", Caller::node, kMarkFields, kProbeTime, mark},
    {"marks", Caller::node, {}, kProbeTime, marks},
    {MoveRequest::kOperation, Caller::controller, kFieldNames<MoveRequest>, kMoveTime, move_step},
    {"note-alone", Caller::node, kAloneFields, kProbeTime, note_alone},
    {"note-mark", Caller::controller, kNoteMarkFields, kProbeTime, note_mark},
    {"observe", Caller::node, {}, kObserveTime, observe_node},
    {"pause", Caller::node, kPauseFields, kProbeTime, pause},
    {"pooler-hold", Caller::node, kPoolerHoldFields, kLinksTime, pooler_hold},
    {"pooler-release", Caller::node, {}, kLinksTime, pooler_release},
    {"probe-read", Caller::controller, kProbeReadFields, kProbeTime, probe_read},
    {"probe-write", Caller::controller, kProbeWriteFields, kProbeTime, probe_write},
    {"queries", Caller::controller, {}, kInspectTime, queries},
    {"reindex", Caller::controller, kReindexFields, kBackupTime, reindex},
    {"rehearse", Caller::node, {}, kProbeTime, rehearse},
    {"rejoin", Caller::node, kRejoinFields, kRejoinTime, rejoin},
    {"release", Caller::node, kUnfenceFields, kFenceTime, release},
    {"reload", Caller::node, {}, kReloadTime, reload},
    {"restart", Caller::node, kRestartFields, kRestartTime, restart},
    {"restart-primary", Caller::node, kRestartPrimaryFields, kLeadTime, restart_primary},
    {AsideRequest::kOperation, Caller::controller, kFieldNames<AsideRequest>, kBackupTime,
     restore_aside},
    {DumpRequest::kOperation, Caller::controller, kFieldNames<DumpRequest>, kBackupTime,
     restore_dump},
    {GiveUpRequest::kOperation, Caller::controller, kFieldNames<GiveUpRequest>, kBackupTime,
     restore_give_up},
    {LeadRequest::kOperation, Caller::controller, kFieldNames<LeadRequest>, kLeadTime,
     restore_lead},
    {PlanRequest::kOperation, Caller::controller, kFieldNames<PlanRequest>, kLeadTime,
     restore_plan},
    {PrepareRequest::kOperation, Caller::controller, kFieldNames<PrepareRequest>, kBackupTime,
     restore_prepare},
    {TableRequest::kOperation, Caller::controller, kFieldNames<TableRequest>, kBackupTime,
     restore_table},
    {TestRestoreRequest::kOperation, Caller::node, kFieldNames<TestRestoreRequest>, kBackupTime,
     restore_try},
    {"restore-turn", Caller::controller, {}, kBackupTime, restore_lock},
    {"resume", Caller::node, {}, kProbeTime, resume},
    {"revive", Caller::node, {}, kRestartTime, revive},
    {"save-wal", Caller::controller, {}, kBackupTime, save_wal},
    {SiteRequest::kOperation, Caller::controller, kFieldNames<SiteRequest>, kCloneTime, site_step},
    {"start", Caller::node, {}, kServiceTime, start},
    {"status", Caller::node, {}, kObserveTime, status},
    {"stop", Caller::node, {}, kServiceTime, stop},
    {"survivor-lead", Caller::controller, {}, kLeadTime, survivor_lead},
    {"survivor-stop", Caller::controller, {}, kServiceTime, survivor_stop},
    {"switchover", Caller::node, kSwitchoverFields, kSwitchoverTime, switchover},
    {"timeline", Caller::node, {}, kObserveTime, timeline},
    {"unfence", Caller::node, kUnfenceFields, kFenceTime, unfence},
    {"unlogged", Caller::node, {}, kInspectTime, unlogged},
    {UpgradeRequest::kOperation, Caller::node, kFieldNames<UpgradeRequest>, kCloneTime, upgrade},
    {"vip-drop", Caller::node, {}, kVipTime, vip_drop},
    {"vip-take", Caller::node, kVipFields, kVipTime, vip_take},
    {"wal-end", Caller::controller, {}, kInspectTime, wal_end},
    {"wal-so-far", Caller::node, {}, kLastWalTime, wal_so_far},
    {"watch", Caller::controller, {}, kWatchTime, watch},
    {"ways", Caller::node, {}, kLinksTime, links},
    {act::witness::FreezeOrder::kOperation, Caller::node, kFieldNames<act::witness::FreezeOrder>,
     kObserveTime, witness_freeze},
    {"witness-wal", Caller::node, kFieldNames<act::witness::WalWish>, kFenceTime, witness_wal},
    {"work", Caller::node, {}, kProbeTime, work},
}};

}  // namespace

std::span<const Operation> operations() { return kOperations; }

model::Result<const Operation*> find_operation(const Request& request, Caller caller) {
  const auto all = operations();
  const auto found = std::ranges::find(all, request.operation(), &Operation::name);
  if (found == all.end())
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::invalid,
                     .what = "this agent knows no operation \"" + request.operation() + "\"",
                     .hint = "is the same version of pgmahout installed on every node?"});
  if (caller == Caller::node && found->caller == Caller::controller)
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::refused,
                     .what = "a node's key may not request \"" + request.operation() + "\"",
                     .hint = "run the command on the controller, with -i and the inventory"});
  if (auto checked = request.allow_only(found->fields); !checked)
    return std::unexpected(checked.error());
  return &*found;
}

}  // namespace pgmahout::agent
