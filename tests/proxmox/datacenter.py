"""A pretend Proxmox cluster of three nodes: what each call of its API does. It follows Proxmox's sources, not a run."""
import hashlib
import re
import threading
import time
import uuid
from dataclasses import dataclass, field

from api_schema import fields

USER, TOKEN_ID = "pgmahout@pve", "pgmahout@pve!make"
POOL_RIGHTS = ("Pool.Audit VM.Allocate VM.Audit VM.PowerMgmt VM.Config.CDROM VM.Config.CPU VM.Config.Cloudinit "
               "VM.Config.Disk VM.Config.HWType VM.Config.Memory VM.Config.Network VM.Config.Options")
ENOUGH = {"/pool/pgmahout": POOL_RIGHTS, "/storage/local-lvm": "Datastore.AllocateSpace Datastore.Audit",
          "/storage/local": "Datastore.AllocateTemplate Datastore.Audit", "/nodes": "Sys.AccessNetwork",
          "/sdn/zones/localnetwork/vmbr0": "SDN.Use"}
RIGHT_OF_SETTING = {"cpu|cores|sockets|vcpus": "CPU", "memory|balloon": "Memory", "boot": "Disk", r"net\d": "Network",
                    r"smbios1|scsihw|serial\d": "HWType", "name|description|onboot|ostype|protection": "Options",
                    r"ci.*|sshkeys|ipconfig\d|nameserver": "Cloudinit", r"(scsi|ide)\d+": "Disk"}
ROUTES = {}


class Refusal(Exception):
    def __init__(self, status, message, errors=None):
        super().__init__(message)
        self.status, self.errors = status, errors


def route(method, pattern):
    return lambda handler: ROUTES.setdefault((method, pattern), handler)


@dataclass
class Vm:
    node: str
    config: dict
    pool: str = ""
    running: bool = False
    file_size: str = ""  # if its configuration says otherwise
    firewall: dict = field(default_factory=dict)
    ip_sets: dict = field(default_factory=dict)

    @property
    def digest(self):
        return hashlib.sha1(repr(sorted(self.config.items())).encode()).hexdigest()


class Datacenter:
    """`guests` runs the VMs: start(id, config), stop(id) and destroy(id)."""

    def __init__(self, guests):
        self.guests = guests
        self.lock = threading.RLock()
        self.release = "9.0"
        self.online = {"pve1": True, "pve2": True, "pve3": True}
        self.storages = {"local": {"content": "iso,import", "shared": 0}, "local-lvm": {"content": "images", "shared": 0}}
        self.zones = {"vmbr0": "localnetwork", "vmbr1": "localnetwork"}  # by bridge or VNet
        self.slow_disks = False  # qemu-img then outlasts its limit, and the file grows all the same
        self.images = set()  # node and volume
        self.checksums = {}  # by URL
        self.pools = {"pgmahout"}
        self.vms = {}
        self.tasks = {}
        self.task_seconds = 0.05
        self.next_task_ends = None  # with this status, in place of its work unless it is a warning
        self.acl = {who: {path: set(rights.split()) for path, rights in ENOUGH.items()} for who in (USER, TOKEN_ID)}

    def grant(self, path, rights, whom=(USER, TOKEN_ID)):
        for who in whom:
            self.acl[who].setdefault(path, set()).update(rights)

    def rights_on(self, path):
        vm = self.vms.get(int(path[5:])) if re.fullmatch(r"/vms/\d+", path) else None
        paths = [path] + ([f"/pool/{vm.pool}"] if vm and vm.pool else [])
        user, token = ({right for granted, rights in self.acl[who].items() for right in rights for each in paths
                        if f"{each}/".startswith(granted.rstrip("/") + "/")} for who in (USER, TOKEN_ID))
        return user & token

    def need(self, path, right):
        if right not in self.rights_on(path):
            raise Refusal(403, f"Permission check failed ({path}, {right})")

    def path_of(self, bridge):
        return f"/sdn/zones/{self.zones[bridge]}/{bridge}"

    def need_for(self, path, settings):
        for name, value in settings.items():
            self.need(path, "VM.Config." + next(right for names, right in RIGHT_OF_SETTING.items() if re.fullmatch(names, name)))
            if name.startswith("net"):
                self.need(self.path_of(fields(value)["bridge"]), "SDN.Use")
            if re.fullmatch(r"(scsi|ide)\d+", name):
                self.need("/storage/" + value.partition(":")[0], "Datastore.AllocateSpace")

    def vm(self, p, unlocked=False):
        found = self.vms.get(int(p["vmid"]))
        if not found or found.node != p["node"]:
            raise Refusal(500, f"Configuration file 'nodes/{p['node']}/qemu-server/{p['vmid']}.conf' does not exist")
        if unlocked and "lock" in found.config:
            raise Refusal(500, f"VM is locked ({found.config['lock']})")
        if p.get("digest", found.digest) != found.digest:
            raise Refusal(500, "checksum mismatch (file change by other user?)")
        return found

    def task(self, node, kind, work, undo=lambda: None):
        upid = f"UPID:{node}:{len(self.tasks):08X}:00000001:69000000:{kind}::{TOKEN_ID}:"
        self.tasks[upid] = None
        forced, self.next_task_ends = self.next_task_ends, None

        def run():
            time.sleep(self.task_seconds)
            with self.lock:
                try:
                    if forced and not forced.startswith("WARNINGS"):
                        raise Refusal(0, forced)
                    work()
                    self.tasks[upid] = forced or "OK"
                except Refusal as why:
                    undo()
                    self.tasks[upid] = str(why)
        threading.Thread(target=run, daemon=True).start()
        return upid

    def stored(self, vmid, settings):
        """Proxmox adds volume names and MAC addresses, and gives numbers back as numbers."""
        def one(name, value):
            if value.endswith(":cloudinit"):
                return f"{value.partition(':')[0]}:vm-{vmid}-cloudinit,media=cdrom"
            if "import-from=" in value:
                return re.sub(r":0,import-from=[^,]*", f":vm-{vmid}-disk-0", value) + ",size=3G"
            if name == "net0":
                return value.replace("virtio", f"virtio=BC:24:11:00:00:{vmid % 100:02}")
            return int(value) if value.isdigit() and name != "memory" else value + "\n" * (name == "description")
        return {name: one(name, value) for name, value in settings.items()}

    def new_vm(self, node, vmid, p, kind, configure):
        """Until its task ends, it has nothing but a lock and is in no pool."""
        if vmid in self.vms:
            raise Refusal(500, f"unable to create VM {vmid} - VM {vmid} already exists on node '{self.vms[vmid].node}'")
        if p["pool"] not in self.pools:
            raise Refusal(500, f"pool '{p['pool']}' does not exist")
        self.vms[vmid] = Vm(node, {"lock": kind})
        return self.task(p["node"], "qm" + kind, lambda: self.vms.update({vmid: Vm(node, configure(), p["pool"])}),
                         lambda: self.vms.pop(vmid))

    @route("GET", "/version")
    def version(self, p):
        return {"release": self.release, "version": self.release + ".1", "repoid": "0123456789abcdef"}

    @route("GET", "/access/permissions")
    def permissions(self, p):
        return {p["path"]: dict.fromkeys(self.rights_on(p["path"]), 1)}

    @route("GET", "/nodes")
    def nodes(self, p):
        return [{"node": node, "status": "online" if online else "offline"} for node, online in reversed(self.online.items())]

    @route("GET", "/pools")
    def pool(self, p):
        self.need("/pool/" + p["poolid"], "Pool.Audit")
        if p["poolid"] not in self.pools:
            raise Refusal(500, f"pool '{p['poolid']}' does not exist")
        # Names come from statistics that lag behind, so there are none here.
        return [{"poolid": p["poolid"], "members": [{"id": f"qemu/{vmid}", "type": "qemu", "vmid": vmid, "node": vm.node}
                                                    for vmid, vm in self.vms.items() if vm.pool == p["poolid"]]}]

    @route("GET", "/cluster/nextid")
    def next_id(self, p):
        if int(p.get("vmid", 0)) in self.vms:
            raise Refusal(400, "Parameter verification failed.", {"vmid": f"VM {p['vmid']} already exists"})
        return p.get("vmid") or str(next(vmid for vmid in range(100, 999) if vmid not in self.vms))

    @route("GET", "/nodes/{node}/network")
    def network(self, p):
        return [{"iface": bridge, "type": "bridge"} for bridge in self.zones if self.rights_on(self.path_of(bridge))]

    @route("GET", "/nodes/{node}/storage")
    def storage(self, p):
        return [{"storage": name, "active": 1, "type": "dir", **facts} for name, facts in self.storages.items()
                if self.rights_on(f"/storage/{name}") & {"Datastore.Audit", "Datastore.AllocateSpace"}]

    def has_image(self, node, volume):
        return any(volume == each and (node == where or self.storages[each.partition(":")[0]]["shared"])
                   for where, each in self.images)

    @route("GET", "/nodes/{node}/storage/{storage}/content")
    def content(self, p):
        return [{"volid": volume, "format": "qcow2"} for _, volume in self.images if self.has_image(p["node"], volume)]

    @route("POST", "/nodes/{node}/storage/{storage}/download-url")
    def download(self, p):
        if not re.fullmatch(r"[A-Za-z0-9.\-+=_]+\.(qcow2|raw|vmdk|ova)", p["filename"]):
            raise Refusal(400, "Parameter verification failed.", {"filename": "invalid filename or wrong extension"})
        volume = f"{p['storage']}:import/{p['filename']}"

        def work():
            if p.get("checksum", self.checksums.get(p["url"])) != self.checksums.get(p["url"]):
                raise Refusal(0, f"checksum mismatch: got '{self.checksums.get(p['url'])}' != expect '{p['checksum']}'")
            if self.has_image(p["node"], volume) and "checksum" not in p:
                raise Refusal(0, "refusing to override existing file")
            self.images.add((p["node"], volume))
        return self.task(p["node"], "download", work)

    @route("GET", "/nodes/{node}/qemu")
    def list_vms(self, p):
        return [{"vmid": vmid, "name": vm.config.get("name", f"VM {vmid}"), "status": "running" if vm.running else "stopped"}
                for vmid, vm in self.vms.items() if vm.node == p["node"] and "VM.Audit" in self.rights_on(f"/vms/{vmid}")]

    @route("POST", "/nodes/{node}/qemu")
    def create(self, p):
        settings = {name: value for name, value in p.items() if name not in ("node", "vmid", "pool")}
        self.need("/pool/" + p["pool"], "VM.Allocate")
        self.need_for("/pool/" + p["pool"], settings)

        def configure():
            if not self.has_image(p["node"], fields(p["scsi0"])["import-from"]):
                raise Refusal(0, "unable to create VM - import working storage: volume does not exist")
            return self.stored(int(p["vmid"]), settings)
        return self.new_vm(p["node"], int(p["vmid"]), p, "create", configure)

    @route("POST", "/nodes/{node}/qemu/{vmid}/clone")
    def clone(self, p):
        source, vmid = self.vm(p), int(p["newid"])
        if "target" in p and not self.storages[p["storage"]]["shared"]:
            raise Refusal(500, f"can't clone to non-shared storage '{p['storage']}'")
        for name, value in source.config.items():
            if name.startswith("net"):
                self.need(self.path_of(fields(value)["bridge"]), "SDN.Use")
            if "target" in p and ":base-" in str(value) and not self.storages[value.partition(":")[0]]["shared"]:
                raise Refusal(500, f"can't clone VM to node '{p['target']}' (VM uses local storage)")
        copied = {name: re.sub(r"^[\w-]+:base-\d+", f"{p['storage']}:vm-{vmid}", value) if isinstance(value, str) else value
                  for name, value in source.config.items() if name != "template"}
        copied["smbios1"] = re.sub("uuid=[^,]*", f"uuid={uuid.uuid4()}", copied.get("smbios1", "uuid="))
        return self.new_vm(p.get("target", p["node"]), vmid, p, "clone",
                           lambda: copied | self.stored(vmid, {"name": p["name"], "description": p["description"]}))

    @route("GET", "/nodes/{node}/qemu/{vmid}/config")
    def config(self, p):
        return self.vm(p).config | {"digest": self.vm(p).digest}

    @route("PUT", "/nodes/{node}/qemu/{vmid}/config")
    def configure(self, p):
        settings = {name: value for name, value in p.items() if name not in ("node", "vmid", "digest", "delete")}
        deleted = dict.fromkeys(filter(None, p.get("delete", "").split(",")), "")
        self.need_for(f"/vms/{p['vmid']}", settings | deleted)
        config = self.vm(p, unlocked=True).config
        config.update(self.stored(int(p["vmid"]), settings))
        for name in deleted:
            del config[name]

    @route("PUT", "/nodes/{node}/qemu/{vmid}/resize")
    def resize(self, p):
        def work():
            vm = self.vm(p, unlocked=True)
            config = vm.config
            if vm.file_size == p["size"]:
                return
            if self.slow_disks:
                vm.file_size = p["size"]
                raise Refusal(0, "command '/usr/bin/qemu-img resize' failed: got timeout")
            if int(p["size"].rstrip("G")) < int(fields(config[p["disk"]])["size"].rstrip("G")):
                raise Refusal(0, "shrinking disks is not supported")
            config[p["disk"]] = re.sub(r"size=\w+", "size=" + p["size"], config[p["disk"]])
        return self.task(p["node"], "resize", work)

    @route("POST", "/nodes/{node}/qemu/{vmid}/status/start")
    def start(self, p):
        def work():
            vm = self.vm(p, unlocked=True)
            if vm.running:
                raise Refusal(0, f"VM {p['vmid']} already running")
            self.guests.start(int(p["vmid"]), vm.config)
            vm.running = True
        return self.task(p["node"], "qmstart", work)

    @route("POST", "/nodes/{node}/qemu/{vmid}/status/stop")
    def stop(self, p):
        def work():
            self.vm(p, unlocked=True).running = False
            self.guests.stop(int(p["vmid"]))
        return self.task(p["node"], "qmstop", work)

    @route("DELETE", "/nodes/{node}/qemu/{vmid}")
    def destroy(self, p):
        vm = self.vm(p, unlocked=True)
        if vm.config.get("protection"):
            raise Refusal(500, f"can't remove VM {p['vmid']} - protection mode enabled")
        if vm.running:
            raise Refusal(500, f"VM {p['vmid']} is running - destroy failed")
        return self.task(p["node"], "qmdestroy", lambda: self.lose(int(p["vmid"])))

    def lose(self, vmid):
        self.guests.destroy(vmid)
        del self.vms[vmid]

    @route("GET", "/nodes/{node}/qemu/{vmid}/firewall/options")
    def firewall(self, p):
        return self.vm(p).firewall

    @route("GET", "/nodes/{node}/qemu/{vmid}/firewall/ipset")
    def ip_sets(self, p):
        return [{"name": name} for name in self.vm(p).ip_sets]

    @route("GET", "/nodes/{node}/qemu/{vmid}/firewall/ipset/{name}")
    def ip_set(self, p):
        return self.vm(p).ip_sets[p["name"]]

    @route("GET", "/nodes/{node}/tasks")
    def active_tasks(self, p):
        return [{"upid": upid, **({"status": end, "endtime": 1} if end else {})}
                for upid, end in self.tasks.items() if upid.split(":")[1] == p["node"]]

    def end_of(self, p):
        if p["upid"].split(":")[1] != p["node"] or p["upid"] not in self.tasks:
            raise Refusal(400, "Parameter verification failed.", {"upid": "no such task"})
        return self.tasks[p["upid"]]

    @route("GET", "/nodes/{node}/tasks/{upid}/status")
    def task_status(self, p):
        return {"status": "stopped", "exitstatus": self.end_of(p)} if self.end_of(p) else {"status": "running"}

    @route("GET", "/nodes/{node}/tasks/{upid}/log")
    def task_log(self, p):
        return [{"n": 1, "t": "the task has begun"}, {"n": 2, "t": f"TASK ERROR: {self.end_of(p)}"}]
