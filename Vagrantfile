# frozen_string_literal: true

# Three virtual machines and the cluster on them:
#   vagrant up                                  VirtualBox or libvirt, Debian 12
#   PGMAHOUT_OS=almalinux9 vagrant up           AlmaLinux 9 (experimental)
#   vagrant up --provider=libvirt --no-parallel libvirt starts machines side by side otherwise
# Afterwards "vagrant provision postgres3" runs site.yml again, and so does
#   ansible-playbook -i inventories/vagrant site.yml
#
# The nodes; inventories/vagrant names the same ones. VirtualBox allows host-only addresses in 192.168.56.0/21 only.
# Nobody may have the VIP, 192.168.56.180.
NODES = [
  { name: "postgres1", address: "192.168.56.181", memory: 2048, cpus: 2 },
  { name: "postgres2", address: "192.168.56.182", memory: 2048, cpus: 2 },
  { name: "postgres3", address: "192.168.56.183", memory: 2048, cpus: 2 }
].freeze
BOXES = { "debian12" => "debian/bookworm64", "almalinux9" => "almalinux/9" }.freeze
OS = ENV.fetch("PGMAHOUT_OS", "debian12")
KNOWN_HOSTS = File.expand_path("~/.vagrant.d/pgmahout_known_hosts") # as in inventories/vagrant

# Host keys are pinned: the machine's own is read over Vagrant's connection, since it was made in its first boot.
class PinHostKey < Vagrant.plugin("2", :provisioner)
  def provision
    address = NODES.find { |node| node[:name] == @machine.name.to_s }[:address]
    key = +""
    @machine.communicate.execute("cat /etc/ssh/ssh_host_ed25519_key.pub") { |type, data| key << data if type == :stdout }
    lines = File.exist?(KNOWN_HOSTS) ? File.readlines(KNOWN_HOSTS).reject { |line| line.start_with?("#{address} ") } : []
    File.write(KNOWN_HOSTS, (lines + ["#{address} #{key.split.first(2).join(' ')}\n"]).join)
  end
end

class PinHostKeyPlugin < Vagrant.plugin("2")
  name "pin_host_key"
  provisioner(:pin_host_key) { PinHostKey }
end

Vagrant.configure("2") do |config|
  config.vm.box = BOXES.fetch(OS) { abort "PGMAHOUT_OS is #{OS}; known are #{BOXES.keys.join(' and ')}." }
  # One key for all machines, Vagrant's well-known one, so that one Ansible run reaches them all. A lab, nothing more.
  config.ssh.insert_key = false
  config.vm.synced_folder ".", "/vagrant", disabled: true

  NODES.each_with_index do |node, index|
    config.vm.define node[:name] do |machine|
      machine.vm.hostname = node[:name]
      machine.vm.network "private_network", ip: node[:address]
      machine.vm.provider "virtualbox" do |virtualbox|
        virtualbox.memory = node[:memory]
        virtualbox.cpus = node[:cpus]
        virtualbox.linked_clone = true
      end
      machine.vm.provider "libvirt" do |libvirt|
        libvirt.memory = node[:memory]
        libvirt.cpus = node[:cpus]
      end
      machine.vm.provision "pin_host_key", type: "pin_host_key"

      # Vagrant has no "after all machines": the last one runs Ansible for every node.
      next unless index == NODES.size - 1

      machine.vm.provision "ansible" do |ansible|
        ansible.playbook = "site.yml"
        ansible.inventory_path = "inventories/vagrant"
        ansible.config_file = "ansible.cfg"
        ansible.limit = "all"
        ansible.compatibility_mode = "2.0"
        ansible.host_key_checking = true
      end
    end
  end
end
