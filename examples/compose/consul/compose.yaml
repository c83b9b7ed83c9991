x-server: &server
  image: assay-example-consul
  labels: {assay.image: image.tar}
  command: agent -config-file /consul/server.hcl
  configs: [{source: server, target: /consul/server.hcl}]

services:
  consul1: {<<: *server, hostname: consul1}
  consul2: {<<: *server, hostname: consul2}
  consul3: {<<: *server, hostname: consul3}

configs:
  server:
    content: |
      server = true
      data_dir = "/consul/data"
      client_addr = "0.0.0.0"
      bootstrap_expect = 3
      retry_join = ["consul1", "consul2", "consul3"]
      retry_interval = "1s"
      disable_update_check = true
      session_ttl_min = "2s"
      ports { dns = -1, serf_wan = -1 }
      performance { raft_multiplier = 1 }
      autopilot { cleanup_dead_servers = false }
