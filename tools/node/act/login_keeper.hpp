#pragma once

#include <map>
#include <string>
#include <vector>

#include "node/act/context.hpp"
#include "node/act/stopwatch.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Keeps the logins that failovers, rejoins and backups need, on the primary: the cluster's own
/// roles with their rights, settings and passwords, and the database postgres. It leaves the
/// inventory's superuser and all other roles alone.
class LoginKeeper {
 public:
  explicit LoginKeeper(const Context& context)
      : context_(context), server_(local_superuser(context)), sessions_(context.sql) {}

  /// For restored data, whose roles are those of an earlier day. It reports nothing.
  LoginKeeper(const Context& context, ports::SqlTarget private_server)
      : context_(context),
        server_(std::move(private_server)),
        is_private_(true),
        sessions_(context.sql) {}

  /// Puts back what has changed, and tells `status`. Costs one query while all is well.
  void poll();

  /// One round. Returns the number of statements that were needed.
  [[nodiscard]] model::Result<std::size_t> put_back();

 private:
  /// A statement, and the broken thing that it mends; empty if it only takes a precaution.
  struct Repair {
    std::string statement;
    std::string mends;
  };
  struct Password {
    std::string compared;  ///< the verifier and the password of the last comparison
    bool fits = false;
    Stopwatch wrong;
  };

  [[nodiscard]] model::Result<std::vector<Repair>> find_repairs(const Context& context);
  [[nodiscard]] std::optional<Repair> check_password(const std::string& role,
                                                     const std::string& verifier);
  [[nodiscard]] model::Result<void> carry_out(const std::vector<Repair>& repairs);

  const Context& context_;
  ports::SqlTarget server_;
  bool is_private_ = false;
  ports::SessionPool sessions_;
  std::map<std::string, Password> passwords_;  ///< by role
  ports::TimePoint last_mended_;
};

/// The role's password in this node's passfile; empty if it has none.
[[nodiscard]] model::Secret password_of(const Context& context, const std::string& role);

/// Gives restored data today's logins: what a LoginKeeper keeps, the superuser's password from the
/// passfile, and these verifiers for the roles that exist.
[[nodiscard]] model::Result<void> renew_logins(const Context& context,
                                               const ports::SqlTarget& private_server,
                                               std::map<std::string, model::Secret> verifiers);

}  // namespace pgmahout::act
