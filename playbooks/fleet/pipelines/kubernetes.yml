# One wave, for Kubernetes 1.33 or newer. Run it for the canary first:
#   kubectl wait --for=condition=complete --timeout=6h "$(kubectl create -f kubernetes.yml -o name)"
# Then list the other clusters in `args`, set `completions` to their number, and run it again.
# The image has your copy of the example in /fleet. The secret `upg` has the keys `store` and `ssh-key`.
apiVersion: batch/v1
kind: Job
metadata:
  generateName: upgrade-
spec:
  completionMode: Indexed
  completions: 1
  parallelism: 3
  backoffLimitPerIndex: 2
  podFailurePolicy: # Retries only if the pod was evicted or killed.
    rules:
      - action: Ignore
        onPodConditions: [{ type: DisruptionTarget, status: "True" }]
      - action: FailIndex
        onExitCodes: { operator: NotIn, values: [137, 143] }
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 900 # Long enough to finish a statement and restore settings.
      securityContext: { runAsNonRoot: true, fsGroup: 10001 }
      containers:
        - name: upg
          image: registry.example/fleet
          command: [tini, --, sh, -c, 'shift "$JOB_COMPLETION_INDEX" && exec /fleet/upgrade-cluster "$1" "$VERSION"', sh]
          args: [canary]
          env:
            - { name: VERSION, value: "2.0" }
            - { name: SSH_KEY, value: /secret/ssh-key }
            - name: UPG_STORE
              valueFrom:
                secretKeyRef: { name: upg, key: store }
          volumeMounts:
            - { name: secret, mountPath: /secret, readOnly: true }
      volumes:
        - name: secret
          secret: { secretName: upg }
