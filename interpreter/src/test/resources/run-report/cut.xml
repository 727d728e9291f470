<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="upg run" tests="3" failures="0" errors="3" time="5.000">
  <testsuite name="Upgrade the store" timestamp="2026-11-21T14:02:11" skipped="0" tests="3" failures="0" errors="3" time="5.000">
    <properties>
      <property name="run" value="20261121-140211-abcd"/>
      <property name="state" value="died"/>
      <property name="version of kv-1" value="1.0"/>
    </properties>
    <testcase name="the whole run" classname="run" time="5.000">
      <error message="the process died before the run's end" type="cut"></error>
    </testcase>
    <testcase name="the node as a whole" classname="kv-1" time="4.000">
      <error message="half done" type="cut"></error>
    </testcase>
    <testcase name="restart kv-1" classname="kv-1" time="3.000">
      <error message="cut: its process ended before it" type="cut"></error>
    </testcase>
    <system-out>Not known:
The event log of process 1 stops early, so work in progress at that point has no result.</system-out>
  </testsuite>
</testsuites>
