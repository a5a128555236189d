---
- name: Find out which sources are missing
  ansible.builtin.include_tasks: try.yml

# The key is not kept where PGDG keeps it: postgresql-common would replace that of a mirror with its own.
- name: Add PGDG's sources
  when: __packages_sources | length > 0
  block:
    - name: Create the directory of the key
      ansible.builtin.file:
        path: "{{ __packages_key_file | dirname }}"
        state: directory
        owner: root
        group: root
        mode: "0755"

    # Uses apt's helper: get_url of ansible-core 2.14 cannot do HTTPS on a node with Python 3.12 or later.
    - name: Fetch PGDG's key
      ansible.builtin.command:
        argv: [sh, -ec, "{{ __packages_fetch }}", fetch, "{{ packages_apt_key_url }}", "{{ __packages_key_file }}"]
      register: __packages_key
      changed_when: "'replaced' in __packages_key.stdout_lines"
      vars:
        __packages_fetch: |
          work=$(mktemp -d)
          trap 'rm -rf "$work"' EXIT
          chown _apt "$work"
          /usr/lib/apt/apt-helper download-file "$1" "$work/key"
          cmp -s "$work/key" "$2" || { install -m 0644 "$work/key" "$2"; echo replaced; }

    - name: Configure PGDG's repository
      ansible.builtin.copy:
        dest: "/etc/apt/sources.list.d/{{ __packages_source_files | first }}"
        content: |
          # Written by pgmahout.
          {% for _, url, suite in __packages_sources %}
          {{ '' if loop.first else '\n' }}Types: deb
          URIs: {{ url }}
          Suites: {{ suite }}
          Components: main
          Signed-By: {{ __packages_key_file }}
          {% endfor %}
        owner: root
        group: root
        mode: "0644"

- name: Remove our source where the machine has one of its own
  ansible.builtin.file:
    path: "/etc/apt/sources.list.d/{{ item }}"
    state: absent
  loop: "{{ __packages_source_files }}"
  when: __packages_sources | length == 0
