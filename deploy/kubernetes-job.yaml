# Grades a class as an Indexed Job, one shard a pod, and keeps the shards on a volume
# that all pods share. Four things are yours to set, each marked below: the image,
# the number of pods, the volumes, and the Secret with grading.yaml.
apiVersion: batch/v1
kind: Job
metadata:
  name: isrgrade
spec:
  completionMode: Indexed
  completions: 4 # pods; the same number stands in JOB_COMPLETIONS
  parallelism: 4
  backoffLimitPerIndex: 2 # a shard that keeps failing does not end the others
  podFailurePolicy:
    rules:
      - action: Ignore # a pod that is evicted goes on where it was
        onPodConditions: [{type: DisruptionTarget, status: "True"}]
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false # submissions have no business with the cluster
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000 # owns the shards; merge them as this user
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: isrgrade
          # A placeholder: build deploy/Dockerfile and push the image to your registry.
          image: isrgrade-with-compilers:latest
          command: ["/bin/sh", "-c"]
          args:
            - |
              isrgrade batch --config "$CONFIG" --jobs 2 -o "$OUT/shard-$JOB_COMPLETION_INDEX" "$CLASS" || status=$?
              # 1 says that some submissions are wrong, which is no failure of the pod.
              [ "${status:-0}" -le 1 ]
          env:
            - name: JOB_COMPLETIONS
              value: "4" # as completions above: Kubernetes tells a pod its index alone
            - name: CONFIG
              value: /settings/grading.yaml
            - name: CLASS
              value: /class
            - name: OUT
              value: /graded
            - name: HOME
              value: /tmp # caches of compilers
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests: {cpu: "2", memory: 4Gi}
            limits: {cpu: "2", memory: 4Gi}
          volumeMounts:
            - {name: settings, mountPath: /settings, readOnly: true}
            - {name: class, mountPath: /class, readOnly: true}
            - {name: graded, mountPath: /graded}
            - {name: scratch, mountPath: /tmp}
      volumes:
        - name: settings # kubectl create secret generic isrgrade-settings --from-file=grading.yaml
          secret: {secretName: isrgrade-settings, defaultMode: 288} # 0440: the pod's group can read it
        - name: class # the unpacked submissions
          persistentVolumeClaim: {claimName: isrgrade-class, readOnly: true}
        - name: graded # ReadWriteMany, since pods run on several nodes
          persistentVolumeClaim: {claimName: isrgrade-graded}
        - name: scratch
          emptyDir: {}
