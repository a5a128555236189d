#include "model/stored_password.hpp"

#include <doctest/doctest.h>

using pgmahout::model::is_password_of;
using pgmahout::model::Secret;

// As PostgreSQL 15 has stored them for the role app.
TEST_CASE("a password is known by what the server stores of it") {
  const Secret md5("md56c6964ad8c935df2a3492d57031cc576");
  const Secret scram(
      "SCRAM-SHA-256$4096:oHu0e0/Y/"
      "5T+sZnwnVOCag==$UfV3G1933XLtgUrPkyiwFIuVtMpCvCfpa8940FL8G3Q=:aDckvm6Xe2ub2DnR/"
      "IsEmklp3E4HSL5Jm/7Q5a/dQrs=");
  for (const auto& stored : {md5, scram}) {
    CHECK(is_password_of("app", stored, Secret("Secret-of-1-app")));
    CHECK_FALSE(is_password_of("app", stored, Secret("Secret-of-2-app")));
  }
  CHECK_FALSE(is_password_of("other", md5, Secret("Secret-of-1-app")));
}

TEST_CASE("a password stored in another form never matches") {
  for (const char* stored : {"", "md5", "SCRAM-SHA-256$", "SCRAM-SHA-256$0:a$b:c",
                             "SCRAM-SHA-256$4096:$:", "SCRAM-SHA-256$4096:====$====:===="})
    CHECK_FALSE(is_password_of("app", Secret(stored), Secret("")));
}

TEST_CASE("a verifier that we make fits its password and no other") {
  const auto verifier =
      pgmahout::model::scram_verifier(pgmahout::model::Secret("pencil"), "a salt of 16 byt");
  CHECK(pgmahout::model::is_password_of("ann", verifier, pgmahout::model::Secret("pencil")));
  CHECK_FALSE(pgmahout::model::is_password_of("ann", verifier, pgmahout::model::Secret("pen")));
}
