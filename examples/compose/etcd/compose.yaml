x-member: &member
  image: assay-example-etcd
  labels: {assay.node: "", assay.image: image.tar}
  healthcheck:
    test: [CMD, etcdctl, "--endpoints=https://localhost:2379", endpoint, health]
    interval: 1s
    retries: 30
x-client: &client
  ETCDCTL_CACERT: /certs/ca.pem
  ETCDCTL_CERT: /certs/client.pem
  ETCDCTL_KEY: /certs/client-key.pem
x-server: &server
  <<: *client
  ETCD_DATA_DIR: /data/etcd
  ETCD_LOGGER: zap
  ETCD_SNAPSHOT_COUNT: 100
  ETCD_BCRYPT_COST: 4
  ETCD_INITIAL_CLUSTER: etcd1=https://etcd1:2380,etcd2=https://etcd2:2380,etcd3=https://etcd3:2380
  ETCD_LISTEN_CLIENT_URLS: https://0.0.0.0:2379
  ETCD_LISTEN_PEER_URLS: https://0.0.0.0:2380
  ETCD_CERT_FILE: /certs/node.pem
  ETCD_KEY_FILE: /certs/node-key.pem
  ETCD_TRUSTED_CA_FILE: /certs/ca.pem
  ETCD_CLIENT_CERT_AUTH: "true"
  ETCD_PEER_CERT_FILE: /certs/node.pem
  ETCD_PEER_KEY_FILE: /certs/node-key.pem
  ETCD_PEER_TRUSTED_CA_FILE: /certs/ca.pem
  ETCD_PEER_CLIENT_CERT_AUTH: "true"

services:
  etcd1:
    <<: *member
    volumes: ["data1:/data", "./certs:/certs:ro"]
    environment:
      <<: *server
      ETCD_NAME: etcd1
      ETCD_ADVERTISE_CLIENT_URLS: https://etcd1:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: https://etcd1:2380
  etcd2:
    <<: *member
    volumes: ["data2:/data", "./certs:/certs:ro"]
    environment:
      <<: *server
      ETCD_NAME: etcd2
      ETCD_ADVERTISE_CLIENT_URLS: https://etcd2:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: https://etcd2:2380
  etcd3:
    <<: *member
    volumes: ["data3:/data", "./certs:/certs:ro"]
    environment:
      <<: *server
      ETCD_NAME: etcd3
      ETCD_ADVERTISE_CLIENT_URLS: https://etcd3:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: https://etcd3:2380
  accounts:
    image: assay-example-etcd
    labels: {assay.image: image.tar}
    depends_on: {etcd1: {condition: service_healthy}}
    volumes: ["./certs:/certs:ro"]
    environment: {<<: *client, ETCDCTL_ENDPOINTS: "https://etcd1:2379"}
    entrypoint: [sh, -ec]
    command:
      - |
        etcdctl user add root --interactive=false < /certs/password
        etcdctl user grant-role root root
        etcdctl auth enable

volumes: {data1: {}, data2: {}, data3: {}}
