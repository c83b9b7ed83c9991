# yaml-language-server: $schema=../../../docs/schema/description.json
name: consul
version: consul version
programs: [consul, curl, gzip, python3]
port: 8500
settings:
  mode: [strong, weak]  # client.py reads with ?consistent or ?stale
  raft-multiplier: 1  # the production setting: Raft's timeouts are 1 s
lists: {others: {each: '"{{host}}"', self: false}}
files:
  consul.hcl: |
    server = true
    node_name = "{{name}}"
    bind_addr = "{{host}}"
    client_addr = "{{host}}"
    bootstrap_expect = {{nodes}}
    retry_join = [{{list.others}}]
    retry_interval = "1s"
    disable_update_check = true
    session_ttl_min = "2s"
    ports { http = {{port}}, dns = -1, serf_wan = -1 }
    performance { raft_multiplier = {{set.raft-multiplier}} }
    autopilot { cleanup_dead_servers = false }  # a node that is down stays a voter
command: exec consul agent -config-file {{folder}}/consul.hcl -data-dir {{data}}
hooks:
  ready: curl -sS http://{{address}}/v1/status/leader | grep -F ':8300"'
  leader: curl -sS http://{{address}}/v1/status/leader | grep -F '"{{host}}:'
actions:
  # The request of `consul snapshot save -stale`. The archive is complete if gzip accepts it.
  snapshot: curl -fsS 'http://{{address}}/v1/snapshot?stale' | gzip -t
  reload: curl -fsS -X PUT http://{{address}}/v1/agent/reload
client: {program: exec python3 -B client.py}
claims:
  lease: 4s  # Consul ends a silent session after twice its TTL
  loss-noticed-within: 0  # a holder gives up after one TTL
  failover: 10s  # 1 to 3 s to detect a lost leader, and 1 to 2 s for each round of the election
  recovery: 90s  # gossip tries to reach a failed node only every 30 s
defaults:
  workloads: [register, set, lock-fenced, election, semaphore, discovery, cache]
  faults: [partition, kill, pause, clients]
