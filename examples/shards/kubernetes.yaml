# Runs two parts of one command. The claim must allow ReadWriteMany. Afterwards, run
# "assay merge results" in a pod that mounts the same volume. See docs/guides/ci.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: assay
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 2
  backoffLimitPerIndex: 0 # a failed part is not retried, and does not stop the other parts
  activeDeadlineSeconds: 3600
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: assay
          image: registry.example.com/assay
          workingDir: /shared
          command: [assay, simulate, --seeds, "10000", --shard, auto/2]
          volumeMounts: [{name: shared, mountPath: /shared}]
      volumes: [{name: shared, persistentVolumeClaim: {claimName: assay}}]
