# An alert hides those that the same fault explains.
inhibit_rules:
  - source_matchers: [alertname="ClusterSilent"]
    target_matchers: [alertname!~"ClusterSilent|Heartbeat"]
    equal: [cluster]
  - source_matchers: [alertname="HostSilent"]
    target_matchers: [alertname!~"HostSilent|ClusterSilent|Heartbeat", node!=""]
    equal: [cluster, node]
  - source_matchers: [alertname="NoPrimary"]
    target_matchers: [alertname=~"VirtualAddress|CommitsWait|NotStreaming|NoWayToWrite|PoolerWaits"]
    equal: [cluster]
  - source_matchers: [alertname="FailoverNotReady"]
    target_matchers: [alertname="Finding"]
    equal: [cluster, node, id]
