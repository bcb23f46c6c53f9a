# A sweep in shards as an indexed Job, for Kubernetes 1.31 or later. It needs a
# volume that all pods can write to, and an image of this tree:
#
#     git archive HEAD | docker build --tag raftsim:1 --file tools/cluster/Dockerfile -
#
# Push it to where the cluster pulls from, and put its name below. Give each image
# a tag of its own, because a machine that has the tag does not pull it again.
#
# A pod that fails is started again with the same index. If its machine is taken
# away, that does not count towards backoffLimit. Afterwards, with the volume at
# /results:
#
#     build/tools/raftsim merge /results/*.json --json all.json
#
# That refuses a report which another build has left on the volume.
#
# The number of shards stands here three times.
apiVersion: batch/v1
kind: Job
metadata:
  name: raftsim-sweep
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  backoffLimit: 12
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
  # Two pods of one index would write the same report.
  podReplacementPolicy: Failed
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: shard
          image: raftsim:1
          imagePullPolicy: IfNotPresent
          workingDir: /raftsim
          command:
            - /bin/sh
            - -c
            - exec tools/cluster/shard.sh "$((JOB_COMPLETION_INDEX + 1))" 4 /results scenarios/swarm.json --seeds 1..100000 --jobs 1
          resources:
            requests:
              cpu: "1"
              memory: 256Mi
            limits:
              memory: 3Gi
          volumeMounts:
            - name: results
              mountPath: /results
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: raftsim-results
