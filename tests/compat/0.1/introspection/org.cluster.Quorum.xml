<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Quorum:
    @short_description: who counts

    On the same object as org.cluster.Cluster. Votes belong to nodes and to the witness.
  -->
  <interface name="org.cluster.Quorum">

    <!-- Quorate: Whether this node is part of a majority. -->
    <property name="Quorate" type="b" access="read"/>

    <!-- Votes: Votes present. -->
    <property name="Votes" type="u" access="read"/>

    <!-- ExpectedVotes: Votes of all that are configured. -->
    <property name="ExpectedVotes" type="u" access="read"/>

    <!-- NeededVotes: Votes needed for a majority. -->
    <property name="NeededVotes" type="u" access="read"/>

    <!-- Members: The nodes present. -->
    <property name="Members" type="ao" access="read"/>

    <!--
      Witness: `kind` (s): `none` or `disk`; `state` (s): `none`; `voting`; `spare`: the nodes have an odd number of votes, which
        needs none; `waiting`: not every node that is up has reached it yet; `away`: this node does not reach it; `ahead`:
        this node lacks something that the witness vouched for, and waits for the node that has it; of a disk `path` (s)
        and, when it cannot be reached, `problem` (s).
    -->
    <property name="Witness" type="a{sv}" access="read"/>

    <!-- SurvivesNext: Whether the cluster goes on by itself whichever one node that votes fails next. -->
    <property name="SurvivesNext" type="b" access="read"/>

    <!--
      SetWitness:
      @kind: `disk`, or `none`
      @properties: of a disk `Path` (s): a disk, a partition of at least 512 KiB or a file, which every node reaches under
        that name. A file that is not there is made; whatever has something on it is refused
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Chooses the witness: one more voter, which keeps nothing but how far the others are, so that one of two nodes can
      go on alone. Every node that is up must find it, or nothing is changed. Refused as WouldLoseQuorum when the nodes
      that are up need the present one.
    -->
    <method name="SetWitness">
      <arg name="kind" type="s" direction="in"/>
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      SetVotes:
      @node: the node
      @votes: 0 to 9
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Sets how often a node counts for a majority, in the database and in Corosync alike. It gets more votes when it is
      there and has all data. The plan and an event warn when one node alone would be a majority.
      WouldLoseQuorum: those that are up would have no majority then. For more than one vote, Incompatible: the cluster's
      ProtocolLevel is below 2; Unsupported: Corosync has a quorum device other than the witness.
    -->
    <method name="SetVotes">
      <arg name="node" type="o" direction="in"/>
      <arg name="votes" type="u" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ForceQuorum:
      @nodes: the nodes that shall go on; the others must be stopped
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Lets a minority go on on the word of the operator. Needs `confirm`; asks for authorization
      each time. Whoever is there must be named. What only the others have is lost.
    -->
    <method name="ForceQuorum">
      <arg name="nodes" type="ao" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      WhatIfDown:
      @nodes: the nodes that would fail
      @answer: `quorate` (b), `groups` (a{oo}: each group that would run, and where), `text` (s)

      Tells what would happen if these nodes failed. Changes nothing.
    -->
    <method name="WhatIfDown">
      <arg name="nodes" type="ao" direction="in"/>
      <arg name="answer" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
