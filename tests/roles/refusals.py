"""What the other roles refuse, each by the smallest set of facts that they refuse for."""
import json

from stage import DESCRIPTION, PGMAHOUT, Row

ONE, TWO = ("p1",), ("p1", "p2")
CALLS = "{{ here }}/pgmahout"
BUILT = {"pgmahout_command": str(PGMAHOUT)}
SERVER = {"port": 5432, "superuser": "postgres"}
LAYOUT = {"postgresql_bin": "{{ here }}", "postgresql_socket": "/none", "pcp_bin": "{{ here }}",
          "postgresql_service": "db", "pgpool_service": "pool", "guard_service": "guard", "heal_service": "heal"}


def facts(wanted: str, words: tuple[str, ...] = (), hosts: tuple[str, ...] = ONE, of: dict | None = None,
          render: str = "exit 3", **given: str) -> Row:
    return Row("cluster_facts", wanted, dict({"cluster_facts_command": CALLS}, **given), of=of or {}, hosts=hosts,
               words=words, programs={"pgmahout": render})


RENDERED = json.dumps({"cluster": {"postgresql": {"version": "15"}, "pgpool": {"version": "4.3"}},
                       "hosts": {"p1": {"node": {"name": "p1", "initial_primary": True}}}})
SILENT = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": 1, "ansible_ssh_retries": 0}
# No password is shown between the task that cannot read it and the task that reports this.
HIDDEN = "was specified for this result' TASK [Say what is wrong with them]"
FACTS = (
    Row("playbooks/parts/facts.yml", 'The inventory has 1 host(s) in group "postgres"', hosts=ONE),
    Row("playbooks/parts/facts.yml", "No pgmahout binary on the controller", {"pgmahout_command": "/none"}, hosts=TWO),
    facts("the roles are written for 99", cluster_facts_ansible_minimum="99"),
    facts("Now: hosts p1 of p1, p2", ("--limit", "p1"), TWO),
    facts("No answer over SSH from p2", hosts=TWO, of={"p2": SILENT}),
    Row("playbooks/parts/facts.yml", HIDDEN, BUILT, hosts=TWO, of=dict.fromkeys(TWO, dict(SILENT, ansible_password="Ab{{cdEfGh}"))),
    facts("hosts.yml:3:5: no such setting", render="cat >/dev/null; echo hosts.yml:3:5: no such setting >&2; exit 3"),
    facts("+is newer than those that the roles are written for", render=f"cat >/dev/null; echo '{RENDERED}'",
          cluster_facts_ansible_below="2.0"),
    facts("+", render=f"cat >/dev/null; echo '{RENDERED}'"),
    facts("+", ("-i", "elsewhere,"), render=f"""case "$* $(cat)" in
      *"hosts.json --inventory elsewhere, --facts - --json"*'"settings": "'*) echo '{RENDERED}' ;; esac"""),
)

MACHINE = {"distribution": "Debian", "distribution_major_version": "12", "distribution_version": "12.8",
           "service_mgr": "systemd", "architecture": "x86_64", "memtotal_mb": 2000,
           "fqdn": "{{ inventory_hostname }}", "date_time": {"epoch": "{{ clock | default(1000) }}"},
           "all_ipv4_addresses": ["10.0.0.1", "10.0.0.9"]}
CLUSTER = {"vip": "10.0.0.9", "network": "10.0.0.0/24", "postgresql": SERVER,
           "pgpool": {"port": 9999, "pcp_port": 9898, "watchdog_port": 9000, "heartbeat_port": 9694, "user": "pgpool"}}


def machine(wanted: str, hosts: tuple[str, ...] = ONE, of: dict | None = None, neighbour: str = "",
            given: dict | None = None, **other) -> Row:
    """A machine that is as it must be, but for what is given. The rules are tested in tests/unit/decide/preflight."""
    probe = {"free_mb": {"/data": other.pop("free", 5000)}, "listening": other.pop("listening", []),
             "units": other.pop("units", {}), "machine_id": other.pop("machine_id", "{{ inventory_hostname }}")}
    variables = {"preflight_cluster": dict(DESCRIPTION, vip=other.pop("vip", "10.0.0.9"), **other.pop("more", {})),
                 "preflight_probe": probe, "preflight_node": {"address": "10.0.0.1"}, "preflight_interface": "eth0"}
    return Row("preflight", wanted, dict(variables, **given or {}), {}, of or {}, dict(MACHINE, **other),
               {"ip": f"echo '{neighbour}'"}, hosts=hosts)


BALANCER = {"listening": [{"protocol": "tcp", "port": 5000, "process": "haproxy"}], "more": {"proxy": {
    "write_port": 5000, "read_port": 5001, "handover_port": 5002, "statistics_port": 8404, "health_port": 8008,
    "most_behind": "10MB", "networks": []}}}
PATRONI = {"more": {"patroni": {"api_port": 8009, "etcd_port": 2379, "etcd_peer_port": 2380}}, "listening": [
    {"protocol": "tcp", "port": port, "process": name} for port, name in ((8009, "patroni"), (2380, "etcd"))]}
RUNS = {"active": "active"}
PREFLIGHT = (
    machine("+", TWO),
    machine("p1: it runs Slackware", distribution="Slackware"),
    machine("+", distribution="RedHat", distribution_major_version="9"),
    machine("+", distribution_major_version="forky/sid", distribution_release="forky"),
    machine("p1: it runs Debian 11.1", distribution_major_version="11", distribution_version="11.1"),
    machine("+", given={"preflight_own_package": True}, distribution_major_version="11"),
    machine("architecture is riscv64; p1: its init process is openrc", service_mgr="openrc", architecture="riscv64"),
    machine("same machine id x; p1 and p2 have the same host name debian", TWO, machine_id="x", fqdn="debian"),
    machine("the clock of p2 is 11.0 s ahead", TWO, {"p2": {"clock": 1011}}),
    machine("+", TWO, {"p2": {"clock": 1011}}, given={"preflight_maximum_time_difference": "11"}),
    machine("it does not have the address 10.0.0.2", given={"preflight_node": {"address": "10.0.0.2"}}),
    machine("it does not have the address 10.0.0.1", given={"preflight_interface": ""}),
    machine("800 MiB of memory, 900 are needed; p1: /data has 1000 MiB free", memtotal_mb=800, free=1000),
    machine("+", memtotal_mb=800, free=1000,
            given={"preflight_minimum_memory_mb": 800, "preflight_minimum_free_mb": 1000}),
    machine("nginx listens at 9999/tcp", listening=[{"protocol": "tcp", "port": 9999, "process": "nginx"}]),
    machine("haproxy listens at 5000/tcp", **BALANCER),
    machine("+", listening=BALANCER["listening"]),
    machine("+", units={"pgmahout-proxy": RUNS}, **BALANCER),
    machine("+", units={"pgmahout-proxy": {"active": "reloading"}}, **BALANCER),
    machine("p1: etcd listens at 2380/tcp.", units={"pgmahout-patroni": RUNS}, **PATRONI),
    machine("+", units={"pgmahout-patroni": RUNS, "pgmahout-etcd": RUNS}, **PATRONI),
    machine("address 52:54 answers at 127.0.0.2", vip="127.0.0.2", neighbour="dev eth0 lladdr 52:54"),
    machine("+", vip="127.0.0.2", neighbour="dev eth0 FAILED"),
)

# In place of Python on a machine: nothing is installed or written there.
MODULES = """case "$(cat)" in
  *ansible.modules.{manager}*) echo '{installs}' ;;
  *ansible.modules.package_facts*) echo '{{"ansible_facts": {{"packages": {packages}}}}}' ;;
  *) echo '{{"changed": false, "rc": 0, "stdout": "", "stdout_lines": [], "stderr": "", "matched": 0, "stat": {{"exists": false}}}}' ;;
esac"""


def packages(wanted: str, family: str = "Debian", postgresql: str = "15.6-1", pgpool: str = "4.3.5-1",
             repository: str = "pgdg", installs: str = "{}", **given: object) -> Row:
    """A machine without packages, on which these are found after the installation."""
    names = ("postgresql-15", "pgpool2") if family == "Debian" else ("postgresql15-server", "pgpool-II-pg15")
    found = {name: [{"version": version}] for name, version in zip(names, (postgresql, pgpool))}
    return Row("packages", wanted, {"packages_postgresql_version": "15", "packages_pgpool_version": "4.3",
                                    "packages_repository": repository, **given}, hosts=ONE,
               machine={"os_family": family, "distribution": family, "distribution_major_version": "9",
                        "distribution_release": "bookworm"},
               programs={"python": MODULES.format(manager="apt" if family == "Debian" else "dnf", installs=installs,
                                                  packages=json.dumps(found))})


def looks(wanted: str, apt: str, pgpool: str = "4.3", **given: object) -> Row:
    """A machine whose apt tries the installation."""
    return Row("packages/look", wanted, {"packages_postgresql_version": "15", "packages_pgpool_version": pgpool,
                                         "packages_repository": "distribution", **given},
               machine={"os_family": "Debian", "distribution_release": "bookworm"}, hosts=ONE,
               programs={"apt-get": apt, "dpkg": "exit 0"})


TRIES = """case "$*" in
  *update) exit 0 ;;
  *{library}=*) exit 0 ;;
  *) echo "E: Version '4.7.*' for 'x' was not found"; exit 100 ;;
esac"""
# A release whose libraries are older than our package needs, and one that has no package of a name.
OLD = """case "$*" in *satisfy*libssl3*) echo "E: Unable to satisfy libssl3"; exit 100 ;; *) exit 0 ;; esac"""
NO_POSTGIS = """case "$*" in *install*postgis*) echo "E: Unable to locate package postgis"; exit 100 ;; *) exit 0 ;; esac"""
INSTALLED = dict(dict.fromkeys(("postgresql-client-15", "libpgpool2", "postgresql-15-pgpool2", "iproute2", "iputils-arping",
                                "iputils-ping", "nftables", "openssh-client", "python3-psycopg2", "sudo"), "1"),
                 **{"postgresql-15": "15.6-1", "pgpool2": "4.3.5-1"})
NO_PACKAGE = '{"failed": true, "msg": "No such package."}'
PACKAGES = (
    packages("+"),
    packages("Installed are PostgreSQL 14.1-1", postgresql="14.1-1"),
    packages("and Pgpool-II 4.4.0-1", pgpool="4.4.0-1"),
    packages('No such package. Wanted: postgresql-15', installs=NO_PACKAGE),
    looks("+", TRIES.format(library="libpgpool2")),
    looks("+", TRIES.format(library="libpgpoolpcp3"), "4.7"),
    looks("+", TRIES.format(library="libpgpool0"), "4.1"),
    looks("was not found. Wanted: postgresql-15",
          TRIES.format(library="libpgpool2"), "4.7"),
    looks("Unable to satisfy libssl3", OLD, packages_needs="libssl3 | libssl3t64"),
    looks("+", OLD),
    looks("Unable to satisfy libssl3", OLD.replace("libssl3*", '"etcd-server (>= 3.4)"*'), packages_stack="patroni"),
    looks("Unable to locate package postgis", NO_POSTGIS, packages_further=["postgis"]),
    looks("+", NO_POSTGIS),
    packages("+", installs=NO_PACKAGE, packages_installed=INSTALLED),
    packages("sudo postgis", installs=NO_PACKAGE, packages_installed=INSTALLED, packages_further=["postgis"]),
    packages("RedHat itself has no Pgpool-II", "RedHat", repository="distribution"),
    packages("No such package. Wanted: postgresql15-server", "RedHat", installs=NO_PACKAGE),
)


def operation(wanted: str, words: tuple[str, ...] = (), command: str = CALLS, says: str = "exit 0") -> Row:
    return Row("operation", wanted, {"operation_name": "rejoin", "operation_command": command}, hosts=ONE, words=words,
               programs={"pgmahout": says})


def asks(wanted: str, role: str, given: dict, programs: dict, hosts: tuple[str, ...] = ONE, **found: object) -> Row:
    """What a role refuses by what programs answer."""
    return Row(role, wanted, given, found, programs=programs, hosts=hosts)


def pools(wanted: str, *servers: str, backends: tuple[str, ...] = ()) -> Row:
    return asks(wanted, "pgpool/settle", {
        "pgpool_cluster": CLUSTER, "pgpool_layout": LAYOUT, "pgpool_address": "10.0.0.1", "pgpool_wait_seconds": 1,
        "pgpool_attach_seconds": 1, "pgpool_backends": backends}, {
            "psql": "; ".join(f"echo {server}" for server in servers), "pcp_attach_node": "exit 0",
            "pcp_watchdog_info": "echo p1 4 LEADER"}, pgpool_was_running=True)


def guards(wanted: str, names: str) -> Row:
    return asks(wanted, "guard", {
        "guard_cluster": CLUSTER, "guard_layout": LAYOUT | {"etc": "{{ here }}"}, "guard_primary": "p1", "guard_wait_seconds": 1,
        "guard_synchronous_names": "ANY 1 (p2)",
        "guard_units": dict.fromkeys(("guard", "heal"), {"active": "active", "file": "enabled"})},
        {"psql": f"echo '{names}'"})


OTHERS = (
    operation("The pgmahout binary is not found", command="/none"),
    *(Row("operation", wanted, {"operation_name": name, "operation_command": CALLS, "allow_slot_loss": "true",
                                "end_transactions": "true"}, hosts=ONE, programs={"pgmahout": 'echo "$*" >&2; exit 4'})
      for name, wanted in (("restart", "--json --allow-slot-loss --end-transactions --yes"), ("rejoin", "--json --yes"))),
    operation("not all holds that must", says="echo not all holds that must >&2; exit 4"),
    Row("firewall", "pgmahout_firewall is ufw", {"firewall_kind": "ufw", "firewall_network": "::/0"}, hosts=ONE),
    Row("firewall", "+", {"firewall_kind": "none", "firewall_network": "::/0"}, hosts=ONE),
    Row("firewall", "set pgmahout_close_internal_ports to false", {
        "firewall_kind": "none", "firewall_network": "::/0", "firewall_members": ["::1"],
        "__firewall_internal_file": "{{ here }}/etc/ports.nft"}, programs={"nft": "exit 1"}, hosts=ONE),
    Row("tools", "No .deb package of pgmahout for the nodes (/none)", {
        "tools_package": "/none", "tools_layout": LAYOUT, "tools_units": {}, "tools_manifest": []},
        machine={"os_family": "Debian"}, hosts=ONE),
    Row("tools/look", "No .deb package of pgmahout for the nodes (/none)", {"tools_package": "/none"},
        machine={"os_family": "Debian"}, hosts=ONE),
    Row("tools/controller", "It comes with the package", {"tools_command": "/none"}, hosts=ONE),
    # Each of the two hosts asks itself and p1, and not the witness.
    Row("backup_host/package", "+", {"backup_host_cluster": {"nodes": [{"name": "p1"}, {"name": "p2", "witness": True}]}},
        programs={"pgbackrest": 'echo asked >>"$here/done"; echo pgBackRest 2.45'}, hosts=TWO,
        done="asked asked asked asked"),
    guards("+", "ANY 1 (p2)"),
    guards('After 1 s synchronous_standby_names on the primary p1 is "ANY 1 (p3)"', "ANY 1 (p3)"),
    pools("+", "0,p1,5432,up"),
    pools("+", "0,p1,5432,up", "1,p2,5432,up", backends=TWO),
    pools("does not report every backend as up", "0,p1,5432,down"),
    pools("does not report every backend as up", "0,p1,5432,up", "1,p2,5432,up"),
    asks("a slot is missing", "verify", {"verify_command": CALLS, "verify_facts": {}},
         {"pgmahout": "cat >/dev/null; echo a slot is missing; exit 1"}),
    asks("+", "verify", {"verify_command": CALLS, "verify_facts": {}}, {"pgmahout": "cat >/dev/null"}),
    Row("verify", "a slot is missing", {"verify_command": CALLS, "verify_facts": {}, "verify_in_check_mode": True},
        programs={"pgmahout": "cat >/dev/null; echo a slot is missing; exit 1"}, hosts=ONE, words=("--check",)),
)
# Words that are missing, or that another playbook knows.
WORDS = (
    Row("playbooks/rejoin.yml", "say which with -e node=NAME", BUILT, hosts=ONE),
    Row("playbooks/switchover.yml", "Name the new primary with -e to=NAME", {"node": "p2"}, hosts=TWO),
    Row("playbooks/rolling_restart.yml", "with -e nodes=NAME,NAME or -e nodes=all", {"node": "p2"}, hosts=TWO),
    Row("playbooks/retire_node.yml", "Say which node with -e node=NAME", hosts=TWO),
    Row("playbooks/remove_node.yml", "Say which node with -e node=NAME", hosts=TWO),
)
REFUSALS = (*WORDS, *FACTS, *PREFLIGHT, *PACKAGES, *OTHERS)
