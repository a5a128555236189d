"""What role postgresql tries before it changes a server, and what ends its restarts."""
import hashlib

from stage import Row

CLUSTER = {"postgresql": {"port": 5432, "superuser": "postgres", "data_directory": "/none/data",
                          "archive_directory": "/none/archive"}}
LAYOUT = {"postgresql_bin": "{{ here }}", "postgresql_socket": "/none", "postgresql_service": "db", "libexec": "{{ here }}"}
GIVEN = {"postgresql_cluster": CLUSTER, "postgresql_layout": LAYOUT, "postgresql_primary": "p1",
         "postgresql_manifest": [], "postgresql_units": {}}
PROBE = {"data": {"state": "cluster", "standby": True}, "server": {"in_recovery": False, "pending_restart": []},
         "units": {"db": {"active": "active", "file": "enabled"}}}
FOUND = {
    "cluster_facts_result": {"msg": {"cluster": CLUSTER, "users": [], "databases": [], "extensions": [],
                                     "hosts": {name: {"layout": LAYOUT, "files": []} for name in ("p1", "p2")}}},
    "cluster_state_primary": "p1", "cluster_state_exists": True, "cluster_state_is_bare": False, "cluster_state_follows": False,
    "cluster_state_files_known": {"/none": {"owner": "postgres", "mode": "0750"},
                                  "/none/archive": {"owner": "postgres", "mode": "0700"}},
}


def restarts(said: str, wanted: str, done: str) -> Row:
    """What comes of the primary's turn, when its guard says that."""
    given = dict(GIVEN, postgresql_turn="p1", __postgresql_turns={"order": ["p1"]})
    return Row("postgresql/turn", wanted, given, done=done, hosts=("p1",), programs={
        "systemctl": 'case "$1" in show) echo LoadState=loaded; echo ActiveState=active ;; esac',
        "guard": f'echo "$*" >>"$here/done"; printf %s "{said}"; exit {int(bool(said))}'})


# In place of Python on a machine: says which directories would be made or given to PostgreSQL.
MODULES = """case "$(cat)" in
  *ansible.modules.pgmahout_place*) echo given >>"$here/done" ;;
esac
echo '{"changed": false}'"""


def gives(done: str, *left_alone: str) -> Row:
    """What is done about directories that are root's."""
    known = dict.fromkeys(("/none", "/none/archive"), {"owner": "root", "mode": "0755"})
    return Row("playbooks/parts/postgresql_primary.yml", "+", {"pgmahout_command": "{{ here }}/pgmahout"},
               dict(FOUND, cluster_state_files_known=known), done=done, programs={"python": MODULES}, hosts=("p1",),
               of={"p1": {"cluster_state_probe": dict(PROBE, paused="", left_alone=list(left_alone))}})


# Reads what it is to start with, as the real one does.
SERVER = """for each; do case "$each" in --config-file=*) file=${each#*=} ;; esac; done
grep -q wrong "$file" || { grep -q vast "$file" && echo 99999999 || echo 1; exit 0; }
echo 'LOG:  invalid value for parameter "work_mem": "wrong"' >&2
echo "FATAL:  configuration file \\"$file\\" contains errors" >&2
exit 1"""
NEW_DATA = """for each; do case "$each" in --pgdata=*) data=${each#*=} ;; esac; done
mkdir -p "$data"
echo 15 >"$data"/PG_VERSION"""


def judges(work_mem: str, wanted: str, known: str = "") -> Row:
    """What comes of a configuration with that value, where the node has one with that checksum."""
    path = "/none/postgresql.conf"
    file = {"stage": "postgresql", "destination": path, "content": f"work_mem = {work_mem}\n"}
    return Row("postgresql/try", wanted, dict(
        postgresql_cluster=CLUSTER, postgresql_layout=LAYOUT, postgresql_manifest=[file],
        postgresql_files_known={path: {"checksum": known}}),
        programs={"postgres": SERVER, "initdb": NEW_DATA}, hosts=("p1",))


JUDGED = (
    judges("4MB", "+"),
    judges("wrong", 'every node keeps the one that it has: invalid value for parameter "work_mem": "wrong". Correct'),
    judges("vast", "it needs 99999999 MB of shared memory"),
    # PostgreSQL has judged the file of a node before.
    judges("wrong", "+", known=hashlib.sha1(b"work_mem = wrong\n").hexdigest()),
)
MD5 = Row(
    "postgresql/passwords", "+", dict(GIVEN, postgresql_secure_logging=False, postgresql_server={"md5_roles": ["it's", "old"]}, postgresql_users=[
        {"name": "it's", "password": 'a"b\'c {d} \\'}, {"name": "new", "password": "x"}]),
    programs={"psql": "grep ALTER >>$here/done"}, hosts=("p1",),
    done="""ALTER ROLE "it's" PASSWORD 'a"b''c {d} \\';""")
# Answers with two databases, and says to which of them it is led.
TWO_DATABASES = """case "$*" in
  *--command=*) echo '["app", "it\\u0027s"]' ;;
  *) grep connect | cut -d' ' -f3 >>"$here/done" ;;
esac"""
REVOKED = Row(
    "postgresql/objects", "+", dict(GIVEN, postgresql_server={"in_recovery": False}, postgresql_users=[],
                                    postgresql_databases=[], postgresql_extensions=[]),
    programs={"psql": TWO_DATABASES}, hosts=("p1",), done="postgresql:///app postgresql:///it%27s")
DIRECTORIES = (gives("given given"), gives("given", "/none"), gives("", "/none", "/none/archive"))
TURNS = (
    restarts("", "+", "restart p1"),
    restarts("p1 was primary when this run began, and is lost", "the run stops here: p1 was primary", "restart p1"),
)
