<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Cluster:
    @short_description: the whole cluster

    The one object /org/cluster/Cluster. Every node answers for the whole cluster.

    Every changing method of every interface ends in `options` and answers `job` and `result`. The
    options of all are: `reason` (s, kept in the log), `plan` (b: answer as Plan, change nothing),
    `expect-revision` (t: refuse with Conflict if the object changed meanwhile), `request-id` (s:
    done at most once), `timeout-ms` (u: then InDoubt), `confirm` (s: the name of the cluster, where
    it is asked for). Unknown options are refused with InvalidArgument, never ignored. Times are
    microseconds UTC, durations milliseconds.

    Every property is read-only on the bus; changes are methods.
  -->
  <interface name="org.cluster.Cluster">

    <!-- Name: Name of the cluster. -->
    <property name="Name" type="s" access="read"/>

    <!-- Id: Identity of the cluster, a UUID made when it was created. -->
    <property name="Id" type="s" access="read"/>

    <!-- Version: Version of the service that answers. -->
    <property name="Version" type="s" access="read"/>

    <!-- ProtocolLevel: Level of the protocol between the nodes that is in force. -->
    <property name="ProtocolLevel" type="u" access="read"/>

    <!-- LocalNode: The node that answers, or `/` while this machine belongs to no cluster. -->
    <property name="LocalNode" type="o" access="read"/>

    <!-- Coordinator: The node that orders the changes, or `/` when there is none. -->
    <property name="Coordinator" type="o" access="read"/>

    <!-- Epoch: Epoch of the coordinator; rises with every election. -->
    <property name="Epoch" type="t" access="read"/>

    <!-- Stale: Whether what this node shows may be behind the cluster. -->
    <property name="Stale" type="b" access="read"/>

    <!-- Settings: Common properties of the cluster with their values. SetProperties changes them.
         -->
    <property name="Settings" type="a{sv}" access="read"/>

    <!-- FencingState: How well a failed node is kept away from what it owned: `protected`;
         `protected-weak`: some nodes only by a watchdog that a hanging kernel or a paused virtual
         machine stops; `partly-protected` or `not-protected`. -->
    <property name="FencingState" type="s" access="read"/>

    <!-- UnprotectedNodes: The nodes that no fence device can cut off, and no watchdog
         either. -->
    <property name="UnprotectedNodes" type="ao" access="read"/>

    <!-- DetectionTimeMs: Time in milliseconds until the loss of a node is noticed. -->
    <property name="DetectionTimeMs" type="u" access="read"/>

    <!-- LeaseMs: Length of a lease in milliseconds; 0 with one voter, which needs none. -->
    <property name="LeaseMs" type="u" access="read"/>

    <!-- TakeoverWaitMs: Time in milliseconds from the last contact with a node until its groups
         start elsewhere when no fence device cuts it off and its watchdog has to end them; the
         longest of all nodes. 0: no node has a watchdog that counts. -->
    <property name="TakeoverWaitMs" type="u" access="read"/>

    <!-- Description: What the administrator wrote about the cluster. -->
    <property name="Description" type="s" access="read"/>

    <!-- PrivateProperties: Free properties that programs keep with the cluster. A secret one is
         shown as the boolean `true` when it is set. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: Index of the log entry that last changed the cluster; the option
         `expect-revision` compares with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Find:
      @kind: `node`, `group`, `resource`, `resource-type`, `network`, `network-interface` or
        `fence-device`
      @name: name or id of the object
      @object: its path

      Looks an object up by its name, else by its id. NotFound when there is none.
    -->
    <method name="Find">
      <arg name="kind" type="s" direction="in"/>
      <arg name="name" type="s" direction="in"/>
      <arg name="object" type="o" direction="out"/>
    </method>

    <!--
      GetObjects:
      @objects: what GetManagedObjects answers, as the bytes of one GVariant `a{oa{sa{sv}}}`, little-endian

      For programs that show large clusters: GVariant's bytes are given, passed on and taken in many times faster than as many values of D-Bus. All
      others call GetManagedObjects.
    -->
    <method name="GetObjects">
      <arg name="objects" type="ay" direction="out"/>
    </method>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, no `/`, unique in its kind
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Gives the cluster another name. Its path stays.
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

      Changes common properties of the cluster, all or none. An unknown name, a wrong type or a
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

      Gives properties of the cluster their default values back; a private one without a default is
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

      Changes private properties of the cluster, all or none.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CreateGroup:
      @name: its name, unique among groups
      @properties: common properties that differ from the defaults
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Makes an empty group. Its path is `object` in the result.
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
      @name: name of its group, unique among groups
      @properties: common properties of the group that differ from the defaults
      @resources: of each: its name, unique among resources; the name of its type; what it depends on,
        as SetDependencyExpression takes it, of resources that stand before it here; its common
        properties that differ from the defaults; what the type declares
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Makes a group with at most 1000 resources that depend on each other, all or nothing and in one
      revision. They are offline. `object` in the result is the path of the group.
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
      CreateResourceType:
      @name: its name, as modules know it
      @display_name: what people read
      @module: file name of the module in the directory of resource types
      @properties: common properties that differ from the defaults
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Makes a resource type known to the cluster. `object` in the result is its path.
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
      CreateFenceDevice:
      @name: its name
      @agent: name of the fence agent, which is installed on the node that answers
      @properties: common properties that differ from the defaults, and `PrivateProperties` (a{sv}): the
        parameters of the agent, with all required ones; without it they are set later
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Makes a fence device. `object` in the result is its path.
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
      @options: none of its own
      @agents: their names, sorted

      Lists the fence agents that are installed on the node that answers and that a device can have.
    -->
    <method name="ListFenceAgents">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="agents" type="as" direction="out"/>
    </method>

    <!--
      DescribeFenceAgent:
      @agent: name of a fence agent on the node that answers
      @options: none of its own
      @description: `name` (s), `description` (s), `actions` (as), `properties` (aa{sv}); if the agent
        cannot fence a node, `unusable` (s) gives the reason

      Tells what the agent says of itself, in English. `properties` are the private properties of its
      devices, in the shape of Properties of org.cluster.ResourceType, without bounds. One may also have
      `obsoletes` (s), a former name that is taken too, and the flag `supplied`: unless it is set, the
      cluster gives it for each node, from Plugs. Any value may be set as text, as the agent gets it.
    -->
    <method name="DescribeFenceAgent">
      <arg name="agent" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="description" type="a{sv}" direction="out"/>
    </method>

    <!--
      AddNode:
      @name: name of the new node
      @properties: `Addresses` (as, needed): its numeric addresses, one a network, in the order of the
        other nodes'; `CanHost` (b), `Votes` (u); `Clock` (x): the machine's time, microseconds UTC,
        refused when it is another one than here; `ProtocolLevel` (u) and `Version` (s): as its Setup
        says them, refused when it is too old for this cluster
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) the node, `token` (s): what Setup.Join of the machine needs,
        a secret; `warnings` (as): what may keep it from joining, as a firewall; `plan` (a{sv}) when it was asked for

      Takes a machine into the list of nodes. The machine must be reachable; it becomes a member by
      Setup.Join there. Called again for a node that has not come yet, it gives another token.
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
      @calls: calls in order: object, `Interface.Method` or `Method`, arguments without the options
      @options: none of its own
      @plan: `steps` (a(sossu), in order, of each: what is done (online, offline or configure), the
        object, its name or of configure what is changed, the name of the node (empty for
        configure), expected milliseconds), `duration-ms` (u, expected), `interruption-ms` (a{su} by
        group; 4294967295: until it is brought online again), `moves` (aa{sv}, of each group that
        gets another owner: `object` o, `name` s, and the node names `from` s and `to` s, empty for
        none), `warnings` (as), `revision` (t); of a
        method that only changes the database, as Import, Undo and those of org.cluster.Database,
        `changes` (aa{sv}: `action` s: set or delete, `key` s and, unless it is secret, `before` and
        `after`)

      Tells what a list of changes would do, and does nothing. Steps that do not depend on each
      other overlap. The option `plan` of a changing method gives the same for it alone.
    -->
    <method name="Plan">
      <arg name="calls" type="a(osav)" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="plan" type="a{sv}" direction="out"/>
    </method>

    <!--
      Explain:
      @options: `decision` (t): number of the event of a recorded decision, else the state as it is
        now
      @explanation: `text` (s), `state` (s), `since` (t), `rule` (s), `inputs` (a{sv}), `advice`
        (as) and, for every step that led there, `steps` (aa{sv})

      Tells why the cluster is in the state it is in, or why a recorded decision was made. Changes
      nothing.
    -->
    <method name="Explain">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="explanation" type="a{sv}" direction="out"/>
    </method>

    <!--
      Validate:
      @options: `object` (o): only this one
      @findings: of each: `object` (o), `severity` (s: info, warning, error), `what` (s), `advice`
        (s)

      Checks the configuration for what would hurt at the next failure. Changes nothing.
    -->
    <method name="Validate">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="findings" type="aa{sv}" direction="out"/>
    </method>

    <!--
      Backup:
      @directory: absolute path of a directory on the node that answers; empty for the usual place
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Writes a copy of the cluster database. `path` in the result is its file.
    -->
    <method name="Backup">
      <arg name="directory" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ListBackups:
      @directory: absolute path of a directory on the node that answers; empty for the usual place
      @options: none of its own
      @backups: of each: `path` (s), `time` (t, when it was made) and `revision` (t, the last one in it)

      Lists the backups that Restore could take there, newest first.
    -->
    <method name="ListBackups">
      <arg name="directory" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="backups" type="aa{sv}" direction="out"/>
    </method>

    <!--
      Restore:
      @path: absolute path of a backup on the node that answers
      @options: options of every changing method (see org.cluster.Cluster); its own: `skip-invalid`
        (b): leave out invalid values instead of refusing the backup
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Puts a backup in force, as a new revision. Needs `confirm`. Nodes are matched by name, and
      keep their names and addresses.
    -->
    <method name="Restore">
      <arg name="path" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Export:
      @options: `object` (o): only this one and what is below it; `format` (u): 1, the default, or 2, which
        uses names and plain values; `proposed` (s): a text for Import, to export the configuration as it
        would be after importing it (not with `object`); `merge` (b): as for Import, with `proposed`
      @text: the configuration; it holds no secrets

      Gives the configuration as text that people can read and Import takes.
    -->
    <method name="Export">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="text" type="s" direction="out"/>
    </method>

    <!--
      Import:
      @text: a configuration in format 1 or 2
      @options: options of every changing method (see org.cluster.Cluster); its own: `merge` (b):
        leave alone what the text does not mention
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Makes the configuration equal to the text, in one transaction. The result also has `changed` (b), which
      is false if it already was, and may have `warnings` (as). Nodes are matched by name. Each
      change is validated and authorized as if it were made by the object's own method; an error
      names the line.
    -->
    <method name="Import">
      <arg name="text" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Events:
      @filter: `since` (t), `until` (t), `after` and `before` (t, numbers of events), `limit` (u),
        `object` (o), `severity` (s, at least), `kind` (s)
      @events: of each: `id` (t, rises), `time` (t), `severity` (s: info, notice, warning, error,
        critical), `kind` (s), `object` (o), `name` (s, its name then), `message` (s) and, of
        decisions, `rule` (s) and `inputs` (a{sv}); of a group that has another owner from then on,
        `inputs` says its name as `node` (s)

      Lists recorded events, oldest first. When there are more than `limit`, those that follow `after`
      or, without it, the last ones.
    -->
    <method name="Events">
      <arg name="filter" type="a{sv}" direction="in"/>
      <arg name="events" type="aa{sv}" direction="out"/>
    </method>

    <!--
      History:
      @filter: `since` (t), `until` (t), `after` and `before` (t, revisions), `limit` (u),
        `object` (o)
      @revisions: of each: `revision` (t), `time` (t), `author` (s), `host` (s), `reason` (s),
        `summary` (s, the change in a line), `changes` (aa{sv}: `key`, `before`, `after`;
        of a secret only `key` and `secret` (b))

      Lists the revisions of the configuration, newest first.
    -->
    <method name="History">
      <arg name="filter" type="a{sv}" direction="in"/>
      <arg name="revisions" type="aa{sv}" direction="out"/>
    </method>

    <!--
      StateAt:
      @time: microseconds UTC
      @options: `object` (o): only this one
      @objects: as GetManagedObjects would have answered

      Gives the cluster as it was. Resync when the log no longer reaches that far.
    -->
    <method name="StateAt">
      <arg name="time" type="t" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="objects" type="a{oa{sa{sv}}}" direction="out"/>
    </method>

    <!--
      Undo:
      @revision: the revision to undo
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Undoes one change of the configuration, as a new revision. Conflict when something later built
      on it; InvalidState, and nothing else is in the way, when it made what runs now: take that
      offline first.
    -->
    <method name="Undo">
      <arg name="revision" type="t" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      RaiseProtocolLevel:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Raises the protocol to the highest level that a node understands, once all were updated.
      Incompatible names the nodes that do not understand it, NodeDown those that nobody could ask. It
      cannot be lowered again: an older service does not start any more. This cannot be planned.
    -->
    <method name="RaiseProtocolLevel">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      RotateKey:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Gives the cluster a new key for the messages between its nodes: all write it, then all use it.
      Refused while a node is not up, since it would not find back; tokens that AddNode gave before are
      of no use any more. There is no `plan`.
    -->
    <method name="RotateKey">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Shutdown:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Takes every group offline and stops the service on every node. Needs `confirm`.
    -->
    <method name="Shutdown">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      CheckAccess:
      @actions: names of polkit actions: org.cluster.view, .operate, .configure, .database,
        .administer, .force
      @granted: of each whether the caller may now, without a question

      Tells what the caller may do. Never asks for a password.
    -->
    <method name="CheckAccess">
      <arg name="actions" type="as" direction="in"/>
      <arg name="granted" type="a{sb}" direction="out"/>
    </method>

    <!--
      Event:
      @event: as one of Events

      Something happened. Carries no secrets.
    -->
    <signal name="Event">
      <arg name="event" type="a{sv}"/>
    </signal>
  </interface>
</node>
