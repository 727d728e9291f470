<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="upg run" tests="2" failures="0" errors="0" time="0.000">
  <testsuite name="Upgrade the store" timestamp="2026-11-21T14:02:11" skipped="0" tests="2" failures="0" errors="0" time="0.000">
    <properties>
      <property name="run" value="20261121-140211-abcd"/>
      <property name="state" value="succeeded"/>
    </properties>
    <testcase name="the whole run" classname="run" time="0.000"/>
    <testcase name="the node as a whole" classname="kv-1" time="0.000"/>
    <system-out>Not known:
This run has no event log, so commands, waits, versions and timings are unknown. It was deleted or never written. See `run.log` for the output.</system-out>
  </testsuite>
</testsuites>
