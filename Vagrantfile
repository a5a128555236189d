# frozen_string_literal: true

# Three virtual machines and the cluster on them, with VirtualBox or libvirt (docs/machines.md):
#   vagrant up                           Debian 12
#   PGMAHOUT_OS=almalinux9 vagrant up    AlmaLinux 9 (experimental)
require "fileutils"
require "yaml"

# Side by side, libvirt would run Ansible before all machines are up.
ENV["VAGRANT_NO_PARALLEL"] = "yes"

module Pgmahout
  ROOT = __dir__
  NODES = YAML.load_file("#{ROOT}/inventories/vagrant/hosts.yml")["postgres"]["hosts"]
              .transform_values { |host| host["ansible_host"] }
  # The inventory names the key and the host keys in this directory.
  ACCESS = "#{ROOT}/.vagrant/pgmahout"
  SYSTEMS = {
    "debian12" => { box: "debian/bookworm64", package: "deb", emulated_cpu: "qemu64" },
    "almalinux9" => { box: "almalinux/9", package: "rpm", emulated_cpu: "Nehalem" }
  }.freeze
  SYSTEM = SYSTEMS.fetch(ENV.fetch("PGMAHOUT_OS", "debian12")) do |name|
    abort "PGMAHOUT_OS is #{name}; known are #{SYSTEMS.keys.join(' and ')}."
  end
  KVM = File.exist?("/dev/kvm")
  EMULATED = "#{ROOT}/inventories/vagrant/group_vars/postgres/zz_emulated.yml" # read last

  # Runs before a machine boots, because site.yml would say the same only after the last one.
  def self.prepare_controller(out)
    collections = `ansible-galaxy collection list 2>/dev/null` if Vagrant::Util::Which.which("ansible-galaxy")
    abort "Ansible is missing. Install it, for example with: sudo apt install ansible" unless collections
    missing = YAML.load_file("#{ROOT}/requirements.yml")["collections"].map { |each| each["name"] }
                  .reject { |name| collections.include?("#{name} ") }
    abort "Ansible lacks #{missing.join(' and ')}. Run: ansible-galaxy collection install -r requirements.yml" if missing.any?
    build(out) unless built?
  end

  # In the inventory, because the commands need the same settings as site.yml.
  def self.note_pace(machine)
    return FileUtils.rm_f(EMULATED) if KVM || machine.provider_name != :libvirt

    File.write(EMULATED, <<~TEXT)
      ---
      # The Vagrantfile writes this while the machines are emulated.
      pgmahout_failover_profile: safe
      pgmahout_slowness: 12
      # Prometheus and the exporters would take half of each processor.
      pgmahout_monitoring: "off"
      # A login can take longer than each of the profile's three tries.
      pgmahout_pgpool_settings: {health_check_timeout: 13, health_check_max_retries: 0, sr_check_period: 60}
      pgmahout_postgresql_settings: {wal_retrieve_retry_interval: 10s}
    TEXT
  end

  # The places in which the roles look.
  def self.built?
    ["#{ROOT}/build/release/tools", "/usr/local/bin", "/usr/bin"].any? { |bin| File.executable?("#{bin}/pgmahout") } &&
      ["#{ROOT}/build/release", "/usr/lib/pgmahout"].any? do |place|
        Dir.glob("pgmahout-node*.#{SYSTEM[:package]}", base: place).any?
      end
  end

  def self.build(out)
    if SYSTEM[:package] == "rpm"
      abort "AlmaLinux needs an .rpm. Install rpm, then run: ./package && (cd build/release && cpack -G RPM)"
    end
    abort "pgmahout builds on Debian 12, Ubuntu 24.04 or newer, and this machine has no apt." unless File.exist?("/usr/bin/apt-get")
    out.info "Building pgmahout, which takes some minutes..."
    abort "./package failed, so no machine was started." unless system("./package", chdir: ROOT)
  end

  # The machine made its host key in its first boot. Vagrant's own connection fetches it.
  class Access < Vagrant.plugin("2", :provisioner)
    def provision
      FileUtils.mkdir_p(ACCESS, mode: 0o700)
      FileUtils.install(@machine.ssh_info[:private_key_path].first, "#{ACCESS}/key", mode: 0o600)
      address = NODES.fetch(@machine.name.to_s)
      File.open("#{ACCESS}/known_hosts", File::RDWR | File::CREAT, 0o600) do |file|
        file.flock(File::LOCK_EX)
        lines = file.readlines.reject { |line| line.start_with?("#{address} ") } << "#{address} #{host_key}\n"
        file.rewind
        file.truncate(file.write(lines.join))
      end
    end

    def host_key
      key = +""
      @machine.communicate.execute("cat /etc/ssh/ssh_host_ed25519_key.pub") { |type, data| key << data if type == :stdout }
      key.split.first(2).join(" ")
    end
  end

  class Plugin < Vagrant.plugin("2")
    name "pgmahout"
    provisioner(:pin_host_key) { Access }
  end
end

Vagrant.configure("2") do |config|
  config.vm.box = Pgmahout::SYSTEM[:box]
  # One key for all machines, Vagrant's well-known one, so that one Ansible run reaches them all. A lab, nothing more.
  config.ssh.insert_key = false
  config.vm.synced_folder ".", "/vagrant", disabled: true
  config.trigger.before :up, :provision do |trigger|
    trigger.ruby do |_, machine|
      Pgmahout.prepare_controller(machine.ui)
      Pgmahout.note_pace(machine)
    end
  end

  config.vm.provider "virtualbox" do |virtualbox|
    virtualbox.memory = 2048
    virtualbox.cpus = 2
    virtualbox.linked_clone = true
  end
  config.vm.provider "libvirt" do |libvirt, emulated|
    libvirt.memory = 2048
    libvirt.cpus = Pgmahout::KVM ? 2 : 1 # a second emulated processor only costs time
    unless Pgmahout::KVM
      libvirt.driver = "qemu"
      libvirt.cpu_mode = "custom"
      libvirt.cpu_model = Pgmahout::SYSTEM[:emulated_cpu]
      emulated.vm.boot_timeout = 900
    end
  end

  Pgmahout::NODES.each do |name, address|
    config.vm.define name do |machine|
      machine.vm.hostname = name
      # libvirt's DHCP would give away the nodes' addresses and the virtual IP.
      machine.vm.network "private_network", ip: address, libvirt__dhcp_enabled: false
      machine.vm.provision "pin_host_key", type: "pin_host_key"

      # Vagrant has no "after all machines": the last one runs Ansible for every node.
      next unless name == Pgmahout::NODES.keys.last

      machine.vm.provision "ansible" do |ansible|
        ansible.playbook = "site.yml"
        ansible.inventory_path = "inventories/vagrant"
        ansible.config_file = "ansible.cfg"
        ansible.limit = "all,localhost" # "all" would skip the plays on the controller
        ansible.compatibility_mode = "2.0"
        ansible.host_key_checking = true
        # Vagrant replaces the ssh_args of ansible.cfg.
        ansible.raw_ssh_args = File.read("#{Pgmahout::ROOT}/ansible.cfg")[/^ssh_args = (.*)/, 1].scan(/-o \S+/)
      end
    end
  end
end
