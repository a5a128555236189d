"""A service that does not take its new files gets the old ones back."""

from server import BIN, ask, given
from stage import Row, expect_played

ACTIVE = {"active": "active", "file": "enabled", "loaded": 1.0, "started": 1.0}
KEPT = "{{ here }}/kept"


def file(stage: str, path: str, content: str, on_change: str, owner: str = "root") -> dict:
    return {"stage": stage, "destination": path, "owner": owner, "group": owner, "mode": "0640", "secret": False,
            "on_change": on_change, "validate": "", "content": content}


# Says at each reload what the configuration ends with, and refuses the new one only in its journal, as HAProxy does.
PROXY = {
    "systemctl": """case "$1" in
      show) echo LoadState=loaded; echo ActiveState=active ;;
      daemon-reload) echo unit >>"$here/done" ;;
      reload) tail -n 1 "$here/haproxy.cfg" >>"$here/done" ;;
    esac""",
    "journalctl": """echo 'an old ALERT'; echo 'Reloading HAProxy'
      echo '[ALERT] (41) : [haproxy.main()] FD limit (20000) too low for maxconn=10000/maxsock=20043.'
      echo "[ALERT] (50) : backend 'primary' has no server available!"
      grep -q new "$here/haproxy.cfg" && echo '[ALERT] cannot bind socket' && exit
      echo 'Loading success.'
      echo "[ALERT] (60) : backend 'primary_here' has no server available!"
      echo '[ALERT] (60) : sendmsg()/writev() failed in logger #1'""",
    "haproxy.cfg": "old",
}


def proxies(wanted: str, content: str, done: str) -> Row:
    return Row("haproxy", wanted, {
        "haproxy_wanted": True, "haproxy_layout": {"proxy_service": "proxy"}, "haproxy_units": {"proxy": ACTIVE},
        "haproxy_manifest": [file("proxy", "{{ here }}/haproxy.cfg", content, "reload_proxy")],
        "__rendered_files_kept": KEPT}, programs=PROXY, done=done, hosts=("p1",))


# Waits for a restart on all nodes, and does not start on the first of them: p3 does not try, and nobody keeps the file.
WAITING = '{"pending": [{"name": "max_connections", "live": "100", "file": "200"}], "errors": []}'
TURNS = {
    "systemctl": """case "$1" in
      show) echo LoadState=loaded; echo ActiveState=active ;;
      *) echo "$1" >>"$here/done"; [ "$1" = reload ] || exit 1 ;;
    esac""",
    "guard": 'echo "$1" >>"$here/done"; printf "it would not start again: could not map anonymous shared memory"; exit 1',
    "journalctl": ":",
    "psql": f"echo '{WAITING}'",
}


def restarts(wanted: str, done: str) -> Row:
    return Row("postgresql/pending", wanted, {
        "postgresql_cluster": {"postgresql": {"port": 5432, "superuser": "postgres"}}, "postgresql_manifest": [],
        "postgresql_layout": {"postgresql_bin": "{{ here }}", "postgresql_socket": "/none", "postgresql_service": "db",
                              "libexec": "{{ here }}"},
        "postgresql_units": {"db": ACTIVE}, "postgresql_server": {"pending_restart": ["max_connections"]},
        "postgresql_primary": "p1", "__rendered_files_kept": KEPT}, programs=TURNS, done=done, hosts=("p1", "p2", "p3"))


PUT_BACK = (
    restarts("p2 was to be restarted, and the run stops here: it would not start again: could not map anonymous shared memory",
             "restart reload reload reload"),
    proxies("+", "fine\n", "unit fine"),
    proxies("proxy.service on p1 does not take its new files: ALERT] cannot bind socket. Its old ones are back, and it goes "
            "on. Correct", "new\n", "unit new old"),
)


def test_real_server_gets_its_old_rules_back(served):
    here = served
    rules = here / "data/pg_hba.conf"
    before = rules.read_text("utf-8")
    systemctl = f"""case "$1" in
      show) echo LoadState=loaded; echo ActiveState=active ;;
      reload) runuser -u postgres -- {BIN}/pg_ctl -D {here}/data reload ;;
    esac"""
    row = Row("postgresql", 'does not take its new files: pg_hba.conf:1: invalid authentication method "scam". Its old',
              given(here, postgresql_cluster={"postgresql": {
                  "port": 5432, "superuser": "postgres", "data_directory": f"{here}/data", "archive_directory": f"{here}/wal"}},
                    postgresql_server={"in_recovery": False, "pending_restart": []}, postgresql_units={"db": ACTIVE},
                    postgresql_manifest=[file("postgresql", str(rules), "local all all scam\n", "reload_postgresql", "postgres")],
                    postgresql_data={"state": "cluster", "standby": False}, postgresql_cluster_exists=True,
                    postgresql_left_alone=[str(here), f"{here}/wal"], __rendered_files_kept=KEPT),
              hosts=("p1",), become=True, programs={"systemctl": systemctl})
    expect_played(row)
    assert rules.read_text("utf-8") == before
    assert not ask(here, "select error from pg_hba_file_rules where error is not null")
