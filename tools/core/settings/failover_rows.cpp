#include <array>

#include "model/logical_slots.hpp"
#include "model/names.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

// The maximum number of nodes, minus the primary.
constexpr std::int64_t kMostConfirmations = 14;
// Ten minutes: beyond that, a failover might as well be manual.
constexpr std::int64_t kLongestWaitMs = 600'000;

constexpr std::array kFailoverRows{
    Setting{.key = "pgmahout_synchronous",
            .scope = Scope::cluster,
            .type = ChoiceType{model::kNames<model::Synchronous>,
                               [](Target& t, std::size_t v) {
                                 t.cluster->replication.synchronous =
                                     static_cast<model::Synchronous>(v);
                               }},
            .default_text = "quorum",
            .doc = "Which standbys must acknowledge a commit before the client gets its answer: "
                   "none (off), any N (quorum), or the first N by node id (priority). N is "
                   "pgmahout_synchronous_confirmations. quorum is the default because commits then "
                   "survive the loss of the primary, and the slowest standby does not delay them."},
    Setting{.key = "pgmahout_synchronous_confirmations",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMostConfirmations,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->replication.confirmations = static_cast<int>(v);
                                }},
            .default_text = "1",
            .doc = "How many standbys must acknowledge each commit. With each additional "
                   "acknowledgement, a failover tolerates one more unreachable node, but one more "
                   "standby must be up for commits to finish. 1 is the default because three nodes "
                   "then keep committing with one standby down."},
    Setting{
        .key = "pgmahout_durability",
        .scope = Scope::cluster,
        .type = ChoiceType{model::kNames<model::Durability>,
                           [](Target& t, std::size_t v) {
                             t.cluster->replication.durability = static_cast<model::Durability>(v);
                           }},
        .default_text = "required",
        .doc = "What a failover does if it cannot prove that every acknowledged commit is kept. "
               "required: refuse, and retry when a missing node answers. preferred: promote, and "
               "report what may be lost. The proof needs answers from all standbys except "
               "pgmahout_synchronous_confirmations - 1: with three nodes and the default, from "
               "both. required is the default because an outage ends, but a lost commit is gone."},
    Setting{.key = "pgmahout_standbys_lost",
            .scope = Scope::cluster,
            .type = ChoiceType{model::kNames<model::StandbysLost>,
                               [](Target& t, std::size_t v) {
                                 t.cluster->replication.standbys_lost =
                                     static_cast<model::StandbysLost>(v);
                               }},
            .default_text = "block",
            .doc = "What the primary does when too few standbys are left to acknowledge commits. "
                   "block: commits wait. degrade: it continues alone and reports that (needs "
                   "pgmahout_durability: preferred). block is the default because unacknowledged "
                   "commits are lost with the primary."},
    Setting{.key = "pgmahout_failover_profile",
            .scope = Scope::cluster,
            .type = ChoiceType{model::kNames<model::FailoverProfile>,
                               [](Target& t, std::size_t v) {
                                 t.cluster->failover_profile =
                                     static_cast<model::FailoverProfile>(v);
                               }},
            .default_text = "`fast`; `balanced` where a failover could lose commits",
            .doc = "Selects all timers (see the table below). fast replaces a primary that pauses "
                   "for 3 s; safe tolerates live migrations and snapshots.",
            .derive =
                [](Target& t) {
                  t.cluster->failover_profile = t.cluster->replication.is_strict()
                                                    ? model::FailoverProfile::fast
                                                    : model::FailoverProfile::balanced;
                }},
    Setting{.key = "pgmahout_restart",
            .scope = Scope::cluster,
            .type = ChoiceType{model::kNames<model::Restart>,
                               [](Target& t, std::size_t v) {
                                 t.cluster->restart = static_cast<model::Restart>(v);
                               }},
            .default_text = "`quickest`; `first` where a failover would lose logical slots",
            .doc = "What happens when the primary's PostgreSQL crashes. first: restart it in "
                   "place. never: fail over. quickest: fail over if replaying the WAL would take "
                   "longer and both standbys prove that nothing is lost, else restart. A primary "
                   "with a full disk is always replaced, because it could not write.",
            .derive =
                [](Target& t) {
                  const bool loses_slots =
                      model::decodes_wal(*t.cluster) && !t.cluster->postgresql.logical_slots;
                  t.cluster->restart =
                      loses_slots ? model::Restart::first : model::Restart::quickest;
                }},
    Setting{.key = "pgmahout_rejoin",
            .scope = Scope::cluster,
            .type = ChoiceType{model::kNames<model::Rejoin>,
                               [](Target& t, std::size_t v) {
                                 t.cluster->rejoin = static_cast<model::Rejoin>(v);
                               }},
            .default_text = "clone",
            .doc = "How a node that has diverged from the primary rejoins automatically. rewind: "
                   "only by rewinding. clone: by rewinding, else by a fresh copy. manual: it does "
                   "not. clone is the default because a cluster that waits for an administrator to "
                   "restore a standby is one fault away from an outage."},
    Setting{.key = "pgmahout_rewind_filter",
            .scope = Scope::cluster,
            .type = BooleanType{[](Target& t, bool v) { t.cluster->has_rewind_filter = v; }},
            .default_text = "true",
            .doc = "Whether pg_rewind leaves out the primary's recycled WAL files, which hold no "
                   "WAL and may be as large as max_wal_size, and leaves another version's files "
                   "alone. For that it loads a small library of ours. false runs pg_rewind as it "
                   "is, and copies the node instead while an upgrade is open."},
    Setting{.key = "pgmahout_fence_after_ms",
            .scope = Scope::cluster,
            .type = IntegerType{0, kLongestWaitMs,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->guard_timers.fence_after_ms = static_cast<int>(v);
                                }},
            .default_text = "0",
            .doc = "Milliseconds that the guard waits before it stops a primary that has neither "
                   "the watchdog's quorum nor a responding standby. 0: the profile's value, which "
                   "matches its other timers (see the table below)."},
    Setting{
        .key = "pgmahout_stop_bound_ms",
        .scope = Scope::cluster,
        .type = IntegerType{0, kLongestWaitMs,
                            [](Target& t, std::int64_t v) {
                              t.cluster->guard_timers.stop_bound_ms = static_cast<int>(v);
                            }},
        .default_text = "0",
        .doc =
            "Milliseconds within which a fenced server must have stopped: it gets an immediate "
            "shutdown and is then killed. 0: the profile's value, which matches its other timers."},
    Setting{
        .key = "pgmahout_promotion_wait_ms",
        .scope = Scope::cluster,
        .type = IntegerType{0, kLongestWaitMs,
                            [](Target& t, std::int64_t v) {
                              t.cluster->guard_timers.promotion_wait_ms = static_cast<int>(v);
                            }},
        .default_text = "0",
        .doc = "Milliseconds from the last known contact with the old primary until a standby may "
               "be promoted, if the old primary may still be acknowledging commits. It must be 500 "
               "ms longer than the slowest fence. 0: the profile's value, which meets this rule."},
    Setting{.key = "pgmahout_disk_timeout_ms",
            .scope = Scope::cluster,
            .type = IntegerType{0, kLongestWaitMs,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->guard_timers.disk_timeout_ms = static_cast<int>(v);
                                }},
            .default_text = "0",
            .doc = "Milliseconds that one small write to the disk of the data or the WAL may take. "
                   "After that the disk counts as hanging, and a primary on it is replaced. Raise "
                   "it if backups of the virtual machine freeze its disks for longer. 0: the "
                   "profile's value."},
    Setting{.key = "pgmahout_brake_ms",
            .scope = Scope::cluster,
            .type = IntegerType{0, 30000,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->guard_timers.brake_ms = static_cast<int>(v);
                                }},
            .default_text = "10000",
            .doc = "Extra milliseconds that an unreachable primary gets to answer, if the primary "
                   "has changed twice within ten minutes."},
    Setting{.key = "pgmahout_slowness",
            .scope = Scope::cluster,
            .type = IntegerType{1, 20,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->slowness = static_cast<int>(v);
                                }},
            .default_text = "1",
            .doc = "For emulated machines, on which a login takes seconds. The clocks of "
                   "pgmahout's programs run slower by this factor. All their timeouts and "
                   "intervals last longer, including those given as options. The durations that "
                   "they report are too short. Pgpool-II's and PostgreSQL's timers stay.",
            .only = model::Stack::pgpool},
};

}  // namespace

std::span<const Setting> failover_rows() { return kFailoverRows; }

}  // namespace pgmahout::settings
