# The toy store of the tutorial. It needs no download and no ports.
name: kv
groups:
  kv: [kv-1, kv-2, kv-3]
parameters:
  version: 2.0
timeout: 1m
model: true
