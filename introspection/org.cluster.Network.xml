<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Network:
    @short_description: a network between nodes

    /org/cluster/network/ID. One network a link of Corosync: every node that takes part has an
    address in it. It is there as long as a node has one; cluster node add gives them.
  -->
  <interface name="org.cluster.Network">

    <!-- Id: Number of the link, from 0, as Corosync counts them. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: Its name; until it is given another one, `network-` and its Id. -->
    <property name="Name" type="s" access="read"/>

    <!-- Address: The subnet, with its prefix length; empty while no node has said it. -->
    <property name="Address" type="s" access="read"/>

    <!-- Role: `internal`: for the nodes alone, so that Cluster.Validate warns of addresses for clients
         in it; `both`: for clients, too. -->
    <property name="Role" type="s" access="read"/>

    <!-- Metric: 0 to 254: of the networks that work, the one with the lowest is used; of equal ones the
         first of the addresses that each node was given. -->
    <property name="Metric" type="u" access="read"/>

    <!-- State: `up`: all nodes that are there hear each other on it; `partitioned`: some do;
         `down`: none does; `unavailable`: no node is there that could say. -->
    <property name="State" type="s" access="read"/>

    <!-- Interfaces: Its interfaces. -->
    <property name="Interfaces" type="ao" access="read"/>

    <!-- Description: What the administrator wrote about the network. -->
    <property name="Description" type="s" access="read"/>

    <!-- PrivateProperties: Free properties that programs keep with the network. A secret one is
         shown as the boolean `true` when it is set. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: Index of the log entry that last changed the network; the option
         `expect-revision` compares with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, no `/`, unique in its kind
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Gives the network another name. Its path stays.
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

      Changes common properties of the network, all or none. An unknown name, a wrong type or a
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

      Gives properties of the network their default values back; a private one without a default is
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

      Changes private properties of the network, all or none.
    -->
    <method name="SetPrivateProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Control:
      @verb: what to do; `check` and `choices` change nothing
      @input: what the verb needs
      @options: `node` (o): where it is done, else the owner; `timeout-ms` (u)
      @output: what it answered

      Networks have no verbs so far: each is refused with Unsupported.
    -->
    <method name="Control">
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
