<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="upg rehearse">
  <testsuite name="a&amp;b.upg" tests="8" failures="4" errors="1" skipped="1" time="84.000">
    <properties>
      <property name="cluster" value="kv"/>
      <property name="seed" value="7"/>
      <property name="tried" value="6"/>
      <property name="available" value="20"/>
    </properties>
    <testcase classname="a&amp;b.upg" name="undisturbed" time="2.000">
    </testcase>
    <testcase classname="a&amp;b.upg" name="kills:1: killed repeatedly" time="1.500">
      <failure type="settings-restored" message="balancer on kv-1 is off, expected on">violation[settings-restored]: balancer on kv-1 is off, expected on
  expected     all settings restored
  disaster     killed repeatedly
  at           a&amp;b.upg:1:1: balancer_off()
  then         step 1
  repeat       upg rehearse 'a&amp;b.upg' --only kills:1
</failure>
    </testcase>
    <testcase classname="a&amp;b.upg" name="abort:1: killed and aborted" time="1.500">
      <failure type="settings-restored" message="balancer on kv-1 is off, expected on">violation[settings-restored]: balancer on kv-1 is off, expected on
  expected     all settings restored
  disaster     killed and aborted
  at           a&amp;b.upg:1:1: balancer_off()
  then         step 1
               step 2
               step 3
  repeat       upg rehearse 'a&amp;b.upg' --only abort:1

violation[settings-restored]: weight on kv-1 is off, expected on
  expected     all settings restored
  disaster     killed and aborted
  at           a&amp;b.upg:1:1: balancer_off()
  then         step 1
               step 2
               step 3
  repeat       upg rehearse 'a&amp;b.upg' --only abort:1
</failure>
    </testcase>
    <testcase classname="a&amp;b.upg" name="abort:2: killed and aborted" time="1.500">
      <failure type="settings-restored" message="balancer on kv-2 is off, expected on">violation[settings-restored]: balancer on kv-2 is off, expected on
  expected     all settings restored
  disaster     killed and aborted
  at           a&amp;b.upg:1:1: balancer_off()
  then         step 1
               step 2
  repeat       upg rehearse 'a&amp;b.upg' --only abort:2
  report       rehearsal.html
</failure>
    </testcase>
    <testcase classname="a&amp;b.upg" name="kill:1: killed and resumed" time="1.500">
    </testcase>
    <testcase classname="a&amp;b.upg" name="drop:1: connection drops" time="1.500">
      <skipped message="The run never reached this point"/>
    </testcase>
    <testcase classname="a&amp;b.upg" name="slow:1: server is slow" time="1.500">
      <failure type="custom" message="&quot;lag &lt; 5&quot; doesn't hold:&#10;&#65533;[31m&#24310;&#36831; ]]&gt;">violation[custom]: &quot;lag &lt; 5&quot; doesn't hold:
  \x1b[31m&#24310;&#36831; ]]&gt;
  expected     invariants in cluster.yml
  disaster     server is slow
  at           a&amp;b.upg:1:1: balancer_off()
  then         step 1
  violated at  a&amp;b.upg:2:1: restart(
  repeat       upg rehearse 'a&amp;b.upg' --only slow:1
</failure>
    </testcase>
    <testcase classname="a&amp;b.upg" name="remaining disasters">
      <error type="interrupted" message="The rehearsal was interrupted"/>
    </testcase>
    <system-out>Tried 6 of 20 disasters (30%) in 1m 24s (--seed 7); 1 didn't trigger.
Never hit (1 of 2 statements):
  a&amp;b.upg:2:1: restart(

Note: Writes aren't checked.
Down at once: 1 of 3 servers in the undisturbed run, and at least 2 with slow:1 (a majority of `kv`).
Interrupted. Tried 30% and found 3 violations. The remaining 14 disasters would take about 3m.</system-out>
  </testsuite>
</testsuites>
