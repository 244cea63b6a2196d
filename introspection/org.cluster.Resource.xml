<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Resource:
    @short_description: something that the cluster starts, checks and stops

    Objects at /org/cluster/resource/ID. A resource belongs to a group, has a type, and is controlled by a
    resource monitor.
  -->
  <interface name="org.cluster.Resource">

    <!-- Id: The ID of the resource, which never changes. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: The name of the resource. -->
    <property name="Name" type="s" access="read"/>

    <!-- Type: The name of the resource type. -->
    <property name="Type" type="s" access="read"/>

    <!-- Group: The group that contains the resource. -->
    <property name="Group" type="o" access="read"/>

    <!-- State: `online`, `offline`, `online-pending`, `offline-pending`, `failed` or `unknown`. -->
    <property name="State" type="s" access="read"/>

    <!-- StateDetail: The module's last message about the state. While the resource is online, the additional
         status that the module publishes. -->
    <property name="StateDetail" type="s" access="read"/>

    <!-- Reason: One sentence that explains the current state. -->
    <property name="Reason" type="s" access="read"/>

    <!-- ReasonParts: The parts of Reason, as for a group. `cannot-stop` (b) is present and true while the resource
         has been terminated and is not known to be gone. -->
    <property name="ReasonParts" type="a{sv}" access="read"/>

    <!-- OwnerNode: The node that owns the resource's group, or `/`. -->
    <property name="OwnerNode" type="o" access="read"/>

    <!-- Dependencies: The resources that this resource depends on directly. -->
    <property name="Dependencies" type="ao" access="read"/>

    <!-- DependencyExpression: The dependencies as an expression of names, `&`, `|` and parentheses. Names are
         in double quotes where necessary. -->
    <property name="DependencyExpression" type="s" access="read"/>

    <!-- Dependents: The resources that depend directly on this resource. -->
    <property name="Dependents" type="ao" access="read"/>

    <!-- PossibleOwners: The nodes that may run the resource. Empty means all nodes that its type allows. -->
    <property name="PossibleOwners" type="ao" access="read"/>

    <!-- RestartAction: The response to a failure: `none`, `restart` (never move the group) or `failover`
         (restart, and fail over after RestartThreshold). -->
    <property name="RestartAction" type="s" access="read"/>

    <!-- RestartThreshold: The number of restarts within RestartPeriodMs before the group fails over. -->
    <property name="RestartThreshold" type="u" access="read"/>

    <!-- RestartPeriodMs: The period over which restarts are counted, in milliseconds. -->
    <property name="RestartPeriodMs" type="u" access="read"/>

    <!-- RestartDelayMs: The delay between a failure and the restart, in milliseconds. -->
    <property name="RestartDelayMs" type="u" access="read"/>

    <!-- RetryPeriodOnFailureMs: Longest wait, in milliseconds, between retries after restarts and failovers
         have failed. The wait doubles from 5 s; 4294967295: never retry. -->
    <property name="RetryPeriodOnFailureMs" type="u" access="read"/>

    <!-- OnStopFailure: What happens if the resource cannot be stopped: `block` (its group waits), `fence`
         (its node is fenced) or `cluster` (the cluster's setting of this name applies). -->
    <property name="OnStopFailure" type="s" access="read"/>

    <!-- ProbePort: A TCP port on which every node answers HTTP requests, or 0. The status is 200 where the resource
         serves under a lease, and is the primary if it is promotable. Elsewhere it is 503. -->
    <property name="ProbePort" type="u" access="read"/>

    <!-- OutsideCheck: The request that other nodes make through the resource's virtual IP addresses, as a URL without
         a host, such as `tcp://:3306`. If it is empty, the request follows from HealthCheck. With `gateway`, the nodes
         only check their gateways. `none` turns all of this off, and on an address also the move away from a failed
         network interface. -->
    <property name="OutsideCheck" type="s" access="read"/>

    <!-- ConfigurationPaths: The absolute paths of the files and directories that must be the same on all possible
         owners, or `unit:NAME` for a systemd unit's files. -->
    <property name="ConfigurationPaths" type="as" access="read"/>

    <!-- ConfigurationTest: A command that exits with 0 if the application accepts its configuration. It runs as root
         and without a shell, also on nodes where the resource is offline. -->
    <property name="ConfigurationTest" type="s" access="read"/>

    <!-- Packages: The packages that must have the same version on all possible owners. -->
    <property name="Packages" type="as" access="read"/>

    <!-- Users: The users, and with a leading `@` the groups, that must have the same ID on all possible owners. -->
    <property name="Users" type="as" access="read"/>

    <!-- AcceptedDifferences: The files, directories, packages and users that are meant to differ between nodes,
         such as `/etc/nginx/conf.d/node.conf` or `package:nginx`. -->
    <property name="AcceptedDifferences" type="as" access="read"/>

    <!-- AllowMigrate: Whether a planned move migrates the resource live, if its type can: `yes`, `no`, or `auto`
         for the type's default. -->
    <property name="AllowMigrate" type="s" access="read"/>

    <!-- FenceOnFailure: Whether the node is fenced when the resource fails while it is online. RestartAction
         applies to a failed start, and if the node cannot be fenced. -->
    <property name="FenceOnFailure" type="b" access="read"/>

    <!-- SafeWithoutFencing: Whether a copy on an isolated node is harmless: `no`, `auto` (as the type declares) or
         `yes` (for a type that declares nothing, unless it is a disk, a mount or a guest). A new resource gets `auto`
         if its type has a declaration. Since 0.4. -->
    <property name="SafeWithoutFencing" type="s" access="read"/>

    <!-- PendingTimeoutMs: The maximum time between progress reports while the resource starts or stops, in
         milliseconds. 0 uses the type's value. -->
    <property name="PendingTimeoutMs" type="u" access="read"/>

    <!-- DeadlockTimeoutMs: The time after which a module call that has not returned terminates the resource
         monitor, in milliseconds. 0 uses the type's value. -->
    <property name="DeadlockTimeoutMs" type="u" access="read"/>

    <!-- HealthCheck: The request that shows whether the resource serves clients: a URL such as `http://:80/` or
         `tcp://:445`, or a command. An empty host means the virtual IP address that the resource depends on, or
         else this node. From level 7, a running unit or
         container without a check gets one by itself, unless the value is `none`; see ChosenCheck. -->
    <property name="HealthCheck" type="s" access="read"/>

    <!-- HealthCheckIntervalMs: The interval between two runs of HealthCheck, in milliseconds. -->
    <property name="HealthCheckIntervalMs" type="u" access="read"/>

    <!-- HealthCheckTimeoutMs: The time after which an unanswered HealthCheck is a miss, in milliseconds. -->
    <property name="HealthCheckTimeoutMs" type="u" access="read"/>

    <!-- HealthCheckMisses: The number of misses in a row after which HealthCheck has failed. -->
    <property name="HealthCheckMisses" type="u" access="read"/>

    <!-- HealthCheckAction: What follows when HealthCheck fails: `recover`, `report` (only a problem), or `auto`,
         which reports until the check has passed once with its configuration, and recovers from then on. -->
    <property name="HealthCheckAction" type="s" access="read"/>

    <!-- LooksAlivePollIntervalMs: The interval between quick health checks, in milliseconds. 0 uses the
         type's value. -->
    <property name="LooksAlivePollIntervalMs" type="u" access="read"/>

    <!-- IsAlivePollIntervalMs: The interval between thorough health checks, in milliseconds. 0 uses the
         type's value. -->
    <property name="IsAlivePollIntervalMs" type="u" access="read"/>

    <!-- SeparateMonitor: Whether the resource has its own resource monitor process. -->
    <property name="SeparateMonitor" type="b" access="read"/>

    <!-- OnStrayCopy: What happens to a copy that the cluster did not start: `stop` (it is adopted if
         possible, otherwise stopped) or `ignore` (the resource is never probed). Since 0.2. -->
    <property name="OnStrayCopy" type="s" access="read"/>

    <!-- PrimaryOnly: In a clone with primaries, whether the resource runs only on a primary. It starts after the
         promotion and stops before the demotion. -->
    <property name="PrimaryOnly" type="b" access="read"/>

    <!-- Promotable: In a clone with primaries, whether the resource is promoted if its type has roles. -->
    <property name="Promotable" type="b" access="read"/>

    <!-- InstanceStates: In a clone, one entry for each node that the resource belongs on: `node` (o), `state` (s, as
         State), `role` (s, see org.cluster.Group) and `reason` (s, the Reason or else the StateDetail there). -->
    <property name="InstanceStates" type="aa{sv}" access="read"/>

    <!-- Health: One entry for each node on which the resource's module reports something: `node` (o), `degradations`
         (a(sss): key, message, and a control command that remedies it or an empty string) and `figures` (a{sv}). A
         figure that is absent is unknown. A node that is unreachable has no entry. Since 0.3.
         Since 0.4, the last result of a health check is in `check` (s: `passing`, `waiting`, `paused`, `unknown`,
         `missed`, `starting`, `suspect`, `failing` or `failed`), `check-message` (s) and `check-acts` (b: whether a
         failure starts a recovery). -->
    <property name="Health" type="aa{sv}" access="read"/>

    <!-- PersistentState: The desired state: `group` (follow the group), `online` or `offline`. -->
    <property name="PersistentState" type="s" access="read"/>

    <!-- Checkpoints: The files and directories that are copied to all possible owners. -->
    <property name="Checkpoints" type="as" access="read"/>

    <!-- CheckpointFallback: Whether checkpoints go back to their last good version after two failed starts. -->
    <property name="CheckpointFallback" type="b" access="read"/>

    <!-- ChosenCheck: The properties, such as HealthCheck, whose present values the cluster has chosen, with these
         values as text. They are state and not part of the configuration, and a value that is set replaces them. -->
    <property name="ChosenCheck" type="a{ss}" access="read"/>

    <!-- ReportedDemands: The capacity that the resource needs, as its type reports it. See ReportDemands. -->
    <property name="ReportedDemands" type="a{ss}" access="read"/>

    <!-- MonitorProcess: The process ID of the resource monitor on the owner, or 0 for none. -->
    <property name="MonitorProcess" type="u" access="read"/>

    <!-- Failures: Failure statistics: `count` (u) within RestartPeriodMs, and the time of the `last` one (t,
         0 for none). -->
    <property name="Failures" type="a{sv}" access="read"/>

    <!-- Maintenance: Whether the resource is in maintenance mode, in which failures are recorded but not
         acted on. -->
    <property name="Maintenance" type="b" access="read"/>

    <!-- MaintenanceUntil: The time when maintenance mode ends automatically, or 0 for never. -->
    <property name="MaintenanceUntil" type="t" access="read"/>

    <!-- Description: The administrator's description of the resource. -->
    <property name="Description" type="s" access="read"/>

    <!-- SecretProperties: Names of the private properties, and of entries in them, whose values are hidden.
         They read as `(secret)`. Writing that text back keeps the stored value. -->
    <property name="SecretProperties" type="as" access="read"/>

    <!-- PrivateProperties: The properties that the resource type declares. A secret property that is set
         reads as the boolean `true`. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: The revision that last changed the resource. The option `expect-revision` is compared with
         it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, without `/`, and unique among objects of this kind
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Renames the resource. Its object path does not change.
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

      Changes common properties of the resource atomically. Fails with InvalidArgument if a name is unknown, a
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

      Resets properties of the resource to their defaults. A private property without a default is removed.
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

      Changes private properties of the resource atomically.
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

      Brings the resource and its dependencies online.
    -->
    <method name="Online">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Offline:
      @options: the common options (see org.cluster.Cluster), and `until` (t): the time to bring the resource
        online again automatically
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Takes the resource and its dependents offline.
    -->
    <method name="Offline">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Restart:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Restarts the resource and its dependents. Refused if the resource could not be started again, for
      example on a paused node, or because a review has found an obstacle.
    -->
    <method name="Restart">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Reload:
      @options: the common options (see org.cluster.Cluster)
      @job: `/`, because the call returns when the work is done
      @result: `changed` (b), `message` (s) and `warnings` (as), or `plan` (a{sv}) if requested

      Runs ConfigurationTest on every node where the resource is online. If all tests pass, it sends the control verb
      `reload` to these nodes in turn, and stops at the first failure. A test may take 30 s and each reload 60 s, so
      call it with a long timeout. Fails with InvalidState if the resource is not online, with Unsupported if it cannot
      reload, and otherwise with ModuleFailed. Since 0.4.

      It first saves the called node's edits of checkpoints for all nodes. On a node that does not run the resource, it
      does so only for a caller who may configure the cluster. The plan then has `source` and `differences`, as for Sync.
    -->
    <method name="Reload">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      GetUsage:
      @options: as for Node.GetUsage, and `node` (o): the node to ask, by default the owner
      @usage: as for Node.GetUsage. `memory-used` is the resident memory of the process, and `uptime` its age

      Returns the measured usage of a resource that reports the figure `process-id`, such as a guest. A node on which
      the resource no longer runs returns only the samples that it has left. Since 0.4.
    -->
    <method name="GetUsage">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="usage" type="a{sv}" direction="out"/>
    </method>

    <!--
      Compare:
      @options: none yet
      @differences: each has `name` (s, as for AcceptedDifferences), `node` (o) and `message` (s). If the contents of
        a file differ, it also has `reference-text` (s) and `text` (s), or else `withheld` (s): `permission` or
        `contents`. Since 0.5, an unsaved or replaced edit of a checkpoint has `checkpoint` (s), and its reference is
        the cluster's version. `reference-label` (s) and `label` (s) then name the two sides. `reference-time` (t)
        and `time` (t), also since 0.5, say when each side was edited, if that is known. `missing` (b, since 0.6):
        the node lacks the file
      @result: `reference` (o): the node that the others were compared with; `nodes` (ao); `warnings` (as);
        `incomplete` (b, since 0.5): some files could not be read; `compared` (a{ss}, since 0.6): what the reference
        has, as `file:`, `mention:`, `size:`, `data:`, `package:`, `user:`, `needed-user:` or `group:` and a name. Only
        `data:` has a value, which is `doubtful` for a cache or a shared mount

      Compares the ConfigurationPaths, Packages and Users of the possible owners now. Only a caller who may configure
      the cluster gets texts, and secrets are removed from them. Since 0.4.
    -->
    <method name="Compare">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="differences" type="aa{sv}" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Sync:
      @options: the common options (see org.cluster.Cluster), and `from` (o): the source node, by default the owner
      @job: `/`, because the call returns when the work is done
      @result: `changed` (b), `message` (s) and `warnings` (as), or `plan` (a{sv}) if requested

      Makes the files below ConfigurationPaths on the other possible owners equal to those of the source. Each node
      keeps a copy of the files that it replaces or removes. Refused if ConfigurationTest fails on the source.
      Since 0.4.

      Since 0.5, it then tests and reloads the resource on the changed nodes where it is online, as Reload does. The
      plan has the name of the `source` (s), and `differences` (aa{sv}) as for Compare, whose reference is the new side.

      Since 0.6, it first creates the users and groups that a node lacks. The plan has the steps `create-user-group`,
      `create-user` and `add-member` for them. The call fails unless it has copied everything to the nodes that are up.

      With the options `checkpoint` (s), `version` (s) and `node` (o), it does the work of ResolveCheckpoint instead,
      which cannot return a plan.
    -->
    <method name="Sync">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Fail:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Simulates a failure of the resource to test recovery. It counts as a real failure.
    -->
    <method name="Fail">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Delete:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Deletes the resource. It must be offline and have no dependents.
    -->
    <method name="Delete">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      MoveToGroup:
      @group: the new group, which must have the same owner
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Moves the resource, and all resources that are linked to it by dependencies, to another group.
    -->
    <method name="MoveToGroup">
      <arg name="group" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      AddDependency:
      @provider: a resource in the same group
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Adds a dependency on another resource. If that would create a cycle, fails with DependencyCycle, which
      lists the cycle.
    -->
    <method name="AddDependency">
      <arg name="provider" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      RemoveDependency:
      @provider: a resource that this resource depends on
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Removes a direct dependency.
    -->
    <method name="RemoveDependency">
      <arg name="provider" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetDependencyExpression:
      @expression: names or IDs combined with `&`, `|`, `and`, `or` and parentheses, such as `a & (b | c)`;
        empty for no dependencies
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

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
      @reason: the reason, if it would not

      Checks whether a dependency can be added. Changes nothing.
    -->
    <method name="CanDependOn">
      <arg name="provider" type="o" direction="in"/>
      <arg name="possible" type="b" direction="out"/>
      <arg name="reason" type="s" direction="out"/>
    </method>

    <!--
      AddPossibleOwner:
      @node: the node
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Adds a node to the possible owners.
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
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Removes a node from the possible owners.
    -->
    <method name="RemovePossibleOwner">
      <arg name="node" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ReportDemands:
      @demands: amounts by name, as in Group.Demands; 0 removes one
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `changed` (b) if false, `plan` (a{sv}) if requested

      For resource modules and agents. Updates these entries of ReportedDemands, which is state and not part
      of the configuration.
    -->
    <method name="ReportDemands">
      <arg name="demands" type="a{ss}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      AddCheckpoint:
      @path: the path on the nodes of a file, or of a directory to include recursively
      @options: the common options (see org.cluster.Cluster), and since 0.5 `from` (o): the node whose files become the
        first version. It must run the resource. The default for a clone is the node that is called
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Adds a checkpoint. The files are saved in the cluster database when they change on a node that runs the
      resource, and are written on all other possible owners with their owners and permissions. The limit is
      16 MiB. Clients cannot read the saved contents. Fails with Exists if the path is already a
      checkpoint.
    -->
    <method name="AddCheckpoint">
      <arg name="path" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ResolveCheckpoint:
      @path: an entry of Checkpoints
      @version: `local` or `cluster`
      @options: `node` (o): the node whose files differ or were replaced, by default the one that is called. Since 0.5
        also `reason` (s) and `request-id` (s). For a plan, see Sync

      Ends the problems `checkpoint-unsaved` and `checkpoint-replaced`. `local` saves the node's changes for
      all nodes, including those in its newest kept copy, if they pass ConfigurationTest. `cluster` gives the
      node the cluster's version, and keeps a copy of its changes.
    -->
    <method name="ResolveCheckpoint">
      <arg name="path" type="s" direction="in"/>
      <arg name="version" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
    </method>

    <!--
      RemoveCheckpoint:
      @path: an entry of Checkpoints
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Removes a checkpoint. The file is not deleted.
    -->
    <method name="RemoveCheckpoint">
      <arg name="path" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ValidatePrivateProperties:
      @properties: as for SetPrivateProperties
      @problems: for each problem: `property` (s), `what` (s), `advice` (s); empty if the properties are valid

      Checks private properties without setting them.
    -->
    <method name="ValidatePrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="problems" type="aa{sv}" direction="out"/>
    </method>

    <!--
      SetMaintenance:
      @on: true to enter maintenance mode, false to leave it
      @options: the common options (see org.cluster.Cluster), and `until` (t): the time to leave maintenance
        mode automatically
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Turns maintenance mode on or off. In maintenance mode, the cluster ignores failures of the resource.
    -->
    <method name="SetMaintenance">
      <arg name="on" type="b" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ResetFailures:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Clears the failure count and the failed starts on all nodes.
      If recovery had given up, the cluster tries to start the resource again.
    -->
    <method name="ResetFailures">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Probe:
      @options: the common options (see org.cluster.Cluster)
      @job: ends when all nodes have answered and stray copies are dealt with; the `message` of its `Result`
        lists what each node found
      @result: `revision` (t), `plan` (a{sv}) if requested

      Checks on every possible owner whether the resource runs outside the cluster's control. A single copy is
      adopted if the resource is down and should be online. Other copies are stopped, unless the resource is
      in maintenance, its group is on hold, or the cluster has never started it. The job fails if a probe
      fails, a node does not answer, or a copy cannot be stopped. Since 0.2.
    -->
    <method name="Probe">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ConfirmOffline:
      @options: the common options (see org.cluster.Cluster), and `node` (o, since 0.3)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Confirms that a resource that could not be stopped is no longer running, so that its group can move to
      another node. With `node`, it confirms instead that the resource is not running on that node, whose probe has
      failed or is missing. Requires `confirm`, and authorization for every call.
    -->
    <method name="ConfirmOffline">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ReadLog:
      @options: `node` (o: by default the owner, or the primary of a clone), `since` (t), `until` (t), `limit` (u: the
        number of lines, by default 1000), `cursor` (s: return the lines that follow an earlier reply, regardless of
        `since` and `until`), `failures` (b), `truncated` (b: ignored, so that @result can be passed back)
      @lines: the log lines, oldest first and without secrets; at most about 512 KiB. A line that was cut ends in `…`
      @result: `node` (o) and `cursor` (s); to follow the log, pass both to the next call. `truncated` (b): a limit has
        left out earlier lines

      Reads the output of the resource's module, processes and systemd units from the journal of a node.

      With `failures`, no journal is read. @result then has only `failures` (aa{sv}), the last failure on each node
      including those that are down: `node` (o), `time` (t), `message` (s) and `lines` (as). Since 0.3.
    -->
    <method name="ReadLog">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="lines" type="as" direction="out"/>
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

      Explains the current state of the resource, or a recorded decision.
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

      Sends a custom control command to the resource. An unknown command fails with Unsupported.
    -->
    <method name="Control">
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
