<?xml version="1.0" encoding="UTF-8"?>
<testsuite version="3.0.2" name="dev.upg.PassingTest" time="0.006" tests="2" errors="0" skipped="0" failures="0">
  <testcase name="printsAReport" classname="dev.upg.PassingTest" time="0.002">
    <system-out><![CDATA[<testsuite>
  <testcase name="kill">
    <failure message="printed"/>
    <system-out><![CDATA[x]]]]><![CDATA[></system-out>
    <skipped/>
  </testcase>
</testsuite>
]]></system-out>
  </testcase>
  <testcase name="passes" classname="dev.upg.PassingTest" time="0.001"/>
</testsuite>