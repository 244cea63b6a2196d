<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<schemalist>
  <enum id="org.cluster.Administrator.ColorScheme">
    <value nick="system" value="0"/>
    <value nick="light" value="1"/>
    <value nick="dark" value="2"/>
  </enum>
  <enum id="org.cluster.Administrator.Times">
    <value nick="relative" value="0"/>
    <value nick="local" value="1"/>
    <value nick="utc" value="2"/>
  </enum>
  <schema id="org.cluster.Administrator" path="/org/cluster/Administrator/" gettext-domain="cluster-server">
    <key name="window-width" type="i">
      <default>1240</default>
      <summary>Width of a new window</summary>
    </key>
    <key name="window-height" type="i">
      <default>700</default>
      <summary>Height of a new window</summary>
    </key>
    <key name="is-maximized" type="b">
      <default>false</default>
      <summary>Whether a new window is maximized</summary>
    </key>
    <key name="show-inspector" type="b">
      <default>false</default>
      <summary>Whether the inspector is shown when the window is wide enough</summary>
    </key>
    <key name="hidden-columns" type="as">
      <default>[]</default>
      <summary>Columns that are hidden in lists</summary>
    </key>
    <key name="connections" type="as">
      <default>['local']</default>
      <summary>Connections that were open in the last session</summary>
    </key>
    <key name="last-connection" type="s">
      <default>''</default>
      <summary>The connection that was shown last</summary>
    </key>
    <key name="known-clusters" type="a{sv}">
      <default>{}</default>
      <summary>The name and the node addresses of each cluster that was opened by a host name</summary>
    </key>
    <key name="reopen-connections" type="b">
      <default>true</default>
      <summary>Whether to reopen the last connections at startup</summary>
    </key>
    <key name="color-scheme" enum="org.cluster.Administrator.ColorScheme">
      <default>'system'</default>
      <summary>Color scheme</summary>
    </key>
    <key name="times" enum="org.cluster.Administrator.Times">
      <default>'relative'</default>
      <summary>Time format</summary>
    </key>
    <key name="show-commands" type="b">
      <default>true</default>
      <summary>Whether to show the equivalent terminal command for each action</summary>
    </key>
    <key name="confirm-all" type="b">
      <default>false</default>
      <summary>Whether to confirm all actions, including those that interrupt nothing</summary>
    </key>
    <key name="notify-failures" type="b">
      <default>true</default>
      <summary>Whether to send notifications about failures</summary>
    </key>
    <key name="notify-operations" type="b">
      <default>true</default>
      <summary>Whether to send a notification when a long operation finishes in the background</summary>
    </key>
    <key name="muted-clusters" type="as">
      <default>[]</default>
      <summary>Clusters whose notifications are muted</summary>
    </key>
  </schema>
</schemalist>
