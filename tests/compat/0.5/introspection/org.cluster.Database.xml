<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
  "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<node>
  <!--
    org.cluster.Database:
    @short_description: the cluster database

    The singleton object /org/cluster/Database: a tree of keys with typed values, replicated to every node.

    A key begins with `/` and does not end with it. It is at most 1024 bytes long, and each component at most
    255 bytes. A value is limited to 1 MiB and a request to 16 MiB.

    Applications write below `/applications/NAME`. The keys of cluster objects are read-only here; change them
    through the objects.
  -->
  <interface name="org.cluster.Database">

    <!-- Revision: The latest revision that the local node has applied. -->
    <property name="Revision" type="t" access="read"/>

    <!-- Path: The database file on the local node. -->
    <property name="Path" type="s" access="read"/>

    <!-- Digest: A hexadecimal digest of the whole tree. Nodes at the same revision have the same digest. -->
    <property name="Digest" type="s" access="read"/>

    <!--
      Get:
      @key: the key
      @options: `linearizable` (b): include every change acknowledged so far; by default, the local replica is
        read
      @value: its value
      @revision: the revision that was read

      Reads one value. Fails with NotFound if the key has no value.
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
      @options: `linearizable` (b): include every change acknowledged so far; by default, the local replica is
        read
      @values: the keys and their values; keys that do not exist are omitted
      @revision: the revision that was read

      Reads several values from the same revision.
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
      @options: `recursive` (b): all descendants instead of the direct children; `values` (b): also return the
        values; `linearizable` (b): as for Get
      @keys: the keys, sorted
      @values: the keys and their values, if requested
      @revision: the revision that was read

      Lists the keys below a key.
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
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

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
      @options: the common options (see org.cluster.Cluster), and `recursive` (b): also delete all descendants
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Deletes a value. Fails with NotFound if there is none, and with NotEmpty if the key has descendants and
      `recursive` is not set.
    -->
    <method name="Delete">
      <arg name="key" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Transact:
      @conditions: the kind and arguments of each condition: `exists`, `absent` (key s); `equal`, `not-equal`
        (key s, value v); `revision` (key s, revision t: the key was last changed in this revision);
        `unchanged-since` (key s, revision t: neither the key nor a descendant was changed later)
      @changes: for each change: `set`, `delete` or `delete-tree`; the key; the value, or false if none is
        needed
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Makes all the changes atomically if all the conditions hold. Otherwise fails with Conflict, which names
      the condition.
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
      @revision: the last revision that the caller has seen
      @options: `key` (s): only this key and its descendants; `limit` (u)
      @changes: each revision and the keys that it changed, oldest first

      Lists the changes after a revision. Fails with Resync if the log no longer goes back that far.
    -->
    <method name="ChangesSince">
      <arg name="revision" type="t" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="changes" type="a(tas)" direction="out"/>
    </method>

    <!--
      GetRequest:
      @request_id: the value of the request's `request-id` option
      @state: `unknown`, `pending`, `committed`, `refused` or `cancelled`
      @revision: the revision of the request if it is committed, otherwise 0

      Returns the outcome of a request whose reply was lost.
    -->
    <method name="GetRequest">
      <arg name="request_id" type="s" direction="in"/>
      <arg name="state" type="s" direction="out"/>
      <arg name="revision" type="t" direction="out"/>
    </method>

    <!--
      CancelRequest:
      @request_id: the value of the request's `request-id` option
      @options: the common options (see org.cluster.Cluster)
      @job: the job that tracks the remaining work, or `/` if there is none
      @result: `revision` (t), `object` (o) if one was created, `plan` (a{sv}) if requested

      Ensures that a request is never executed. Fails with InvalidState if it already was.
    -->
    <method name="CancelRequest">
      <arg name="request_id" type="s" direction="in"/>
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="job" type="o" direction="out"/>
      <arg name="result" type="a{sv}" direction="out"/>
    </method>

    <!--
      Snapshot:
      @options: `key` (s): only this key and its descendants
      @values: the keys and their values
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

      Waits until the local node has applied every change that was acknowledged before the call.
    -->
    <method name="Flush">
      <arg name="options" type="a{sv}" direction="in"/>
      <arg name="revision" type="t" direction="out"/>
    </method>

    <!--
      Changed:
      @path: the changed key, or the nearest common ancestor of all changed keys followed by `/`
      @revision: the revision of the last change
      @keys: the changed keys, without values; empty if there are more than 10,000

      Emitted when a change, or a batch of changes, has been applied. Filter it with an arg0path match rule.
      ChangesSince returns the keys of each revision.
    -->
    <signal name="Changed">
      <arg name="path" type="s"/>
      <arg name="revision" type="t"/>
      <arg name="keys" type="as"/>
    </signal>
  </interface>
</node>
