#include "model/scrub.hpp"

#include <doctest/doctest.h>

#include <array>
#include <nlohmann/json.hpp>
#include <random>

#include "text.hpp"

using namespace pgmahout;

namespace {

constexpr const char* kCanary = "c4n4ry";

bool survives(const std::string& text) {
  return contains(model::without_secret_shapes(text), kCanary);
}

}  // namespace

TEST_CASE("text that looks like a secret is removed wherever it occurs") {
  for (const char* text :
       {"primary_conninfo = 'host=10.0.0.1 user=repl password=c4n4ry port=5432'",
        "primary_conninfo = 'host=10.0.0.1 password=''c4n4ry'' port=5432'",
        "password='it\\'s c4n4ry' host=x",
        "PGPASSWORD=c4n4ry psql",
        "wd_authkey = c4n4ry",
        "wd_authkey = 'c4n4ry'",
        "sr_check_password: c4n4ry",
        "{\"password\": \"c4n4ry\"}",
        "{\"password\":\"c4n4ry\"}",
        "STATEMENT:  ALTER ROLE x PASSWORD 'c4n4ry' VALID UNTIL 'y'",
        "CREATE USER x WITH ENCRYPTED PASSWORD 'it''s c4n4ry'",
        "postgres://repl:c4n4ry@10.0.0.1/postgres",
        "SCRAM-SHA-256$4096:c4n4ry$abc:def",
        "app:AESc4n4ry+abc==",
        "pgmahout_password_key: c4n4ry",
        "host all all 10.0.0.0/8 radius radiusservers=\"a\" radiussecrets=\"c4n4ry\"",
        R"(radiussecrets="""one"",""c4n4ry""")",
        "radiussecrets=one,c4n4ry",
        "host all all 10.0.0.0/8 ldap ldapserver=a ldapbindpasswd=c4n4ry",
        "ssl_passphrase_command = 'echo \"c4n4ry\"'",
        "health_check_password0 = 'c4n4ry'",
        "recovery_password = 'c4n4ry'",
        "primary_conninfo = 'password=it''s-c4n4ry host=x'",
        "password=a,b;c4n4ry host=x",
        "sslpassword=c4n4ry",
        "oauth_client_secret=c4n4ry",
        "archive_command = 'sshpass -p c4n4ry scp %p x:'",
        "sshpass -pc4n4ry ssh x",
        "archive_command = 'AWS_SESSION_TOKEN=c4n4ry aws s3 cp %p s3://x'",
        "DB_PASS=c4n4ry",
        "pgbackrest --repo1-cipher-pass=c4n4ry",
        "pgbackrest --repo1-s3-key=c4n4ry",
        "mysql --password c4n4ry",
        "postgres://repl:p@c4n4ry@10.0.0.1/postgres",
        "ALTER ROLE x PASSWORD E'it\\'s c4n4ry'",
        "ALTER ROLE x PASSWORD $$c4n4ry$$",
        "ALTER ROLE x PASSWORD $x$it's c4n4ry$x$",
        "dblink(password=>'c4n4ry')",
        R"({"options": "radiussecrets=\"c4n4ry\""})",
        R"({"line": "{\"password\":\"c4n4ry\"}"})",
        R"({"passwords": ["one", "c4n4ry"]})",
        R"({"password": 5, "x_key":"c4n4ry"})",
        "aws --secret-key c4n4ry s3 cp %p x",
        "keytool -storepass c4n4ry -list",
        "openssl enc -pass pass:c4n4ry",
        "curl -u backup:c4n4ry https://x/%f",
        "curl --user 'backup:it is c4n4ry' https://x/%f",
        "DefaultEndpointsProtocol=https;AccountName=x;AccountKey=c4n4ry==;EndpointSuffix=y",
        "https://x.blob.core.windows.net/y?sv=1&sig=c4n4ry%3D",
        "curl -H 'Authorization: Bearer c4n4ry' x",
        "Authorization: Basic dTpw c4n4ry",
        R"({"authorization": "Basic c4n4ry"})",
        "sent bearer c4n4ry",
        "DETAIL:  parameters: $1 = 'ann', $2 = 'it''s\n c4n4ry'",
        "CONTEXT:  unnamed portal with parameters: $1 = 'c4n4ry', $2 = NULL",
        "-----BEGIN OPENSSH PRIVATE KEY-----\nc4n4ry\n-----END OPENSSH PRIVATE KEY-----\n"}) {
    CAPTURE(text);
    CHECK_FALSE(survives(text));
    CHECK(contains(model::without_secret_shapes(text), "[removed]"));
  }
  CHECK(model::without_secret_shapes("u:md5" + std::string(32, 'a') + "\n") == "u:[removed]\n");
  CHECK(model::without_secret_shapes("$ANSIBLE_VAULT;1.1;AES256\n  6162\n  6364\nnext: 1\n") ==
        "[removed]next: 1\n");
}

// Every form in which commands, connection strings, headers and logs carry a secret, with various
// surrounding text, both plain and within JSON.
TEST_CASE("a random secret is removed from every form that carries it") {
  constexpr std::array<const char*, 22> kCarriers{"--password=@",
                                                  "--secret-key @",
                                                  "--s3-key=@",
                                                  "-u me:@",
                                                  "--proxy-user me:@",
                                                  "PGPASSWORD=@",
                                                  "AccountKey=@",
                                                  "SharedAccessKey=@",
                                                  "AWS_SECRET_ACCESS_KEY=@",
                                                  "Bearer @",
                                                  "password = '@'",
                                                  "password '@'",
                                                  "$1 = '@'",
                                                  "s3://me:@@host",
                                                  "sshpass -p @",
                                                  "ldapbindpasswd=\"@\"",
                                                  "radiussecrets=@",
                                                  "client_secret: @",
                                                  "api_token=@",
                                                  "x-api-key: @",
                                                  "?sig=@",
                                                  "Set-Cookie: @"};
  constexpr std::array<const char*, 6> kAround{"",       "x ", "archive_command = 'y ",
                                               "LOG:  ", "(",  "\n"};
  constexpr std::string_view kLetters = "abcXYZ0189+/_.%~-";
  std::mt19937 random(20240501);  // NOLINT: the same ones each time
  const auto below = [&](std::size_t limit) { return random() % limit; };
  for (int round = 0; round < 5000; ++round) {
    std::string secret = "S";
    while (secret.size() < 12) secret += kLetters[below(kLetters.size())];
    std::string text = kCarriers.at(below(kCarriers.size()));
    text.replace(text.find('@'), 1, secret);
    text = kAround.at(below(kAround.size())) + text + " and the rest";
    if (below(2) == 0) text = nlohmann::json{{"line", text}}.dump();
    const auto clean = model::without_secret_shapes(text);
    CHECK_MESSAGE(!contains(clean, secret), text);
    CHECK_MESSAGE(contains(clean, "and the rest"), text, " became ", clean);
  }
}

TEST_CASE("the text around a secret is kept") {
  CHECK(model::without_secret_shapes("host=a password=b port=5432") ==
        "host=a password=[removed] port=5432");
  CHECK(model::without_secret_shapes("PASSWORD 'b' VALID") == "PASSWORD [removed] VALID");
  CHECK(model::without_secret_shapes("postgres://u:p@h/db") == "postgres://[removed]@h/db");
}

TEST_CASE("a JSON document stays valid") {
  const auto document = nlohmann::json::parse(
      R"({"password": "a,\"b", "wd_authkey": 5, "secrets": ["a", {"b": "]"}], "x_key": null,
          "ssl_passphrase_command": "echo a", "nodes": [{"line": "password=\"a\" b"}],
          "ssh_host_keys": ["ssh-rsa AA"]})");
  const auto clean = model::document_without_secret_shapes(document);
  for (const char* name : {"password", "wd_authkey", "secrets", "ssl_passphrase_command"})
    CHECK(clean[name] == "[removed]");
  CHECK(clean["x_key"].is_null());
  CHECK(clean["nodes"][0]["line"] == "password=[removed] b");
  CHECK(clean["ssh_host_keys"] == document["ssh_host_keys"]);
  CHECK(model::document_without_secret_shapes(clean) == clean);
}

TEST_CASE("text that only mentions passwords is unchanged") {
  for (const char* text : {"FATAL:  password authentication failed for user \"repl\"",
                           "fe_sendauth: no password supplied",
                           "password_encryption = 'scram-sha-256'",
                           "passfile = '/var/lib/postgresql/.pgpass'",
                           "health_check_password = ''",
                           "syntax error near token \"x\"",
                           "host all all 0.0.0.0/0 scram-sha-256",
                           "",
                           "AES",
                           "see https://example.org/a:b/c",
                           "runuser -u postgres -- psql",
                           "PASSWORD $1",
                           "password [x] y",
                           "journalctl -u pgpool2: x",
                           "the bearer",
                           "where a = $1 and b = $2",
                           "a key: none",
                           "pg_dump --no-password -h x",
                           "--password -h x",
                           "token: "})
    CHECK(model::without_secret_shapes(text) == text);
}

TEST_CASE("a known secret is removed however it is escaped") {
  const std::vector<model::Secret> secrets{model::Secret("it's \"a\\b\":c"), model::Secret("it's"),
                                           model::Secret("")};
  for (const char* text : {"x it's \"a\\b\":c y", R"(x it's \"a\\b\":c y)", "x it''s \"a\\b\":c y",
                           R"(x it\'s "a\\b":c y)", R"(x it's "a\\b"\:c y)"}) {
    CAPTURE(text);
    CHECK(model::without_secrets(text, secrets) == "x [removed] y");
  }
  CHECK(model::without_secrets("nothing", secrets) == "nothing");
}

TEST_CASE("every secret of an inventory is known") {
  model::Cluster cluster;
  cluster.postgresql.superuser_password = model::Secret("a");
  cluster.postgresql.replication_password = model::Secret("b");
  cluster.pgpool.password = model::Secret("c");
  cluster.pgpool.pcp_password = model::Secret("d");
  cluster.pgpool.watchdog_key = model::Secret("e");
  cluster.pgpool.password_key = model::Secret("f");
  cluster.postgresql.users.push_back({.name = "app", .password = model::Secret("g")});
  cluster.nodes.push_back({.name = "n0", .ssh_password = model::Secret("h")});
  cluster.backup.key = model::Secret("i");
  cluster.backup.secret = model::Secret("j");
  cluster.backup.passphrase = model::Secret("k");
  cluster.backup.copy_key = model::Secret("l");
  cluster.backup.copy_secret = model::Secret("m");
  CHECK(model::secrets_of(cluster).size() == 13);
  CHECK(model::secrets_of({}).empty());
}
