<?xml version="1.0" encoding="UTF-8"?>
<testsuite version="3.0.2" name="dev.upg.FaultsTest" time="0.023" tests="0" errors="0" skipped="0" failures="0">
  <testcase name="passes" classname="dev.upg.FaultsTest" time="0.001"/>
  <testcase name="fails" classname="dev.upg.FaultsTest" time="0.008">
    <failure message="expected: &lt;1&gt; but was: &lt;2&gt;" type="org.opentest4j.AssertionFailedError"><![CDATA[org.opentest4j.AssertionFailedError: expected: <1> but was: <2>
	at dev.upg.FaultsTest.fails(All.java:4)
]]></failure>
  </testcase>
  <testcase name="crashes" classname="dev.upg.FaultsTest$Inner" time="0.003">
    <error type="java.lang.IllegalStateException"><![CDATA[java.lang.IllegalStateException
]]></error>
  </testcase>
</testsuite>