<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Cluster:
    @short_description: the cluster as a whole

    The singleton object /org/cluster/Cluster. Every node answers for the whole cluster. The node that
    receives a call is called the local node.

    On all interfaces, properties are read-only and changes are made by methods. Such a method takes `options`
    as its last argument and returns `job` and `result`.

    The common options are `reason` (s: recorded in the log), `plan` (b: return the plan, like Plan, and
    change nothing), `expect-revision` (t: fail with Conflict if the object has changed since that revision),
    `request-id` (s: execute the request at most once), `timeout-ms` (u: fail with InDoubt after this time)
    and `confirm` (s: the cluster name, for methods that require confirmation). An unknown option fails with
    InvalidArgument.

    Times are in microseconds UTC. Durations are in milliseconds.
  -->
  <interface name="org.cluster.Cluster">

    <!-- Name: The name of the cluster. -->
    <property name="Name" type="s" access="read"/>

    <!-- Id: The UUID that was generated when the cluster was created. -->
    <property name="Id" type="s" access="read"/>

    <!-- Version: The version of the cluster service on the local node. -->
    <property name="Version" type="s" access="read"/>

    <!-- ProtocolLevel: The protocol level in use between the nodes. -->
    <property name="ProtocolLevel" type="u" access="read"/>

    <!-- LocalNode: The local node, or `/` if this machine does not belong to a cluster. -->
    <property name="LocalNode" type="o" access="read"/>

    <!-- Coordinator: The node that orders changes, or `/` if there is none. -->
    <property name="Coordinator" type="o" access="read"/>

    <!-- Epoch: The coordinator's epoch, which increases with every election. -->
    <property name="Epoch" type="t" access="read"/>

    <!-- Maintenance: Whether maintenance mode was turned on for the whole cluster. -->
    <property name="Maintenance" type="b" access="read"/>

    <!-- MaintenanceUntil: The time when maintenance mode ends automatically, or 0 for never. -->
    <property name="MaintenanceUntil" type="t" access="read"/>

    <!-- MaintenanceReason: The reason that was given for maintenance mode. -->
    <property name="MaintenanceReason" type="s" access="read"/>

    <!-- Stale: Whether the data on the local node may be out of date. -->
    <property name="Stale" type="b" access="read"/>

    <!-- Settings: The common properties of the cluster and their values. Change them with SetProperties. -->
    <property name="Settings" type="a{sv}" access="read"/>

    <!-- FencingState: How well the nodes are covered by fencing: `protected`, `protected-weak`,
         `protected-by-quorum` (since 0.4: some nodes cannot be fenced, but no group needs fencing),
         `partly-protected` or `not-protected`. `protected-weak` means that some nodes have only a watchdog
         that stops working if the kernel hangs or the virtual machine is paused. -->
    <property name="FencingState" type="s" access="read"/>

    <!-- Problems: The outages and the obstacles to a failover that this node knows of. The worst come first, and
         consequences follow their cause. Each has `id` (s), `kind` (s), `severity` (s: warning, error, critical),
         `object` (o), `name` (s), `node` (s: a name, or empty), `since` (t), `summary` (s), `details` (s),
         `nodes` (as, since 0.5: the names of all nodes that have the problem; if there are several, `node` is empty),
         `caused-by` (s: an ID, or empty), `remedies` (aa{sv}: `action`, `object`, `node`, `description` and `command`;
         the action `clear-failures` also has `all-nodes` (b), which says that it is not limited to `node`,
         `resolve-checkpoint` has the arguments `path` and `version`, and `control` has the verb as `control`;
         since 0.6, `properties` may have `settings` (as: words NAME=VALUE, in which a value in capitals is a placeholder),
         `add-directory` passes its `path` to Group.Replicate, and a volume has the actions `grow-volume`, `replace-copy` and `use-copy`)
         and `acknowledged` (b). An acknowledged problem also has `acknowledged-reason` (s), `acknowledged-by` (s) and
         `acknowledged-until` (t). The list has at most 500 causes and 500 consequences. It follows a change within
         0.1 s, plus 0.2 s for every 1,000 groups and resources. -->
    <property name="Problems" type="aa{sv}" access="read"/>

    <!-- LastDrill: The running or most recent drill; empty if there was none. It has `id` (s), `kind` (s: drill,
         fence-drill or update), `state` (s: running, cancelling, done, failed or cancelled), `started` (t),
         `finished` (t: 0 until it ends), `user` (s), `message` (s: the first failure) and `steps` (aa{sv}).

         A step has `action` (s), `state` (s: pending, running, done, failed or skipped), `message` (s), `node`
         and `group` (o: `/` for none), and `node-name` and `group-name` (s). A drill's actions are move, check
         and return. A fence drill's are drain, fence or watchdog, rejoin, resume, health, return and check.

         A step that moved one group has `outage-ms` (u): the time from the order to stop the group until it
         served again. The outage of a step that has failed belongs to the return. Clients may need longer to
         reconnect. It is missing if the coordinator changed meanwhile. A live migration has `live` (b) instead.

         In the result of the call that plans or starts it, `warnings` (as) names data that is lost. Since 0.5. -->
    <property name="LastDrill" type="a{sv}" access="read"/>

    <!-- LastUpdate: The running or most recent update, in the format of LastDrill. The actions for each node are
         download (only with apt), ready, drain, check, command, reboot, rejoin, resume, health, return and check.
         The last two steps have no node. In its plan and while it runs, `notes` (as) warns of broken fencing.
         When it has ended, `notes` names the packages that apt has kept back
         and the groups that have not returned, if there are any. -->
    <property name="LastUpdate" type="a{sv}" access="read"/>

    <!-- UnprotectedNodes: The nodes that neither a fence device nor a watchdog can fence. -->
    <property name="UnprotectedNodes" type="ao" access="read"/>

    <!-- DetectionTimeMs: The time needed to detect the loss of a node, in milliseconds. -->
    <property name="DetectionTimeMs" type="u" access="read"/>

    <!-- LeaseMs: The lease duration in milliseconds. 0 if there is only one voter, which needs no lease. -->
    <property name="LeaseMs" type="u" access="read"/>

    <!-- TakeoverWaitMs: The time from the last contact with a node until its groups fail over, in
         milliseconds, if its watchdog has to stop them because no fence device does. This is the maximum over
         all nodes, or 0 if no node has an accepted watchdog. -->
    <property name="TakeoverWaitMs" type="u" access="read"/>

    <!-- Description: The administrator's description of the cluster. -->
    <property name="Description" type="s" access="read"/>

    <!-- PrivateProperties: Arbitrary properties that programs store with the cluster. A secret property that
         is set reads as the boolean `true`. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: The revision that last changed the cluster. The option `expect-revision` is compared with
         it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Find:
      @kind: `node`, `group`, `resource`, `resource-type`, `network`, `network-interface`, `fence-device` or `alert`
      @name: the name or ID of the object
      @object: the object path

      Looks up an object by name, then by ID. Fails with NotFound if it does not exist.
    -->
    <method name="Find">
      <arg name="kind" type="s" direction="in"/>
      <arg name="name" type="s" direction="in"/>
      <arg name="object" type="o" direction="out"/>
    </method>

    <!--
      GetObjects:
      @objects: the reply of GetManagedObjects, serialized as one little-endian GVariant of type
        `a{oa{sa{sv}}}`

      A faster alternative to GetManagedObjects for programs that display large clusters. One byte array is
      many times faster to send and parse than the same data as D-Bus values. Other programs should call
      GetManagedObjects. Fails with Unsupported if the objects take more than 31 MiB.
    -->
    <method name="GetObjects">
      <arg name="objects" type="ay" direction="out"/>
    </method>

    <!--
      GetCompressedObjects:
      @objects: the bytes of GetObjects, compressed in the zlib format

      Lists a cluster that is too large for GetObjects, which is faster otherwise. Since 0.5.
    -->
    <method name="GetCompressedObjects">
      <arg name="objects" type="ay" direction="out"/>
    </method>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, without `/`, and unique among objects of this kind
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Renames the cluster. Its object path does not change.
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

      Changes common properties of the cluster atomically. Fails with InvalidArgument if a name is unknown, a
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

      Resets properties of the cluster to their defaults. A private property without a default is removed.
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

      Changes private properties of the cluster atomically.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CreateGroup:
      @name: the name, unique among groups
      @properties: common properties that differ from the defaults
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Creates an empty group. `object` in the result is its path.
    -->
    <method name="CreateGroup">
      <arg name="name" type="s" direction="in"/>
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CreateApplication:
      @name: the group name, unique among groups
      @properties: common properties of the group that differ from the defaults
      @resources: for each resource: its name, unique among resources; its type name; its dependencies on
        earlier resources in this list, in the syntax of SetDependencyExpression; the common properties that
        differ from the defaults; its private properties
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Creates a group with up to 1000 resources and their dependencies atomically, in one revision. The
      resources are offline. `object` in the result is the path of the group.

      Since 0.2, @properties may have the entry `Dependents`, an `a(ssa{sv}a(sssa{sv}a{sv}))` of up to 16 further
      groups that are created in the same revision and depend on this one. Each has its name, the kind of
      dependency in the words of DependsOn, its common properties and its resources. Unless its dependency is
      optional, such a group starts as soon as this one is online.

      Since 0.5, the common properties of a resource may have `PossibleOwners` (as), with the names of nodes.
      For a `replicated-volume`, the cluster completes them and its `Source`, and checks both nodes first. The plan is then
      like that of Adopt. With the option `start` (b), which only such an application may have, the call also brings the
      group online. It returns when the data has been copied, or fails after it has undone its changes.
    -->
    <method name="CreateApplication">
      <arg name="name" type="s" direction="in"/>
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="resources" type="a(sssa{sv}a{sv})" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ListCandidates:
      @options: `node` (o): the node to look at instead of this one
      @candidates: for each: `unit` (s), `description` (s), `members` (as: the units that belong to it) and `listeners`
        (aa{sv}: `protocol` (s: tcp, udp or unix), `address` (s) and `port` (u))

      Lists the running systemd units of a node that Adopt could take over: those that listen on a socket, and those in
      /etc/systemd. Since 0.5.
    -->
    <method name="ListCandidates">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="candidates" type="aa{sv}" direction="out"/>
    </method>

    <!--
      Adopt:
      @units: 1 to 16 systemd units that run on the node
      @options: the common options (see org.cluster.Cluster); `node` (o): where the units run, if not on this node;
        `group` (s): the name of the new group; `addresses` (as): virtual IP addresses, each with an optional /PREFIX;
        `data` (as): the mount points of shared disks, and "none" if each node keeps its own copy of all other data, or
        "local" (since 0.6) if the group stays on the node with that data;
        `check` (s): the health check of the first unit, or "none"; `clone` (b); `harmless-copies` (b);
        `copy-configuration` (b); `with` (o): a group to follow; `primary` (b): follow the primary of that group;
        `size` (s; by default, the service chooses it) and `second-node` (s: its name) for the volume that "replicated" in `data` creates. Paths in `data`
        are then further directories for that volume, and the units restart once
      @job: always `/`
      @result: `plan` (a{sv}); after an adoption also `revision` (t) and `object` (o), the group

      Inspects the units, creates a group for them and brings it online without restarting them. It returns when the
      group is online, or fails after it has undone its changes, so allow several minutes. A repeated call is refused,
      whatever its `request-id` is, unless the first was interrupted. The caller must be allowed to configure and to operate.

      The plan has `steps` (a(sossu)), `warnings` (as), `lacks` (aa{sv}: `node`, `message` and `command`) and `refusals`
      (aa{sv}: `message`, and the `option` that it is about, or "units"). Unless the units themselves are refused, it
      also has `group` (s), `node` (s), `may-be-harmless` (b: `harmless-copies` would enable a failover) and `units`
      (aa{sv}: `unit`, `description`, `resource` and `check` (s); `packages`, `configuration`, `users` and `data` (as);
      `cron-jobs` and `local-cron-jobs` (as, since 0.6, only if cron is installed): descriptions of the jobs that will follow the unit, and of similar ones that will not;
      `listeners` as in ListCandidates).

      With the option `plan`, a refusal is no error, so a wizard can repeat the call until none is left. Otherwise the
      first refusal is the error InvalidState. Since 0.5; needs protocol level 7.
    -->
    <method name="Adopt">
      <arg name="units" type="as" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      AdoptGuests:
      @options: the common options (see org.cluster.Cluster)
      @job: always `/`
      @result: `plan` (a{sv}) as for Adopt, with one step for each guest; `revision` (t)

      Like Adopt, for all libvirt guests of all nodes that are not in the cluster yet. Each gets a group with its name,
      on its node, which is online if the guest runs. Since 0.5.
    -->
    <method name="AdoptGuests">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CreateResourceType:
      @name: the type name that the module uses
      @display_name: the name to show to users
      @module: the file name of the module in the resource type directory
      @properties: common properties that differ from the defaults
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Registers a resource type. `object` in the result is its path.
    -->
    <method name="CreateResourceType">
      <arg name="name" type="s" direction="in"/>
      <arg name="display_name" type="s" direction="in"/>
      <arg name="module" type="s" direction="in"/>
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CreateAlert:
      @name: the name of the alert
      @properties: properties of org.cluster.Alert, including one of `Program`, `Webhook` and `Mail`
      @options: the common options (see org.cluster.Cluster)
      @job: always `/`
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Creates an alert. `object` in the result is its path.
    -->
    <method name="CreateAlert">
      <arg name="name" type="s" direction="in"/>
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CreateFenceDevice:
      @name: the name of the device
      @agent: the name of a fence agent that is installed on the local node
      @properties: common properties that differ from the defaults, and optionally `PrivateProperties`
        (a{sv}): the agent's parameters, including all required ones. The parameters can also be set later
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Creates a fence device. `object` in the result is its path.
    -->
    <method name="CreateFenceDevice">
      <arg name="name" type="s" direction="in"/>
      <arg name="agent" type="s" direction="in"/>
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ListFenceAgents:
      @options: no method-specific options
      @agents: the agent names, sorted

      Lists the fence agents that are installed on the local node and can be used for a fence device.
    -->
    <method name="ListFenceAgents">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="agents" type="as" direction="out"/>
    </method>

    <!--
      DescribeFenceAgent:
      @agent: the name of a fence agent on the local node
      @options: no method-specific options
      @description: `name` (s), `description` (s), `actions` (as), `properties` (aa{sv}); if the agent cannot
        fence a node, `unusable` (s) gives the reason

      Returns the agent's metadata, in English. `properties` describes the private properties of its devices,
      in the format of the Properties property of org.cluster.ResourceType but without bounds.

      An entry may also have `obsoletes` (s), a former name that is still accepted, and the flag `supplied`,
      which means that the cluster supplies the value for each node from Plugs unless you set it. Any value
      may be set as a string, which is how the agent receives it.
    -->
    <method name="DescribeFenceAgent">
      <arg name="agent" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="description" type="a{sv}" direction="out"/>
    </method>

    <!--
      AddNode:
      @name: name of the new node
      @properties: `Addresses` (as, required): the node's numeric addresses, one per network, in the same
        order as on the other nodes; `CanHost` (b); `Votes` (u); `Clock` (x): the machine's time in
        microseconds UTC, refused if it is too far from the local time; `ProtocolLevel` (u) and `Version` (s):
        the values from the machine's org.cluster.Setup, refused if they are too old for this cluster
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t); `object` (o): the node; `token` (s): the secret join token for Setup.Join;
        `warnings` (as): possible obstacles to joining, such as a firewall; `plan` (a{sv}) if requested

      Adds a machine to the node list. The machine must be reachable. It becomes a member when Setup.Join is
      called on it. Calling AddNode again for a node that has not joined yet returns a new token.
    -->
    <method name="AddNode">
      <arg name="name" type="s" direction="in"/>
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Plan:
      @calls: the calls in order, each with the object, `Interface.Method` or `Method`, and the arguments
        without the options
      @options: no method-specific options
      @plan: the plan, as described below

      Returns what a list of changes would do, without making them. The option `plan` does the same for a
      single call.

      `steps` (a(sossu)) lists the steps in order. Each has the action (online, offline, promote, demote,
      migrate or configure), the
      object, its name, the node name and the expected duration in milliseconds. For configure, the name
      describes the change and the node name is empty. Independent steps overlap.

      `duration-ms` (u) is the expected total. `interruption-ms` (a{su}) is the downtime of each group;
      4294967295 means until the group is brought online again. `unmeasured` (as) names the groups with a step
      that has never been timed. Their downtime and the total are then only lower bounds. Since 0.2.

      `moves` (aa{sv}) lists the groups that change owner, with `object` (o), `name` (s) and the node names
      `from` (s) and `to` (s), which are empty for no owner. The plan also has `warnings` (as) and `revision`
      (t). Since 0.5 it may have `notes` (as): changes on the nodes that need no action, and `losses` (as):
      those of its warnings that name data which is lost. The result of the call repeats them as `warnings`.

      For methods that only change the database, such as Import, Undo and those of org.cluster.Database,
      `changes` (aa{sv}) has `action` (s: set or delete), `key` (s) and, unless the value is secret, `before`
      and `after`.
    -->
    <method name="Plan">
      <arg name="calls" type="a(osav)" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="plan" type="a{sv}" direction="out"/>
    </method>

    <!--
      Apply:
      @calls: the calls in order, each with the object, the method and the arguments without the options
      @options: the common options, and `revisions` (a{ot}): `expect-revision` for each object
      @job: always `/`
      @result: `revision` (t), and `plan` (a{sv}) if requested

      Changes the settings of objects of one kind in one transaction. If a call is refused, nothing changes.
      The methods are SetProperties, SetPrivateProperties, ResetProperties, SetPreferredOwners,
      AddPossibleOwner, RemovePossibleOwner, and once each SetDependencyExpression and Rename. The caller
      needs `org.cluster.configure` and the permissions of these methods. Since 0.3.
    -->
    <method name="Apply">
      <arg name="calls" type="a(osav)" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Explain:
      @options: `decision` (t): the event ID of a recorded decision to explain instead of the current state;
        `exclusions` (b, since 0.3): return only `exclusions` (a(oo)), each pair of a group and an available node that
        cannot take it, for example because of a placement rule, anti-affinity or a same-node dependency
      @explanation: `summary` (as), at most three sentences that start with the cause; `details` (as), further
        sentences; `text` (s), both joined; `advice` (as), hints with commands; `state` (s), `since` (t), `rule` (s),
        `inputs` (a{sv}), and `steps` (aa{sv}), the steps that led to the state. A recorded decision and a 0.1
        service give no `summary` or `details`. The sentences are in English, and libcluster translates them
        into the language of its caller

      Explains the current state of the cluster, or a recorded decision.
    -->
    <method name="Explain">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="explanation" type="a{sv}" direction="out"/>
    </method>

    <!--
      Validate:
      @options: `object` (o): only this object; `passed` (b, since 0.2): without `object`, also list each check
        that found no warning or error, with the severity `passed`
      @findings: for each finding: `object` (o), `severity` (s: info, warning, error), `what` (s), `advice`
        (s)

      Checks the configuration for problems that would affect recovery from the next failure. Changes nothing.
    -->
    <method name="Validate">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="findings" type="aa{sv}" direction="out"/>
    </method>

    <!--
      Backup:
      @directory: absolute path of a directory on the local node; empty for the default backup directory
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Writes a backup of the cluster database. `path` in the result is the backup file.
    -->
    <method name="Backup">
      <arg name="directory" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ListBackups:
      @directory: absolute path of a directory on the local node; empty for the default backup directory
      @options: no method-specific options
      @backups: for each backup: `path` (s), `time` (t: when it was created) and `revision` (t: the last
        revision in it)

      Lists the backups in a directory that Restore can use, newest first.
    -->
    <method name="ListBackups">
      <arg name="directory" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="backups" type="aa{sv}" direction="out"/>
    </method>

    <!--
      Restore:
      @path: absolute path of a backup on the local node
      @options: the common options (see org.cluster.Cluster), and `skip-invalid` (b): skip invalid values
        instead of refusing the backup
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Restores a backup as a new revision. Requires `confirm`. Nodes are matched by name, and keep their names
      and addresses.
    -->
    <method name="Restore">
      <arg name="path" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Export:
      @options: `object` (o): only this object and its children; `format` (u): 1, the default, or 2 or 3, which
        use names and plain values; `proposed` (s): a text for Import, to export the configuration as it
        would be after importing it (not with `object`); `merge` (b): as for Import, with `proposed`;
        `redacted` (b): hide what a viewer may not see, whoever calls (since 0.6)
      @text: the configuration, without secrets

      Returns the configuration as human-readable text that Import accepts. Without org.cluster.configure, it has
      `(secret)` for environment variables, and for parameters that are not known to be harmless.
    -->
    <method name="Export">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="text" type="s" direction="out"/>
    </method>

    <!--
      Import:
      @text: a configuration in format 1, 2 or 3 (since 0.5)
      @options: the common options (see org.cluster.Cluster), and `merge` (b): keep everything that the text
        does not mention
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Changes the configuration to match the text, in one transaction. The result also has `changed` (b),
      which is false if it already matched, and may have `warnings` (as). Nodes are matched by name. Each
      change is validated and authorized as if it were made by the object's own method. Errors include the
      line number.
    -->
    <method name="Import">
      <arg name="text" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Events:
      @filter: `since` (t), `until` (t), `after` and `before` (t: event IDs), `limit` (u), `object` (o),
        `objects` (ao: up to 100 objects in addition to `object`; since 0.2), `severity` (s: the minimum),
        `kind` (s)
      @events: for each event: `id` (t, increasing), `time` (t), `severity` (s: info, notice, warning, error,
        critical), `kind` (s), `object` (o), `name` (s: the object's name at that time) and `message` (s).
        Decisions also have `rule` (s) and `inputs` (a{sv}). If a group changes owner, `inputs` has the new
        owner's name as `node` (s)

      Lists recorded events, oldest first. If more than `limit` events match, returns the first ones after
      `after`, or the most recent ones if `after` is not given.
    -->
    <method name="Events">
      <arg name="filter" type="a{sv}" direction="in"/>
      <arg name="events" type="aa{sv}" direction="out"/>
    </method>

    <!--
      GetProblems:
      @problems: as in the property `Problems`
      @counts: `node`, `group` and `resource` (a{su}): the number of objects in each state. An offline group whose
        desired state is online counts as `down`

      Lists all problems as of this moment. It works without quorum.
    -->
    <method name="GetProblems">
      <arg name="problems" type="aa{sv}" direction="out"/>
      <arg name="counts" type="a{sv}" direction="out"/>
    </method>

    <!--
      AcknowledgeProblem:
      @id: the `id` of a current problem
      @options: the common options (see org.cluster.Cluster), of which `reason` is required, and `until` (t): the
        end of the acknowledgement, by default in 24 hours
      @job: always `/`
      @result: `revision` (t), `plan` (a{sv}) if requested

      Marks a problem and its consequences as known. The acknowledgement ends early if the problem is resolved, and
      does not apply while the problem has a higher severity.
    -->
    <method name="AcknowledgeProblem">
      <arg name="id" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      UnacknowledgeProblem:
      @id: the `id` of a current problem
      @options: the common options (see org.cluster.Cluster)
      @job: always `/`
      @result: `revision` (t), `plan` (a{sv}) if requested

      Ends the acknowledgement of a problem.
    -->
    <method name="UnacknowledgeProblem">
      <arg name="id" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      GetOutages:
      @filter: `since` (t: omits outages that ended earlier), `object` (o: a group), `limit` (u: 1,000 by default, at
        most 10,000), `periods` (b: also list the times in which a group was online, with the kind `online`),
        `gaps` (b: also list unknown times of 5 s or more, with the kind `unknown`), `until` (t: omits outages that
        started later; @availability then covers the time from `since`, or 30 days, up to `until`) and
        `availability` (b: false leaves @availability empty, which saves work in a large cluster)
      @outages: for each outage, newest first: `group` (o), `name` (s), `kind` (s: `planned` or `unplanned`), `start` (t),
        `duration` (t, microseconds), `node` (s: the name of the node that served the group before), `cause` (s: a
        keyword) and `cause-text` (s). An outage that has ended also has `end` (t), `ended-by` (s: a keyword) and
        `ended-text` (s)
      @availability: for each group: `group` (o), `name` (s), the microseconds of the last 30 days that were `online`,
        `planned`, `unplanned` and `unknown` (t), `count` (u: unplanned outages), and `availability` (d: online time
        divided by online and unplanned time; absent if both are 0)

      Lists the times in which groups did not serve, from the record of the local node.
    -->
    <method name="GetOutages">
      <arg name="filter" type="a{sv}" direction="in"/>
      <arg name="outages" type="aa{sv}" direction="out"/>
      <arg name="availability" type="aa{sv}" direction="out"/>
    </method>

    <!--
      GetStatistics:
      @counters: one entry for each object and activity that has occurred: `object` (o), `activity` (s: `failover`
        of a group, `failure` or `restart` of a resource, `fencing` or `fencing-failure` of a node), `count` (t),
        `completed` (t: how many have been timed) and `duration` (t: their total in microseconds)

      Counts what has happened in the whole cluster since the service on the local node started.
    -->
    <method name="GetStatistics">
      <arg name="counters" type="aa{sv}" direction="out"/>
    </method>

    <!--
      History:
      @filter: `since` (t), `until` (t), `after` and `before` (t, revisions), `limit` (u), `object` (o)
      @revisions: for each revision: `revision` (t), `time` (t), `author` (s), `host` (s), `reason` (s),
        `summary` (s: one line) and `changes` (aa{sv}: `key`, `before` and `after`; for a secret, only `key`
        and `secret` (b))

      Lists the revisions of the configuration, newest first.
    -->
    <method name="History">
      <arg name="filter" type="a{sv}" direction="in"/>
      <arg name="revisions" type="aa{sv}" direction="out"/>
    </method>

    <!--
      StateAt:
      @time: microseconds UTC
      @options: `object` (o): only this object
      @objects: the objects, in the format of GetManagedObjects

      Returns the state of the cluster at a past time. Fails with Resync if the log no longer goes back that
      far.
    -->
    <method name="StateAt">
      <arg name="time" type="t" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="objects" type="a{oa{sa{sv}}}" direction="out"/>
    </method>

    <!--
      Undo:
      @revision: the revision to undo
      @options: the common options, and `earlier` (at): earlier revisions to undo in the same transaction, oldest
        first. Since 0.4.
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Reverts one configuration change, as a new revision. Fails with Conflict if a later change depends on
      it. Fails with InvalidState if the only obstacle is that the change created an object that is now
      running; take that object offline first.

      Since 0.4, the result and the plan have `summary` (s), the line that the undo gets in the history. The plan
      also has `confirmation` (s), which says what a client should ask its user for: `name` (the name of the
      cluster), `yes`, `ask` (ask a person, but let a script continue) or `none`.
    -->
    <method name="Undo">
      <arg name="revision" type="t" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetAttribute:
      @node: the name of a node, or empty for a cluster-wide value
      @name: the attribute
      @value: one line of text; an empty value deletes the attribute
      @options: the common options; `lifetime` (s): `permanent` (default), `reboot` or `private`; `delay-ms`
        (u): placement keeps the old value for this long; `state` (b): an agent writes the value, so it is not
        part of the configuration; `linearizable` (b): see ListAttributes; `expected` (s, since 0.4): the call
        fails with Conflict unless the attribute has this value, or is not set if this is empty; `unless-node` (s,
        since 0.5): it fails with Conflict if that node has the attribute, so two nodes cannot mark each other
      @job: always `/`
      @result: `revision` (t), `changed` (b) if it is false, `plan` (a{sv}) if requested

      Sets a node attribute. Repeating the current value writes nothing.
    -->
    <method name="SetAttribute">
      <arg name="node" type="s" direction="in"/>
      <arg name="name" type="s" direction="in"/>
      <arg name="value" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      DeleteAttribute:
      @node: the name of a node, or empty for a cluster-wide value
      @name: the attribute
      @options: those of SetAttribute. With `lifetime`, only a value of that lifetime is deleted
      @job: always `/`
      @result: `revision` (t), `changed` (b) if it is false, `plan` (a{sv}) if requested

      Deletes a node attribute. With the option `state`, a configured value stays, and an attribute that is not
      set is not an error. Otherwise the error is NotFound.
    -->
    <method name="DeleteAttribute">
      <arg name="node" type="s" direction="in"/>
      <arg name="name" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ListAttributes:
      @options: `node` (s): only this node, or only the cluster if it is empty; `name` (s): only this attribute;
        `linearizable` (b): fail without quorum, instead of using this node's copy
      @attributes: for each: `node` (s), `name` (s), `value` (s), `lifetime` (s), `configured` (b), and
        `effective` (s), the value that placement uses

      Lists node attributes. With quorum, the list includes every write that has completed on any node.
    -->
    <method name="ListAttributes">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="attributes" type="aa{sv}" direction="out"/>
    </method>

    <!--
      RaiseProtocolLevel:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Raises the protocol level to the highest one that a node supports. Call it after all nodes have been
      upgraded. The error Incompatible lists the nodes that do not support the level, and NodeDown lists those
      that could not be asked. The level cannot be lowered again, and an older cluster service no longer
      starts. The option `plan` is not supported.
    -->
    <method name="RaiseProtocolLevel">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      AddNetwork:
      @addresses: `NODE=ADDRESS` for every node; one item may hold several of them, separated by commas
      @options: the common options (see org.cluster.Cluster)
      @job: always `/`
      @result: `revision` (t), `plan` (a{sv}) if requested

      Adds a network between the nodes, which must all be up. Corosync starts to use it a few seconds later.
      No resource is stopped.
    -->
    <method name="AddNetwork">
      <arg name="addresses" type="as" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetAddresses:
      @addresses: `NODE=ADDRESS` for every node; with several networks, `NODE=ADDRESS,ADDRESS`
      @options: the common options (see org.cluster.Cluster)
      @job: always `/`
      @result: empty

      Tells this node the new addresses of all nodes, and restarts its Corosync. The call needs no quorum, and
      must be repeated on every node. The addresses enter the cluster database when the nodes have quorum again.
      It is refused if it would separate nodes that are in contact. Requires `confirm`. The option `plan` is not
      supported. Since 0.5.
    -->
    <method name="SetAddresses">
      <arg name="addresses" type="as" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      RotateKey:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Replaces the key for messages between the nodes. All nodes store the new key before any node uses it.
      The call is refused unless every node is up, because a node with the old key could not rejoin. Earlier
      join tokens become invalid. The option `plan` is not supported.
    -->
    <method name="RotateKey">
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

      Turns maintenance mode on or off for all groups (see org.cluster.Group). In maintenance mode, lost nodes
      are not fenced automatically.
    -->
    <method name="SetMaintenance">
      <arg name="on" type="b" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Rebalance:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `changed` (b) if false, `plan` (a{sv}) if requested

      Evens out the load of the nodes with few live migrations. It restarts nothing. Canceling the job ends the
      moves that have not finished.
    -->
    <method name="Rebalance">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Drill:
      @groups: online groups, or clones with primaries
      @options: the common options (see org.cluster.Cluster), and `cold` (b): boot guests on each standby instead of
        migrating them there
      @job: always `/`
      @result: `revision` (t), and `sequence` (a{sv}) in the format of Cluster.LastDrill. With the option `plan`,
        nothing starts, and `sequence` has the steps that would run

      Starts a drill: moves each group, or its primary, to every node that could take it, checks it there, and
      brings it back. LastDrill shows the progress. Only one drill or update runs at a time.
    -->
    <method name="Drill">
      <arg name="groups" type="ao" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Update:
      @options: the common options (see org.cluster.Cluster), and `command` (s): a shell command, by default
        an upgrade with apt; `reboot` (s): needed (the default), always or never; `command-timeout-ms` (u);
        `reboot-timeout-ms` (u); `allow-downtime` (b): as for Node.CheckReadiness
      @job: always `/`
      @result: `revision` (t), and `sequence` (a{sv}) in the format of Cluster.LastDrill. With the option `plan`,
        nothing starts, and `sequence` has the steps that would run

      Starts an update: drains one node at a time, runs the command there as root, reboots the node and resumes
      it. LastUpdate shows the progress. Requires authorization for every call.
    -->
    <method name="Update">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CancelSequence:
      @options: the common options (see org.cluster.Cluster)
      @job: always `/`
      @result: `revision` (t)

      Cancels the running drill or update. It is `cancelling` until it has reached a safe state. A running
      update command is not interrupted.
    -->
    <method name="CancelSequence">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Shutdown:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Takes every group offline and stops the cluster service on every node. Requires `confirm`. If the
      cluster is in maintenance mode and FencingPolicy is not `none`, the resources keep running.
    -->
    <method name="Shutdown">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CheckAccess:
      @actions: names of polkit actions: org.cluster.view, .operate, .configure, .database, .administer,
        .force
      @granted: for each action, whether the caller is authorized without a prompt

      Returns the caller's permissions. Never prompts for a password.
    -->
    <method name="CheckAccess">
      <arg name="actions" type="as" direction="in"/>
      <arg name="granted" type="a{sb}" direction="out"/>
    </method>

    <!--
      Event:
      @event: the event, in the format of Events

      Emitted for each new event. Events contain no secrets.
    -->
    <signal name="Event">
      <arg name="event" type="a{sv}"/>
    </signal>
  </interface>
</node>
