<?xml version="1.0" encoding="UTF-8"?>
<testsuite version="3.0.2" name="dev.upg.RehearsalsTest" time="0.11" tests="1" errors="0" skipped="0" failures="1">
  <testcase name="models(String) playbooks/pegasus/collector.upg --only drift,kills --points 2 --seed 7 --jobs 1" classname="dev.upg.RehearsalsTest" time="0.029">
    <failure message="violation" type="org.opentest4j.AssertionFailedError"><![CDATA[org.opentest4j.AssertionFailedError: violation
	at dev.upg.RehearsalsTest.models(All.java:6)
]]></failure>
  </testcase>
</testsuite>