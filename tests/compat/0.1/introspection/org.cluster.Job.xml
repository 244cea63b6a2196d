<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Job:
    @short_description: a call that takes time

    /org/cluster/job/N. Lives some minutes longer than the work.
  -->
  <interface name="org.cluster.Job">

    <!-- Kind: What it does: `online`, `offline`, `move`, … -->
    <property name="Kind" type="s" access="read"/>

    <!-- Target: The object it works on. -->
    <property name="Target" type="o" access="read"/>

    <!-- State: `running`, `done`, `failed` or `cancelled`. -->
    <property name="State" type="s" access="read"/>

    <!-- Progress: 0 to 1. -->
    <property name="Progress" type="d" access="read"/>

    <!-- Phase: What it does now, in words. -->
    <property name="Phase" type="s" access="read"/>

    <!-- Started: When it began, microseconds UTC. -->
    <property name="Started" type="t" access="read"/>

    <!-- Deadline: When it ends at the latest; 0 for none. -->
    <property name="Deadline" type="t" access="read"/>

    <!-- Result: Once it has finished: `error` (s, a name of an error, empty for none) and `message`
         (s); empty before. -->
    <property name="Result" type="a{sv}" access="read"/>

    <!--
      Cancel:
      @options: `reason` (s)

      Asks for the work to be stopped. What is done stays done.
    -->
    <method name="Cancel">
      <arg name="options" type="a{sv}" direction="in"/>
    </method>

    <!--
      Finished:
      @ok: whether it reached its end
      @error: name of the error, empty when it is ok
      @message: what went wrong and what to do

      The work has ended.
    -->
    <signal name="Finished">
      <arg name="ok" type="b"/>
      <arg name="error" type="s"/>
      <arg name="message" type="s"/>
    </signal>
  </interface>
</node>
