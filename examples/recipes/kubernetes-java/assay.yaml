# yaml-language-server: $schema=../../../docs/schema/description.json
name: kubernetes-java
version: echo Kubernetes Java client {{set.release}}
subject: client
programs: [java, etcd, kube-apiserver, openssl, curl]
port: 6443
settings:
  release: 27.0.1  # after ../prepare kubernetes-java RELEASE
command: exec sh ../kube-apiserver.sh
hooks:
  ready: >
    curl -fsk --noproxy '*' -m 1 -H 'Authorization: Bearer assay'
    https://{{address}}/api/v1/namespaces/default
client:
  program: >
    exec java -Xmx96m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
    -cp "lib/$ASSAY_SET_RELEASE/*" OfficialElector
claims:
  lease: 4s
  loss-noticed-within: 1s
  lease-clock: wall  # a candidate measures the lease on its wall clock
  failover: none
  recovery: 30s
defaults: {nodes: 1, concurrency: 3, workloads: [election]}
