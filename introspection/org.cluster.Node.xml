<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Node:
    @short_description: a machine in the cluster

    Objects at /org/cluster/node/ID. ID is a decimal number that is never reused.
  -->
  <interface name="org.cluster.Node">

    <!-- Id: The node number. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: The name of the node. -->
    <property name="Name" type="s" access="read"/>

    <!-- State: `up`, `down`, `paused`, `stopped`, `joining` or `unclean` (lost, with no proof that its
         resources have stopped). -->
    <property name="State" type="s" access="read"/>

    <!-- Unreachable: Whether State is `down` although the node may be running: the node that answers has no
         quorum, or the cluster has not confirmed the loss yet. Show such a node as unreachable. Since 0.4. -->
    <property name="Unreachable" type="b" access="read"/>

    <!-- Drain: The progress of moving groups off the paused node: `none`, `draining`, `drained` or
         `failed`. -->
    <property name="Drain" type="s" access="read"/>

    <!-- Groups: The groups that the node owns. -->
    <property name="Groups" type="ao" access="read"/>

    <!-- Interfaces: The network interfaces of the node. -->
    <property name="Interfaces" type="ao" access="read"/>

    <!-- Version: The version of the cluster service on the node. -->
    <property name="Version" type="s" access="read"/>

    <!-- ProtocolLevel: The highest protocol level that the node supports, or 0 if it has not reported
         one. -->
    <property name="ProtocolLevel" type="u" access="read"/>

    <!-- StatusInformation: Human-readable details about the state. -->
    <property name="StatusInformation" type="as" access="read"/>

    <!-- Votes: The configured number of quorum votes, 0 to 9. See Quorum.SetVotes. -->
    <property name="Votes" type="u" access="read"/>

    <!-- CanHost: Whether groups may run on the node; false for a node that only votes. Groups that are
         already running stay until they are moved. -->
    <property name="CanHost" type="b" access="read"/>

    <!-- Attributes: The configured attributes of the node. Cluster.ListAttributes also returns those that
         agents have written. -->
    <property name="Attributes" type="a{ss}" access="read"/>

    <!-- Capacity: Limits for the demands of the node's groups, by name. A value is a whole number or
         `unlimited`. `memory` is in MiB, or has the unit M, G or T. -->
    <property name="Capacity" type="a{ss}" access="read"/>

    <!-- Load: For each capacity, the amount that groups use, its configured or detected size, and whether that
         size is enforced. Memory is in MiB. A moving group counts on both nodes. Empty if no group has
         demands. -->
    <property name="Load" type="a{s(ttb)}" access="read"/>

    <!-- LastFenced: When a fence device last fenced the node, in microseconds since 1970 (UTC). 0 if none has, or
         if the node turned out to have kept running. ConfirmDown, watchdogs and device tests do not count. -->
    <property name="LastFenced" type="t" access="read"/>

    <!-- Watchdog: The watchdog that resets the node if it loses contact and its resources do not stop:
         `hardware`, `weak` (a software watchdog in the node's kernel), `virtual` (provided by a virtual
         machine), `busy` (in use by another program) or `none`. `weak` and `virtual` count as protection only
         with AllowWeakWatchdog. -->
    <property name="Watchdog" type="s" access="read"/>

    <!-- FenceLevels: The fence levels, each a list of fence device names. Levels are tried in order. All
         devices in a level must succeed. -->
    <property name="FenceLevels" type="aas" access="read"/>

    <!-- Description: The administrator's description of the node. -->
    <property name="Description" type="s" access="read"/>

    <!-- SecretProperties: Names of the private properties, and of entries in them, whose values are hidden.
         They read as `(secret)`. Writing that text back keeps the stored value. -->
    <property name="SecretProperties" type="as" access="read"/>

    <!-- PrivateProperties: Arbitrary properties that programs store with the node. A secret property that is
         set reads as the boolean `true`. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: The revision that last changed the node. The option `expect-revision` is compared with
         it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, without `/`, and unique among objects of this kind
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Renames the node. Its object path does not change.
    -->
    <method name="Rename">
      <arg name="name" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetProperties:
      @properties: the names and new values
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Changes common properties of the node atomically. Fails with InvalidArgument if a name is unknown, a
      type is wrong or a value is out of range.

      The options `private` (a{sv}) and `reset` (as) act like SetPrivateProperties and ResetProperties, in the
      same transaction.
    -->
    <method name="SetProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ResetProperties:
      @names: property names; a name that is not a common property refers to a private property
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Resets properties of the node to their defaults. A private property without a default is removed.
    -->
    <method name="ResetProperties">
      <arg name="names" type="as" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetPrivateProperties:
      @properties: the names and new values
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Changes private properties of the node atomically.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Pause:
      @options: the common options (see org.cluster.Cluster), and `drain` (b): move the node's groups away;
        `cold` (b): with `drain`, stop and start groups instead of migrating them live;
        `until` (t): the time to resume automatically
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Stops the node from accepting groups. Running groups stay unless the node is drained. No resource is
      started on a paused node: if a resource is down but should be online, its group moves to another node as
      soon as that is allowed.
    -->
    <method name="Pause">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Resume:
      @options: the common options (see org.cluster.Cluster), and `failback` (s): whether drained groups
        return: none, immediately or policy (the default)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Resumes a paused node.
    -->
    <method name="Resume">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CheckReadiness:
      @options: `allow-downtime` (b): accept that groups stop and that guests restart
      @obstacles: a sentence for each obstacle; empty if the node is ready

      Checks whether the node can be drained and powered off now. Cluster.Update makes the same check.
    -->
    <method name="CheckReadiness">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="obstacles" type="as" direction="out"/>
    </method>

    <!--
      Evict:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Removes the node from the cluster, and from all owner lists and plug maps. The plan warns about groups
      that can no longer fail over. Requires `confirm`.
    -->
    <method name="Evict">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Replace:
      @properties: as for Cluster.AddNode; without `Addresses`, the new machine uses the addresses of the old
        one
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: as for Cluster.AddNode: `object` (o) is the new node, and `token` (s) is the join token for
        Setup.Join

      Removes the node's machine from the cluster and prepares the node for another machine, or for the same
      machine with different addresses. The node keeps its name, properties, fence levels, plugs and positions
      in all owner lists. Its number and object path change.

      The node must run no groups, all other nodes must be up, and the call must be made on one of them.
      Requires `confirm`. Calling Replace again for a node that has not joined yet returns a new token.

      The only node of a cluster can change its addresses. It keeps its number and its groups, and the result
      has no token. Since 0.2.
    -->
    <method name="Replace">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Stop:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Moves the node's groups away. The cluster service keeps running and voting, so Start can be called from
      any node.
    -->
    <method name="Stop">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Start:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Allows a stopped node to run groups again.
    -->
    <method name="Start">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Fence:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Fences the node with its fence devices. Requires authorization for every call.
    -->
    <method name="Fence">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      DrillFence:
      @options: the common options (see org.cluster.Cluster), and `watchdog` (b): let the node's watchdog reset it
        instead of using its fence devices
      @job: always `/`
      @result: `revision` (t), and `sequence` (a{sv}) in the format of Cluster.LastDrill. With the option `plan`,
        nothing starts, and `sequence` has the steps that would run

      Starts a fence drill: drains the node, fences it, and verifies that it went down and that no other node
      did. Cluster.LastDrill shows the progress. Requires authorization for every call.
    -->
    <method name="DrillFence">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ConfirmDown:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Confirms that the node is powered off, so that its groups start on other nodes. Requires `confirm`, and
      authorization for every call.
    -->
    <method name="ConfirmDown">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetFenceLevels:
      @levels: the fence levels; see FenceLevels
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Sets the fence devices of the node.
    -->
    <method name="SetFenceLevels">
      <arg name="levels" type="aas" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      GetUsage:
      @options: `history` (b): also return `samples`; `timeout-ms` (u)
      @usage: `cpu` (d): the busy share of all processors between the last two samples, from 0 to 1; `cpus` (u);
        `memory-used` and `memory-total` (t), in bytes, where caches do not count as used; `uptime` (t) and
        `interval` (t), the time between samples, in microseconds; `time` (t): the node's clock; `samples` (a(tdt)):
        the time, `cpu` and `memory-used` of the last hour, oldest first. A value that is absent is unknown

      Returns the measured usage of the node, which must be reachable. Samples are kept only in the memory of its
      cluster service. Since 0.4.
    -->
    <method name="GetUsage">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="usage" type="a{sv}" direction="out"/>
    </method>

    <!--
      ReadLog:
      @options: `since` (t), `until` (t), `limit` (u: the number of lines, by default 1000), `priority` (u:
        the highest priority value to include, 0 to 7)
      @lines: the log lines, oldest first

      Reads the cluster service's journal entries on the node. If the journal has none, the first line gives
      the reason and the remaining lines are the events that the cluster recorded.
    -->
    <method name="ReadLog">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="lines" type="as" direction="out"/>
    </method>

    <!--
      ReadUpdateLog:
      @options: none are defined
      @output: the last 128 KiB of standard output and standard error, without control characters other than
        newlines and tabs

      Reads the output of the node's last or running update command. The node must be reachable. Fails with
      `NotFound` if no command has run there. The output may contain secrets, so this requires `org.cluster.force`.
    -->
    <method name="ReadUpdateLog">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="s" direction="out"/>
    </method>

    <!--
      Explain:
      @options: `decision` (t): the event ID of a recorded decision to explain instead of the current state
      @explanation: `summary` (as), at most three sentences that start with the cause; `details` (as), further
        sentences; `text` (s), both joined; `advice` (as), hints with commands; `state` (s), `since` (t), `rule` (s),
        `inputs` (a{sv}), and `steps` (aa{sv}), the steps that led to the state. A recorded decision and a 0.1
        service give no `summary` or `details`. The sentences are in English, and libcluster translates them
        into the language of its caller

      Explains the current state of the node, or a recorded decision.
    -->
    <method name="Explain">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="explanation" type="a{sv}" direction="out"/>
    </method>

    <!--
      Control:
      @verb: the command; `check` and `choices` are read-only
      @input: the arguments of the command
      @options: `node` (o): the node that runs the command, by default the owner; `timeout-ms` (u)
      @output: the reply to the command

      Sends a custom control command to the node. An unknown command fails with Unsupported.
    -->
    <method name="Control">
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
