#include "settings/backup_target.hpp"

#include <doctest/doctest.h>

using namespace pgmahout::settings;

TEST_CASE("an address of an object store is taken apart") {
  CHECK(parse_object_store("https://s3.example.com/bucket") ==
        ObjectStore{.host = "s3.example.com", .port = 443, .bucket = "bucket", .folder = ""});
  CHECK(parse_object_store("https://10.0.0.9:9000/b/some/folder/") ==
        ObjectStore{.host = "10.0.0.9", .port = 9000, .bucket = "b", .folder = "/some/folder"});
}

TEST_CASE("any other address is refused") {
  for (const char* address :
       {"", "https://", "https://host", "https://host/", "http://host/bucket", "s3://bucket",
        "https://host:0/bucket", "https://host:70000/bucket", "https://host:x/bucket",
        "https://user:pass@host/bucket", "https://host/bucket//x", "https://host/bucket/../x",
        "https://host/bucket?region=x", "https://host/buc ket", "https:///bucket"})
    CHECK_MESSAGE(!parse_object_store(address).has_value(), address);
}

TEST_CASE("the region is in the names of Amazon's hosts") {
  CHECK(region_of({.host = "s3.eu-central-1.amazonaws.com"}) == "eu-central-1");
  CHECK(region_of({.host = "s3.amazonaws.com"}) == "us-east-1");
  CHECK(region_of({.host = "s3.eu-central-1.example.com"}) == "us-east-1");
}

TEST_CASE("the host of the backups is read from its address") {
  CHECK(parse_backup_host("ssh://keeper/srv/b/") == BackupHost{"keeper", 22, "/srv/b"});
  CHECK(parse_backup_host("ssh://[fd00::9]/b") == BackupHost{"fd00::9", 22, "/b"});
  CHECK(parse_backup_host("ssh://[fd00::9]:2222/b") == BackupHost{"fd00::9", 2222, "/b"});
  for (const char* address :
       {"ssh://keeper", "ssh://keeper/", "ssh://me@keeper/b", "ssh://-oX/b", "ssh://keeper:/b",
        "ssh://keeper/../b", "ssh:///b", "ssh://keeper/a b"})
    CHECK_MESSAGE(!parse_backup_host(address).has_value(), address);
}
