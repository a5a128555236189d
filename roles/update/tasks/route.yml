---
- name: Wait until this node leads clients to the primary again
  ansible.builtin.uri:
    url: http://127.0.0.1:{{ update_cluster.proxy.statistics_port }}/route
    use_proxy: false
  register: __update_route
  until: __update_route.status == 200
  retries: 60
  delay: 1
