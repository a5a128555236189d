#!/usr/bin/python
# Part of pgmahout, under the PostgreSQL License (see LICENSE).
"""Collects in one round trip all the node state that the roles need. Changes nothing."""
from __future__ import absolute_import, division, print_function

__metaclass__ = type

DOCUMENTATION = r"""
---
module: pgmahout_probe
short_description: Ask a node for its packages, units, ports, free space and PostgreSQL server
description:
  - Reads the state of a node in one round trip and changes nothing.
  - Also runs on a bare host, where none of this exists yet.
options:
  packages:
    description: Names of the packages whose installed versions are wanted.
    type: list
    elements: str
    default: []
  units:
    description: Names of the systemd units whose state is wanted.
    type: list
    elements: str
    default: []
  paths:
    description: Paths whose free space is wanted. For a missing path, its nearest existing parent is used.
    type: list
    elements: str
    default: []
  files:
    description: Paths of files and directories whose owner, mode and content are to be compared.
    type: list
    elements: path
    default: []
  data_directory:
    description: PostgreSQL's data directory.
    type: path
    required: true
  state_directory:
    description: Directory of the node's state records, such as a fence; empty for none.
    type: path
    default: ""
  description:
    description: The cluster's description as an earlier run left it on the node; empty for none.
    type: path
    default: ""
  bin_directory:
    description: Directory of psql and pg_controldata.
    type: path
    required: true
  socket_directory:
    description: Directory of the server's Unix-domain socket.
    type: path
    required: true
  port:
    description: The server's port.
    type: int
    required: true
  session_options:
    description: The session's settings, as in PGOPTIONS.
    type: str
    default: ""
  superuser:
    description: Database role to connect as.
    type: str
    default: postgres
  inventory:
    description:
      - The inventory's PostgreSQL settings, C(version), C(instance), C(port), C(data_directory), C(archive_directory),
        C(settings), C(adopt) (whether to adopt the existing server), C(adopt_standby) (whether to adopt an existing
        standby) and C(stack). If empty, the check for obstacles is skipped.
    type: dict
    default: {}
  os_user:
    description: Operating system user to connect as.
    type: str
    default: postgres
attributes:
  check_mode:
    support: full
author:
  - the pgmahout maintainers (@pgmahout)
"""

EXAMPLES = r"""
- name: Ask the node
  pgmahout_probe:
    data_directory: /data1/pgsql/15/data
    bin_directory: /usr/lib/postgresql/15/bin
    socket_directory: /var/run/postgresql
    port: 5432
    packages: [postgresql-15]
    units: [postgresql@15-main.service]
"""

RETURN = r"""
machine_id:
  description: systemd's id of the machine; Ansible's fact of that name is D-Bus's, which cloned images share.
  returned: always
  type: str
packages:
  description: Version of each package that is installed.
  returned: always
  type: dict
units:
  description:
    - For each unit C(load), C(active) and C(file), as systemd names these states.
    - For a running unit also C(started) (last start) and C(loaded) (last start or reload), in seconds since 1970.
  returned: always
  type: dict
files:
  description:
    - For each existing path C(owner), C(group), C(mode) and C(written) (mtime in seconds since 1970), and for a file
      C(checksum) (SHA-1).
  returned: always
  type: dict
listening:
  description: Listening sockets, each with C(protocol), C(address), C(port) and C(process).
  returned: always
  type: list
  elements: dict
free_mb:
  description: Free space in MiB by path.
  returned: always
  type: dict
firewall:
  description: The firewall that is switched on; one of firewalld, ufw, nftables, none.
  returned: always
  type: str
data:
  description:
    - What the data directory holds; C(state) is missing, empty, foreign or cluster.
    - C(standby_signal), C(fresh_copy) and C(primary_record) show how it would start; the role adds C(standby) from them.
    - C(fence) says why the node is fenced, and is empty when it is not.
  returned: always
  type: dict
obstacles:
  description: Foreign files or servers that a run would take over, and files that the server lacks, each with a remedy.
  returned: always
  type: list
  elements: str
adopting:
  description: Whether the server is being adopted and is not yet managed by pgmahout.
  returned: always
  type: bool
left_alone:
  description: Existing directories (the data directory's parent, the archive) that keep their owner and mode.
  returned: always
  type: list
  elements: str
paused:
  description: Why automatic failover is paused on this node, empty when it is not.
  returned: always
  type: str
members:
  description:
    - The nodes in this node's cluster description, by name, each with C(id), C(address), C(slot_name) and the
      controller's SSH settings. Empty if there is no description.
  returned: always
  type: dict
deployed_rules:
  description: The access rules of the description in C(deployed), without the options of LDAP and RADIUS.
  returned: always
  type: dict
deployed:
  description: That description, without the user's settings and access rules. Empty if there is none.
  returned: always
  type: dict
server:
  description: The running server's answer; empty if no server answered.
  returned: always
  type: dict
"""

import grp
import json
import os
import pwd
import re
import stat
import time

from ansible.module_utils.basic import AnsibleModule

try:
    from ansible.module_utils.pgmahout_obstacles import look
except ImportError:  # as part of the collection, where a role has no module_utils of its own
    from ansible_collections.pgmahout.cluster.plugins.module_utils.pgmahout_obstacles import look

QUERY = """
select json_build_object(
  'in_recovery', pg_is_in_recovery(),
  'system_identifier', (select system_identifier::text from pg_control_system()),
  -- For minutes after a promotion, the last checkpoint is still that of an older timeline.
  'timeline', case when pg_is_in_recovery() then (select timeline_id from pg_control_checkpoint())
              else ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int end,
  'version', current_setting('server_version_num')::int,
  'max_connections', current_setting('max_connections')::int,
  'receiving', exists (select from pg_stat_wal_receiver where status = 'streaming'),
  'streaming', (select coalesce(json_agg(application_name order by application_name), '[]')
                from pg_stat_replication where state = 'streaming'),
  'md5_roles', (select coalesce(json_agg(rolname order by rolname), '[]') from pg_authid
                where rolpassword like 'md5%'),
  -- Patroni removes the recovery targets from its file after a promotion, but they mean nothing to a primary.
  'pending_restart', (select coalesce(json_agg(name order by name), '[]') from pg_settings
                      where pending_restart and (pg_is_in_recovery() or name !~ '^recovery_target')))
"""

FIREWALL_UNITS = ["firewalld.service", "nftables.service"]


def installed_packages(module, names):
    """Version of each of the packages that is wholly installed, by dpkg or by rpm."""
    if not names:
        return {}
    dpkg = module.get_bin_path("dpkg-query")
    if dpkg:
        argv = [dpkg, "-W", "-f", "${db:Status-Abbrev}\\t${Package}\\t${Version}\\n"] + names
    else:
        rpm = module.get_bin_path("rpm")
        if not rpm:
            return {}
        argv = [rpm, "-q", "--qf", "ii\\t%{NAME}\\t%{VERSION}-%{RELEASE}\\n"] + names
    _rc, out, _err = module.run_command(argv)  # fails if a package is missing, which is a valid answer
    found = {}
    for line in out.splitlines():
        fields = line.split("\t")
        # The first letter is the desired state, the second the actual one: a held package (hi) counts as installed.
        if len(fields) == 3 and fields[0].strip()[1:] == "i":
            found[fields[1]] = fields[2]
    return found


def wall_time(monotonic):
    """Converts systemd's microseconds since boot to seconds since 1970; 0 if the event never happened."""
    if not monotonic.isdigit() or int(monotonic) == 0:
        return 0.0
    return time.time() - time.clock_gettime(time.CLOCK_MONOTONIC) + int(monotonic) / 1e6


def unit_state(fields):
    """The state of one unit, from the properties that systemctl printed."""
    state = {
        "load": fields.get("LoadState", ""),
        "active": fields.get("ActiveState", ""),
        "file": fields.get("UnitFileState", ""),
    }
    if state["active"] == "active":
        state["started"] = wall_time(fields.get("ActiveEnterTimestampMonotonic", ""))
        # A reload leaves "active" and comes back to it.
        state["loaded"] = wall_time(fields.get("StateChangeTimestampMonotonic", ""))
    return state


def unit_states(module, names):
    """Load, active and file state of each unit, and since when."""
    systemctl = module.get_bin_path("systemctl")
    if not systemctl or not names:
        return {}
    properties = "LoadState,ActiveState,UnitFileState,ActiveEnterTimestampMonotonic,StateChangeTimestampMonotonic"
    argv = [systemctl, "show", "--property=Id," + properties] + names
    _rc, out, _err = module.run_command(argv)
    states = {}
    # systemd answers in the order of the questions, one empty line between; Id may be an alias's target.
    for name, block in zip(names, out.strip().split("\n\n")):
        states[name] = unit_state(dict(line.split("=", 1) for line in block.splitlines() if "=" in line))
    return states


def listening_sockets(module):
    """Every listening TCP socket and every bound UDP socket."""
    ss_command = module.get_bin_path("ss", opt_dirs=["/usr/sbin", "/sbin"])
    if not ss_command:
        return []
    _rc, out, _err = module.run_command([ss_command, "-Hlntup"])
    # ss reads the processes before the sockets, so a socket that opens meanwhile has no owner at first.
    if any("users:" not in line for line in out.splitlines()):
        _rc, out, _err = module.run_command([ss_command, "-Hlntup"])
    sockets = []
    for line in out.splitlines():
        fields = line.split()
        if len(fields) < 5 or ":" not in fields[4]:
            continue
        address, port = fields[4].rsplit(":", 1)
        process = re.search(r'users:\(\("([^"]*)"', line)
        if port.isdigit():
            sockets.append({
                "protocol": fields[0], "address": address.strip("[]"), "port": int(port),
                "process": process.group(1) if process else "",
            })
    return sockets


def machine_id():
    """systemd's id of the machine, or nothing."""
    try:
        with open("/etc/machine-id") as identity:
            return identity.read().strip()
    except (IOError, OSError):
        return ""


def name_of(lookup, number):
    """Name of a user or group, or its number if it has no name."""
    try:
        return lookup(number)[0]
    except KeyError:
        return str(number)


def file_states(module, paths):
    """Owner, mode and checksum of each existing path. Symlinks are omitted, so they count as differing."""
    states = {}
    for path in paths:
        try:
            entry = os.lstat(path)
        except (IOError, OSError):
            continue
        if stat.S_ISLNK(entry.st_mode):
            continue
        states[path] = {
            "owner": name_of(pwd.getpwuid, entry.st_uid),
            "group": name_of(grp.getgrgid, entry.st_gid),
            "mode": "%04o" % stat.S_IMODE(entry.st_mode),
            "written": entry.st_mtime,
            "checksum": module.sha1(path) if stat.S_ISREG(entry.st_mode) else "",
        }
    return states


def free_space(paths):
    """Free MiB for each path, measured at its nearest existing directory."""
    free = {}
    for path in paths:
        existing = path
        while not os.path.isdir(existing) and existing != os.path.dirname(existing):
            existing = os.path.dirname(existing)
        space = os.statvfs(existing)
        free[path] = space.f_bavail * space.f_frsize // (1024 * 1024)
    return free


def active_firewall(units):
    """Which firewall is switched on. ufw's unit is active even when ufw is disabled, so its own file is read."""
    if units.get("firewalld.service", {}).get("active") == "active":
        return "firewalld"
    try:
        with open("/etc/ufw/ufw.conf") as conf:
            if re.search(r"^ENABLED=yes", conf.read(), re.MULTILINE):
                return "ufw"
    except (IOError, OSError):
        pass
    if units.get("nftables.service", {}).get("active") == "active":
        return "nftables"
    return "none"


def control_data(module):
    """What pg_controldata says; works whether or not the server runs."""
    command = os.path.join(module.params["bin_directory"], "pg_controldata")
    if not os.access(command, os.X_OK):
        return {}
    rc, out, _err = module.run_command([command, "-D", module.params["data_directory"]],
                                       environ_update={"LC_ALL": "C"})
    if rc != 0:
        return {}
    fields = dict((key.strip(), value.strip())
                  for key, value in (line.split(":", 1) for line in out.splitlines() if ":" in line))
    timeline = fields.get("Latest checkpoint's TimeLineID", "")
    return {
        "system_identifier": fields.get("Database system identifier", ""),
        "timeline": int(timeline) if timeline.isdigit() else 0,
        "cluster_state": fields.get("Database cluster state", ""),
    }


def note(module, name):
    """The named state record as a dictionary; empty if it is unreadable, None if it does not exist."""
    path = os.path.join(module.params["state_directory"], name)
    if not module.params["state_directory"] or not os.path.exists(path):
        return None
    try:
        with open(path) as text:
            found = json.load(text)
    except (IOError, OSError, ValueError):
        return {}
    return found if isinstance(found, dict) else {}


def members(module):
    """The nodes in this node's cluster description; empty if that is missing or unreadable."""
    path = module.params["description"]
    if not path or not os.path.exists(path):
        return {}
    try:
        with open(path) as text:
            nodes = json.load(text)["nodes"]
        keys = ("id", "address", "slot_name", "ssh_host", "ssh_port", "ssh_user", "ssh_private_key_file")
        return dict((node["name"], dict([(key, node[key]) for key in keys],
                                        controller_port=node.get("controller_port", node["ssh_port"])))
                    for node in nodes)
    except (IOError, OSError, ValueError, KeyError, TypeError):
        return {}


def deployed_rules(path: str) -> dict:
    """The user's access rules in that description, without the options of the methods that take a secret."""
    try:
        with open(path, encoding="utf-8") as text:
            description = json.load(text)
        return {server: {"hba_rules": [dict(rule, options="") if rule["method"] in ("ldap", "radius") else rule
                                       for rule in description[server].get("hba_rules", [])]}
                for server in ("postgresql", "pgpool") if server in description}
    except (OSError, ValueError, AttributeError, KeyError, TypeError):
        return {}


def deployed(path: str) -> dict:
    """The cluster description that an earlier run left on the node."""
    try:
        with open(path) as text:
            description = json.load(text)
        # An older description holds the keys in these in clear, and Ansible prints the result with -v.
        for server in ("postgresql", "pgpool"):
            description.get(server, {}).update(settings={}, hba_rules=[])
        return description
    except (OSError, ValueError, AttributeError):
        return {}


def reason(module, name):
    """The reason in a record such as a fence; empty if there is no record. An unreadable record still applies."""
    record = note(module, name)
    return "" if record is None else record.get("reason") or "no reason is noted"


def data_directory(module):
    """State of the data directory: missing, empty, foreign (no PostgreSQL data) or cluster."""
    path = module.params["data_directory"]
    if not os.path.isdir(path):
        return {"state": "missing"}
    entries = set(os.listdir(path)) - {"lost+found"}
    # The services write these even after somebody has emptied the directory.
    if entries <= {"pgsql_tmp.pgmahout", "standby.signal", "postgresql.auto.conf", "patroni.dynamic.json",
                   "recovery_1st_stage", "pgpool_remote_start"}:
        return {"state": "empty"}
    if "PG_VERSION" not in entries:
        return {"state": "foreign"}
    with open(os.path.join(path, "PG_VERSION")) as version:
        data = {"state": "cluster", "version": version.read().strip()}
    data.update(control_data(module))
    data["standby_signal"] = "standby.signal" in entries
    data["fresh_copy"] = "backup_label" in entries
    data["primary_record"] = note(module, "primary.json") or {}
    data["fence"] = reason(module, "fence.json")
    return data


def ask_server(module, superuser):
    """Ask the server through its socket; an empty answer means that none answered."""
    psql = os.path.join(module.params["bin_directory"], "psql")
    if not os.access(psql, os.X_OK):
        return {}
    argv = [
        module.get_bin_path("runuser", required=True, opt_dirs=["/usr/sbin", "/sbin"]),
        "-u", module.params["os_user"], "--", psql, "-XAtqw", "-h", module.params["socket_directory"],
        "-p", str(module.params["port"]), "-U", superuser, "-d", "postgres", "-c", QUERY,
    ]
    # A server of another version than the inventory's may not know all options.
    for options in (module.params["session_options"], ""):
        rc, out, err = module.run_command(
            argv, cwd="/", environ_update={"PGCONNECT_TIMEOUT": "5", "LC_ALL": "C", "PGOPTIONS": options})
        if rc == 0:
            return json.loads(out)
        if "unrecognized configuration parameter" not in err:
            break
    refused = "No such file or directory" in err or "Connection refused" in err
    return {} if refused else {"error": err.strip()}


def main():
    module = AnsibleModule(
        argument_spec=dict(
            packages=dict(type="list", elements="str", default=[]),
            units=dict(type="list", elements="str", default=[]),
            paths=dict(type="list", elements="str", default=[]),
            files=dict(type="list", elements="path", default=[]),
            data_directory=dict(type="path", required=True),
            state_directory=dict(type="path", default=""),
            description=dict(type="path", default=""),
            bin_directory=dict(type="path", required=True),
            socket_directory=dict(type="path", required=True),
            port=dict(type="int", required=True),
            session_options=dict(type="str", default=""),
            superuser=dict(type="str", default="postgres"),
            inventory=dict(type="dict", default={}),
            os_user=dict(type="str", default="postgres"),
        ),
        supports_check_mode=True,
    )
    units = unit_states(module, module.params["units"] + FIREWALL_UNITS)
    inventory = module.params["inventory"]
    found = look(inventory) if inventory else {"obstacles": [], "left_alone": [], "adopting": False}
    # The cluster's own superuser may not be there yet.
    superuser = module.params["os_user"] if found["adopting"] else module.params["superuser"]
    module.exit_json(
        changed=False,
        machine_id=machine_id(),
        packages=installed_packages(module, module.params["packages"]),
        units=units,
        listening=listening_sockets(module),
        files=file_states(module, module.params["files"]),
        free_mb=free_space(module.params["paths"]),
        firewall=active_firewall(units),
        data=data_directory(module),
        paused=reason(module, "paused.json"),
        members=members(module),
        deployed=deployed(module.params["description"]),
        deployed_rules=deployed_rules(module.params["description"]),
        server=ask_server(module, superuser),
        **found
    )


if __name__ == "__main__":
    main()
