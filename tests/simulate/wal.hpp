#pragma once

#include <map>
#include <memory>
#include <string>

#include "model/wal_position.hpp"

namespace pgmahout::simulate {

/// One timeline's WAL as one server wrote it: two promotions that took the same number are two
/// branches. A server at a position of a branch holds all rows up to it, and those of the parent
/// branches up to their forks.
class Branch {
 public:
  Branch() : number_{1} {}
  Branch(std::shared_ptr<Branch> parent, model::Timeline number, model::Lsn fork)
      : parent_(std::move(parent)), number_(number), fork_(fork) {}

  [[nodiscard]] model::Timeline number() const { return number_; }
  /// Whether a promotion by hand began it.
  [[nodiscard]] bool is_by_hand() const { return by_hand_; }
  void mark_by_hand() { by_hand_ = true; }

  /// A commit whose record ends there.
  void add(int row, model::Lsn end) { rows_[row] = end; }
  /// Whether the row is in the history of that position of this branch.
  [[nodiscard]] bool holds(int row, model::Lsn position) const;
  /// Whether that position of another branch is in this branch's history, so that a server there
  /// can follow.
  [[nodiscard]] bool continues(const Branch& other, model::Lsn position) const;
  /// As in PostgreSQL's history file.
  [[nodiscard]] std::string history() const;

 private:
  friend std::shared_ptr<Branch> writer_of(std::shared_ptr<Branch> branch, model::Lsn end);

  std::shared_ptr<Branch> parent_;
  model::Timeline number_;
  model::Lsn fork_;  ///< where it left its parent
  bool by_hand_ = false;
  std::map<int, model::Lsn> rows_;
};

using BranchPtr = std::shared_ptr<Branch>;

/// The branch in that one's history that wrote the record which ends there.
[[nodiscard]] BranchPtr writer_of(BranchPtr branch, model::Lsn end);

}  // namespace pgmahout::simulate
