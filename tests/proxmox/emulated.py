"""A VM of the stand-in under QEMU's emulation, with the hardware that Proxmox makes of its settings. Needs tests/apart.

The test has no network there, so this file builds the image first when it is run.
"""
import subprocess

import seed
from api_schema import fields
from guests import check_it_can_boot, serial_in
from lablib import images
from lablib.shell import run

SYSTEM = "debian13-cloud"
FOR_BOOT = ("linux-image-cloud-amd64", "initramfs-tools", "e2fsprogs")
IMAGE_MB = 3072
PROCESSORS = {"x86-64-v2-AES": "qemu64,+aes,+popcnt,+pni,+sse4.1,+sse4.2,+ssse3"}
# The image has no boot loader. With norandmaps QEMU can use the code again that it has translated.
KERNEL_OPTIONS = "root=/dev/sda1 rw console=ttyS0 mitigations=off norandmaps tsc=reliable"


def make_disk(root):
    """Puts a disk with one partition beside the files that it is made of."""
    (root / "etc/fstab").write_text("/dev/sda1 / ext4 defaults 0 1\n", "ascii")
    draft = root.with_name(root.name + ".raw")
    run(["truncate", f"--size={IMAGE_MB}M", draft])
    run(["sfdisk", "--label=gpt", draft], stdin=f"start=1MiB,size={IMAGE_MB - 2}MiB\n")
    run(["mkfs.ext4", "-qF", "-d", root, "-E", f"offset={1 << 20}", draft, f"{IMAGE_MB - 2}M"])
    draft.rename(root / "disk.raw")


def image():
    return images.derived(SYSTEM, images.ready(SYSTEM).base, "cloud-vm", FOR_BOOT, make_disk, f"{IMAGE_MB}")


class EmulatedVms:
    def __init__(self, folder):
        self.folder, self.image = folder, image()
        self.running = {}

    def start(self, vmid, config):
        check_it_can_boot(config)
        assert config["scsihw"] == "virtio-scsi-single" and config["boot"] == "order=scsi0"
        assert "cloudinit" in config["scsi1"] and "media=cdrom" in config["scsi1"]
        disk, drive, files = (self.folder / f"{vmid}.{kind}" for kind in ("qcow2", "iso", "seed"))
        if not disk.exists():
            run(["qemu-img", "create", "-f", "qcow2", "-F", "raw", "-b", self.image / "disk.raw", disk, fields(config["scsi0"])["size"]])
        seed.write(files, config)
        run(["genisoimage", "-quiet", "-iso-level", "3", "-J", "-R", "-V", "cidata", "-o", drive, files])
        run(["truncate", "--size=4M", drive])
        smbios = f"type=1,uuid={fields(config['smbios1'])['uuid']}" + (f",serial={serial_in(config)}" if serial_in(config) else "")
        self.running[vmid] = subprocess.Popen([
            "qemu-system-x86_64", "-accel", "tcg", "-nodefaults", "-display", "none", "-cpu", PROCESSORS[config["cpu"]],
            "-smp", str(config["cores"]), "-m", config["memory"], "-smbios", smbios, "-serial", f"file:{self.console(vmid)}",
            "-kernel", next(self.image.glob("boot/vmlinuz-*")), "-initrd", next(self.image.glob("boot/initrd.img-*")),
            "-append", KERNEL_OPTIONS, "-device", "virtio-rng-pci",
            "-device", "virtio-scsi-pci,id=virtioscsi0", "-drive", f"file={disk},if=none,id=scsi0",
            "-device", "scsi-hd,bus=virtioscsi0.0,lun=0,drive=scsi0",
            "-device", "virtio-scsi-pci,id=virtioscsi1", "-drive", f"file={drive},if=none,id=scsi1,media=cdrom,format=raw",
            "-device", "scsi-cd,bus=virtioscsi1.0,lun=1,drive=scsi1",
            "-netdev", f"tap,id=net0,ifname={self.plugged(vmid, config)},script=no,downscript=no",
            "-device", f"virtio-net-pci,netdev=net0,addr=0x12,mac={seed.mac_in(config)},romfile="], stdin=subprocess.DEVNULL)

    def console(self, vmid):
        return self.folder / f"{vmid}.console"

    @staticmethod
    def plugged(vmid, config):
        """The controller is the VM's gateway."""
        tap, network = f"tap{vmid}i0", fields(config["ipconfig0"])
        run(["ip", "tuntap", "add", tap, "mode", "tap"])
        run(["ip", "address", "replace", f"{network['gw']}/{network['ip'].partition('/')[2]}", "dev", tap])
        run(["ip", "link", "set", tap, "up"])
        return tap

    def stop(self, vmid):
        if process := self.running.pop(vmid, None):
            process.kill()
            process.wait()
            run(["ip", "link", "delete", f"tap{vmid}i0"])

    def destroy(self, vmid):
        self.stop(vmid)
        (self.folder / f"{vmid}.qcow2").unlink(missing_ok=True)


if __name__ == "__main__":
    print(image())
