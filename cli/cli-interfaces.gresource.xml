<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<gresources>
  <gresource prefix="/org/cluster/interfaces">
    <file compressed="true">org.cluster.Alert.xml</file>
    <file compressed="true">org.cluster.Cluster.xml</file>
    <file compressed="true">org.cluster.Database.xml</file>
    <file compressed="true">org.cluster.FenceDevice.xml</file>
    <file compressed="true">org.cluster.Group.xml</file>
    <file compressed="true">org.cluster.Job.xml</file>
    <file compressed="true">org.cluster.Network.xml</file>
    <file compressed="true">org.cluster.NetworkInterface.xml</file>
    <file compressed="true">org.cluster.Node.xml</file>
    <file compressed="true">org.cluster.Quorum.xml</file>
    <file compressed="true">org.cluster.Resource.xml</file>
    <file compressed="true">org.cluster.ResourceType.xml</file>
    <file compressed="true">org.cluster.Setup.xml</file>
  </gresource>
</gresources>
