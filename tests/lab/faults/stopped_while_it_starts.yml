---
# A stop that meets a start sends SIGTERM to every process. The standby hung if its startup process
# ended after the background writer and before a client. Here a tracer (PTRACE_SEIZE) holds the
# startup process for a second, as a slow disk would, and the client takes two seconds to leave.
fault: a standby that already serves a client is stopped before its service has finished starting
break:
  - standby: |
      systemctl stop "$unit"
      for _ in 1 2 3; do
        systemctl start --no-block "$unit"
        until pg_isready --quiet; do sleep 0.02; done
        sql "COPY (SELECT) TO PROGRAM 'trap \"\" TERM; sleep 2.01'" 2>/dev/null &
        python3 -c 'import ctypes, sys, time; ctypes.CDLL(None).ptrace(0x4206, int(sys.argv[1]), 0, 0); time.sleep(1)' \
          "$(pgrep -f '^postgres: .*: startup')" &
        sleep 0.4
        state=$(systemctl is-active "$unit") || true
        timeout 20 systemctl stop "$unit" || { echo "the stop hangs" >&2; exit 1; }
        [ "$state" != activating ] || met=yes
      done
      [ -n "$met" ] || { echo "no stop met a start" >&2; exit 1; }
hold: 0
heal:
  - standby: systemctl start "$unit"
expect:
  promoted: false
