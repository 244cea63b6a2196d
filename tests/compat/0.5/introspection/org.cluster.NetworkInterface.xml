<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.NetworkInterface:
    @short_description: a node's address in a network

    Objects at /org/cluster/network_interface/ID. The interface's node reports the status, which may be a
    second old.
  -->
  <interface name="org.cluster.NetworkInterface">

    <!-- Id: The node's ID followed by the network's ID. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: The name of the interface. The default is the node name, `:` and the network's Id. -->
    <property name="Name" type="s" access="read"/>

    <!-- State: `up` if the interface reaches all others that have not failed. `failed` if it has no link, or
         reaches no other interface while others reach each other. `unreachable` if it does not reach all
         others and the fault cannot be located. `unavailable` if its node is not present. -->
    <property name="State" type="s" access="read"/>

    <!-- Address: The address, as configured in the node list. -->
    <property name="Address" type="s" access="read"/>

    <!-- LinkState: Whether the adapter has a link: `up`, `down` or `unknown`. -->
    <property name="LinkState" type="s" access="read"/>

    <!-- LatencyUs: The median round-trip time to the peers in microseconds, or 0 if unknown. -->
    <property name="LatencyUs" type="u" access="read"/>

    <!-- Peers: The interfaces that this interface reaches. -->
    <property name="Peers" type="ao" access="read"/>

    <!-- Node: The node that has the interface. -->
    <property name="Node" type="o" access="read"/>

    <!-- Network: The network that the interface belongs to. -->
    <property name="Network" type="o" access="read"/>

    <!-- Adapter: The name of the adapter that has the address, such as `eth0`. Empty if no adapter has it or
         the node is not present. -->
    <property name="Adapter" type="s" access="read"/>

    <!-- Description: The administrator's description of the network interface. -->
    <property name="Description" type="s" access="read"/>

    <!-- PrivateProperties: Arbitrary properties that programs store with the network interface. A secret
         property that is set reads as the boolean `true`. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: The revision that last changed the network interface. The option `expect-revision` is
         compared with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, without `/`, and unique among objects of this kind
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Renames the network interface. Its object path does not change.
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

      Changes common properties of the network interface atomically. Fails with InvalidArgument if a name is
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

      Resets properties of the network interface to their defaults. A private property without a default is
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

      Changes private properties of the network interface atomically.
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

      Network interfaces have no control commands. Every command fails with Unsupported.
    -->
    <method name="Control">
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
