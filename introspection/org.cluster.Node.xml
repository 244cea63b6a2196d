<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Node:
    @short_description: a machine of the cluster

    /org/cluster/node/ID; ID is a decimal number that is never used again.
  -->
  <interface name="org.cluster.Node">

    <!-- Id: Its number. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: Its name. -->
    <property name="Name" type="s" access="read"/>

    <!-- State: `up`, `down`, `paused`, `stopped`, `joining` or `unclean` (down, and nothing proves
         that its resources stopped). -->
    <property name="State" type="s" access="read"/>

    <!-- Drain: `none`, `draining`, `drained` or `failed`: whether its groups are moving away
         because of a pause. -->
    <property name="Drain" type="s" access="read"/>

    <!-- Groups: The groups it owns. -->
    <property name="Groups" type="ao" access="read"/>

    <!-- Interfaces: Its network interfaces. -->
    <property name="Interfaces" type="ao" access="read"/>

    <!-- Version: Version of its service. -->
    <property name="Version" type="s" access="read"/>

    <!-- ProtocolLevel: Highest level of the protocol that its service understands; 0: it has not been
         heard of. -->
    <property name="ProtocolLevel" type="u" access="read"/>

    <!-- StatusInformation: What else is to be said of its state, in words. -->
    <property name="StatusInformation" type="as" access="read"/>

    <!-- Votes: How often it is to count for a majority, 0 to 9; see Quorum.SetVotes. -->
    <property name="Votes" type="u" access="read"/>

    <!-- CanHost: Whether groups may run there; false for a node that only votes. What runs there
         already stays until it is moved. -->
    <property name="CanHost" type="b" access="read"/>

    <!-- Watchdog: What starts the machine anew when the node has lost contact and its resources do
         not stop: `hardware`; `weak`: software of its own kernel; `virtual`: a virtual machine's;
         `busy`: another program holds it; `none`. The second and third count as protection only
         with AllowWeakWatchdog. -->
    <property name="Watchdog" type="s" access="read"/>

    <!-- FenceLevels: Names of fence devices: the levels in the order they are tried, in a level all
         of them. -->
    <property name="FenceLevels" type="aas" access="read"/>

    <!-- Description: What the administrator wrote about the node. -->
    <property name="Description" type="s" access="read"/>

    <!-- SecretProperties: Names of private properties, and of entries in them, whose values are
         never shown. They read as `(secret)`; writing that back keeps the stored value. -->
    <property name="SecretProperties" type="as" access="read"/>

    <!-- PrivateProperties: Free properties that programs keep with the node. A secret one is shown
         as the boolean `true` when it is set. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: Index of the log entry that last changed the node; the option `expect-revision`
         compares with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, no `/`, unique in its kind
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Gives the node another name. Its path stays.
    -->
    <method name="Rename">
      <arg name="name" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetProperties:
      @properties: name and new value of each property to change
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Changes common properties of the node, all or none. An unknown name, a wrong type or a value
      out of range is refused with InvalidArgument.

      The options `private` (a{sv}) and `reset` (as) do what SetPrivateProperties and ResetProperties do,
      in the same transaction.
    -->
    <method name="SetProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ResetProperties:
      @names: names of common properties or, when there is none of that name, of private ones
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Gives properties of the node their default values back; a private one without a default is
      removed.
    -->
    <method name="ResetProperties">
      <arg name="names" type="as" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetPrivateProperties:
      @properties: name and new value of each
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Changes private properties of the node, all or none.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Pause:
      @options: options of every changing method (see org.cluster.Cluster); its own: `drain` (b):
        move its groups away; `until` (t): resume by itself then
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Keeps groups from coming to the node. What runs there stays unless it is drained. Nothing is
      started there: a resource that is down and wanted takes its group to another node, as soon as it may.
    -->
    <method name="Pause">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Resume:
      @options: options of every changing method (see org.cluster.Cluster); its own: `failback` (s:
        none, immediately, policy): whether groups that were drained come back; policy without it
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Ends a pause.
    -->
    <method name="Resume">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Evict:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Takes the node out of the cluster, and out of all owner lists and plug maps. The plan warns about
      groups that lose their failover. Needs `confirm`.
    -->
    <method name="Evict">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Replace:
      @properties: as for Cluster.AddNode; without `Addresses`, the new machine has those of the old one
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: as for Cluster.AddNode: `object` (o) is the new node, `token` (s) what its Setup.Join needs

      Takes the node's machine out of the cluster and prepares the node for another machine, or for the
      same machine with other addresses. The node keeps its name, properties, fence levels, plugs and
      its places in all owner lists; its number and object path change. It must run no groups, all other
      nodes must be up, and the call must be made on one of them. Needs `confirm`. Called again for a node
      that has not joined yet, it gives another token. The only node of a cluster can change its
      addresses; it keeps its number and its groups, and the result has no token. Since 0.2.
    -->
    <method name="Replace">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Stop:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Moves its groups away and leaves the service there idle, but voting, so that Start works from
      any node.
    -->
    <method name="Stop">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Start:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Lets a stopped node host groups again.
    -->
    <method name="Start">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Fence:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Cuts the node off by its fence devices. Asks for authorization each time.
    -->
    <method name="Fence">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ConfirmDown:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      The word of the operator that the node is off. Its groups are then started elsewhere. Needs
      `confirm`; asks for authorization each time.
    -->
    <method name="ConfirmDown">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetFenceLevels:
      @levels: names of fence devices, see FenceLevels
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Chooses the fence devices of the node.
    -->
    <method name="SetFenceLevels">
      <arg name="levels" type="aas" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ReadLog:
      @options: `since` (t), `until` (t), `limit` (u, lines; 1000 without it), `priority` (u, 0 to
        7, at most)
      @lines: oldest first

      Reads the log of the service on that node: its lines of the journal. Where the journal has
      none, the first line says why, and the others are the events that the cluster recorded.
    -->
    <method name="ReadLog">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="lines" type="as" direction="out"/>
    </method>

    <!--
      Explain:
      @options: `decision` (t): number of the event of a recorded decision, else the state as it is
        now
      @explanation: `text` (s), `state` (s), `since` (t), `rule` (s), `inputs` (a{sv}), `advice`
        (as) and, for every step that led there, `steps` (aa{sv})

      Tells why the node is in the state it is in, or why a recorded decision was made. Changes
      nothing.
    -->
    <method name="Explain">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="explanation" type="a{sv}" direction="out"/>
    </method>

    <!--
      Control:
      @verb: what to do; `check` and `choices` change nothing
      @input: what the verb needs
      @options: `node` (o): where it is done, else the owner; `timeout-ms` (u)
      @output: what it answered

      Asks the node for something beyond the contract. An unknown verb is refused with Unsupported.
    -->
    <method name="Control">
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
