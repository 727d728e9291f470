<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="upg run" tests="5" failures="2" errors="0" time="95.000">
  <testsuite name="Upgrade the store" timestamp="2026-11-21T14:02:11" skipped="1" tests="5" failures="2" errors="0" time="95.000">
    <properties>
      <property name="run" value="20261121-140211-abcd"/>
      <property name="state" value="failed"/>
      <property name="version of replica-1" value="2.5.0"/>
    </properties>
    <testcase name="the whole run" classname="run" time="95.000">
      <failure message="A command failed on replica-10" type="failed">UPG9001: A command failed on replica-10 (ha.upg:2:1)
ended with exit status 1
node: replica-10, 2 of 2
output: no such file</failure>
    </testcase>
    <testcase name="the node as a whole" classname="replica-10" time="3.000">
      <failure message="A command failed on replica-10" type="failed">UPG9001: A command failed on replica-10 (ha.upg:2:1)
ended with exit status 1
node: replica-10, 2 of 2
output: no such file</failure>
    </testcase>
    <testcase name="the node as a whole" classname="replica-1" time="89.000"/>
    <testcase name="replace and restart replica-1" classname="replica-1" time="19.000"/>
    <testcase name="the node as a whole" classname="replica-2" time="0.000">
      <skipped message="left out by `node in replica where cluster.version(node) != version`"/>
    </testcase>
  </testsuite>
</testsuites>
