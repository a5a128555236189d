"""The NoCloud files that Proxmox makes of a VM's settings at each start. They follow its sources, not a run."""
import hashlib
import ipaddress
from urllib.parse import unquote

import yaml
from api_schema import fields

# Of the Proxmox node.
NAME_SERVER, DOMAIN = "10.0.0.1", "example.com"


def mac_in(config):
    return fields(config["net0"])["virtio"].lower()


def user_data(config):
    data = {"hostname": config["name"].partition(".")[0], "manage_etc_hosts": True, "fqdn": config["name"],
            "user": config["ciuser"], "ssh_authorized_keys": unquote(config["sshkeys"]).splitlines(),
            "chpasswd": {"expire": False}, "users": ["default"]}
    if "cipassword" in config:
        data["password"] = config["cipassword"]
    if config.get("ciupgrade", 1):
        data["package_upgrade"] = True
    return "#cloud-config\n" + yaml.safe_dump(data)


def network_config(config):
    given = fields(config["ipconfig0"])
    address = ipaddress.ip_interface(given["ip"])
    subnet = {"type": "static", "address": str(address.ip), "netmask": str(address.netmask), "gateway": given["gw"]}
    return yaml.safe_dump({"version": 1, "config": [
        {"type": "physical", "name": "eth0", "mac_address": mac_in(config), "subnets": [subnet]},
        {"type": "nameserver", "address": config.get("nameserver", NAME_SERVER).split(), "search": [DOMAIN]}]})


def write(folder, config):
    """Any change gives another instance ID, and cloud-init then takes the VM for a new one."""
    user, network = user_data(config), network_config(config)
    files = {"user-data": user, "network-config": network, "vendor-data": "",
             "meta-data": f"instance-id: {hashlib.sha1((user + network).encode()).hexdigest()}\n"}
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in files.items():
        (folder / name).write_text(text, "utf-8")
