# A GitLab job that lints upg playbooks; see .github/README.md. Findings appear in the merge request, and errors fail the job.
.upg-lint:
  image: maven:3-eclipse-temurin-21
  variables:
    UPG_REPOSITORY: "" # where to clone upg from (required)
    UPG_REF: main # a branch or tag
    UPG_FILES: . # files and directories, separated by spaces
  script:
    - test -d .upg-tool || git clone --quiet --depth 1 --branch "$UPG_REF" "$UPG_REPOSITORY" .upg-tool
    - status=0
    - .upg-tool/upg lint --format gitlab $UPG_FILES > gl-code-quality-report.json || status=$?
    - .upg-tool/upg lint --format junit $UPG_FILES > upg-lint.xml || status=$?
    - .upg-tool/upg lint $UPG_FILES || status=$?
    - exit $status
  artifacts:
    when: always
    reports:
      codequality: gl-code-quality-report.json
      junit: upg-lint.xml
