#include <doctest/doctest.h>

#include "node/ports/session_pool.hpp"
#include "ports/fake_clock.hpp"

using namespace pgmahout;
using ports::Duration;

namespace {

/// A server that can restart, which ends its sessions, or lose the queries sent to them.
struct Server : ports::Sql {
  int logins = 0;
  int started = 0;
  bool is_up = true;
  int lost = 0;  ///< queries of the first this many sessions are lost
  bool says_no = false;

  class Session : public ports::SqlSession {
   public:
    explicit Session(Server& owner)
        : owner_(owner), number_(++owner.logins), started_(owner.started) {}
    model::Result<ports::Rows> run(const ports::Query& /*query*/,
                                   const ports::Deadline& deadline) override {
      if (number_ <= owner_.lost) {
        deadline.clock().sleep_for(deadline.remaining());
        return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer});
      }
      if (started_ != owner_.started || owner_.says_no) return std::unexpected(model::Error{});
      return ports::Rows{.rows = {{std::to_string(number_)}}};
    }

   private:
    Server& owner_;
    int number_;
    int started_;
  };

  model::Result<std::unique_ptr<ports::SqlSession>> connect(
      const ports::SqlTarget& /*target*/, const ports::Deadline& /*deadline*/) override {
    if (!is_up) return std::unexpected(model::Error{.what = "Connection refused"});
    return std::make_unique<Session>(*this);
  }
};

struct Questions {
  FakeClock clock;
  Server server;
  ports::SessionPool kept{server};

  // The number of the login that answered, or the error.
  std::string ask(const std::string& host = "a") {
    const auto rows = ports::query(kept, {.host = host}, {"SELECT 1", {}}, {clock, Duration{2000}});
    return rows ? rows->rows.at(0).at(0).value_or("") : rows.error().what;
  }
};

}  // namespace

TEST_CASE("repeated queries to a server use one login") {
  Questions questions;
  CHECK(questions.ask() == "1");
  CHECK(questions.ask() == "1");
  CHECK(questions.ask("b") == "2");
  CHECK(questions.ask() == "1");
}

TEST_CASE("a query is still answered after a restart or lost packets") {
  Questions questions;
  CHECK(questions.ask() == "1");
  ++questions.server.started;
  CHECK(questions.ask() == "2");
  questions.server.lost = 2;
  const auto before = questions.clock.now();
  CHECK(questions.ask() == "3");
  CHECK(questions.clock.now() - before == Duration{1000});
}

TEST_CASE("a server that is down gives the login error, and no session is kept after an error") {
  Questions questions;
  CHECK(questions.ask() == "1");
  questions.server.is_up = false;
  ++questions.server.started;
  CHECK(questions.ask() == "Connection refused");
  questions.server.is_up = true;
  questions.server.says_no = true;
  CHECK(questions.ask().empty());
  questions.server.says_no = false;
  CHECK(questions.ask() == "3");
}

TEST_CASE("only one of several concurrent sessions is kept") {
  Questions questions;
  const ports::Deadline deadline(questions.clock, Duration{2000});
  {
    const auto one = questions.kept.connect({.host = "a"}, deadline);
    const auto other = questions.kept.connect({.host = "a"}, deadline);
    REQUIRE(one);
    REQUIRE(other);
  }
  CHECK(questions.server.logins == 2);
  (void)questions.ask();
  CHECK(questions.server.logins == 2);
}
