<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Alert:
    @short_description: delivers events to a program, a webhook or a mail address

    Objects at /org/cluster/alert/ID. All methods require org.cluster.administer.
  -->
  <interface name="org.cluster.Alert">

    <!-- Id: The ID of the alert, which never changes. -->
    <property name="Id" type="s" access="read"/>

    <!-- Name: The name of the alert. -->
    <property name="Name" type="s" access="read"/>

    <!-- Description: The administrator's description of the alert. -->
    <property name="Description" type="s" access="read"/>

    <!-- Program: The absolute path of a program that is run for each event, as the user `cluster-alert`. It must belong
         to root. Exactly one of Program, Webhook and Mail is set. -->
    <property name="Program" type="s" access="read"/>

    <!-- Webhook: An http or https URL to which each event is posted as JSON. It reads as `(secret)`, and writing
         that text back keeps the stored value. -->
    <property name="Webhook" type="s" access="read"/>

    <!-- Mail: An address to which each event is mailed with sendmail. -->
    <property name="Mail" type="s" access="read"/>

    <!-- MailFrom: The sender address of the mail. If it is empty, sendmail chooses one. -->
    <property name="MailFrom" type="s" access="read"/>

    <!-- Format: The body that is posted to the webhook: `json`, `slack`, `teams`, `pagerduty` or `alertmanager`. -->
    <property name="Format" type="s" access="read"/>

    <!-- Headers: Additional HTTP headers for the webhook. Their values read as `(secret)`. -->
    <property name="Headers" type="a{ss}" access="read"/>

    <!-- RoutingKey: The integration key for the format `pagerduty`. It reads as `(secret)`. -->
    <property name="RoutingKey" type="s" access="read"/>

    <!-- Method: `program`, `webhook` or `mail`. -->
    <property name="Method" type="s" access="read"/>

    <!-- Target: The program, the mail address, or the scheme, host and port of the webhook. -->
    <property name="Target" type="s" access="read"/>

    <!-- Severity: The lowest severity that is delivered: `info`, `notice`, `warning`, `error` or `critical`. -->
    <property name="Severity" type="s" access="read"/>

    <!-- Kinds: The kinds of events that are delivered, or empty for all. `node`, `fencing`, `resource` and
         `attribute` select the events that correspond to the alerts of Pacemaker. -->
    <property name="Kinds" type="as" access="read"/>

    <!-- Enabled: Whether events are delivered. Events that occur while it is false are never delivered. -->
    <property name="Enabled" type="b" access="read"/>

    <!-- TimeoutMs: The time limit for one delivery, in milliseconds. -->
    <property name="TimeoutMs" type="u" access="read"/>

    <!-- Recipient: The value of CRM_alert_recipient for the program. -->
    <property name="Recipient" type="s" access="read"/>

    <!-- TimestampFormat: The format of CRM_alert_timestamp for the program, as for date(1). -->
    <property name="TimestampFormat" type="s" access="read"/>

    <!-- Environment: Environment variables for the program or sendmail. A webhook uses `http_proxy` and `https_proxy`.
         Entries with names like passwords read as `(secret)`. -->
    <property name="Environment" type="a{ss}" access="read"/>

    <!-- SecretProperties: Names of further entries of Environment that read as `(secret)`, or `Recipient`. -->
    <property name="SecretProperties" type="as" access="read"/>

    <!-- State: `disabled`, or by the last delivery `unknown`, `ready` or `failed`. -->
    <property name="State" type="s" access="read"/>

    <!-- LastDelivery: `time` (t), `ok` (b), `message` (s) and `node` (s: the node that sent the event). Empty before
         the first delivery. While attempts fail for the same reason, it describes the first of them. -->
    <property name="LastDelivery" type="a{sv}" access="read"/>

    <!-- Revision: The revision that last changed the alert. The option `expect-revision` is compared with it. -->
    <property name="Revision" type="t" access="read"/>

    <!--
      Rename:
      @name: the new name, unique among alerts
      @options: the common options (see org.cluster.Cluster)
      @job: always `/`
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Renames the alert. Its object path does not change.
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
      @job: always `/`
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Changes properties of the alert atomically. The option `reset` (as) acts like ResetProperties, in the same
      transaction. The option `private` (a{sv}) must be empty.
    -->
    <method name="SetProperties">
      <arg name="properties" type="a{sv}" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ResetProperties:
      @names: property names
      @options: the common options (see org.cluster.Cluster)
      @job: always `/`
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Resets properties of the alert to their defaults.
    -->
    <method name="ResetProperties">
      <arg name="names" type="as" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Test:
      @options: the common options (see org.cluster.Cluster)
      @job: always `/`
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Delivers a test event from the local node, regardless of the filters, and returns when it has been accepted.
      It waits for TimeoutMs, but at most 100 seconds. Fails with Failed and the cause.
    -->
    <method name="Test">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Delete:
      @options: the common options (see org.cluster.Cluster)
      @job: always `/`
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Deletes the alert. Events that have not been delivered are discarded.
    -->
    <method name="Delete">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>
  </interface>
</node>
