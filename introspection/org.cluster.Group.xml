<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Group:
    @short_description: resources that move together

    /org/cluster/group/ID. The unit of failover: all resources of a group run on one node.
  -->
  <interface name="org.cluster.Group">

    <!-- Id: Its id, stable for life. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: Its name. -->
    <property name="Name" type="s" access="read"/>

    <!-- State: `online`, `offline`, `failed`, `partial`, `pending`, `blocked` or `unknown`. -->
    <property name="State" type="s" access="read"/>

    <!-- OwnerNode: The node that owns it, or `/`. -->
    <property name="OwnerNode" type="o" access="read"/>

    <!-- PreferredOwners: Nodes in the order of preference. -->
    <property name="PreferredOwners" type="ao" access="read"/>

    <!-- Resources: Its resources. -->
    <property name="Resources" type="ao" access="read"/>

    <!-- PersistentState: Whether it shall be online: what was last asked for. -->
    <property name="PersistentState" type="b" access="read"/>

    <!-- FailoverThreshold: After this many failovers in FailoverPeriodMs, the group returns to a
         node where it failed only with the next retry. Other nodes are always tried.
         4294967295: each node is tried once per retry. -->
    <property name="FailoverThreshold" type="u" access="read"/>

    <!-- FailoverPeriodMs: Milliseconds in which failovers are counted. -->
    <property name="FailoverPeriodMs" type="t" access="read"/>

    <!-- AutoFailback: Whether it goes back to its preferred owner by itself. Where an operator moved it, it stays until a node that it prefers comes
         back or is resumed. -->
    <property name="AutoFailback" type="b" access="read"/>

    <!-- FailbackWindow: First and last hour (0 to 23, local time) in which it may go back by
         itself; (-1, -1) at once. -->
    <property name="FailbackWindow" type="(ii)" access="read"/>

    <!-- Priority: 0: never starts by itself; 1000 low, 2000 medium, 3000 high. -->
    <property name="Priority" type="u" access="read"/>

    <!-- AntiAffinity: Words; groups that share one are kept on different nodes. -->
    <property name="AntiAffinity" type="as" access="read"/>

    <!-- StartDelayMs: Milliseconds to wait before it is started when the cluster starts. -->
    <property name="StartDelayMs" type="u" access="read"/>

    <!-- ColdStart: Whether it is started when the cluster starts: `always` or `never`. -->
    <property name="ColdStart" type="s" access="read"/>

    <!-- Hold: `until` (t, 0 for ever), `reason` (s), `by` (s) while automatic moves and restarts
         are held; empty else. -->
    <property name="Hold" type="a{sv}" access="read"/>

    <!-- Reason: Why it is in its state, in a sentence. -->
    <property name="Reason" type="s" access="read"/>

    <!-- Failures: Failovers: `count` (u) in FailoverPeriodMs and `last` (t, 0 for none). -->
    <property name="Failures" type="a{sv}" access="read"/>

    <!-- AllowUnfencedTakeover: Whether it may start elsewhere after the wait without proof that the
         old owner stopped. -->
    <property name="AllowUnfencedTakeover" type="b" access="read"/>

    <!-- TerminateTimeoutMs: Milliseconds until what does not go offline is ended by force. -->
    <property name="TerminateTimeoutMs" type="u" access="read"/>

    <!-- Description: What the administrator wrote about the group. -->
    <property name="Description" type="s" access="read"/>

    <!-- SecretProperties: Names of private properties, and of entries in them, whose values are
         never shown. They read as `(secret)`; writing that back keeps the stored value. -->
    <property name="SecretProperties" type="as" access="read"/>

    <!-- PrivateProperties: Free properties that programs keep with the group. A secret one is shown
         as the boolean `true` when it is set. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: Index of the log entry that last changed the group; the option `expect-revision`
         compares with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, no `/`, unique in its kind
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Gives the group another name. Its path stays.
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

      Changes common properties of the group, all or none. An unknown name, a wrong type or a value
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

      Gives properties of the group their default values back; a private one without a default is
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

      Changes private properties of the group, all or none.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Online:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Brings the group online on its owner or, when that cannot host it, on the best node.
    -->
    <method name="Online">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Offline:
      @options: options of every changing method (see org.cluster.Cluster); its own: `until` (t):
        online again by itself then
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Takes the group offline and keeps it so.
    -->
    <method name="Offline">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Move:
      @node: where to; `/`: the best node
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Moves the group to another node.
    -->
    <method name="Move">
      <arg name="node" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      TestFailover:
      @node: where to; `/`: the best node
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Fails the group over as if its node had failed, to prove that it works.
    -->
    <method name="TestFailover">
      <arg name="node" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Delete:
      @options: options of every changing method (see org.cluster.Cluster); its own: `destroy` (b):
        its resources too, after they went offline
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Deletes the group; NotEmpty while it has resources.
    -->
    <method name="Delete">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetPreferredOwners:
      @nodes: in the order of preference; may be empty
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Chooses the preferred owners.
    -->
    <method name="SetPreferredOwners">
      <arg name="nodes" type="ao" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CreateResource:
      @name: its name, unique among resources
      @type: name of its type
      @properties: common properties that differ from the defaults
      @private_properties: what the type declares
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Makes a resource in the group, offline. `object` in the result is its path.
    -->
    <method name="CreateResource">
      <arg name="name" type="s" direction="in"/>
      <arg name="type" type="s" direction="in"/>
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="private_properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Hold:
      @options: options of every changing method (see org.cluster.Cluster); its own: `until` (t):
        released by itself then
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Keeps the cluster from moving or restarting the group by itself.
    -->
    <method name="Hold">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Release:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Ends a hold.
    -->
    <method name="Release">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CancelOperation:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Stops an Online, Offline or Move that is under way, where it stands.
    -->
    <method name="CancelOperation">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Explain:
      @options: `decision` (t): number of the event of a recorded decision, else the state as it is
        now
      @explanation: `text` (s), `state` (s), `since` (t), `rule` (s), `inputs` (a{sv}), `advice`
        (as) and, for every step that led there, `steps` (aa{sv})

      Tells why the group is in the state it is in, or why a recorded decision was made. Changes
      nothing.
    -->
    <method name="Explain">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="explanation" type="a{sv}" direction="out"/>
    </method>

    <!--
      Plan:
      @method: a changing method of this interface
      @arguments: its arguments without the options
      @options: the own options of that method
      @plan: as org.cluster.Cluster.Plan answers

      Tells what a change would do, and does nothing.
    -->
    <method name="Plan">
      <arg name="method" type="s" direction="in"/>
      <arg name="arguments" type="av" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="plan" type="a{sv}" direction="out"/>
    </method>

    <!--
      Control:
      @verb: what to do; `check` and `choices` change nothing
      @input: what the verb needs
      @options: `node` (o): where it is done, else the owner; `timeout-ms` (u)
      @output: what it answered

      Asks the group for something beyond the contract. An unknown verb is refused with Unsupported.
    -->
    <method name="Control">
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
