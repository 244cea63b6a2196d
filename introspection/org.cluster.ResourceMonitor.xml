<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.ResourceMonitor:
    @short_description: the private protocol between clusterd and a resource monitor

    The object /org/cluster/ResourceMonitor on the peer-to-peer connection that a monitor opens to
    RUN_DIR/monitor.sock. This interface is private and is not on the system bus.

    Monitors keep running while clusterd is upgraded, so each side must work with the other side of release 0.5
    (version 6) and later. Members, orders and reports are only added, and each addition raises the protocol
    version. clusterd sends a monitor only what that monitor's version supports. A monitor sends a new kind of
    report only in response to a new kind of order, or in a new signal, which an older clusterd ignores.

    An older monitor is attached too, so that its resources are neither killed nor started elsewhere. It gets no
    control calls, probes or new migrations.
  -->
  <interface name="org.cluster.ResourceMonitor">

    <!--
      GetProtocol:
      @version: the monitor's protocol version

      Called just before Attach.
    -->
    <method name="GetProtocol">
      <arg name="version" type="u" direction="out"/>
    </method>

    <!--
      Attach:
      @board: shared memory that lists the resources whose entry points are running; it stays readable after
        the monitor has died
      @types: the module's description of each type that it implements, in the format of the monitor pool's
        signal `type`
      @held: the resources that are open in this monitor: ID, run number of the last order, state, message
      @problem: the reason why the module cannot be used; empty on success

      Starts the session. The monitor replies when the module is loaded.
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
      @orders: the orders in sequence, each with its kind, resource ID, run number and configuration (empty
        for none)

      Sends orders from the engine. The signal Reported delivers the results.

      The signal Probed answers a probe order.
    -->
    <method name="Give">
      <annotation name="org.freedesktop.DBus.Method.NoReply" value="true"/>
      <arg name="orders" type="a(usta{sv})" direction="in"/>
    </method>

    <!--
      AwaitRoom:

      Called after each round of starts. The monitor replies when few calls wait for a thread, and clusterd
      then sends the next round. Starts that are running do not delay the reply, unless the monitor is about
      to run out of threads.
    -->
    <method name="AwaitRoom"/>

    <!--
      Control:
      @type: the name of the resource type
      @resource: the resource ID, or empty for a command to the type
      @config: the configuration of the resource, in case it is not open in this monitor
      @verb: the command
      @input: the arguments of the command
      @timeout_ms: the time after which the caller stops waiting, in milliseconds
      @output: the module's reply

      Calls the module's control entry point.

      The verb `org.cluster.probe` calls the module's probe entry point with @config; @output has `result` (u),
      `role` (u) and `message` (s). The verb `org.cluster.review` calls its review entry point.

      The verb `org.cluster.checkpoints` runs a pass over the checkpoints that the key `CheckpointPass` of @config
      names; @output has `error` (s) and `is-waiting` (b).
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
      Ask:
      @method: `ListAttributes` or `SetAttribute` of org.cluster.Cluster, one of those below, or `ReportDemands`,
        with the name of a resource and a list such as `memory=2048,cpu=2`
      @arguments: its arguments without the options
      @options: its options; `SetAttribute` must have `state`
      @result: its out arguments, as a tuple

      The only method that the monitor calls and clusterd serves, on behalf of a module.

      `LoadState` and `SaveState` take the ID of a resource, and the option `type` is
      its type, which the module must implement. `SaveState` also has the options `value` and `revision`.
      With the option `guest`, a UUID, `LoadState` fails if another resource has run that guest.

      Three methods are for a resource whose configuration has `CheckpointVersions`. Their arguments
      are its ID and the path of a checkpoint, and they need the option `type`. `LoadCheckpoint` returns the
      cluster's version and this node's record, `SaveCheckpoint` stores a new version, and `NoteCheckpoint`
      changes the record. A chunk of the current version may be saved with its digest alone.

      `ListOpenDisks` takes the ID of a resource and the options `type`, `hypervisor` and
      `max-age-ms`. It sends the type the control verb `open-disks` on every node, and returns a dictionary for each
      node that may have guests: `name`, `address`, `target` (the resource could migrate there) and `state`. The state
      `answered` comes with `guests`, and so do `remembered` and `silent`, with the last answer of a node that has left
      or that may still run the cluster's guests. `unknown` comes with a `message`.

      `PollStandbys` takes the ID of a resource and the options `type` and `input`. It sends the type
      the control verb `check-reach` on the other possible owners, and returns the names of those that reply with
      `reachable`.
    -->
    <method name="Ask">
      <arg name="method" type="s" direction="in"/>
      <arg name="arguments" type="as" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="result" type="v" direction="out"/>
    </method>

    <!--
      Ping:

      Checks that the monitor's main loop is responsive. The monitor replies immediately.
    -->
    <method name="Ping"/>

    <!--
      Leave:

      Tells a monitor without online resources to close its resources and exit.
    -->
    <method name="Leave">
      <annotation name="org.freedesktop.DBus.Method.NoReply" value="true"/>
    </method>

    <!--
      Reported:
      @reports: for each report: kind, resource ID, run number, state, verdict, checkpoint, message

      Reports changes of resources, oldest first.
    -->
    <signal name="Reported">
      <arg name="reports" type="a(ustuuus)"/>
    </signal>

    <!--
      RolesReported:
      @reports: for each report: the fields of Reported, the role, whether the order succeeded, and whether the
        resource wants notifications

      Replaces Reported for the answers to promote, demote and notify, and when an instance of a clone comes
      online or fails. The two signals together are in order.
    -->
    <signal name="RolesReported">
      <arg name="reports" type="a((ustuuus)ubb)"/>
    </signal>

    <!--
      HealthReported:
      @reports: for each report: the resource ID, then its degradations (key, message, control command) and figures

      Replaces the health of resources that are starting or online. It is in order with Reported, and is repeated
      after Attach.
    -->
    <signal name="HealthReported">
      <arg name="reports" type="a(s(a(sss)a{sv}))"/>
    </signal>

    <!--
      Checked:
      @reports: for each report: the resource ID, then the state of its health check, whether the check acts, whether
        it timed out, whether the process is still settling, whether the monitor can see its work, the interval times
        the misses in milliseconds, the message, and the ID of the configuration with which it has passed

      Replaces the result of the health check of resources that are starting or online. It is in order with Reported,
      and is repeated after Attach.
    -->
    <signal name="Checked">
      <arg name="reports" type="a(s(ybbbbuss))"/>
    </signal>

    <!--
      Diagnosed:
      @reports: for each report: the resource ID, then the result as in Checked, what its misses mean (a value of
        `CsEvidence`), whether it has recently missed and passed in turn, and the URL that would replace an outdated check

      Takes the place of Checked for a result with recent misses. Version 6 needs the key `Diagnose` in the
      configuration for that.
    -->
    <signal name="Diagnosed">
      <arg name="reports" type="a(s((ybbbbuss)ybs))"/>
    </signal>

    <!--
      MigrationReported:
      @reports: for each report: the fields of Reported, what the node holds of the resource, and whether the
        order succeeded

      Delivers the progress and the answers of migration orders, in order with Reported. After Attach, progress
      with the run number 0 names each resource whose migration is not settled.
    -->
    <signal name="MigrationReported">
      <arg name="reports" type="a((ustuuus)ub)"/>
    </signal>

    <!--
      Probed:
      @reports: for each probe: resource ID, run number, result, role, message

      Answers the probe orders that have ended, in any order. A probe that was ordered before the latest
      Attach is not answered.
    -->
    <signal name="Probed">
      <arg name="reports" type="a(stuus)"/>
    </signal>

    <!--
      Holding:
      @roles: for the ID of each instance of a clone: its role, and whether it wants notifications

      Emitted immediately before the reply to Attach, which it completes.
    -->
    <signal name="Holding">
      <arg name="roles" type="a{s(ub)}"/>
    </signal>

    <!--
      Deadlocked:
      @resource: the ID of the resource whose entry point has not returned; empty for an entry point of the
        type
      @call: name of the entry point
      @timeout_ms: the timeout that expired

      Reports a hung call and asks clusterd to kill the monitor.
    -->
    <signal name="Deadlocked">
      <arg name="resource" type="s"/>
      <arg name="call" type="s"/>
      <arg name="timeout_ms" type="u"/>
    </signal>

    <!--
      Status:
      @resource: the resource ID
      @name: the name of the status value
      @value: the value, or an empty `av` if it was removed

      Emitted when a module publishes a status value for a resource.
    -->
    <signal name="Status">
      <arg name="resource" type="s"/>
      <arg name="name" type="s"/>
      <arg name="value" type="v"/>
    </signal>

    <!--
      Saved:
      @resource: the resource ID
      @changed: the path of each checkpoint and, for each of its files, the relative path, mode, owner, group
        and contents

      No longer sent. A monitor saves checkpoints with `SaveCheckpoint` of Ask.
    -->
    <signal name="Saved">
      <arg name="resource" type="s"/>
      <arg name="changed" type="a(sa(sussay))"/>
    </signal>

    <!--
      QuorumLost:
      @resource: the resource ID
      @message: the cause

      Emitted when the node has lost control of a quorum device.
    -->
    <signal name="QuorumLost">
      <arg name="resource" type="s"/>
      <arg name="message" type="s"/>
    </signal>
  </interface>
</node>
