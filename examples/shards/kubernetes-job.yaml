# An Indexed Job of four shards. The volume `netsplit` (ReadWriteMany) holds a project with netsplit installed.
# Afterwards, in any pod with that volume: npx netsplit merge-reports reports
apiVersion: batch/v1
kind: Job
metadata:
  name: netsplit-check
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: shard
          image: node:20
          workingDir: /project
          command: [sh, -c]
          # Kubernetes counts from 0. Exit code 1 means that a run failed, which a retry would not change.
          args:
            - |
              shard=`expr "$JOB_COMPLETION_INDEX" + 1`
              npx netsplit check scenarios --strict --seeds 1..10000 --jobs 2 \
                --shard "$shard/4" --report "reports/$shard.json" || test $? -eq 1
          resources:
            requests: { cpu: "2", memory: 1Gi }
          volumeMounts:
            - { name: project, mountPath: /project }
      volumes:
        - name: project
          persistentVolumeClaim:
            claimName: netsplit
