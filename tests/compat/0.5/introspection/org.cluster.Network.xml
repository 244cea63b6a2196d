<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Network:
    @short_description: a network between nodes

    Objects at /org/cluster/network/ID. There is one network per Corosync link, and every node on the link has
    an address in it. A network exists as long as a node has such an address. Addresses are assigned by
    `cluster node add` and `cluster network add`.
  -->
  <interface name="org.cluster.Network">

    <!-- Id: The Corosync link number, starting at 0. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: The name of the network. The default is `network-` followed by the Id. -->
    <property name="Name" type="s" access="read"/>

    <!-- Address: The subnet with its prefix length. Empty until a node has reported it. -->
    <property name="Address" type="s" access="read"/>

    <!-- Role: `internal` for cluster traffic only, or `both` for client traffic too. Cluster.Validate warns
         about client addresses in an internal network. -->
    <property name="Role" type="s" access="read"/>

    <!-- Metric: 0 to 254. The working network with the lowest metric is used. Ties go to the network that
         comes first in the nodes' address lists. -->
    <property name="Metric" type="u" access="read"/>

    <!-- State: `up` if all nodes that are present reach each other on this network, `partitioned` if only
         some do, `down` if none does, or `unavailable` if no node is present to report. -->
    <property name="State" type="s" access="read"/>

    <!-- Interfaces: The network interfaces in this network. -->
    <property name="Interfaces" type="ao" access="read"/>

    <!-- Description: The administrator's description of the network. -->
    <property name="Description" type="s" access="read"/>

    <!-- PrivateProperties: Arbitrary properties that programs store with the network. A secret property that
         is set reads as the boolean `true`. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: The revision that last changed the network. The option `expect-revision` is compared with
         it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Remove:
      @options: the common options (see org.cluster.Cluster)
      @job: always `/`
      @result: `revision` (t), `plan` (a{sv}) if requested

      Removes the network, which must not be the first. All nodes must be up and reach each other on a network
      with a lower Id. Each later network takes the Id before its own, and keeps its settings. No resource is stopped.
    -->
    <method name="Remove">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, without `/`, and unique among objects of this kind
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Renames the network. Its object path does not change.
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

      Changes common properties of the network atomically. Fails with InvalidArgument if a name is unknown, a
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

      Resets properties of the network to their defaults. A private property without a default is removed.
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

      Changes private properties of the network atomically.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Control:
      @verb: the command; `check` and `choices` are read-only
      @input: the arguments of the command
      @options: `node` (o): the node that runs the command, by default the owner; `timeout-ms` (u)
      @output: the reply to the command

      Networks have no control commands. Every command fails with Unsupported.
    -->
    <method name="Control">
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
