# The replica set of playbooks/docs/your-database.md.
name: MongoDB
groups:
  mongo: [mongo-1, mongo-2, mongo-3]
ports: [PORT]
variables:
  port: $PORT
  start_command: $PRACTICE/start
parameters:
  version: $TO
  install_command: ln -sfn releases/$$VERSION current
from: 7.0.34
to: 8.0.23
software:
  7.0.34: { conda: [mongodb=7.0.34] }
  8.0.23: { conda: [mongodb=8.0.23] }
needs:
  python3: command -v python3
postcondition:
  the feature compatibility version is raised: >-
    mongosh "$ADDRESS:$PORT" --eval 'db.adminCommand({getParameter: 1, featureCompatibilityVersion: 1})' | grep -F '{"version": "8.0"}'
