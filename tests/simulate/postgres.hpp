#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/control_data.hpp"
#include "model/service_state.hpp"
#include "random.hpp"
#include "wal.hpp"

namespace pgmahout::simulate {

class World;

/// The state of a postmaster.
enum class Phase : std::uint8_t {
  stopped,
  starting,  ///< answers "the database system is starting up"
  recovery,  ///< a standby
  primary,   ///< out of recovery
  stopping,  ///< answers "the database system is shutting down"
};

/// One PostgreSQL server: its disk, its process, and its part in streaming replication, as
/// PostgreSQL 15 behaves. On a witness only the WAL and the receiver are there.
class Postgres {
 public:
  Postgres(World& world, int id);

  // The disk.
  BranchPtr branch;
  model::Lsn end;  ///< of its WAL, all of it flushed
  bool standby_signal = false;
  model::ControlData control;
  struct Settings {
    int follows = -1;       ///< the node that primary_conninfo names; -1: it is empty
    std::string followed;   ///< pgmahout.followed
    std::string promoted;   ///< pgmahout.promoted
    bool uses_slot = true;  ///< primary_slot_name is its own
    std::string names;      ///< synchronous_standby_names
    std::string claimed;    ///< pgmahout.claimed
  };
  Settings file;  ///< as ALTER SYSTEM left it
  std::set<std::string> slots;
  std::map<std::string, model::Lsn> slot_positions;  ///< restart_lsn
  std::optional<std::uint64_t> first_segment;        ///< on a witness; nothing: it has no files
  bool cannot_start = false;  ///< a file is damaged, and only a new copy mends that
  bool has_bad_page = false;  ///< the same for a page that it has read
  Time copied{0};             ///< when its data directory was last replaced
  Time backlog{0};            ///< how long a crashed server replays WAL before it is up again

  /// A snapshot of the disk.
  struct Image {
    BranchPtr branch;
    model::Lsn end;
    bool standby_signal = false;
    model::ControlData control;
    Settings file;
    std::set<std::string> slots;
  };
  [[nodiscard]] Image image() const { return {branch, end, standby_signal, control, file, slots}; }
  void put_back(const Image& image);

  // The process.
  Phase phase = Phase::stopped;
  model::ServiceState service = model::ServiceState::stopped;
  bool hung = false;    ///< SIGSTOP: it takes connections and says nothing
  int incarnation = 0;  ///< grows with each start
  Time started{0};      ///< when its gate had let it pass
  bool promoting = false;
  bool streamed = false;               ///< from whom it follows, since it follows that one
  bool was_found = false;              ///< by a standby, since it started
  std::optional<model::Lsn> received;  ///< by streaming since it started
  std::optional<model::Lsn> held;      ///< where replay stands still, if it does
  int resets = 0;                      ///< how often its connections were broken
  int lock = 0;                        ///< the session that holds the advisory lock; 0: nobody
  int pgpool_lock = 0;                 ///< the same for the lock on starting a Pgpool-II anew

  // Only the end of the process mends these.
  bool sends_no_wal = false;   ///< keepalives still pass
  bool admits_nobody = false;  ///< every login fails, and no client commits
  bool replay_is_stuck = false;

  bool is_guarded = true;     ///< it has loaded the commit guard
  bool has_stranger = false;  ///< a receiver with a node's name has all its WAL at once

  bool our_logins_wait = false;  ///< and our statements; Pgpool-II and clients notice nothing

  [[nodiscard]] bool needs_a_ladder() const {
    return cannot_start || sends_no_wal || admits_nobody || replay_is_stuck ||
           (has_bad_page && phase != Phase::primary);
  }
  [[nodiscard]] bool runs() const { return phase != Phase::stopped && !is_witness_; }
  [[nodiscard]] bool answers() const {
    return runs() && !admits_nobody && (phase == Phase::recovery || phase == Phase::primary);
  }
  [[nodiscard]] const Settings& live() const { return live_; }

  /// The postmaster begins; it accepts connections some time later.
  void start();
  /// On a witness: pg_receivewal begins. It ends with its parent, or at its first error.
  void receive_only(int source, ProcessPtr parent);
  [[nodiscard]] bool is_receiving() const { return phase == Phase::recovery && parent_->alive(); }
  /// On a witness: its WAL is gone.
  void wipe();
  /// SIGINT: sessions end, the shutdown checkpoint goes to the standbys that stream.
  void stop_in_order();
  /// SIGQUIT or SIGKILL, or the power is gone: nothing more is written.
  void crash();
  void reload();
  /// Replay stops at the current position. The server may still receive WAL.
  void hold_replay();
  [[nodiscard]] model::Lsn replayed() const { return std::min(end, held.value_or(end)); }
  /// The network forgets its connections: the sessions end without an answer.
  void reset();
  /// Leaves recovery a moment later. By hand: promoted by a user, outside any failover.
  void promote(bool by_hand = false);
  void checkpoint();
  /// A commit's record; the client hears of it when the standbys that are wanted have it. Nothing
  /// happens on a server that does not write.
  void commit(int row);
  /// The same for a probe, which has no row.
  void commit_probe();
  /// The clients' timeouts cancel all commits that wait.
  void cancel_commits();
  /// How far as many standbys have come as a commit needs; nothing if too few of them count.
  [[nodiscard]] std::optional<model::Lsn> acknowledged() const;
  [[nodiscard]] bool is_witness(int node) const;
  /// Since when the oldest probe's commit waits for standbys.
  [[nodiscard]] std::optional<Time> probe_waits_since() const;
  /// Its machine's clock is set forward: all have been silent for long now.
  void take_all_for_silent();
  /// No space for WAL: a primary ends as soon as it needs a new segment, a standby receives no
  /// more.
  void run_out_of_space(Time until_then);
  /// A user points this standby at another standby, without a slot there.
  void follow_by_hand(int upstream);
  /// Once in a while: connections are made, timed out, and keepalives go both ways.
  void tick();

  /// By its number one sees how much WAL is left to replay: as much as this machine replays in the
  /// time of the backlog.
  [[nodiscard]] std::string newest_wal_file() const;

  /// The node that its WAL receiver streams from, or -1.
  [[nodiscard]] int source() const { return receiver_ ? receiver_->source : -1; }
  [[nodiscard]] std::optional<Time> heard() const;
  /// How far that standby has reported its WAL to be on its disk.
  [[nodiscard]] model::Lsn confirmed_by(int standby) const {
    return senders_.at(standby).confirmed;
  }
  /// The standbys that stream from it, with the time of their last reply.
  [[nodiscard]] std::map<int, Time> streaming() const;

 private:
  struct Receiver {
    int source = -1;
    int source_incarnation = 0;
    int connection = 0;
    Time heard{0};
  };
  struct Sender {
    int incarnation = 0;
    int connection = 0;
    Time replied{0};
    model::Lsn confirmed;
  };
  struct Waiting {
    std::optional<int> row;  ///< nothing: a probe
    model::Lsn end;
    Time since{0};
  };

  [[nodiscard]] Time flush() const;
  [[nodiscard]] bool is_full() const;
  [[nodiscard]] bool disk_hangs() const;
  void recover_for(Time left);
  void come_up();
  void leave_recovery();
  void connect();
  void keep_receiver();
  void pass_on();
  void deliver(int standby, int connection);
  void receive_wal(int source, int connection, const BranchPtr& from, model::Lsn upto);
  void confirm(int standby, int connection, model::Lsn upto);
  void acknowledge();
  [[nodiscard]] bool lets_no_commit_alone() const;
  [[nodiscard]] bool is_confirmed(model::Lsn position) const;
  [[nodiscard]] bool has_sender(int standby, int connection) const {
    const auto found = senders_.find(standby);
    return found != senders_.end() && found->second.connection == connection;
  }
  [[nodiscard]] bool has_receiver(int connection) const {
    return receiver_ && receiver_->connection == connection;
  }

  World& world_;
  int id_;
  bool is_witness_;
  ProcessPtr parent_;  ///< of a witness's receiver
  Settings live_;
  bool by_hand_ = false;  ///< that is how it is being promoted
  std::optional<Receiver> receiver_;
  std::map<int, Sender> senders_;
  std::vector<Waiting> waiting_;
  Time next_connect_{0};
};

}  // namespace pgmahout::simulate
