<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Database:
    @short_description: the cluster database

    The one object /org/cluster/Database. A tree of keys with typed values, the same on every node.
    Keys begin with `/`, do not end in it, have parts of at most 255 bytes and are at most 1024
    bytes long; a value is at most 1 MiB, a request 16 MiB. Applications write below
    `/applications/NAME`; what belongs to cluster objects is there to read and is changed through
    the objects.
  -->
  <interface name="org.cluster.Database">

    <!-- Revision: Index of the last change that is in force here. -->
    <property name="Revision" type="t" access="read"/>

    <!-- Path: File of the database on the node that answers. -->
    <property name="Path" type="s" access="read"/>

    <!-- Digest: Digest of the whole tree in hexadecimal; equal on two nodes at the same revision.
         -->
    <property name="Digest" type="s" access="read"/>

    <!--
      Get:
      @key: the key
      @options: `linearizable` (b): through the order of changes, else the local replica
      @value: its value
      @revision: the revision that was read

      Reads one value. NotFound when there is none.
    -->
    <method name="Get">
      <arg name="key" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="value" type="v" direction="out"/>
      <arg name="revision" type="t" direction="out"/>
    </method>

    <!--
      GetMany:
      @keys: the keys
      @options: `linearizable` (b): through the order of changes, else the local replica
      @values: key and value; what is not there is left out
      @revision: the revision that was read

      Reads several values of one revision.
    -->
    <method name="GetMany">
      <arg name="keys" type="as" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="values" type="a{sv}" direction="out"/>
      <arg name="revision" type="t" direction="out"/>
    </method>

    <!--
      List:
      @key: a key; `/` is the root
      @options: `recursive` (b): all below, else the next level; `values` (b): with the values;
        `linearizable` (b): through the order of changes, else the local replica
      @keys: the keys below, sorted
      @values: key and value if they were asked for
      @revision: the revision that was read

      Lists what is below a key.
    -->
    <method name="List">
      <arg name="key" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="keys" type="as" direction="out"/>
      <arg name="values" type="a{sv}" direction="out"/>
      <arg name="revision" type="t" direction="out"/>
    </method>

    <!--
      Set:
      @key: the key
      @value: its new value
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Writes one value.
    -->
    <method name="Set">
      <arg name="key" type="s" direction="in"/>
      <arg name="value" type="v" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Delete:
      @key: the key
      @options: options of every changing method (see org.cluster.Cluster); its own: `recursive`
        (b): with all below
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Deletes a value. NotFound when there is none, NotEmpty when keys are below and `recursive` is
      not set.
    -->
    <method name="Delete">
      <arg name="key" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Transact:
      @conditions: kind and what it needs: `exists`, `absent` (key s), `equal`, `not-equal` (key s,
        value v), `revision` (key s, revision t: last changed in it), `unchanged-since` (key s,
        revision t: nothing at or below it changed later)
      @changes: `set`, `delete` or `delete-tree`; key; value, or false where none is needed
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Makes all the changes if all the conditions hold, else none: Conflict names the condition.
    -->
    <method name="Transact">
      <arg name="conditions" type="a(sa{sv})" direction="in"/>
      <arg name="changes" type="a(ssv)" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      ChangesSince:
      @revision: the last revision that is known
      @options: `key` (s): only at or below it; `limit` (u)
      @changes: revision and the keys it changed, oldest first

      Lists what changed. Resync when the log no longer reaches that far.
    -->
    <method name="ChangesSince">
      <arg name="revision" type="t" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="changes" type="a(tas)" direction="out"/>
    </method>

    <!--
      GetRequest:
      @request_id: what was given as `request-id`
      @state: `unknown`, `pending`, `committed`, `refused` or `cancelled`
      @revision: its revision once it is committed, else 0

      Tells what became of a request whose answer was lost.
    -->
    <method name="GetRequest">
      <arg name="request_id" type="s" direction="in"/>
      <arg name="state" type="s" direction="out"/>
      <arg name="revision" type="t" direction="out"/>
    </method>

    <!--
      CancelRequest:
      @request_id: what was given as `request-id`
      @options: options of every changing method (see org.cluster.Cluster)
      @job: the operation that goes on, or `/` when nothing is left to do
      @result: `revision` (t), `object` (o) when one was made, `plan` (a{sv}) when it was asked for

      Makes sure that a request will not be done any more; InvalidState when it was.
    -->
    <method name="CancelRequest">
      <arg name="request_id" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Snapshot:
      @options: `key` (s): only at or below it
      @values: key and value
      @revision: the revision that was read

      Reads the whole tree, or a part of it, at one revision.
    -->
    <method name="Snapshot">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="values" type="a{sv}" direction="out"/>
      <arg name="revision" type="t" direction="out"/>
    </method>

    <!--
      Flush:
      @options: `timeout-ms` (u)
      @revision: the revision that was read

      Waits until all that was acknowledged before is in force on the node that answers.
    -->
    <method name="Flush">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="revision" type="t" direction="out"/>
    </method>

    <!--
      Changed:
      @path: the key that changed or, ending in `/`, the nearest one above all that changed
      @revision: the revision of the last change
      @keys: the keys that changed, without their values; none when they are more than 10,000

      A change took effect, or several that came together. Match it by arg0path. ChangesSince tells which revision changed what.
    -->
    <signal name="Changed">
      <arg name="path" type="s"/>
      <arg name="revision" type="t"/>
      <arg name="keys" type="as"/>
    </signal>
  </interface>
</node>
