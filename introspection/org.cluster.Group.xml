<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Group:
    @short_description: resources that fail over together

    Objects at /org/cluster/group/ID. A group is the unit of failover: all its resources run on one node.
  -->
  <interface name="org.cluster.Group">

    <!-- Id: The ID of the group, which never changes. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: The name of the group. -->
    <property name="Name" type="s" access="read"/>

    <!-- State: `online`, `offline`, `failed`, `partial`, `pending`, `blocked` or `unknown`. -->
    <property name="State" type="s" access="read"/>

    <!-- OwnerNode: The node that owns the group, or `/`. -->
    <property name="OwnerNode" type="o" access="read"/>

    <!-- PreferredOwners: The nodes that the group should run on, in order of preference. -->
    <property name="PreferredOwners" type="ao" access="read"/>

    <!-- CanMigrate: Whether a planned move of the running group is a live migration. -->
    <property name="CanMigrate" type="b" access="read"/>

    <!-- FailoverProtection: What lets the group fail over from a lost node, according to the configuration. `fencing`:
         a fence device or a watchdog. `safe`: it needs no fencing. `unfenced`: `AllowUnfencedTakeover`. `partial`:
         only some of its nodes can be fenced. `none`: it does not fail over automatically. Since 0.4. -->
    <property name="FailoverProtection" type="s" access="read"/>

    <!-- Migration: The live migration in progress, or empty: `source` (o), `target` (o) and `state` (s). The states are
         `preparing`, `copying`, `resuming` and `releasing`, and after a failure `asking`, `returning` and `discarding`. -->
    <property name="Migration" type="a{sv}" access="read"/>

    <!-- Clone: Whether the group runs on several nodes at once. For a clone, OwnerNode is the node that holds the
         first primary role, or `/`. -->
    <property name="Clone" type="b" access="read"/>

    <!-- InstanceCount: The number of instances of a clone. 0 means one on every eligible node. -->
    <property name="InstanceCount" type="u" access="read"/>

    <!-- PrimaryCount: The number of instances of a clone that are promoted to primary. -->
    <property name="PrimaryCount" type="u" access="read"/>

    <!-- Notify: Whether the instances of a clone are notified before and after each start, stop, promotion and
         demotion. -->
    <property name="Notify" type="b" access="read"/>

    <!-- Instances: The nodes on which an instance of a clone is online. -->
    <property name="Instances" type="ao" access="read"/>

    <!-- Primaries: The nodes on which a clone is promoted. -->
    <property name="Primaries" type="ao" access="read"/>

    <!-- InstanceStates: One entry for each node that has an instance of a clone: `node` (o), `state` (s, as State),
         `role` (s: `primary`, `replica`, `promoting`, `demoting` or empty), `reason` (s), and `score` (i) if the
         node has a promotion score. -->
    <property name="InstanceStates" type="aa{sv}" access="read"/>

    <!-- Resources: The resources in the group. -->
    <property name="Resources" type="ao" access="read"/>

    <!-- PersistentState: The desired state: true if the group should be online. -->
    <property name="PersistentState" type="b" access="read"/>

    <!-- FailoverThreshold: After this many failovers in FailoverPeriodMs, the group returns to a node where
         it failed only with the next retry. Other nodes are always tried. 4294967295: each node is tried once
         per retry. -->
    <property name="FailoverThreshold" type="u" access="read"/>

    <!-- FailoverPeriodMs: The period over which failovers are counted, in milliseconds. -->
    <property name="FailoverPeriodMs" type="t" access="read"/>

    <!-- AutoFailback: Whether the group fails back to its preferred owner automatically. After a manual move,
         the group stays until a node that it prefers rejoins or is resumed. -->
    <property name="AutoFailback" type="b" access="read"/>

    <!-- FailbackWindow: The first and last hour (0 to 23, local time) in which automatic failback is allowed.
         (-1, -1) means immediately. -->
    <property name="FailbackWindow" type="(ii)" access="read"/>

    <!-- Priority: 1000 is low, 2000 medium and 3000 high. A group with priority 0 never starts
         automatically. -->
    <property name="Priority" type="u" access="read"/>

    <!-- AntiAffinity: A list of words. Groups that share a word run on different nodes when possible. -->
    <property name="AntiAffinity" type="as" access="read"/>

    <!-- EnforceAntiAffinity: Whether the group never runs on the same node as a group that shares an
         AntiAffinity word, even if one of them then stays offline. The
         group with the higher Priority displaces the other. -->
    <property name="EnforceAntiAffinity" type="b" access="read"/>

    <!-- Demands: The capacity that the group needs on its node, by name. A value is a whole number. `memory` is
         in MiB, or has the unit M, G or T. -->
    <property name="Demands" type="a{ss}" access="read"/>

    <!-- EffectiveDemands: Demands, and for other names the sum of its resources' ReportedDemands. The values are
         decimal numbers, with memory in MiB. -->
    <property name="EffectiveDemands" type="a{ss}" access="read"/>

    <!-- LastRan: When the group was last online on each node, in microseconds since 1970 (UTC). For a node that
         runs it now, the time is the start of that run. A promotable clone counts only as the primary. A node has
         no entry if the group never ran there, or if its last run there failed within a minute. -->
    <property name="LastRan" type="a{ot}" access="read"/>

    <!-- DependsOn: The groups that this group depends on. Each value has the word `anywhere` or `same-node`,
         followed by those of `primary`, `optional`, `start-only`, `for-primary`, `follow-only` and
         `prefer-node` that apply. -->
    <property name="DependsOn" type="a{os}" access="read"/>

    <!-- Dependents: The groups that depend on this group. -->
    <property name="Dependents" type="ao" access="read"/>

    <!-- PlacementRules: Rules on node attributes, such as `require pingd > 0` or `prefer site = east`. The
         group leaves a node that a `require` or `forbid` rule excludes. -->
    <property name="PlacementRules" type="as" access="read"/>

    <!-- PrimaryRules: Like PlacementRules, for the primary of a promotable clone. -->
    <property name="PrimaryRules" type="as" access="read"/>

    <!-- StartDelayMs: The delay before the group starts when the cluster starts, in milliseconds. -->
    <property name="StartDelayMs" type="u" access="read"/>

    <!-- ColdStart: Whether the group starts when the cluster starts: `always` or `never`. -->
    <property name="ColdStart" type="s" access="read"/>

    <!-- Maintenance: Whether maintenance mode was turned on for the group itself. -->
    <property name="Maintenance" type="b" access="read"/>

    <!-- MaintenanceUntil: The time when maintenance mode ends automatically, or 0 for never. -->
    <property name="MaintenanceUntil" type="t" access="read"/>

    <!-- MaintenanceReason: The reason that was given for maintenance mode. -->
    <property name="MaintenanceReason" type="s" access="read"/>

    <!-- InMaintenance: Whether the group or the whole cluster is in maintenance mode. -->
    <property name="InMaintenance" type="b" access="read"/>

    <!-- Hold: While automatic moves and restarts are suspended: `until` (t, 0 for indefinitely), `reason` (s)
         and `by` (s). Otherwise empty. -->
    <property name="Hold" type="a{sv}" access="read"/>

    <!-- Reason: One sentence that explains the current state. A pending group has one only if its
         desired state is online and it has been pending for 5 seconds. -->
    <property name="Reason" type="s" access="read"/>

    <!-- ReasonParts: The parts of Reason, so that no client has to parse it. It has `cause` (s) if there is a reason.
         If an operator can do something, it also has `remedy` (s: advice that ends in a command) and `external`
         (b: that command is not `cluster`). -->
    <property name="ReasonParts" type="a{sv}" access="read"/>

    <!-- Failures: Failover statistics: `count` (u) within FailoverPeriodMs, and the time of the `last` one
         (t, 0 for none). -->
    <property name="Failures" type="a{sv}" access="read"/>

    <!-- AllowUnfencedTakeover: Whether the group may start on another node after the takeover wait, without
         proof that its previous owner has stopped. -->
    <property name="AllowUnfencedTakeover" type="b" access="read"/>

    <!-- FailoverWithoutQuorum: Whether a node without quorum may take over the group's addresses. It does so if its own
         instances are healthy, its gateway answers, and no machine answers for the addresses. Since 0.5. -->
    <property name="FailoverWithoutQuorum" type="b" access="read"/>

    <!-- ProbePort: A TCP port on which every node answers HTTP requests, or 0. The status is 200 where the group, an
         instance of a clone, or the primary of a promotable clone serves under a lease, and 503 elsewhere. -->
    <property name="ProbePort" type="u" access="read"/>

    <!-- TerminateTimeoutMs: The time allowed for a forced stop of the resources, in milliseconds. After its
         lease expires, a node with a watchdog is reset if they are still running after this time. -->
    <property name="TerminateTimeoutMs" type="u" access="read"/>

    <!-- Description: The administrator's description of the group. -->
    <property name="Description" type="s" access="read"/>

    <!-- SecretProperties: Names of the private properties, and of entries in them, whose values are hidden.
         They read as `(secret)`. Writing that text back keeps the stored value. -->
    <property name="SecretProperties" type="as" access="read"/>

    <!-- PrivateProperties: Arbitrary properties that programs store with the group. A secret property that is
         set reads as the boolean `true`. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: The revision that last changed the group. The option `expect-revision` is compared with
         it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, without `/`, and unique among objects of this kind
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Renames the group. Its object path does not change.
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

      Changes common properties of the group atomically. Fails with InvalidArgument if a name is unknown, a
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

      Resets properties of the group to their defaults. A private property without a default is removed.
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

      Changes private properties of the group atomically.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Online:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Brings the group online on its owner, or on the best other node if the owner cannot run it. Also brings
      its mandatory providers online.
    -->
    <method name="Online">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Offline:
      @options: the common options (see org.cluster.Cluster), and `until` (t): the time to bring the group
        online again automatically
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Takes the group offline and keeps it offline. Its mandatory dependents stop first, and start again when
      it is back.
    -->
    <method name="Offline">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Move:
      @node: the destination, or `/` to let the cluster choose
      @options: the common options (see org.cluster.Cluster), and `cold` (b): stop and start the group instead of
        migrating it live
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Moves the group to another node, together with the groups that same-node dependencies tie to it. If a live
      migration fails or its job is canceled, the group keeps running on its owner.
    -->
    <method name="Move">
      <arg name="node" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Promote:
      @node: the new primary, or `/` to let the cluster choose
      @options: the common options (see org.cluster.Cluster); `from` (o): the primary to demote, if there are several
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Switches the primary of a clone over to another node. The node needs an online instance and a promotion score
      that is not negative. On a clone with primaries, Move and TestFailover do the same.
    -->
    <method name="Promote">
      <arg name="node" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      TestFailover:
      @node: the destination, or `/` to let the cluster choose
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Tests failover by moving the group as if its owner had failed.
    -->
    <method name="TestFailover">
      <arg name="node" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Delete:
      @options: the common options (see org.cluster.Cluster), and `destroy` (b): also delete the resources,
        which must be offline; `keep-running` (b): also delete the resources, but leave them running (since 0.5)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Deletes the group. Fails with NotEmpty if it has resources and neither option is set, or if another
      group depends on it. With `keep-running`, the result and the plan have `notes` (as), which say what
      is done on the nodes, and `warnings` (as), which say what will not survive a reboot.
    -->
    <method name="Delete">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetPreferredOwners:
      @nodes: the nodes in order of preference; may be empty
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Sets the preferred owners.
    -->
    <method name="SetPreferredOwners">
      <arg name="nodes" type="ao" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      AddDependency:
      @provider: the group to depend on
      @options: the common options (see org.cluster.Cluster), and `same-node` (b): the provider must run on
        the same node; `primary` (b): depend on the primary of a clone; `optional` (b): only order starts and
        stops; `start-only` (b): require the provider only to start; `for-primary` (b): apply the dependency
        to the primary of this clone instead of its instances; `follow-only` (b): with `same-node` and
        `primary`, never move the primary for this group; `prefer-node` (b): run on the provider's
        node if possible
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Makes the group depend on another group, or changes the kind of an existing dependency. Fails with
      Exists if it has exactly this dependency, with DependencyCycle, and with InvalidState if the dependency
      would stop the group because the provider is not online.
    -->
    <method name="AddDependency">
      <arg name="provider" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      RemoveDependency:
      @provider: the group that it depends on
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Removes a dependency on another group. Fails with DependencyMissing if there is none.
    -->
    <method name="RemoveDependency">
      <arg name="provider" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CreateResource:
      @name: the name, unique among resources
      @type: name of the resource type
      @properties: common properties that differ from the defaults
      @private_properties: the properties that the type declares
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Creates an offline resource in the group. `object` in the result is its path.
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
      Replicate:
      @directories: the directories to put on the volume. A new volume also gets the local data that the reviews have
        found, and so does an existing one if the list is empty
      @options: the common options (see org.cluster.Cluster); for a new volume, `size` (s) and `second-node` (s: its name)
      @job: always `/`
      @result: `plan` (a{sv}) as for Cluster.Adopt; after the change also `revision` (t) and `object` (o), the group

      Copies directories from the group's node to its replicated volume. A group without a volume gets one, and becomes
      a clone. The group must be online, and restarts once. The call returns when the group runs on the volume, so it
      can take hours. The caller must be allowed to configure and to operate. Since 0.6; needs protocol level 7.
    -->
    <method name="Replicate">
      <arg name="directories" type="as" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetMaintenance:
      @on: true to enter maintenance mode, false to leave it
      @options: the common options (see org.cluster.Cluster), and `until` (t): the time to leave maintenance
        mode automatically
      @job: always `/`
      @result: `revision` (t), `plan` (a{sv}) if requested

      Turns maintenance mode on or off. In maintenance mode, the resources are not started, stopped, moved,
      promoted or demoted. Online and Offline only change the desired state, and add `warnings` (as) to their
      result. When the mode ends, the resources are probed first.
    -->
    <method name="SetMaintenance">
      <arg name="on" type="b" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ClearFailures:
      @options: the common options (see org.cluster.Cluster), and `node` (o): only the failures on this node
      @job: always `/`
      @result: `revision` (t), `plan` (a{sv}) if requested

      Forgets the failed starts of the group's resources. It also ends the 10 minutes for which dependents do not
      take the group, or its primary, back to a node on which it failed. A group that waits for that can then start.
    -->
    <method name="ClearFailures">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Hold:
      @options: the common options (see org.cluster.Cluster), and `until` (t): the time to release the hold
        automatically
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Suspends automatic moves and restarts of the group.
    -->
    <method name="Hold">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Release:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Releases a hold.
    -->
    <method name="Release">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CancelOperation:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Cancels a running Online, Offline or Move. Completed steps are not undone.
    -->
    <method name="CancelOperation">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Explain:
      @options: `decision` (t): the event ID of a recorded decision to explain instead of the current state
      @explanation: `summary` (as), at most three sentences that start with the cause; `details` (as), further
        sentences; `text` (s), both joined; `advice` (as), hints with commands; `state` (s), `since` (t), `rule` (s),
        `inputs` (a{sv}), and `steps` (aa{sv}), the steps that led to the state. A recorded decision and a 0.1
        service give no `summary` or `details`. The sentences are in English, and libcluster translates them
        into the language of its caller. Since 0.4, `restates` (b) is present if the first sentence of `summary`
        says only the state and the node. Since 0.6, `commands` (au) may give the places in `advice`, from 0, of the
        hints that only give a `cluster` command

      Explains the current state of the group, or a recorded decision.
    -->
    <method name="Explain">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="explanation" type="a{sv}" direction="out"/>
    </method>

    <!--
      Plan:
      @method: a method of this interface that makes changes
      @arguments: its arguments without the options
      @options: the method-specific options of that method
      @plan: the plan, in the format of org.cluster.Cluster.Plan

      Returns what a change would do, without making it.
    -->
    <method name="Plan">
      <arg name="method" type="s" direction="in"/>
      <arg name="arguments" type="av" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="plan" type="a{sv}" direction="out"/>
    </method>

    <!--
      Control:
      @verb: the command; `check` and `choices` are read-only
      @input: the arguments of the command
      @options: `node` (o): the node that runs the command, by default the owner; `timeout-ms` (u)
      @output: the reply to the command

      Sends a custom control command to the group. An unknown command fails with Unsupported.
    -->
    <method name="Control">
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
