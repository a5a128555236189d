#include "controller/decide/preflight/limits.hpp"

#include <doctest/doctest.h>
#include <yaml-cpp/yaml.h>

#include <set>
#include <sstream>
#include <string>

#include "source_directory.hpp"

using namespace pgmahout;

// The roles' defaults and the command's limits must agree.
namespace {

YAML::Node role_file(const std::string& path) {
  return YAML::LoadFile(source_directory() + "/" + path);
}

std::string requirement_of(const decide::NeededCollection& needed) {
  const auto& from = needed.at_least;
  std::ostringstream text;
  text << ">=" << from.major_number << "." << from.minor_number << "." << from.patch << ",<"
       << needed.below;
  return text.str();
}

}  // namespace

TEST_CASE("the least memory and space, and what clocks may differ, are those of the role") {
  const auto role = role_file("roles/preflight/defaults/main.yml");
  const decide::PreflightLimits limits;
  CHECK(role["preflight_minimum_memory_mb"].as<std::int64_t>() == limits.memory_mb);
  CHECK(role["preflight_minimum_free_mb"].as<std::int64_t>() == limits.free_mb);
  CHECK(role["preflight_maximum_time_difference"].as<std::int64_t>() * 1000 ==
        limits.clocks_apart_ms);
}

TEST_CASE("the packages of Pgpool-II's library are those of the role packages") {
  const auto role = role_file("roles/packages/vars/debian.yml")["__packages_libraries"];
  for (int minor = 1; minor <= 7; ++minor) {
    CAPTURE(minor);
    CHECK(role["4." + std::to_string(minor)].as<std::string>() ==
          decide::debian_library_of({4, minor, 0}));
  }
}

TEST_CASE("the versions of Ansible are those of the role cluster_facts") {
  const auto role = role_file("roles/cluster_facts/defaults/main.yml");
  const decide::PreflightLimits limits;
  CHECK(role["cluster_facts_ansible_minimum"].as<std::string>() ==
        model::to_string(limits.ansible_at_least));
  CHECK(role["cluster_facts_ansible_below"].as<std::string>() ==
        model::to_string(limits.ansible_below));
}

TEST_CASE("the collections are those of requirements.yml") {
  const auto listed = role_file("requirements.yml")["collections"];
  CHECK(listed.size() == decide::needed_collections().size());
  std::size_t index = 0;
  for (const auto& needed : decide::needed_collections()) {
    CHECK(listed[index]["name"].as<std::string>() == needed.name);
    CHECK(listed[index]["version"].as<std::string>() == requirement_of(needed));
    ++index;
  }
}
