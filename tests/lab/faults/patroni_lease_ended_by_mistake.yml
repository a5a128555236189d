---
fault: the lease of a healthy leader is revoked
break:
  - standby: >-
      etcd lease revoke "$(printf %x "$(etcd get /service/pgmahout/leader -w fields | sed -n 's/^"Lease" : //p')")"
expect:
  promoted: false
  calm: true
