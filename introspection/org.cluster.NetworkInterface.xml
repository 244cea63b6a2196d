<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.NetworkInterface:
    @short_description: an address of a node in a network

    /org/cluster/network_interface/ID. What is live here is what its node says, who may have said it
    a second ago.
  -->
  <interface name="org.cluster.NetworkInterface">

    <!-- Id: That of its node, then that of its network. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: Its name; until it is given another one, that of its node, `:` and the Id of its
         network. -->
    <property name="Name" type="s" access="read"/>

    <!-- State: `up`: it hears all others that have not failed; `failed`: it has no link, or hears nobody
         while others hear each other; `unreachable`: it does not hear all, and nothing says whose
         fault it is; `unavailable`: its node is not there. -->
    <property name="State" type="s" access="read"/>

    <!-- Address: Its address, as the list of nodes has it. -->
    <property name="Address" type="s" access="read"/>

    <!-- LinkState: Whether the adapter has a link: `up`, `down` or `unknown`. -->
    <property name="LinkState" type="s" access="read"/>

    <!-- LatencyUs: Microseconds to the peers and back, the median; 0 unknown. -->
    <property name="LatencyUs" type="u" access="read"/>

    <!-- Peers: The interfaces that it hears. -->
    <property name="Peers" type="ao" access="read"/>

    <!-- Node: Its node. -->
    <property name="Node" type="o" access="read"/>

    <!-- Network: Its network. -->
    <property name="Network" type="o" access="read"/>

    <!-- Adapter: Name of the adapter that has the address, as `eth0`; empty: none has, or its node is
         not there. -->
    <property name="Adapter" type="s" access="read"/>

    <!-- Description: What the administrator wrote about the network interface. -->
    <property name="Description" type="s" access="read"/>

    <!-- PrivateProperties: Free properties that programs keep with the network interface. A secret
         one is shown as the boolean `true` when it is set. -->
    <property name="PrivateProperties" type="a{sv}" access="read"/>

    <!-- Revision: Index of the log entry that last changed the network interface; the option
         `expect-revision` compares with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name: 1 to 255 characters, not blank, no `/`, unique in its kind
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Gives the network interface another name. Its path stays.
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

      Changes common properties of the network interface, all or none. An unknown name, a wrong type
      or a value out of range is refused with InvalidArgument.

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

      Gives properties of the network interface their default values back; a private one without a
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

      Changes private properties of the network interface, all or none.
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

      Network interfaces have no verbs so far: each is refused with Unsupported.
    -->
    <method name="Control">
      <arg name="verb" type="s" direction="in"/>
      <arg name="input" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="output" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
