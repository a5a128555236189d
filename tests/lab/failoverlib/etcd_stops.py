"""An orderly stop of a member of etcd must not cost the primary its lease."""

import json

from .cluster import TLS, Cluster, Failed

# gRPC's codes after which Patroni asks another member: deadline exceeded, failed precondition, unavailable.
RETRIED = {"4", "9", "14"}

# Patroni renews once in a loop, and so meets a stop's bad moment once in dozens of stops. These clients never pause.
RENEW_DURING_RESTARTS = r'''
import collections, http.client, json, re, ssl, subprocess, sys, threading, time
address, tls = sys.argv[1:]
context = ssl.create_default_context(cafile=f"{tls}/members.crt")
context.load_cert_chain(f"{tls}/member.pem")
answers, ended = collections.Counter(), threading.Event()

def connect():
    return http.client.HTTPSConnection(address, 2379, context=context, timeout=10)

def ask(member, path, question):
    member.request("POST", f"/v3/lease/{path}", json.dumps(question))
    return member.getresponse().read().decode()

def renew():
    member = connect()
    while not ended.is_set():
        try:
            answer = ask(member, "keepalive", {"ID": lease})
        except (OSError, http.client.HTTPException):
            member = connect()
            time.sleep(0.02)
            continue
        code = re.search(r'"(?:grpc_)?code": *(\d+)', answer)
        answers[code[1] if code else "renewed" if '"TTL"' in answer else answer] += 1

lease = json.loads(ask(connect(), "grant", {"TTL": 300}))["ID"]
clients = [threading.Thread(target=renew, daemon=True) for _ in range(4)]
for client in clients:
    client.start()
for _ in range(10):
    time.sleep(3)
    subprocess.run(["systemctl", "restart", "pgmahout-etcd"], check=True)
ended.set()
for client in clients:
    client.join()
print(json.dumps(answers))
'''


def no_renewal_is_refused(cluster: Cluster, host: str) -> None:
    answers = json.loads(cluster.on(host, "python3", "-c", RENEW_DURING_RESTARTS, cluster.node(host).address, TLS,
                                    seconds=300))
    if set(answers) - RETRIED != {"renewed"}:
        raise Failed(f"the answers of etcd on {host} to renewals, by their code: {answers}")


def the_leader_hands_over(cluster: Cluster) -> None:
    """An election would hold up every renewal. A stop also must not leave the unit failed."""
    leader = cluster.leader()
    cluster.on(leader, "systemctl", "stop", "pgmahout-etcd")
    state = cluster.on(leader, "systemctl", "show", "-P", "ActiveState", "pgmahout-etcd")
    others = [cluster.etcdctl(host, "endpoint", "status") for host in cluster.others(leader)]
    cluster.on(leader, "systemctl", "start", "pgmahout-etcd")
    if state != "inactive":
        raise Failed(f"the stopped etcd is {state}")
    if not any(", true, " in status for status in others):
        raise Failed(f"etcd has no leader after the stop on {leader}: {others}")
