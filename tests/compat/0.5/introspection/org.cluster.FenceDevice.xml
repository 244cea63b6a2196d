<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.FenceDevice:
    @short_description: a device that fences nodes

    Objects at /org/cluster/fence_device/ID.
  -->
  <interface name="org.cluster.FenceDevice">

    <!-- Id: The ID of the fence device, which never changes. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: The name of the fence device. -->
    <property name="Name" type="s" access="read"/>

    <!-- Agent: Name of the fence agent. -->
    <property name="Agent" type="s" access="read"/>

    <!-- Nodes: The nodes that the device can fence: those that list it in FenceLevels. -->
    <property name="Nodes" type="ao" access="read"/>

    <!-- DelayMs: The delay before fencing, in milliseconds. It decides which node wins when two nodes try to
         fence each other. -->
    <property name="DelayMs" type="u" access="read"/>

    <!-- Action: `reboot` to power the node on again after it is off, or `off` to leave it off. -->
    <property name="Action" type="s" access="read"/>

    <!-- Plugs: Maps node names to the names that the device uses for them. A node without an entry is
         addressed by its node name. A new key that matches no node is refused unless every node has an
         entry. -->
    <property name="Plugs" type="a{ss}" access="read"/>

    <!-- State: `unknown`, `ready` or `failed`. -->
    <property name="State" type="s" access="read"/>

    <!-- LastTest: The last test: `time` (t), `ok` (b), `message` (s) and `node` (s: the node that queried the
         device). `unfenced` (as) has the ids of the nodes that the device has failed to fence, and has not fenced since.
         Empty before the first test. The service checks every device that is in a fence level after
         each change of the fencing configuration, and every ten minutes. -->
    <property name="LastTest" type="a{sv}" access="read"/>

    <!-- FenceTimeMs: How long the device took to power off a node, without its configured delays, in
         milliseconds. 0 if that has not been measured. Two nodes derive their fence delay from it. Since 0.4. -->
    <property name="FenceTimeMs" type="u" access="read"/>

    <!-- Description: The administrator's description of the fence device. -->
    <property name="Description" type="s" access="read"/>

    <!-- SecretProperties: Names of the private properties, and of entries in them, whose values are hidden.
         They read as `(secret)`. Writing that text back keeps the stored value. -->
    <property name="SecretProperties" type="as" access="read"/>

    <!-- PrivateProperties: The parameters of the fence agent. A secret parameter that is set reads as the
         boolean `true`. The value `secret:NAME` stands for the contents of /etc/cluster/secrets.d/NAME on the
         node that runs the agent. A parameter that was set as a boolean reads as the string `1` or `0`. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: The revision that last changed the fence device. The option `expect-revision` is compared
         with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, without `/`, and unique among objects of this kind
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Renames the fence device. Its object path does not change.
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

      Changes common properties of the fence device atomically. Fails with InvalidArgument if a name is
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

      Resets properties of the fence device to their defaults. A private property without a default is
      removed, unless the agent requires it.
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

      Changes private properties of the fence device atomically. A parameter that the agent does not support
      (see DescribeFenceAgent of org.cluster.Cluster) fails with InvalidArgument. Test and Node.SetFenceLevels
      fail with the same error while a required parameter is missing.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Test:
      @node: the node to query
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Queries the device for the power state of a node, without fencing it. If the call is made on that node, another node sends the query.
    -->
    <method name="Test">
      <arg name="node" type="o" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Delete:
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Deletes the fence device.
    -->
    <method name="Delete">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
