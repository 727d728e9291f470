# argo submit argo.yml -p version=2.0 -p 'clusters=["eu-1", "eu-2"]'
# The image has your copy of the example in /fleet. The secret `upg` has the keys `store` and `ssh-key`.
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata:
  generateName: upgrade-
spec:
  entrypoint: rollout
  parallelism: 3
  arguments:
    parameters: [{ name: version }, { name: clusters }]
  securityContext: { runAsNonRoot: true, runAsUser: 10001, fsGroup: 10001 }
  # Long enough to finish a statement and restore settings.
  podSpecPatch: '{"terminationGracePeriodSeconds": 900}'
  volumes:
    - name: secret
      secret: { secretName: upg }
  templates:
    - name: rollout
      steps:
        - - name: canary
            template: upgrade
            arguments:
              parameters: [{ name: cluster, value: canary }]
        - - name: fleet
            template: upgrade
            withParam: "{{workflow.parameters.clusters}}"
            arguments:
              parameters: [{ name: cluster, value: "{{item}}" }]
    - name: upgrade
      inputs:
        parameters: [{ name: cluster }]
      retryStrategy: # Retries only if the pod was lost or killed.
        limit: "2"
        retryPolicy: Always
        expression: lastRetry.status == "Error" || asInt(lastRetry.exitCode) in [-1, 137, 143]
      container:
        image: registry.example/fleet
        command: [/fleet/upgrade-cluster, "{{inputs.parameters.cluster}}", "{{workflow.parameters.version}}"]
        env:
          - { name: SSH_KEY, value: /secret/ssh-key }
          - name: UPG_STORE
            valueFrom:
              secretKeyRef: { name: upg, key: store }
        volumeMounts:
          - { name: secret, mountPath: /secret, readOnly: true }
