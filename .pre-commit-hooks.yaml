# Hooks for https://pre-commit.com; see playbooks/docs/linting.md. `upg` builds itself before its first run.
- id: upg-lint
  name: upg lint
  description: Lint upg playbooks and modules.
  entry: upg lint
  language: script
  files: \.upg$
  require_serial: true
- id: upg-fmt
  name: upg fmt
  description: Format upg playbooks and modules.
  entry: upg fmt
  language: script
  files: \.upg$
  require_serial: true
