# Three directories in which every-statement.upg logs what it does.
name: directories
groups:
  web: [n1, n2, n3]
model: true
invariant:
  no upgrade is repeated: '[ "$(grep -cx begin log)" -le 1 ]'
postcondition:
  every change is made once and in order: $PRACTICE/upgraded
