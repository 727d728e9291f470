<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="upg run" tests="3" failures="3" errors="0" time="30.000">
  <testsuite name="Upgrade the store" timestamp="2026-11-21T14:02:11" skipped="0" tests="3" failures="3" errors="0" time="30.000">
    <properties>
      <property name="run" value="20261121-140211-abcd"/>
      <property name="state" value="failed"/>
      <property name="version of &lt;script&gt;alert('x')&lt;/script&gt; &amp; &quot;&#65533;[31mred&#65533;[0m&quot; &#65533;&#8238;]]&gt;" value="2.0"/>
    </properties>
    <testcase name="the whole run" classname="run" time="30.000">
      <failure message="&lt;script&gt;alert('x')&lt;/script&gt; &amp; &quot;&#65533;[31mred&#65533;[0m&quot; &#65533;&#8238;]]&gt;" type="failed"></failure>
    </testcase>
    <testcase name="the node as a whole" classname="&lt;script&gt;alert('x')&lt;/script&gt; &amp; &quot;&#65533;[31mred&#65533;[0m&quot; &#65533;&#8238;]]&gt;" time="17.000">
      <failure message="&lt;script&gt;alert('x')&lt;/script&gt; &amp; &quot;&#65533;[31mred&#65533;[0m&quot; &#65533;&#8238;]]&gt;" type="failed"></failure>
    </testcase>
    <testcase name="restart &lt;script&gt;alert('x')&lt;/script&gt; &amp; &quot;&#65533;[31mred&#65533;[0m&quot; &#65533;&#8238;]]&gt;" classname="&lt;script&gt;alert('x')&lt;/script&gt; &amp; &quot;&#65533;[31mred&#65533;[0m&quot; &#65533;&#8238;]]&gt;" time="14.000">
      <failure message="it failed" type="failed"></failure>
    </testcase>
  </testsuite>
</testsuites>
