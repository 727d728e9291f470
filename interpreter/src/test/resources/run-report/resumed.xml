<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="upg run" tests="3" failures="0" errors="0" time="35.000">
  <testsuite name="Upgrade the store" timestamp="2026-11-21T14:02:11" skipped="0" tests="3" failures="0" errors="0" time="35.000">
    <properties>
      <property name="run" value="20261121-140211-abcd"/>
      <property name="state" value="succeeded"/>
      <property name="version of kv-1" value="2.0"/>
    </properties>
    <testcase name="the whole run" classname="run" time="35.000"/>
    <testcase name="the node as a whole" classname="kv-1" time="21.000"/>
    <testcase name="restart kv-1" classname="kv-1" time="17.000">
      <system-out>1 time it failed or was cut, then it was made (2 in all)</system-out>
    </testcase>
    <system-out>Not known:
1 line of the event log can't be read: upg died, the disk was full, or the file was edited.
The event log of process 1 stops early, so work in progress at that point has no result.</system-out>
  </testsuite>
</testsuites>
