<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Resource:
    @short_description: a thing that is kept running

    /org/cluster/resource/ID. Belongs to a group, has a type, runs in a resource monitor.
  -->
  <interface name="org.cluster.Resource">

    <!-- Id: Its id, stable for life. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: Its name. -->
    <property name="Name" type="s" access="read"/>

    <!-- Type: Name of its type. -->
    <property name="Type" type="s" access="read"/>

    <!-- Group: Its group. -->
    <property name="Group" type="o" access="read"/>

    <!-- State: `online`, `offline`, `online-pending`, `offline-pending`, `failed` or `unknown`. -->
    <property name="State" type="s" access="read"/>

    <!-- StateDetail: What its module said last about the state; while it is online, what it publishes
         beyond that. -->
    <property name="StateDetail" type="s" access="read"/>

    <!-- Reason: Why it is in its state, in a sentence. -->
    <property name="Reason" type="s" access="read"/>

    <!-- OwnerNode: The node that owns its group, or `/`. -->
    <property name="OwnerNode" type="o" access="read"/>

    <!-- Dependencies: The resources it directly depends on. -->
    <property name="Dependencies" type="ao" access="read"/>

    <!-- DependencyExpression: How it depends on them: names with `&`, `|` and parentheses, in
         double quotes where they need it. -->
    <property name="DependencyExpression" type="s" access="read"/>

    <!-- Dependents: The resources that directly depend on it. -->
    <property name="Dependents" type="ao" access="read"/>

    <!-- PossibleOwners: The nodes that may run it; empty: all that its type allows. -->
    <property name="PossibleOwners" type="ao" access="read"/>

    <!-- RestartAction: What a failure does: `none`, `restart` (never moves the group) or `failover`
         (after the threshold). -->
    <property name="RestartAction" type="s" access="read"/>

    <!-- RestartThreshold: Restarts in RestartPeriodMs before the group fails over. -->
    <property name="RestartThreshold" type="u" access="read"/>

    <!-- RestartPeriodMs: Milliseconds in which restarts are counted. -->
    <property name="RestartPeriodMs" type="u" access="read"/>

    <!-- RestartDelayMs: Milliseconds between the failure and the restart. -->
    <property name="RestartDelayMs" type="u" access="read"/>

    <!-- RetryPeriodOnFailureMs: Longest wait, in milliseconds, between retries after restarts and
         failovers have failed. The wait doubles from 5 s; 4294967295: never retry. -->
    <property name="RetryPeriodOnFailureMs" type="u" access="read"/>

    <!-- OnStopFailure: What happens when it cannot be stopped: `block` (its group waits), `fence`
         (its node is fenced) or `cluster` (the cluster's setting of this name applies). -->
    <property name="OnStopFailure" type="s" access="read"/>

    <!-- PendingTimeoutMs: Milliseconds between two reports of progress while it goes online or
         offline; 0: the type's. -->
    <property name="PendingTimeoutMs" type="u" access="read"/>

    <!-- DeadlockTimeoutMs: Milliseconds until a call of its module that does not return ends the
         monitor; 0: the type's. -->
    <property name="DeadlockTimeoutMs" type="u" access="read"/>

    <!-- LooksAlivePollIntervalMs: Milliseconds between quick checks; 0: the type's. -->
    <property name="LooksAlivePollIntervalMs" type="u" access="read"/>

    <!-- IsAlivePollIntervalMs: Milliseconds between thorough checks; 0: the type's. -->
    <property name="IsAlivePollIntervalMs" type="u" access="read"/>

    <!-- SeparateMonitor: Whether it has a monitor process of its own. -->
    <property name="SeparateMonitor" type="b" access="read"/>

    <!-- OnStrayCopy: What happens to a copy that the cluster did not start: `stop` (it is adopted if
         possible, otherwise stopped) or `ignore` (the resource is never probed). Since 0.2. -->
    <property name="OnStrayCopy" type="s" access="read"/>

    <!-- PersistentState: Whether it shall be online: `group` (as its group), `online` or `offline`.
         -->
    <property name="PersistentState" type="s" access="read"/>

    <!-- Checkpoints: Files and folders that go where it goes. -->
    <property name="Checkpoints" type="as" access="read"/>

    <!-- MonitorProcess: Process id of its monitor on the owner, 0 for none. -->
    <property name="MonitorProcess" type="u" access="read"/>

    <!-- Failures: `count` (u) in RestartPeriodMs and `last` (t, 0 for none). -->
    <property name="Failures" type="a{sv}" access="read"/>

    <!-- Maintenance: Whether its failures are noted but not acted on. -->
    <property name="Maintenance" type="b" access="read"/>

    <!-- MaintenanceUntil: When that ends by itself; 0 never. -->
    <property name="MaintenanceUntil" type="t" access="read"/>

    <!-- Description: What the administrator wrote about the resource. -->
    <property name="Description" type="s" access="read"/>

    <!-- SecretProperties: Names of private properties, and of entries in them, whose values are
         never shown. They read as `(secret)`; writing that back keeps the stored value. -->
    <property name="SecretProperties" type="as" access="read"/>

    <!-- PrivateProperties: What its type declares. A secret one is shown as the boolean `true` when
         it is set. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: Index of the log entry that last changed the resource; the option
         `expect-revision` compares with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, no `/`, unique in its kind
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Gives the resource another name. Its path stays.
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

      Changes common properties of the resource, all or none. An unknown name, a wrong type or a
      value out of range is refused with InvalidArgument.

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

      Gives properties of the resource their default values back; a private one without a default is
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

      Changes private properties of the resource, all or none.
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

      Brings the resource and what it depends on online.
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

      Takes the resource and what depends on it offline.
    -->
    <method name="Offline">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Restart:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Takes the resource offline and online again, with what depends on it. Refused where it could
      not be started, as on a paused node.
    -->
    <method name="Restart">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Fail:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Makes it fail, to prove that recovery works. Counts as a failure.
    -->
    <method name="Fail">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Delete:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Deletes the resource; it must be offline and nothing may depend on it.
    -->
    <method name="Delete">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      MoveToGroup:
      @group: the new group, which has the same owner
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Puts the resource and all it is bound to by dependencies into another group.
    -->
    <method name="MoveToGroup">
      <arg name="group" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      AddDependency:
      @provider: a resource of the same group
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Makes it depend on another resource. DependencyCycle names the path.
    -->
    <method name="AddDependency">
      <arg name="provider" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      RemoveDependency:
      @provider: a resource it depends on
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Ends a direct dependency.
    -->
    <method name="RemoveDependency">
      <arg name="provider" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetDependencyExpression:
      @expression: names or ids with `&`, `|`, `and`, `or` and parentheses, as `a & (b | c)`; empty:
        none
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Replaces all dependencies of the resource.
    -->
    <method name="SetDependencyExpression">
      <arg name="expression" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CanDependOn:
      @provider: the other resource
      @possible: whether AddDependency would accept it
      @reason: why not

      Tells whether a dependency is possible. Changes nothing.
    -->
    <method name="CanDependOn">
      <arg name="provider" type="o" direction="in"/>
      <arg name="possible" type="b" direction="out"/>
      <arg name="reason" type="s" direction="out"/>
    </method>

    <!--
      AddPossibleOwner:
      @node: the node
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Lets a node run the resource.
    -->
    <method name="AddPossibleOwner">
      <arg name="node" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      RemovePossibleOwner:
      @node: the node
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Keeps a node from running the resource.
    -->
    <method name="RemovePossibleOwner">
      <arg name="node" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      AddCheckpoint:
      @path: of a file, or of a folder with what is below it, on the nodes
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Lets a file follow the resource: it is saved in the cluster database when it is changed and when
      the resource stops, and written on the next node before the resource starts there, with its
      owner and permissions. At most 1000 KiB. Nobody is shown what was saved. Exists when it is a
      checkpoint already.
    -->
    <method name="AddCheckpoint">
      <arg name="path" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      RemoveCheckpoint:
      @path: one of Checkpoints
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Ends a checkpoint. The file stays where it is.
    -->
    <method name="RemoveCheckpoint">
      <arg name="path" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ValidatePrivateProperties:
      @properties: as SetPrivateProperties takes them
      @problems: of each: `property` (s), `what` (s), `advice` (s); empty when all is well

      Checks private properties without setting them.
    -->
    <method name="ValidatePrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="problems" type="aa{sv}" direction="out"/>
    </method>

    <!--
      SetMaintenance:
      @on: begin or end
      @options: options of every changing method (see org.cluster.Cluster); its own: `until` (t):
        ends by itself then
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Makes the cluster ignore failures of the resource while people work on it.
    -->
    <method name="SetMaintenance">
      <arg name="on" type="b" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ResetFailures:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Forgets the failures counted so far and, when it failed for good, tries again.
    -->
    <method name="ResetFailures">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Probe:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: ends when all nodes have answered and stray copies are dealt with; the `message` of its
        `Result` lists what each node found
      @result: `revision` (t), `plan` (a{sv}) when it was asked for

      Checks on every possible owner whether the resource runs outside the cluster's control. A
      single copy is adopted if the resource is down and should be online. Other copies are stopped,
      unless the resource is in maintenance, its group is on hold, or the cluster has never started
      it. The job fails if a probe fails, a node does not answer, or a copy cannot be stopped.
      Since 0.2.
    -->
    <method name="Probe">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ConfirmOffline:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      The word of the operator that nothing is left of a resource that could not be stopped. Its group
      may then go to another node. Needs `confirm`; asks for authorization each time.
    -->
    <method name="ConfirmOffline">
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

      Tells why the resource is in the state it is in, or why a recorded decision was made. Changes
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

      Asks the resource for something beyond the contract. An unknown verb is refused with
      Unsupported.
    -->
    <method name="Control">
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
