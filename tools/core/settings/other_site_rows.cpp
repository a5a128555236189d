#include <algorithm>
#include <array>

#include "settings/scalars.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr TextForm kSiteAddresses{
    "list of addresses", "IP addresses, with commas between them", [](const std::string& text) {
      return text.empty() || std::ranges::all_of(words_between_commas(text), form::kAddress.fits);
    }};

constexpr TextForm kOldAuthorities{
    "certificates, or none", "certificates as PEM, or none",
    [](const std::string& text) { return text == "none" || form::kCertificates.fits(text); }};

template <bool kBeginsAsFollower, bool kIsForeign>
void set_other_site(Target& target, std::string value) {
  const std::string addresses = std::move(value);
  if (!addresses.empty())
    target.cluster->other_site = {words_between_commas(addresses), kBeginsAsFollower, kIsForeign};
}

constexpr std::array kOtherSiteRows{
    Setting{.key = "pgmahout_follows",
            .scope = Scope::cluster,
            .type = TextType{&kSiteAddresses, set_other_site<true, false>},
            .default_text = "",
            .doc =
                "The servers of the cluster of which this one is [a second site](second-site.md). "
                "site.yml makes a new cluster follow them. The setting stays when the sites "
                "change places."},
    Setting{.key = "pgmahout_followed_by",
            .scope = Scope::cluster,
            .type = TextType{&kSiteAddresses, set_other_site<false, false>},
            .default_text = "",
            .doc =
                "The servers of this cluster's second site. They may log in as its nodes do, and "
                "every node keeps `pgmahout_max_slot_wal_keep_size` of WAL for them."},
    Setting{.key = "pgmahout_migrates_from",
            .scope = Scope::cluster,
            .type = TextType{&kSiteAddresses, set_other_site<true, true>},
            .default_text = "",
            .doc = "The servers of [a cluster that another tool runs](second-site.md#coming-from-"
                   "patroni-or-another-tool). site.yml makes a new cluster follow them. Remove "
                   "the setting when it has taken over."},
    Setting{
        .key = "pgmahout_migrates_from_ca",
        .scope = Scope::cluster,
        .type = TextType{&kOldAuthorities,
                         [](Target& t, std::string v) {
                           auto& site = t.cluster->other_site;
                           site.authorities = std::move(v);
                           site.is_verified = site.is_foreign && !site.authorities.empty() &&
                                              site.authorities != "none";
                         }},
        .default_text = "",
        .doc =
            "The CA that has signed those servers' certificates, or these themselves if they are "
            "self-signed. none: the servers are not verified. pgmahout site admit demands it."}};

}  // namespace

std::span<const Setting> other_site_rows() { return kOtherSiteRows; }

}  // namespace pgmahout::settings
