#include "settings/parameter_value.hpp"

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "settings/parameter_value.hpp"

using namespace pgmahout;
using settings::pgpool_facts;
using settings::postgresql_facts;

namespace {

std::string complaint(const settings::ParameterFacts* facts, const std::string& value) {
  if (facts == nullptr) return "";
  const auto wrong = settings::wrong_value(*facts, "PostgreSQL", value);
  if (wrong) CHECK_FALSE(wrong->hint.empty());
  return wrong ? wrong->what : "";
}

std::string about(const char* name, const std::string& value, int major = 15) {
  return complaint(postgresql_facts(name, major), value);
}

std::string about_pool(const char* name, const std::string& value) {
  return complaint(pgpool_facts(name), value);
}

double number(const char* name, const std::string& value) {
  const auto read = settings::read_number(*postgresql_facts(name, 15), value);
  REQUIRE(read.has_value());
  return *read;
}

}  // namespace

TEST_CASE("a value that PostgreSQL would reject is reported with the correct spelling") {
  CHECK(about("shared_buffers", "4G") == "\"4G\" is not a size; PostgreSQL writes it 4GB");
  CHECK(about("work_mem", "64 mb") == "\"64 mb\" is not a size; PostgreSQL writes it 64MB");
  CHECK(about("statement_timeout", "5 mins") ==
        "the given value is not a time; PostgreSQL writes it 5min");
  CHECK(about("checkpoint_timeout", "15m") == "\"15m\" is not a time; PostgreSQL writes it 15min");
  CHECK(about("checkpoint_completion_target", "0,9") ==
        "\"0,9\" is not a number; PostgreSQL writes it 0.9");
  CHECK(about("wal_level", "logicall") ==
        "the given value is not valid; PostgreSQL takes minimal, replica, logical");
  CHECK(about("jit", "maybe") == "\"maybe\" is neither on nor off");
}

TEST_CASE("an ambiguous value gets no suggestion") {
  CHECK(about("max_wal_size", "1,000MB") == "the given value is not a size");
  CHECK(about("max_worker_processes", "8MB") == "\"8MB\" is not a number");
  CHECK(about("work_mem", "") == "\"\" is not a size");
  CHECK(about("work_mem", "64 plates") == "the given value is not a size");
  CHECK(about("work_mem", "plenty") == "the given value is not a size");
  CHECK(about("shared_buffers", "900T") == "\"900T\" is not a size");
}

TEST_CASE("a value out of range is reported with a readable limit") {
  CHECK(about("shared_buffers", "64kB") == "\"64kB\" is too small; PostgreSQL takes 128kB or more");
  CHECK(about("max_wal_size", "1") == "\"1\" is too small; PostgreSQL takes 2MB or more");
  CHECK(about("checkpoint_timeout", "2d") == "\"2d\" is too large; PostgreSQL takes 1d at most");
  CHECK(about("autovacuum_naptime", "-1") == "\"-1\" is too small; PostgreSQL takes 1s or more");
  CHECK(about("checkpoint_completion_target", "90") ==
        "\"90\" is too large; PostgreSQL takes 1 at most");
}

TEST_CASE("every value that PostgreSQL accepts is accepted, however odd") {
  for (const char* value : {"on", "OFF", "of", "t", "tR", "true", "F", "y", "yes", "n", "1", "0"})
    CHECK(about("jit", value) == "");
  for (const char* value : {"o", "", "2", "onn", "truee", " on"}) CHECK(about("jit", value) != "");
  for (const char* value : {"4096", "1.5GB", "0x1000", "010000", " 64 MB ", "1e3MB", "+64MB"})
    CHECK(about("work_mem", value) == "");
  for (const char* value : {"replica", "LOGICAL", "hot_standby"})
    CHECK(about("wal_level", value) == "");
  CHECK(about("default_transaction_isolation", "repeatable read") == "");
  CHECK(about("ssl_max_protocol_version", "") == "");
  CHECK(about("huge_pages", "yes") == "");
  CHECK(about("log_min_messages", "debug") == "");
  CHECK(about("WORK_MEM", "64MB") == "");
  CHECK(about("TimeZone", "Europe/Berln") == "");
  CHECK(about("no_such_parameter", "4G") == "");
}

TEST_CASE("numbers are converted and rounded as PostgreSQL does it") {
  CHECK(number("work_mem", "1.5GB") == 1572864);
  CHECK(number("shared_buffers", "1GB") == 131072);
  CHECK(number("max_wal_size", "1100kB") == 1);
  CHECK(number("work_mem", "30.1GB") == 30822 * 1024);
  CHECK(number("statement_timeout", "2.5s") == 2500);
  CHECK(number("checkpoint_timeout", "1.5h") == 5400);
  CHECK(number("vacuum_cost_delay", "500us") == 0.5);
  CHECK(number("commit_siblings", "2.5") == 2);
  CHECK(number("log_file_mode", "0640") == 416);
}

TEST_CASE("versions take different values") {
  CHECK(about("wal_compression", "lz4", 14) != "");
  CHECK(about("wal_compression", "lz4", 15) == "");
  CHECK(about("log_connections", "authentication", 17) != "");
  CHECK(about("log_connections", "authentication", 18) == "");
  CHECK(about("maintenance_work_mem", "512kB", 16) != "");
  CHECK(about("maintenance_work_mem", "512kB", 17) == "");
}

TEST_CASE("Pgpool-II parses numbers the same way, and has its own keywords") {
  CHECK(about_pool("client_idle_limit", "5min") == "");
  CHECK(about_pool("client_idle_limit", "5m").ends_with("writes it 5min"));
  CHECK(about_pool("memqcache_total_size", "64M").ends_with("writes it 64MB"));
  CHECK(about_pool("memqcache_total_size", "8TB") == "");
  CHECK(about_pool("health_check_period0", "often") == "\"often\" is not a time");
  CHECK(about_pool("log_connections", "onn") == "\"onn\" is neither on nor off");
  CHECK(about_pool("check_temp_table", "on") == "");
  CHECK(about_pool("check_temp_table", "yes") != "");
  CHECK(about_pool("log_line_prefix", "%t: ") == "");
}
