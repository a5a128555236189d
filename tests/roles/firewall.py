"""Role firewall writes rules that nft takes, and opens the internal ports again where it had closed them."""
from dataclasses import replace

from stage import Row

RULES, UNIT = "{{ here }}/rules.nft", "{{ here }}/pgmahout-internal-ports.service"
# Says which files are left when systemd reads its units again.
SYSTEMCTL = """case "$1" in
  show) echo LoadState=loaded; echo ActiveState=active ;;
  is-enabled) echo enabled ;;
  daemon-reload) (cd "$here" && echo *.nft *.service) >>"$here/done" ;;
  *) echo "$1 $2" >>"$here/done" ;;
esac"""


def opens(done: str, *known: str, words: tuple[str, ...] = ()) -> Row:
    """What is done on a node that has these files, when no port is to be closed."""
    return Row("firewall", "+", {
        "firewall_kind": "none", "firewall_network": "10.0.0.0/24", "firewall_members": [],
        "firewall_files_known": "{{ dict(known | zip(known)) }}", "known": known,
        "__firewall_internal_file": RULES, "__firewall_internal_unit_file": UNIT},
        programs={"systemctl": SYSTEMCTL, "nft": 'echo nft >>"$here/done"', "own.nft": "", "own.service": "",
                  **{path.rpartition("/")[2]: "" for path in known}},
        hosts=("p1",), words=words, done=done)


OPENED = (
    opens("disable pgmahout-internal-ports.service stop pgmahout-internal-ports.service own.nft own.service", RULES, UNIT),
    # A run was cut behind the service.
    opens("own.nft own.service", RULES),
    opens(""),
    opens("", RULES, UNIT, words=("--check",)),
)


# The real nft, in a network namespace of its own. The stage gives every file the two first lines of a shell script.
NFT = """tail -n +3 "$here/nftables.conf" >"$here/loaded.nft"
case "$1" in -c) tail -n +3 "$3" >"$here/checked.nft"; set -- -c -f "$here/checked.nft" ;; --file) echo loaded >>"$here/done" ;; esac
unshare --net sh -c 'grep -v ^include "$0" | /usr/sbin/nft -f - && exec /usr/sbin/nft "$@"' "$here/loaded.nft" "$@"
"""
INPUT = "table inet filter { chain input { type filter hook input priority 0; }; }"


def writes_rules(wanted: str, done: str, rules: str = INPUT, **given: object) -> Row:
    return Row("firewall/nftables", wanted, {
        "firewall_network": "10.0.0.0/24", "firewall_tcp_ports": [5432], "firewall_nftables_conf": "{{ here }}/nftables.conf",
        "__firewall_nftables_file": "{{ here }}/rules/ours.nft", **given},
        programs={"nft": NFT, "nftables.conf": rules}, hosts=("p1",), done=done)


NFTABLES = (
    writes_rules("+", "loaded", firewall_udp_ports=[9694], firewall_nodes=["10.0.0.1"]),
    writes_rules("+", "loaded", firewall_client_tcp_ports=[5000], firewall_client_networks=["fd00::/64"]),
    replace(writes_rules("+ip saddr 10.42.0.0/16 tcp dport 5433", "loaded", firewall_replica_port=5433,
                         firewall_replica_networks=["10.42.0.0/16"]), words=("--diff",)),
    replace(writes_rules('++include "', ""), words=("--check", "--diff")),
    # A first run includes a file that a later role writes.
    writes_rules("+", "loaded", firewall_nftables_includes=["{{ here }}/later*.nft"]),
    writes_rules("Incoming traffic passes: ip wall input.", "", INPUT.replace("inet filter", "ip wall")),
    writes_rules("/none, which does not exist", "", firewall_nftables_conf="/none"),
    # Nothing filters, as on a fresh EL.
    writes_rules("+", "", ""),
)
