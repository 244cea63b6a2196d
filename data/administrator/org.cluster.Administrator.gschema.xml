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
      <summary>Whether a new window fills the screen</summary>
    </key>
    <key name="show-inspector" type="b">
      <default>true</default>
      <summary>Whether the inspector is shown where there is room for it</summary>
    </key>
    <key name="hidden-columns" type="as">
      <default>[]</default>
      <summary>The columns that lists leave out</summary>
    </key>
    <key name="connections" type="as">
      <default>['local']</default>
      <summary>The clusters that were open last</summary>
    </key>
    <key name="reopen-connections" type="b">
      <default>true</default>
      <summary>Whether to open these clusters again at the next start</summary>
    </key>
    <key name="color-scheme" enum="org.cluster.Administrator.ColorScheme">
      <default>'system'</default>
      <summary>Whether windows are light or dark</summary>
    </key>
    <key name="times" enum="org.cluster.Administrator.Times">
      <default>'relative'</default>
      <summary>How times are written</summary>
    </key>
    <key name="show-commands" type="b">
      <default>true</default>
      <summary>Whether to show the command that does the same in a terminal</summary>
    </key>
    <key name="confirm-all" type="b">
      <default>false</default>
      <summary>Whether to ask before everything, also before what stops nothing</summary>
    </key>
    <key name="notify-failures" type="b">
      <default>true</default>
      <summary>Whether to tell when something has failed</summary>
    </key>
    <key name="notify-operations" type="b">
      <default>true</default>
      <summary>Whether to tell when a long operation has ended that nobody watched</summary>
    </key>
    <key name="muted-clusters" type="as">
      <default>[]</default>
      <summary>The clusters that nothing is told of</summary>
    </key>
  </schema>
</schemalist>
