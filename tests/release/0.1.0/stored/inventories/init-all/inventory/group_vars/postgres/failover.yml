---
# The cluster's name in messages.
pgmahout_cluster_name: zoo
# How soon a silent node is given up. fast: for machines that never pause;
# balanced; safe: rides out live migrations and snapshots.
pgmahout_failover_profile: safe
# Who confirms a commit before the client hears of it. quorum: any other
# node; priority: the first other node; off: nobody, and a failover may then
# lose commits.
pgmahout_synchronous: priority
