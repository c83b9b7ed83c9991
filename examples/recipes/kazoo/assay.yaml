# yaml-language-server: $schema=../../../docs/schema/description.json
name: kazoo
version: PYTHONPATH=lib/{{set.release}} python3 -c 'import kazoo.version as it; print("kazoo", it.__version__)'
system: zookeeper
programs: [python3]
settings:
  release: 2.10.0  # after ../prepare kazoo RELEASE; otherwise the installed one is used
client:
  program: PYTHONPATH=lib/$ASSAY_SET_RELEASE exec python3 client.py
claims: {lease: 2s, loss-noticed-within: 1s, recovery: 10s}
defaults:
  concurrency: 4
  workloads: [lock, election, semaphore, rw-lock, discovery, cache]
