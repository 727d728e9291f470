<?xml version="1.0" encoding="UTF-8"?>
<testsuite version="3.0.2" name="dev.upg.SkippingTest" time="0.078" tests="1" errors="0" skipped="1" failures="0">
  <testcase name="needsATool" classname="dev.upg.SkippingTest" time="0.0">
    <skipped type="org.opentest4j.TestAbortedException"><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: "tool" isn't installed
	at dev.upg.SkippingTest.needsATool(All.java:5)
]]></skipped>
  </testcase>
</testsuite>