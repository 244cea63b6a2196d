<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Setup:
    @short_description: create, join or leave a cluster

    The singleton object /org/cluster/Setup, which acts on the local machine only. It is the only object while
    the machine does not belong to a cluster.
  -->
  <interface name="org.cluster.Setup">

    <!-- State: `none` (the machine does not belong to a cluster), `configured` (it belongs to a cluster that
         is not running here) or `running`. -->
    <property name="State" type="s" access="read"/>
    <!-- Version: The version of the cluster service on this machine. -->
    <property name="Version" type="s" access="read"/>
    <!-- ProtocolLevel: The highest protocol level that this machine supports. It cannot join a cluster with a
         higher level. -->
    <property name="ProtocolLevel" type="u" access="read"/>

    <!--
      Check:
      @what: `name` (s), `host` (s), `addresses` (as) and `replace` (b): the values to be passed to Create or
        Join; `peers` (as): addresses of another machine that must be reachable, in the order of `addresses`;
        `clock` (x): that machine's time in microseconds UTC
      @findings: for each finding: `severity` (s: info, warning, error), `topic` (s: network, key, version,
        clock, name, configuration), `what` (s), `advice` (s)

      Checks whether this machine can become a node: its addresses, the Corosync version, its clock, whether
      the host name resolves, and whether it already belongs to a cluster. On an existing node, checks the
      addresses and the key. Changes nothing.

      Without `addresses`, the result also lists the available choices as findings of severity info. One has
      `node` (s), the machine's name, and `time` (x). Each address has one with `address` (s), `subnet` (s)
      and `interface` (s).
    -->
    <method name="Check">
      <arg name="what" type="a{sv}" direction="in"/>
      <arg name="findings" type="aa{sv}" direction="out"/>
    </method>

    <!--
      Create:
      @name: name of the new cluster
      @properties: `addresses` (as, required): the numeric addresses of this machine, one per cluster network;
        `node` (s): the node name, by default the machine's name; `replace` (b): move the data of a previous
        cluster aside
      @options: the common options (see org.cluster.Cluster), except `plan`
      @job: always `/`
      @result: empty

      Creates a cluster with this machine as its only node. On success, the cluster service restarts in the
      new cluster.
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
      @properties: `token` (s, required): the join token from Cluster.AddNode; `replace` (b): move the data of
        a previous cluster aside
      @options: the common options (see org.cluster.Cluster), except `plan`
      @job: always `/`
      @result: empty

      Joins this machine to a cluster. After the checks pass and another node responds, the cluster service
      restarts as a member. A failed join is rolled back. If this machine does not support the cluster's
      protocol level, the call is refused before anything is changed.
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
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Removes the cluster configuration from this machine and moves the cluster database aside. Requires
      `confirm`. Refused while the machine has groups that are not offline, or while the other nodes still
      count it as a member. In that case, evict it from another node first.
    -->
    <method name="Remove">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
