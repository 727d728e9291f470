# Hooks for https://pre-commit.com; see playbooks/docs/linting.md. `upg` builds itself before its first run.
- id: upg-lint
  name: upg lint
  description: Lint upg playbooks and modules, and the files that import a changed module.
  entry: upg lint --with-importers
  always_run: true # pre-commit doesn't count a deleted module.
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
