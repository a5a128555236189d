"""Role firewall writes rules that nft takes, and opens the internal ports again where it had closed them."""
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


def writes_rules(udp_ports: list[int], *includes: str) -> Row:
    """The real nft checks the rules, in a network namespace of its own."""
    return Row("firewall/nftables", "+", {
        "firewall_network": "10.0.0.0/24", "firewall_tcp_ports": [5432], "firewall_udp_ports": udp_ports,
        "firewall_nftables_includes": includes,
        "firewall_nftables_conf": "{{ here }}/nftables.conf", "__firewall_nftables_file": "{{ here }}/rules/ours.nft"},
        # The stage gives every file the two first lines of a shell script.
        programs={"systemctl": SYSTEMCTL, "nft": 'tail -n +3 "$3" | unshare --net /usr/sbin/nft -c -f -',
                  "nftables.conf": "table inet filter { chain input { type filter hook input priority 0; }; }"},
        hosts=("p1",), done="reload nftables.service")


# The stack patroni has no UDP port. A first run includes a file that a later role writes.
NFTABLES = (writes_rules([9694]), writes_rules([]), writes_rules([], "{{ here }}/later*.nft"))
