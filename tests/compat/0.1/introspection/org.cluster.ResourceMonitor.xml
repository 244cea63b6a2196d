<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.ResourceMonitor:
    @short_description: between clusterd and one of its resource monitors

    /org/cluster/ResourceMonitor on the peer to peer connection that a monitor makes to RUN_DIR/monitor.sock. Private: it changes with
    any release, and is not on the bus.
  -->
  <interface name="org.cluster.ResourceMonitor">

    <!--
      Attach:
      @board: shared memory that says which resource's entry points run right now; readable when the monitor is dead
      @types: what the module says of each type it serves, as the pool's signal `type` gives it
      @held: resources opened here: id, run number of the last order, state, message
      @problem: why the module could not be used; empty when it could

      The first call on a connection. Answered when the module is loaded.
    -->
    <method name="Attach">
      <annotation name="org.gtk.GDBus.C.UnixFD" value="true"/>
      <arg name="board" type="h" direction="out"/>
      <arg name="types" type="aa{sv}" direction="out"/>
      <arg name="held" type="a(stus)" direction="out"/>
      <arg name="problem" type="s" direction="out"/>
    </method>

    <!--
      Give:
      @orders: kind, resource id, run number, configuration (empty: none), in the order they were given

      Orders of the engine; what comes of them is told by Reported.
    -->
    <method name="Give">
      <annotation name="org.freedesktop.DBus.Method.NoReply" value="true"/>
      <arg name="orders" type="a(usta{sv})" direction="in"/>
    </method>

    <!--
      Control:
      @type: name of the type
      @resource: id of the resource, or empty: asks the type
      @config: configuration of the resource, in case it is not open here
      @verb: what to do
      @input: what the verb needs
      @timeout_ms: milliseconds after which the caller is gone
      @output: what the module answered

      Calls the module's control entry point.
    -->
    <method name="Control">
      <arg name="type" type="s" direction="in"/>
      <arg name="resource" type="s" direction="in"/>
      <arg name="config" type="a{sv}" direction="in"/>
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="timeout_ms" type="u" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>

    <!--
      Ping:

      Answered at once by a monitor whose loop turns.
    -->
    <method name="Ping"/>

    <!--
      Leave:

      Nothing is online here: close what is open and end.
    -->
    <method name="Leave">
      <annotation name="org.freedesktop.DBus.Method.NoReply" value="true"/>
    </method>

    <!--
      Reported:
      @reports: kind, resource id, run number, state, verdict, checkpoint, message

      What happened to resources, oldest first.
    -->
    <signal name="Reported">
      <arg name="reports" type="a(ustuuus)"/>
    </signal>

    <!--
      Deadlocked:
      @resource: id of the resource whose entry point does not return; empty: the type's
      @call: name of the entry point
      @timeout_ms: the limit that passed

      The monitor asks to be killed.
    -->
    <signal name="Deadlocked">
      <arg name="resource" type="s"/>
      <arg name="call" type="s"/>
      <arg name="timeout_ms" type="u"/>
    </signal>

    <!--
      Status:
      @resource: id of the resource
      @name: name of the volatile property
      @value: its value; an empty `av` when it is gone

      A module published something about a resource.
    -->
    <signal name="Status">
      <arg name="resource" type="s"/>
      <arg name="name" type="s"/>
      <arg name="value" type="v"/>
    </signal>

    <!--
      Saved:
      @resource: id of the resource
      @changed: path of each checkpoint, and of its files: path below it, mode, owner, group, content

      Checkpoints of a resource were changed, or are as it left them when it stopped; that comes
      before the report that it has.
    -->
    <signal name="Saved">
      <arg name="resource" type="s"/>
      <arg name="changed" type="a(sa(sussay))"/>
    </signal>

    <!--
      QuorumLost:
      @resource: id of the resource
      @message: what happened

      The defence of a quorum device failed.
    -->
    <signal name="QuorumLost">
      <arg name="resource" type="s"/>
      <arg name="message" type="s"/>
    </signal>
  </interface>
</node>
