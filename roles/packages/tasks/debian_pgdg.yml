---
- name: Create the directory of the key
  ansible.builtin.file:
    path: /usr/share/postgresql-common/pgdg
    state: directory
    owner: root
    group: root
    mode: "0755"

# Uses apt's helper: get_url of ansible-core 2.14 cannot do HTTPS on a node with Python 3.12 or later.
- name: Fetch PGDG's key
  ansible.builtin.command:
    argv: [sh, -ec, "{{ __packages_fetch }}", fetch, "{{ packages_apt_key_url }}"]
  register: __packages_key
  changed_when: "'replaced' in __packages_key.stdout_lines"
  vars:
    __packages_fetch: |
      key=/usr/share/postgresql-common/pgdg/apt.postgresql.org.asc
      work=$(mktemp -d)
      trap 'rm -rf "$work"' EXIT
      chown _apt "$work"
      /usr/lib/apt/apt-helper download-file "$1" "$work/key"
      cmp -s "$work/key" $key || { install -m 0644 "$work/key" $key; echo replaced; }

- name: Configure PGDG's repository
  ansible.builtin.copy:
    dest: /etc/apt/sources.list.d/pgdg.sources
    content: |
      # Written by pgmahout.
      Types: deb
      URIs: {{ packages_apt_url }}
      Suites: {{ ansible_facts['distribution_release'] }}-pgdg
      Components: main
      Signed-By: /usr/share/postgresql-common/pgdg/apt.postgresql.org.asc
    owner: root
    group: root
    mode: "0644"
