<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.ResourceType:
    @short_description: a kind of resource

    Objects at /org/cluster/resource_type/NAME. Each type is implemented by a module.
  -->
  <interface name="org.cluster.ResourceType">

    <!-- Name: The type name that the module uses. -->
    <property name="Name" type="s" access="read"/>

    <!-- DisplayName: The name to show to users. -->
    <property name="DisplayName" type="s" access="read"/>

    <!-- Module: The file name of the module. -->
    <property name="Module" type="s" access="read"/>

    <!-- Version: The version that the module reports. -->
    <property name="Version" type="s" access="read"/>

    <!-- Class: `storage`, `network` or `generic`. Empty if no module provides the type. -->
    <property name="Class" type="s" access="read"/>

    <!-- RunAs: The user that the type's resource monitors run as, such as `cluster` or `root`. Empty if no
         module provides the type. -->
    <property name="RunAs" type="s" access="read"/>

    <!-- Problem: The reason why the installed module cannot be used. Empty if it can be used or is not
         installed. -->
    <property name="Problem" type="s" access="read"/>

    <!-- PossibleOwners: The nodes on which the module loads. -->
    <property name="PossibleOwners" type="ao" access="read"/>

    <!-- Resources: The resources of this type. -->
    <property name="Resources" type="ao" access="read"/>

    <!-- Properties: The declared private properties: `name` (s), `type` (s, a D-Bus signature), `default`
         (v), `minimum` (x), `maximum` (x), `choices` (as), `unit` (s), `flags` (as: required, secret,
         restart-needed, settings), `description` (s). The keys of a dictionary with the flag settings
         ignore letter case and blanks. -->
    <property name="Properties" type="aa{sv}" access="read"/>

    <!-- Traits: The group `[Traits]` of the type's descriptor, which tells the service how to treat its
         resources. Since 0.4. -->
    <property name="Traits" type="a{ss}" access="read"/>

    <!-- AdminExtensions: The names of the Cluster Administrator extensions for this type. -->
    <property name="AdminExtensions" type="as" access="read"/>

    <!-- LooksAlivePollIntervalMs: The interval between quick health checks, in milliseconds. -->
    <property name="LooksAlivePollIntervalMs" type="u" access="read"/>

    <!-- IsAlivePollIntervalMs: The interval between thorough health checks, in milliseconds. -->
    <property name="IsAlivePollIntervalMs" type="u" access="read"/>

    <!-- PendingTimeoutMs: The maximum time between progress reports while a resource starts or stops, in
         milliseconds. -->
    <property name="PendingTimeoutMs" type="u" access="read"/>

    <!-- DeadlockTimeoutMs: The time after which a module call that has not returned terminates the resource
         monitor, in milliseconds. -->
    <property name="DeadlockTimeoutMs" type="u" access="read"/>

    <!-- Description: The administrator's description of the resource type. -->
    <property name="Description" type="s" access="read"/>

    <!-- PrivateProperties: Arbitrary properties that programs store with the resource type. A secret property
         that is set reads as the boolean `true`. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: The revision that last changed the resource type. The option `expect-revision` is compared
         with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      SetProperties:
      @properties: the names and new values
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Changes common properties of the resource type atomically. Fails with InvalidArgument if a name is
      unknown, a type is wrong or a value is out of range.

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

      Resets properties of the resource type to their defaults. A private property without a default is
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
      @properties: the names and new values
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Changes private properties of the resource type atomically.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Delete:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Unregisters the resource type. Fails with NotEmpty if resources of this type exist.
    -->
    <method name="Delete">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Control:
      @verb: the command. `check`, `choices` and `browse` are read-only; `browse` lists a directory on the
        node. All commands require org.cluster.configure, except `choices`, `describe`, and `check` without
        input
      @input: the arguments of the command
      @options: `node` (o): the node that runs the command, by default the owner; `timeout-ms` (u)
      @output: the reply to the command

      Sends a custom control command to the resource type. An unknown command fails with Unsupported.
    -->
    <method name="Control">
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
