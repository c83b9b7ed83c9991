name: revision-store
port: 7000
settings: {mistake: none, digest: a}
vary: {digest: [b, c]}
snapshot-after: 10
command: |
  echo >> {{folder}}/starts
  echo '{"antithesis_assert":{"assert_type":"always","message":"it starts","hit":true,"condition":true}}' \
    >> "$ANTITHESIS_SDK_LOCAL_OUTPUT"
  exec python3 -S server.py {{host}} {{port}} {{data}} {{set.mistake}}
hooks:
  leader: "true"
  state: echo term=$(wc -l < {{folder}}/starts) applied=1 digest={{set.digest}}
actions:
  compact: {run: "exec python3 -S client.py compact {{address}}", node: leader, timeout: 20s}
client: {program: exec python3 -S client.py}
claims:
  failover: none
  recovery: 20s
  invariants:
    one-leader-per: term
    monotonic: [applied]
    monotonic-across-restarts: [term]
    same-at: {applied: digest}
defaults: {nodes: 1, workloads: [revisions], concurrency: 2, rate: 40}
