<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="upg run" tests="3" failures="0" errors="0" time="30.000">
  <testsuite name="Upgrade the store" timestamp="2026-11-21T14:02:11" skipped="0" tests="3" failures="0" errors="0" time="30.000">
    <properties>
      <property name="run" value="20261121-140211-abcd"/>
      <property name="state" value="succeeded"/>
      <property name="version of kv-1" value="2.0"/>
    </properties>
    <testcase name="the whole run" classname="run" time="30.000"/>
    <testcase name="the node as a whole" classname="kv-1" time="17.000"/>
    <testcase name="restart kv-1" classname="kv-1" time="14.000"/>
  </testsuite>
</testsuites>
