<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Setup:
    @short_description: makes a cluster of machines

    The one object /org/cluster/Setup, of this machine only. It is alone while the machine belongs
    to no cluster.
  -->
  <interface name="org.cluster.Setup">

    <!-- State: `none`: belongs to no cluster, `configured`: belongs to one that does not run here,
         `running`. -->
    <property name="State" type="s" access="read"/>
    <!-- Version: Of the service on this machine. -->
    <property name="Version" type="s" access="read"/>
    <!-- ProtocolLevel: The highest level of the protocol between the nodes that this machine's service
         understands: it cannot join a cluster that was raised to a higher one. -->
    <property name="ProtocolLevel" type="u" access="read"/>

    <!--
      Check:
      @what: `name` (s), `host` (s), `addresses` (as), `replace` (b): what one is about to give Create
        or Join; `peers` (as): addresses of another machine, in the order of `addresses`, that must
        answer; `clock` (x): its time, microseconds UTC
      @findings: of each: `severity` (s: info, warning, error), `topic` (s: network, key, version, clock,
        name, configuration), `what` (s), `advice` (s)

      Examines whether this machine is fit: its addresses, the version of Corosync, its clock, whether
      the host's name can be found, and whether it belongs to a cluster already. Of a node it examines
      the addresses and the key. Without `addresses` it tells what there is to choose from, too, as
      findings of severity info: one with `node` (s), the machine's name, and `time` (x); and for
      each address one with `address` (s), `subnet` (s) and `interface` (s). Changes nothing.
    -->
    <method name="Check">
      <arg name="what" type="a{sv}" direction="in"/>
      <arg name="findings" type="aa{sv}" direction="out"/>
    </method>

    <!--
      Create:
      @name: name of the new cluster
      @properties: `addresses` (as, needed): numeric addresses of this machine, one of each network
        that the nodes are to reach each other by; `node` (s): name of the node, otherwise the
        machine's; `replace` (b): put aside what is there of an earlier cluster
      @options: options of every changing method (see org.cluster.Cluster); there is no `plan`
      @job: `/`: it is done
      @result: empty

      Makes a cluster of this machine alone. When it is checked and done, the service starts anew, as
      the cluster's.
    -->
    <method name="Create">
      <arg name="name" type="s" direction="in"/>
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Join:
      @host: name or address of a node of the cluster, or empty
      @properties: `token` (s, needed): what Cluster.AddNode gave there; `replace` (b): put aside what is
        there of an earlier cluster
      @options: options of every changing method (see org.cluster.Cluster); there is no `plan`
      @job: `/`: it is done
      @result: empty

      Joins this machine to a cluster. When it is checked and met another node, the service starts
      anew, as the cluster's. What did not work is undone. Refused, before anything is changed, when
      the cluster speaks a level of the protocol that this machine's version does not understand.
    -->
    <method name="Join">
      <arg name="host" type="s" direction="in"/>
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Remove:
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Forgets the cluster here; the cluster database is put aside. Needs `confirm`. Refused while the
      machine has groups that are not offline, and while the other nodes still count on it: evict it
      there first.
    -->
    <method name="Remove">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
