hazelcast:
  properties:
    hazelcast.phone.home.enabled: false
    hazelcast.socket.bind.any: false
    hazelcast.wait.seconds.before.join: 0
    # By default a silent member is removed after 60 s, and a split cluster merges after minutes.
    hazelcast.heartbeat.interval.seconds: 1
    hazelcast.max.no.heartbeat.seconds: 5
    hazelcast.merge.first.run.delay.seconds: 3
    hazelcast.merge.next.run.delay.seconds: 3
  metrics:
    enabled: false
  network:
    interfaces:
      enabled: true
      interfaces: ["${host}"]
    join:
      auto-detection:
        enabled: false
      multicast:
        enabled: false
      tcp-ip:
        enabled: true
        members: ${hosts}
  cp-subsystem:
    cp-member-count: ${nodes}
    # By default a member retries an operation whose outcome is unknown, which may apply it twice.
    fail-on-indeterminate-operation-state: true
    session-time-to-live-seconds: 4
    session-heartbeat-interval-seconds: 1
    raft-algorithm:
      leader-election-timeout-in-millis: 1000
      leader-heartbeat-period-in-millis: 500
      max-missed-leader-heartbeat-count: 4
