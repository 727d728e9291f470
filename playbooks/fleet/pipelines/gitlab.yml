# Save as .gitlab-ci.yml. Define the CI/CD variables UPG_STORE (masked) and SSH_KEY (of type File).
workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "web"
variables:
  VERSION: { value: "", description: The version to install }
stages: [canary, fleet]

.upgrade:
  image: { name: registry.example/upg, entrypoint: [""] }
  timeout: 6h
  retry: { max: 2, when: runner_system_failure }
  script:
    - ./upgrade-cluster "$CLUSTER" "$VERSION"

canary:
  extends: .upgrade
  stage: canary
  variables: { CLUSTER: canary }

fleet:
  extends: .upgrade
  stage: fleet
  resource_group: upgrade-$LANE # Each lane runs one job at a time.
  parallel:
    matrix: # At most 200 jobs. For more clusters, add another stage.
      - { LANE: a, CLUSTER: [eu-1, eu-2, eu-3] }
      - { LANE: b, CLUSTER: [us-1, us-2, us-3] }
      - { LANE: c, CLUSTER: [ap-1, ap-2, ap-3] }
