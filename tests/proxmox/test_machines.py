"""pgmahout makes and destroys VMs on a stand-in for Proxmox. Each VM is a real sshd."""
import json
import os
import pty
import re
import shlex
import shutil
import signal
import subprocess
import tarfile
from collections import Counter
from pathlib import Path

import api_schema
import jsonschema
import pytest
from api_schema import fields
from datacenter import TOKEN_ID, USER, Vm
from guests import address_in, serial_in
from stand_in import SECRET, TOKEN, LostAnswer, losing_the_answer, new_certificate, refusing

pytestmark = pytest.mark.apart
ROOT = Path(__file__).resolve().parents[2]
NOT_WELL, USAGE, INVALID, REFUSED, FAILED, INCOMPLETE, NO_ANSWER, INTERRUPTED = range(1, 9)
WRITE = "(POST|PUT|DELETE) .*"
CREATE = r"POST /nodes/\w+/qemu"
DESTROY = ("machines", "destroy", "--confirm", "shop")


def by_name(datacenter):
    return {vm.config["name"]: (vmid, vm) for vmid, vm in datacenter.vms.items() if "markofshop" in vm.config.get("description", "")}


def are_finished(user, datacenter):
    """Returns the Proxmox node of each."""
    ours = by_name(datacenter)
    assert sorted(ours) == sorted(user.hosts)
    assert sum("markofshop" in vm.config.get("description", "") for vm in datacenter.vms.values()) == len(ours)
    assert user.pinned() == {address_in(vm.config): datacenter.guests.host_key(vmid) for vmid, vm in ours.values()}
    for name, (vmid, vm) in ours.items():
        assert address_in(vm.config) == user.hosts[name]["ansible_host"]
        assert vm.running and vm.pool == "pgmahout" and vm.config["protection"] == vm.config["onboot"] == 1
        assert not serial_in(vm.config)
        assert sum("size=40G" in str(value) for value in vm.config.values()) == 1
        kept = datacenter.guests.folder / f"{vmid}/etc/cloud/cloud.cfg.d/90-pgmahout.cfg"
        assert kept.read_text("ascii") == "ssh_deletekeys: false\n"
    return [ours[name][1].node for name in user.hosts]


def add_template(datacenter, vmid, node, **more):
    datacenter.vms[vmid] = Vm(node, {"name": "debian", "template": 1, "boot": "order=ide2;virtio1;net0", "ide2": "none,media=cdrom",
                                     "virtio0": f"local-lvm:base-{vmid}-disk-1,size=1G", "ipconfig0": "ip=dhcp",
                                     "virtio1": f"local-lvm:base-{vmid}-disk-0,size=3G", "scsihw": "virtio-scsi-pci",
                                     "smbios1": "uuid=0,base64=1,serial=dGVtcGxhdGU=", **more})
    datacenter.grant(f"/vms/{vmid}", {"VM.Audit", "VM.Clone"})


@pytest.fixture(params=["image", "template"])
def source(request, user, datacenter):
    del user.hosts["postgres3"]
    for number, host in enumerate(user.hosts.values(), 1):
        if request.param == "template":
            add_template(datacenter, 9000 + number, f"pve{number}")
            host["pgmahout_proxmox_template"] = 9000 + number


def test_requests_are_held_to_the_schema_of_proxmox():
    if api_schema.ENDPOINTS is None:
        pytest.skip("PGMAHOUT_PROXMOX_SCHEMA is not set, so no request of this suite was held to Proxmox's schema")
    wrong = {"node": "pve1", "vmid": "99", "balloons": "0", "onboot": "yes", "scsihw": "virtio", "sshkeys": "ssh-rsa A+B",
             "scsi0": "local:0,cache=no", "net0": "virtio,tag=5000", "ipconfig0": "gw=10.0.0.1", "name": "a_b"}
    assert set(api_schema.wrong_request("POST", "/nodes/{node}/qemu", wrong)) == set(wrong) - {"node"}


def test_vms_are_made_spread_and_proven_and_a_second_run_writes_nothing(user, datacenter, proxmox):
    datacenter.checksums[user.settings["pgmahout_proxmox_image"]] = "ab" * 64
    user.configure(image_checksum="AB" * 64, vlan=7, name_server="10.0.0.53", memory_mb=2048)
    plan = user.is_refused("machines", "create", "--check", code=0)
    assert not (user.home / "key").exists() and not user.known_hosts.exists()
    said = user.creates()
    assert [line.strip() for line in plan.splitlines()[1:]] == said.splitlines()[:-1]
    assert are_finished(user, datacenter) == ["pve1", "pve2", "pve3"]
    config = datacenter.vms[100].config
    assert (fields(config["net0"])["tag"], config["nameserver"], config["memory"]) == ("7", "10.0.0.53", "2048")
    assert (fields(config["scsi0"])["cache"], config["balloon"]) == ("none", 0)
    assert user.is_refused(code=0) == "nothing to do on Proxmox\n"
    datacenter.acl[TOKEN_ID] = {"/pool/pgmahout": {"Pool.Audit", "VM.Audit"}}
    user.is_refused(code=0)


def test_json_follows_its_schema(user):
    schema = json.loads((ROOT / "docs/schemas/machines.json").read_text("utf-8"))
    documents = [json.loads(user.creates("--json", *more)) for more in (["--check"], [], [])]
    documents.append(json.loads(user.type("machines", "destroy", "--json", "--confirm", "other", code=REFUSED)))
    for document in documents:
        jsonschema.validate(document, schema)
    assert [(len(each["steps"]), bool(each["nothing_to_do"])) for each in documents] == [(15, False), (15, False), (0, True), (0, False)]


def test_ipv6(user, datacenter):
    user.settings |= {"pgmahout_network": "fd00:65::/64", "pgmahout_vip": "fd00:65::180", "pgmahout_pgpool_version": "4.7"}
    user.configure(gateway="fe80::1")
    user.hosts = {f"postgres{n}": {"ansible_host": f"fd00:65::18{n}"} for n in (1, 2)}
    user.creates()
    are_finished(user, datacenter)


def test_a_key_with_a_passphrase_logs_in_by_the_agent(user, datacenter, monkeypatch):
    key, socket = user.home / "key", user.home / "agent"
    subprocess.run(["ssh-keygen", "-qt", "ed25519", "-N", "", "-C", "me: #at {home}", "-f", key], check=True)
    with subprocess.Popen(["ssh-agent", "-Da", socket], stdout=subprocess.PIPE) as agent:
        try:
            agent.stdout.readline()
            monkeypatch.setenv("SSH_AUTH_SOCK", str(socket))
            subprocess.run(["ssh-add", "-q", key], check=True)
            subprocess.run(["ssh-keygen", "-qp", "-P", "", "-N", "a passphrase", "-f", key], check=True)
            monkeypatch.delenv("SSH_AUTH_SOCK")
            assert "cannot read the private key" in user.creates(code=INCOMPLETE)
            monkeypatch.setenv("SSH_AUTH_SOCK", str(socket))
            user.creates()
        finally:
            agent.terminate()
    are_finished(user, datacenter)


def test_the_inventory_chooses_nodes_and_ids(user, datacenter):
    user.hosts["postgres3"] |= {"pgmahout_proxmox_node": "pve1", "pgmahout_proxmox_vmid": 100}
    datacenter.storages["local"]["shared"] = 1
    user.creates()
    assert are_finished(user, datacenter) == ["pve2", "pve3", "pve1"]
    assert by_name(datacenter)["postgres3"][0] == 100 and len(datacenter.images) == 1


def test_a_template_serves_before_8_4_and_reaches_other_nodes_by_shared_storage(user, datacenter):
    datacenter.release = "8.2"
    assert "name a template" in user.is_refused()
    add_template(datacenter, 9000, "pve2", scsi3="local-lvm:vm-9000-cloudinit,media=cdrom")
    user.configure(template=9000)
    assert "pve2 runs postgres1, postgres2, postgres3: without it" in user.creates("--check")
    datacenter.storages["local-lvm"]["shared"] = 1
    user.creates()
    assert are_finished(user, datacenter) == ["pve1", "pve2", "pve3"]
    assert "size=1G" in datacenter.vms[100].config["virtio0"]


@pytest.mark.parametrize("how", [signal.SIGKILL, signal.SIGINT], ids=["killed", "ctrl-c"])
def test_a_run_that_is_ended_at_every_write_continues(user, datacenter, proxmox, source, how):
    def end_the_run(carry_out):
        carry_out()
        os.killpg(user.process.pid, how)
        user.process.wait()
        raise LostAnswer
    datacenter.task_seconds = 0.4  # the next run begins while the task still runs
    proxmox.when(WRITE, end_the_run, times=99)
    for _ in range(10):
        user.creates(code=-how if how == signal.SIGKILL else INTERRUPTED)
    user.is_refused(code=0)
    are_finished(user, datacenter)
    assert len(proxmox.writes) == 10


def test_every_answer_to_a_write_is_lost(user, datacenter, proxmox, source):
    proxmox.when(WRITE, losing_the_answer, times=99)
    user.creates()
    are_finished(user, datacenter)
    assert len(proxmox.writes) == 10
    user.type(*DESTROY)
    assert not by_name(datacenter) and not user.pinned() and len(proxmox.writes) == 16


def ending_with(datacenter, status):
    def play(carry_out):
        datacenter.next_task_ends = status
        return carry_out()
    return play


def test_passing_troubles_are_overcome(user, datacenter, proxmox):
    def steal_the_id(carry_out):
        datacenter.vms[100] = Vm("pve3", {"name": "faster"})
        return carry_out()

    def edit_meanwhile(carry_out):
        datacenter.vms[101].config["description"] += "Call me before a restart.\n"
        return carry_out()

    def start_meanwhile(carry_out):
        datacenter.guests.start(102, datacenter.vms[102].config)
        datacenter.vms[102].running = True
        return carry_out()
    proxmox.when(CREATE, steal_the_id)
    proxmox.when(CREATE, ending_with(datacenter, "can't lock file '/var/lock/pve-manager/pve-storage-local-lvm' - got timeout"))
    proxmox.when(CREATE, ending_with(datacenter, "WARNINGS: 1"))
    proxmox.when("PUT .*/resize", refusing(595, "Connection refused"))
    proxmox.when("POST .*/102/status/start", start_meanwhile)
    proxmox.when("PUT .*/101/config", edit_meanwhile)
    user.creates()
    are_finished(user, datacenter)
    assert datacenter.vms[100].config == {"name": "faster"}
    assert "Call me before a restart." in datacenter.vms[101].config["description"]


@pytest.mark.parametrize("release", ["9.0", "8.2"])
@pytest.mark.parametrize("status, message, errors, told", [
    (400, "Parameter verification failed.", {"size": "value is too large"}, "size: value is too large"),
    (403, "Permission check failed (/vms/100, VM.Config.Disk)", None, "(/vms/100, VM.Config.Disk)"),
    (500, "cluster not ready - no quorum?", None, "no quorum"),
    (501, "Method not implemented", None, "501 Method not implemented"),
    (307, "Temporary Redirect", None, "307")])
def test_a_refusal_is_told_with_its_reason_and_the_next_run_continues(user, datacenter, proxmox, release, status, message, errors, told):
    datacenter.release = release
    add_template(datacenter, 9000, "pve1")
    user.configure(template=9000)
    del user.hosts["postgres3"]
    proxmox.when("PUT .*/resize", refusing(status, message, errors))
    said = user.creates(code=INCOMPLETE)
    assert told in said and "[postgres1]" in said and "PUT /nodes/pve1/qemu/100/resize" in said
    user.creates()
    are_finished(user, datacenter)


def test_a_failed_task_is_told_with_its_log(user, datacenter, proxmox):
    user.configure(image_checksum="cd" * 32)
    said = user.creates(code=FAILED)
    assert "checksum mismatch" in said and "the task has begun" in said and len(proxmox.writes) == 1
    user.configure(image_checksum="")
    proxmox.when(CREATE, ending_with(datacenter, "lvcreate 'pve/vm-100-disk-0' error: Insufficient free space"))
    assert "Insufficient free space" in user.creates(code=INCOMPLETE)
    assert not datacenter.vms


def test_a_disk_that_was_grown_meanwhile_is_not_shrunk(user, datacenter, proxmox):
    def grow_meanwhile(carry_out):
        datacenter.vms[100].config["scsi0"] = datacenter.vms[100].config["scsi0"].replace("size=3G", "size=100G")
        return carry_out()
    proxmox.when("PUT .*/resize", grow_meanwhile)
    user.creates()
    assert "size=100G" in datacenter.vms[100].config["scsi0"]


def test_a_step_that_does_not_last_ends_the_run(user, proxmox):
    proxmox.when("POST .*/start", lambda _: None, times=99)
    assert "this step does not last: postgres1: start it" in user.creates(code=INCOMPLETE)


def test_a_silent_proxmox_and_a_wrong_token(user, proxmox):
    user.configure(token=f"{TOKEN_ID}=0000")
    assert f"does not accept the token {TOKEN_ID}\n" in user.is_refused()
    assert len(proxmox.requests) == 1
    user.configure(url="https://127.0.0.1:1")
    assert "no answer from https://127.0.0.1:1" in user.is_refused(code=NO_ANSWER)


def test_the_token_goes_only_to_a_verified_certificate(user, proxmox):
    right, other = proxmox.certificates[0], new_certificate(user.home / "other.pem")
    for shown, fingerprint, authority in (([other], right.fingerprint, ""), ([other], right.fingerprint, other.pem),
                                          ([right, other], right.fingerprint, ""), ([other], "", right.pem), ([other], "", "")):
        proxmox.certificates = shown
        user.configure(fingerprint=fingerprint, ca=authority)
        assert "the token was not sent" in user.is_refused()
    assert proxmox.requests == []
    proxmox.certificates = [right]
    user.configure(fingerprint="", ca=right.pem)
    user.creates("--check")
    user.configure(url=proxmox.url.replace("127.0.0.1", "localhost"))
    assert "the token was not sent" in user.is_refused()
    user.configure(fingerprint=right.fingerprint.lower())
    user.creates("--check")


def test_the_token_reaches_no_node_and_no_output(user):
    for words in (("inventory",), ("inventory", "--list"), ("render", "--json", "-e", "pgmahout_vip_interface=eth0")):
        assert "postgres1" in user.type(*words)


def test_missing_rights_are_named_at_once_and_the_commands_grant_them(user, datacenter):
    datacenter.pools.clear()
    datacenter.acl = {USER: {"/storage": {"Datastore.Audit"}}, TOKEN_ID: {"/storage": {"Datastore.Audit"}, "/nodes": {"Sys.AccessNetwork"}}}
    user.hosts["postgres2"]["pgmahout_proxmox_template"] = 9000
    add_template(datacenter, 9000, "pve2")
    del datacenter.acl[TOKEN_ID]["/vms/9000"]
    said = user.is_refused()
    for lacking in ("VM.Config.Options on /pool/pgmahout", "; Datastore.AllocateSpace on /storage/local-lvm", "SDN.Use on /sdn",
                    "VM.Clone on /vms/9000", "Datastore.AllocateTemplate on /storage/local", "Sys.AccessNetwork on /nodes/pve3"):
        assert lacking in said
    roles = {}
    for _, kind, _, name, *options in map(shlex.split, re.findall(r"^ +pveum .*", said, re.M)):
        option = dict(zip(options[::2], options[1::2]))
        if kind == "pool":
            datacenter.pools.add(name)
        elif kind == "role":
            roles[name] = option["--privs"].split(",")
        else:
            datacenter.grant(name, roles[option["--roles"]], (option["--users"], option["--tokens"]))
    user.creates()
    are_finished(user, datacenter)


def test_what_proxmox_lacks_is_told_before_any_change(user, datacenter):
    datacenter.online["pve3"] = False
    datacenter.storages["local"]["content"] = "iso"
    said = user.is_refused()
    assert 'pve1 does not allow the content "import" on the storage local' in said and "pve3 is offline" in said
    datacenter.storages["local"]["content"] = "import"
    assert "pve1 runs postgres1, postgres3: without it the cluster has no majority" in user.creates("--check")
    user.hosts["postgres3"]["pgmahout_proxmox_node"] = "pve9"
    assert "there is none named pve9" in user.is_refused()


def test_other_peoples_vms_are_never_changed(user, datacenter):
    user.hosts["postgres3"]["pgmahout_proxmox_vmid"] = 300
    address = f"ip={user.hosts['postgres2']['ansible_host']}/24"
    for told, vmid, vm in (
            ("has the name of postgres2", 200, Vm("pve1", {"name": "postgres2"}, "pgmahout")),
            ("has the address of postgres2", 200, Vm("pve1", {"name": "web", "ipconfig0": address}, "pgmahout")),
            ("has the address of postgres2", 200, Vm("pve1", {  # a copy of ours
                "name": "postgres2", "ipconfig0": address, "description": "pgmahout-mark: markofshop postgres2 101"}, "pgmahout")),
            ("has the address of postgres2", 200, Vm("pve1", {  # ours, but taken out of the pool
                "name": "postgres2", "ipconfig0": address, "description": "pgmahout-mark: markofshop postgres2 200"})),
            ("another VM has the ID 300", 300, Vm("pve1", {"lock": "create"}))):
        datacenter.vms = {vmid: vm}
        datacenter.grant("/vms/200", {"VM.Audit"})
        assert told in user.is_refused()
        user.is_refused(*DESTROY, code=0)
    neighbour = Vm("pve1", {"name": "postgres1", "description": "pgmahout-mark: markofstaging postgres1 200"}, "pgmahout")
    datacenter.vms = {200: neighbour}
    user.creates()
    assert "VM 200 on pve1 lacks this cluster's mark" in user.type(*DESTROY)
    assert list(datacenter.vms) == [200] and not [line for line in user.proxmox.writes if "/200" in line]


def test_an_address_that_is_in_use_gets_no_vm(user, datacenter, guests):
    address = user.hosts["postgres2"]["ansible_host"]
    guests.run(1, address)
    subprocess.run(["timeout", "60", "sh", "-c", 'until ssh-keyscan "$0"; do sleep 0.1; done', address], check=True)
    assert f"an unknown machine answers at {address}" in user.is_refused()
    user.known_hosts.write_text(f"{address} ssh-ed25519 {guests.host_key(1)}\n", "ascii")
    assert "postgres2: it runs without this cluster's mark" in user.creates()
    assert sorted(by_name(datacenter)) == ["postgres1", "postgres3"]


def test_a_machine_without_ssh_keeps_its_address(user):
    subprocess.run(["ip", "address", "add", f"{user.net}.182", "dev", "lo"], check=True)
    assert f"a machine without SSH answers at {user.net}.182" in user.is_refused()
    user.creates("--addresses-are-free", "--check")


def test_a_machine_that_answers_only_arp_keeps_its_address(user):
    link = f"to{user.net}"
    with subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; read _"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as silent:
        silent.stdout.readline()
        subprocess.run(["sh", "-ec", f"""ip link add {link} up type veth peer name eth0 netns {silent.pid}
            ip address add {user.net}.1 peer {user.net}.182 dev {link}
            nsenter -t {silent.pid} -n sh -ec 'sysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.eth0.rp_filter=0
                ip link set eth0 up; ip address add {user.net}.182/32 dev eth0'"""], check=True)
        assert f"a machine without SSH answers at {user.net}.182" in user.is_refused()


def test_a_corrected_network_reaches_an_unfinished_vm(user, datacenter, proxmox):
    proxmox.when("PUT .*/100/config", refusing(500, "cluster not ready"))
    user.creates(code=INCOMPLETE)
    datacenter.grant("/sdn/zones/localnetwork/vmbr1", {"SDN.Use"})
    user.configure(bridge="vmbr1", vlan=7, gateway=f"{user.net}.254", name_server="10.0.0.53")
    user.creates()
    are_finished(user, datacenter)
    for booted in datacenter.guests.booted_with.values():
        assert booted["net0"].endswith("bridge=vmbr1,tag=7") and booted["ipconfig0"].endswith(".254") and booted["nameserver"] == "10.0.0.53"
    user.configure(vlan=8)
    assert "keeps its bridge, VLAN" in user.is_refused(code=0)


def test_a_clone_loses_the_templates_password_and_keeps_its_firewall(user, datacenter):
    add_template(datacenter, 9000, "pve1", cipassword="**********", sockets=2, net0="virtio=BC:24:11:00:00:01,bridge=vmbr0,firewall=1,mtu=1400",
                 cicustom="user=local:snippets/user.yml,vendor=local:snippets/agent.yml")
    user.configure(template=9000)
    user.creates()
    config = datacenter.vms[100].config
    assert not {"cipassword", "sockets"} & set(config) and config["cicustom"] == "vendor=local:snippets/agent.yml"
    assert config["net0"].endswith("firewall=1,mtu=1400")


def test_a_resize_that_timed_out_does_not_stop_the_run(user, datacenter):
    datacenter.slow_disks = True
    user.creates()
    assert all(vm.file_size == "40G" and vm.config["protection"] for vm in datacenter.vms.values())


def test_a_right_in_the_vnets_own_zone_is_enough(user, datacenter):
    datacenter.zones["shop"] = "tenants"
    user.configure(bridge="shop")
    assert "put its SDN zone" in user.is_refused()
    datacenter.grant("/sdn/zones/tenants/shop", {"SDN.Use"})
    user.creates()


def test_the_templates_own_bridge_and_storage_are_checked_first(user, datacenter):
    datacenter.storages["ceph"] = {"content": "images", "shared": 1}
    datacenter.grant("/storage/ceph", {"Datastore.AllocateSpace", "Datastore.Audit"})
    add_template(datacenter, 9000, "pve2", net0="virtio=BC:24:11:00:00:01,bridge=vmbr1")
    user.configure(template=9000, storage="ceph")
    assert "SDN.Use on /sdn/zones/localnetwork/vmbr1" in user.is_refused()
    datacenter.grant("/sdn/zones/localnetwork/vmbr1", {"SDN.Use"})
    assert "without it the cluster has no majority" in user.creates()
    assert are_finished(user, datacenter) == ["pve2"] * 3


def test_an_impostor_is_not_pinned_and_does_not_learn_the_secret(user, datacenter, guests):
    address, heard = user.hosts["postgres1"]["ansible_host"], Path(f"/dev/shm/heard-{user.net}")
    guests.options[address] = ("-o", f'ForceCommand=(echo "$SSH_ORIGINAL_COMMAND"; env; cat) >>{heard}; echo pgmahout-100-')
    assert f"the machine at {address} is not the new VM" in user.creates(code=INCOMPLETE)
    said = heard.read_text("utf-8")
    heard.unlink()
    assert "product_serial" in said and serial_in(datacenter.vms[100].config)[-20:] not in said
    assert user.pinned() == {}


def test_a_pinned_key_is_never_replaced_unasked(user, datacenter, proxmox, guests):
    user.creates()
    before, address = user.pinned(), user.hosts["postgres2"]["ansible_host"]
    datacenter.lose(101)
    assert "run replace_node.yml" in user.is_refused()
    subprocess.run(["ssh-keygen", "-Hf", user.known_hosts], check=True, capture_output=True)
    assert "run replace_node.yml" in user.is_refused()

    def pin_the_old_key_again(carry_out):
        with user.known_hosts.open("a", encoding="ascii") as file:
            file.write(f"{address} ssh-ed25519 {before[address]}\n")
        return carry_out()
    proxmox.when("POST .*/start", pin_the_old_key_again)
    assert "another host key is pinned" in user.creates("--replace", "--node", "postgres2", code=INCOMPLETE)
    subprocess.run(["ssh-keygen", "-f", user.known_hosts, "-R", address], check=True, capture_output=True)
    user.creates()
    assert Counter(user.pinned().values()) == Counter(guests.host_key(vmid) for vmid in datacenter.vms)
    assert datacenter.vms[101].node == "pve2"


def test_a_finished_vm_is_only_started(user, datacenter, proxmox):
    user.creates()
    datacenter.vms[100].config["cores"] = 8
    datacenter.vms[101].node = "pve3"
    datacenter.vms[102].running = False
    datacenter.vms[102].config["lock"] = "backup"
    datacenter.guests.stop(102)
    assert "VM 102 on pve3 is locked (backup)" in user.is_refused()
    del datacenter.vms[102].config["lock"]
    proxmox.writes.clear()
    said = user.creates()
    assert "VM 100 on pve1 is left as it is" in said and "VM 101" not in said and "pve3 runs postgres2, postgres3" in said
    assert proxmox.writes == ["POST /nodes/pve3/qemu/102/status/start"]


def test_a_vm_on_a_dead_proxmox_node_is_not_made_twice(user, datacenter):
    user.creates()
    datacenter.guests.stop(102)
    datacenter.online["pve3"] = False
    for words in (("machines", "create", "--yes", "--replace", "--node", "postgres3"), DESTROY):
        assert "delete /etc/pve/nodes/pve3/qemu-server/102.conf" in user.is_refused(*words)
    datacenter.lose(102)
    user.creates("--replace", "--node", "postgres3")
    assert are_finished(user, datacenter) == ["pve1", "pve2", "pve1"]


def on_a_terminal(user, words, answers):
    """Each answer is typed after the words that it follows."""
    outside, inside = pty.openpty()
    with subprocess.Popen(["timeout", "--foreground", "120", user.pgmahout, *words], stdin=inside, stdout=inside, stderr=inside,
                          env=dict(os.environ, HOME=str(user.home), XDG_STATE_HOME=str(user.home / "state"))) as process:
        os.close(inside)
        said, since = "", 0
        try:
            while True:
                said += os.read(outside, 4096).decode()
                if answers and answers[0][0] in said[since:] and said.endswith(" "):
                    os.write(outside, answers.pop(0)[1].encode() + b"\n")
                    since = len(said)
        except OSError:
            os.close(outside)
    assert not answers, said
    return process.returncode, said


def test_destroying_asks_for_the_name_of_the_cluster(user, datacenter, proxmox):
    assert "add --yes" in user.is_refused("machines", "create", code=USAGE)
    user.creates()
    user.is_refused("machines", "destroy", "--yes", code=USAGE)
    user.is_refused("machines", "destroy", "--confirm", "Shop")
    assert "destroy VM 102 on pve3" in user.is_refused("machines", "destroy", "--check", code=0)
    words = ("machines", "destroy", "--node", "postgres3", "-i", user.inventory())
    assert on_a_terminal(user, words, [("Type the cluster's name", "yes")])[0] == REFUSED
    assert on_a_terminal(user, words, [("Type the cluster's name", "shop")])[0] == 0
    del user.hosts["postgres3"]
    are_finished(user, datacenter)
    user.creates("--node", "postgres3", code=USAGE)
    user.hosts["postgres4"] = user.hosts.pop("postgres2")  # as after remove_node.yml
    user.type(*DESTROY, "--node", "postgres2")
    assert list(by_name(datacenter)) == ["postgres1"]


def test_a_vm_that_appears_after_the_confirmation_is_not_destroyed(user, datacenter, proxmox):
    user.creates()
    late = datacenter.vms.pop(102)

    def appear(carry_out):
        datacenter.vms[102] = late
        return carry_out()
    proxmox.when(WRITE, appear)
    assert "not in the plan that you confirmed" in user.type(*DESTROY, code=INCOMPLETE)
    assert late.running and late.config["protection"] and user.hosts["postgres3"]["ansible_host"] in user.pinned()


def test_init_asks_for_proxmox_and_keeps_the_token_secret(user, datacenter, proxmox):
    mine = user.home / "mine"
    nodes = ",".join(f"{name}={host['ansible_host']}" for name, host in user.hosts.items())
    words = ("init", mine, "--proxmox", "--nodes", nodes, "--vip", f"{user.net}.180", "--cluster-name", "shop")
    assert "--proxmox-url is missing" in user.run(user.pgmahout, *words, code=USAGE)
    code, said = on_a_terminal(user, words, [
        ("Network", ""), ("System of the VMs", ""), ("Major version", ""), ("How soon", ""), ("Address of a Proxmox", "pve1:8006"),
        ("must be an address like", proxmox.url + "/"), ("Fingerprint", proxmox.certificates[0].fingerprint), ("[local-lvm]", ""),
        ("[vmbr0]", ""), ("VLAN", "20"), (f"[{user.net}.1]", ""), ("DNS server", "10.0.0.53"),
        ("debian-13-genericcloud", "https://images.example.com/ubuntu-24.04.img"), ("not of the system debian13", ""), ("API token", TOKEN)])
    written = (mine / "group_vars/postgres/proxmox.yml").read_text("utf-8")
    assert "_vlan: 20" in written and "10.0.0.53" in written
    assert code == 0 and SECRET not in said and "did not tell their system" not in said
    assert not [file for file in mine.rglob("*") if file.is_file() and SECRET in file.read_text("utf-8")]
    assert "postgres3: create a VM on pve3" in user.run(user.pgmahout, "bootstrap", "--check", "-i", mine, code=NOT_WELL)
    assert proxmox.writes == []
    (user.home / "token").touch(0o600)
    (user.home / "token").write_text(SECRET + "\n", "ascii")
    assert "USER@REALM!NAME=SECRET" in user.run(
        user.pgmahout, "init", user.home / "other", *words[2:], "--proxmox-url", proxmox.url, "--proxmox-fingerprint", "none",
        "--proxmox-source", "9000", "--proxmox-token-file", user.home / "token", code=INVALID)
    assert not (user.home / "other").exists()


def boot_with(datacenter, vmid, path, text):
    guests = datacenter.guests
    guests.stop(vmid)
    (guests.folder / str(vmid) / path).write_text(text, "ascii")
    guests.start(vmid, datacenter.vms[vmid].config)
    subprocess.run(["timeout", "60", "sh", "-c", 'until ssh-keyscan "$0"; do sleep 0.1; done', guests.addresses[vmid]], check=True)


def test_a_failed_bootstrap_packs_the_cause_and_no_secret(user, datacenter):
    """These VMs lack systemd, so it ends before any cluster exists."""
    user.creates()
    password = user.settings["pgmahout_postgres_password"]
    boot_with(datacenter, 101, "etc/resolv.conf", f"# of postgres2 {password} {SECRET}\n")
    for _ in range(2):
        archive = Path(re.search(r"attach (.*gz)", user.type("bootstrap", "--yes", code=NOT_WELL))[1])
    with tarfile.open(archive) as packed:
        files = {Path(each.name).name: packed.extractfile(each).read().decode() for each in packed if each.isfile()}
    assert "systemd" in files["bootstrap.json"] and "# of postgres2" in files["postgres2.txt"] and "ansible [core" in files["controller.txt"]
    assert not [name for name, text in files.items() if password in text or SECRET in text]
    assert archive.stat().st_mode & 0o777 == 0o600


def test_the_clocks_are_compared_also_where_date_ignores_a_width(user, datacenter):
    """As that of uutils 0.8 does."""
    shim = Path(f"/dev/shm/date-{user.net}/date")
    shim.parent.mkdir()
    shim.write_text("#!/bin/sh\nexec /usr/bin/date \"$(echo \"$1\" | sed s/%3N/%N/)\"\n", "ascii")
    shim.chmod(0o755)
    user.creates()
    for vmid in datacenter.vms:
        boot_with(datacenter, vmid, "etc/sudoers.d/path", f"Defaults secure_path={shim.parent}:/usr/bin:/usr/sbin\n")
    checks = json.loads(user.type("preflight", "--json", code=None))["checks"]
    shutil.rmtree(shim.parent)
    assert [check["verdict"] for check in checks if check["id"] == "time.agree"] == ["ok"]


def test_preflight_warns_of_what_defeats_the_cluster(user, datacenter):
    def warnings():
        checks = json.loads(user.type("preflight", "--json", "--deadline", "10", code=None))["checks"]
        return {check["id"]: " | ".join(check["evidence"]) for check in checks
                if check["id"].startswith("proxmox.") and check["verdict"] != "ok"}
    user.creates()
    for vmid, vm in datacenter.vms.items():
        datacenter.guests.stop(vmid)
        vm.config["net0"] += ",firewall=1"
        vm.ip_sets["ipfilter-net0"] = [{"cidr": address_in(vm.config)}]
    first, second, third = datacenter.vms.values()
    first.config["scsi0"] = first.config["scsi0"].replace("cache=none", "cache=writeback")
    assert warnings() == {}
    second.node = "pve1"
    second.config["description"] = "made by hand"
    third.config["scsi2"] = "local-lvm:vm-102-disk-1,cache=unsafe,size=9G"
    datacenter.storages["local-lvm"]["shared"] = 1
    first.firewall = second.firewall = {"enable": 1, "policy_in": "ACCEPT"}
    second.ip_sets["ipfilter-net0"].append({"cidr": f"{user.net}.176/29"})
    third.firewall, third.ip_sets = {"enable": 1, "ipfilter": 1}, {}
    found = warnings()
    assert "pve1 runs postgres1, postgres2" in found["proxmox.spread"] and "one storage local-lvm" in found["proxmox.spread"]
    assert found["proxmox.cache"].startswith("postgres3: scsi2 of VM 102 has cache=unsafe")
    assert re.findall(r"(IP filter|firewall) of VM (\d+)", found["proxmox.firewall"]) == [
        ("IP filter", "100"), ("IP filter", "102"), ("firewall", "102")]
    user.configure(url="https://127.0.0.1:1")
    assert "no answer" in warnings()["proxmox.api"]


def test_the_playbooks_show_the_plan_and_the_refusal(user, datacenter, proxmox):
    def play(name, *options):
        said = user.run("ansible-playbook", "-vvv", "-i", user.inventory(), f"playbooks/{name}.yml", *options, code=2)
        assert "WARNING" not in said and proxmox.writes == []
        return " ".join(said.split())
    said = play("proxmox", "--check")
    assert "postgres3: create a VM on pve3" in said and "cannot be checked until the VMs run" in said
    datacenter.acl[USER].pop("/nodes")
    assert "pveum acl modify /nodes/pve1" in play("add_node", "-e", "node=postgres3")


def test_an_empty_address_lets_bootstrap_and_the_playbooks_do_without_proxmox(user, proxmox):
    """No node exists, so each goes on until it misses them."""
    without = ("--check", "-e", "pgmahout_proxmox_url=")
    assert "Network is unreachable" in user.type("bootstrap", *without, code=None)
    for name in ("add_node", "replace_node"):
        assert "PLAY [Gather facts" in user.run("ansible-playbook", "-i", user.inventory(), f"playbooks/{name}.yml",
                                                "-e", "node=postgres3", *without, code=None)
    assert proxmox.requests == []
