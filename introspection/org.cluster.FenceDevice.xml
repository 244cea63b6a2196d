<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.FenceDevice:
    @short_description: a device that cuts nodes off

    /org/cluster/fence_device/ID.
  -->
  <interface name="org.cluster.FenceDevice">

    <!-- Id: Its id, stable for life. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: Its name. -->
    <property name="Name" type="s" access="read"/>

    <!-- Agent: Name of the fence agent. -->
    <property name="Agent" type="s" access="read"/>

    <!-- Nodes: The nodes that it can fence: those whose FenceLevels name it. -->
    <property name="Nodes" type="ao" access="read"/>

    <!-- DelayMs: Milliseconds to wait before it acts, so that of two nodes one wins. -->
    <property name="DelayMs" type="u" access="read"/>

    <!-- Action: `reboot`: a node is switched on again once it was off; `off`: it stays off. -->
    <property name="Action" type="s" access="read"/>

    <!-- Plugs: What the device calls each node, by the node's name; without one, as the cluster
         does. A new key that matches no node is refused unless every node has an entry. -->
    <property name="Plugs" type="a{ss}" access="read"/>

    <!-- State: `unknown`, `ready`, `failed`. -->
    <property name="State" type="s" access="read"/>

    <!-- LastTest: `time` (t), `ok` (b), `message` (s), `node` (s, which asked the device); empty
         before the first test. The service checks every device that is in a fence level after
         each change of the fencing configuration, and every ten minutes. -->
    <property name="LastTest" type="a{sv}" access="read"/>

    <!-- Description: What the administrator wrote about the fence device. -->
    <property name="Description" type="s" access="read"/>

    <!-- SecretProperties: Names of private properties, and of entries in them, whose values are
         never shown. They read as `(secret)`; writing that back keeps the stored value. -->
    <property name="SecretProperties" type="as" access="read"/>

    <!-- PrivateProperties: Parameters of the fence agent. A secret one is shown as the boolean
         `true` when it is set. The value `secret:NAME` stands for the content of the file
         /etc/cluster/secrets.d/NAME of the node that runs the agent. One that was set as a boolean is
         shown as the text `1` or `0`. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: Index of the log entry that last changed the fence device; the option
         `expect-revision` compares with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, no `/`, unique in its kind
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Gives the fence device another name. Its path stays.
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

      Changes common properties of the fence device, all or none. An unknown name, a wrong type or a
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

      Gives properties of the fence device their default values back; a private one without a
      default is removed, unless the agent requires it.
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

      Changes private properties of the fence device, all or none. What its agent does not understand
      (DescribeFenceAgent of org.cluster.Cluster) is refused with InvalidArgument. So are Test, and
      SetFenceLevels of a node, while a required one is missing.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Test:
      @node: the node whose power state is asked for
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Asks the device for the state of a node. Cuts nothing off.
    -->
    <method name="Test">
      <arg name="node" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Delete:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Deletes the fence device.
    -->
    <method name="Delete">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
