<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Quorum:
    @short_description: votes, quorum and the witness

    Implemented by the same object as org.cluster.Cluster. Nodes and the witness have votes.
  -->
  <interface name="org.cluster.Quorum">

    <!-- Quorate: Whether the local node is in a partition that has quorum. -->
    <property name="Quorate" type="b" access="read"/>

    <!-- Votes: The number of votes present. -->
    <property name="Votes" type="u" access="read"/>

    <!-- ExpectedVotes: The total number of configured votes. -->
    <property name="ExpectedVotes" type="u" access="read"/>

    <!-- NeededVotes: The number of votes needed for quorum. -->
    <property name="NeededVotes" type="u" access="read"/>

    <!-- Members: The nodes that are present. -->
    <property name="Members" type="ao" access="read"/>

    <!-- Witness: The witness. `kind` (s) is `none`, `disk` or `server`. `state` (s) is `none`, `voting`, `spare` (not
         needed, because the nodes have an odd number of votes), `waiting` (not yet reached by every node that
         is up), `away` (unavailable to this node) or `ahead` (this node lacks a change that the witness has
         recorded, and waits for the node that has it). A disk also has `path` (s), a server `host` (s), and an
         unavailable witness `problem` (s). -->
    <property name="Witness" type="a{sv}" access="read"/>

    <!-- SurvivesNext: Whether the cluster keeps or regains quorum without intervention if any one voting node
         fails. Failover also needs fencing. -->
    <property name="SurvivesNext" type="b" access="read"/>

    <!-- NetworkProblem: Problems with Corosync on this node, one per line; empty if it is healthy. The text
         is translated and not meant for parsing. -->
    <property name="NetworkProblem" type="s" access="read"/>

    <!--
      SetWitness:
      @kind: `server` (since 0.3), `disk` or `none`
      @properties: for a disk, `Path` (s): a disk, a partition of at least 512 KiB, or a file, which every
        node can reach at this path. A missing file is created. A device or file that contains data is refused.
        For a server, `Host` (s): HOST or HOST:PORT, and `Token` (s): the output of `cluster-witness-server enroll`
        on that machine. A plan needs no token
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Sets the witness, an additional voter that lets one of two nodes continue alone. It stores only the
      replication progress of the nodes. Nothing is changed unless every node that is up can reach it. Fails
      with WouldLoseQuorum if the nodes that are up need the current witness.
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
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Sets the number of votes of a node, both in the database and in Corosync. Additional votes take effect
      once the node is present and up to date. The plan and an event warn if a single node would have a
      majority.

      Fails with WouldLoseQuorum if the nodes that are up would lose quorum. More than one vote fails with
      Unsupported if Corosync has a quorum
      device other than the witness.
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
      @nodes: the nodes that continue, including every node that is present; all other nodes must be stopped
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Forces quorum in a minority partition. Changes that only the other nodes have are lost. Requires
      `confirm`, and authorization for every call.
    -->
    <method name="ForceQuorum">
      <arg name="nodes" type="ao" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      WhatIfDown:
      @nodes: the nodes to treat as failed
      @answer: `quorate` (b), `groups` (a{oo}: each group that would run, and its node), `text` (s)

      Predicts what would happen if these nodes failed. Changes nothing.
    -->
    <method name="WhatIfDown">
      <arg name="nodes" type="ao" direction="in"/>
      <arg name="answer" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
