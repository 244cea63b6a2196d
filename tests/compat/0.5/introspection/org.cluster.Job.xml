<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Job:
    @short_description: a long-running operation

    Objects at /org/cluster/job/N. A job remains available for a few minutes after it has finished.
  -->
  <interface name="org.cluster.Job">

    <!-- Kind: The kind of operation, such as `online`, `offline`, `move` or `probe`. -->
    <property name="Kind" type="s" access="read"/>

    <!-- Target: The object that the job operates on. -->
    <property name="Target" type="o" access="read"/>

    <!-- State: `running`, `done`, `failed` or `cancelled`. -->
    <property name="State" type="s" access="read"/>

    <!-- Progress: The progress, from 0 to 1. -->
    <property name="Progress" type="d" access="read"/>

    <!-- Phase: A human-readable description of the current step. -->
    <property name="Phase" type="s" access="read"/>

    <!-- Started: The start time, in microseconds UTC. -->
    <property name="Started" type="t" access="read"/>

    <!-- Deadline: The time by which the job ends at the latest, or 0 for none. It is extended while the job waits for
         a live migration. -->
    <property name="Deadline" type="t" access="read"/>

    <!-- Result: Empty until the job has finished. Then `error` (s: the error name, empty on success) and
         `message` (s). -->
    <property name="Result" type="a{sv}" access="read"/>

    <!--
      Cancel:
      @options: `reason` (s)

      Requests cancellation. Completed steps are not undone.
    -->
    <method name="Cancel">
      <arg name="options" type="a{sv}" direction="in"/>
    </method>

    <!--
      Finished:
      @ok: whether the job succeeded
      @error: the error name, empty on success
      @message: what went wrong and what to do

      Emitted when the job has finished.
    -->
    <signal name="Finished">
      <arg name="ok" type="b"/>
      <arg name="error" type="s"/>
      <arg name="message" type="s"/>
    </signal>
  </interface>
</node>
