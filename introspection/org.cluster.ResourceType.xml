<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.ResourceType:
    @short_description: what a resource can be

    /org/cluster/resource_type/NAME. A module answers for it.
  -->
  <interface name="org.cluster.ResourceType">

    <!-- Name: Its name, as modules know it. -->
    <property name="Name" type="s" access="read"/>

    <!-- DisplayName: What people read. -->
    <property name="DisplayName" type="s" access="read"/>

    <!-- Module: File name of its module. -->
    <property name="Module" type="s" access="read"/>

    <!-- Version: Version that the module states. -->
    <property name="Version" type="s" access="read"/>

    <!-- Class: `storage`, `network` or `generic`; empty while no module offers it. -->
    <property name="Class" type="s" access="read"/>

    <!-- RunAs: The rights of its monitors, as `cluster` or `root`; empty while no module offers it.
         -->
    <property name="RunAs" type="s" access="read"/>

    <!-- Problem: Why the module that is there cannot be used; empty when it can, or when there is none. -->
    <property name="Problem" type="s" access="read"/>

    <!-- PossibleOwners: The nodes on which its module loads. -->
    <property name="PossibleOwners" type="ao" access="read"/>

    <!-- Resources: The resources of this type. -->
    <property name="Resources" type="ao" access="read"/>

    <!-- Properties: The declared private properties: `name` (s), `type` (s, a D-Bus signature),
         `default` (v), `minimum` (x), `maximum` (x), `choices` (as), `unit` (s), `flags` (as:
         required, secret, restart-needed), `description` (s). -->
    <property name="Properties" type="aa{sv}" access="read"/>

    <!-- AdminExtensions: Names of extensions of the Administrator. -->
    <property name="AdminExtensions" type="as" access="read"/>

    <!-- LooksAlivePollIntervalMs: Milliseconds between quick checks. -->
    <property name="LooksAlivePollIntervalMs" type="u" access="read"/>

    <!-- IsAlivePollIntervalMs: Milliseconds between thorough checks. -->
    <property name="IsAlivePollIntervalMs" type="u" access="read"/>

    <!-- PendingTimeoutMs: Milliseconds between two reports of progress. -->
    <property name="PendingTimeoutMs" type="u" access="read"/>

    <!-- DeadlockTimeoutMs: Milliseconds until a call that does not return ends the monitor. -->
    <property name="DeadlockTimeoutMs" type="u" access="read"/>

    <!-- Description: What the administrator wrote about the resource type. -->
    <property name="Description" type="s" access="read"/>

    <!-- PrivateProperties: Free properties that programs keep with the resource type. A secret one
         is shown as the boolean `true` when it is set. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: Index of the log entry that last changed the resource type; the option
         `expect-revision` compares with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      SetProperties:
      @properties: name and new value of each property to change
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Changes common properties of the resource type, all or none. An unknown name, a wrong type or
      a value out of range is refused with InvalidArgument.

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

      Gives properties of the resource type their default values back; a private one without a
      default is removed.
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

      Changes private properties of the resource type, all or none.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Delete:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Forgets the type; NotEmpty while resources have it.
    -->
    <method name="Delete">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Control:
      @verb: what to do; `check`, `choices` and `browse` change nothing. `browse` lists a folder of the
        node. All need the right to configure but `choices`, `describe`, and `check` without input
      @input: what the verb needs
      @options: `node` (o): where it is done, else the owner; `timeout-ms` (u)
      @output: what it answered

      Asks the resource type for something beyond the contract. An unknown verb is refused with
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
