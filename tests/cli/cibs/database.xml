<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<cib validate-with="pacemaker-3.9" epoch="7" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="version" name="dc-version" value="2.1.5"/>
        <nvpair id="action" name="stonith-action" value="off"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash">
        <instance_attributes id="ash-attributes"><nvpair id="ash-site" name="site" value="Zürich"/></instance_attributes>
      </node>
      <node id="2" uname="elm"/>
      <node id="3" uname="oak"/>
    </nodes>
    <resources>
      <template id="unit" class="systemd" type="nginx">
        <operations><op id="unit-monitor" name="monitor" interval="1min"/></operations>
      </template>
      <primitive id="pdu" class="stonith" type="fence_apc">
        <instance_attributes id="pdu-parameters">
          <nvpair id="pdu-ip" name="ip" value="192.0.2.9"/>
          <nvpair id="pdu-password" name="password" value="s3cr3t # &quot;one&quot;"/>
          <nvpair id="pdu-map" name="pcmk_host_map" value="ash:1;ELM:2;oak:3"/>
          <nvpair id="pdu-delay" name="pcmk_delay_base" value="5"/>
        </instance_attributes>
      </primitive>
      <primitive id="ipmi-ash" class="stonith" type="external/ipmi">
        <instance_attributes id="ipmi-parameters">
          <nvpair id="ipmi-host" name="hostname" value="ash"/>
          <nvpair id="ipmi-ip" name="ipaddr" value="192.0.2.11"/>
          <nvpair id="ipmi-password" name="passwd" value="s3cr3t"/>
        </instance_attributes>
      </primitive>
      <master id="ms-data">
        <meta_attributes id="ms-data-meta">
          <nvpair id="ms-data-max" name="clone-max" value="2"/>
          <nvpair id="ms-data-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="data" class="ocf" provider="heartbeat" type="Stateful">
          <operations>
            <op id="data-primary" name="monitor" interval="9s" role="Master"/>
            <op id="data-replica" name="monitor" interval="PT11S" role="Slave" timeout="25"/>
            <op id="data-promote" name="promote" interval="0" timeout="5m"/>
          </operations>
        </primitive>
      </master>
      <group id="db">
        <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="files-parameters">
            <nvpair id="files-device" name="device" value="-U 1234"/>
            <nvpair id="files-directory" name="directory" value="/srv/db/"/>
          </instance_attributes>
          <operations><op id="files-monitor" name="monitor" interval="20"/></operations>
        </primitive>
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-parameters">
            <nvpair id="address-ip" name="ip" value="192.0.2.50"/>
            <nvpair id="address-prefix" name="cidr_netmask" value="24"/>
          </instance_attributes>
          <operations><op id="address-monitor" name="monitor" interval="10s"/></operations>
        </primitive>
      </group>
      <primitive id="web" template="unit"/>
    </resources>
    <constraints>
      <rsc_colocation id="db-with-data" rsc="db" with-rsc="ms-data" with-rsc-role="Master" score="INFINITY"/>
      <rsc_order id="db-after-data" first="ms-data" first-action="promote" then="db" then-action="start"/>
      <rsc_order id="web-after-db" first="db" then="web"/>
      <rsc_colocation id="web-apart" rsc="web" with-rsc="db" score="-INFINITY"/>
      <rsc_location id="data-not-oak" rsc="ms-data" node="oak" score="-INFINITY"/>
      <rsc_location id="db-on-elm" rsc="db" node="elm" score="500"/>
      <rsc_location id="web-site" rsc="web">
        <rule id="web-site-rule" score="-INFINITY" boolean-op="or">
          <expression id="web-site-unset" attribute="site" operation="not_defined"/>
          <expression id="web-site-other" attribute="site" operation="ne" value="Zürich"/>
        </rule>
      </rsc_location>
    </constraints>
    <fencing-topology>
      <fencing-level id="ash-2" target="ash" index="2" devices="pdu"/>
      <fencing-level id="ash-1" target="ash" index="1" devices="ipmi-ash"/>
    </fencing-topology>
    <rsc_defaults>
      <meta_attributes id="resource-defaults">
        <nvpair id="stickiness" name="resource-stickiness" value="100"/>
        <nvpair id="threshold" name="migration-threshold" value="2"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="slow-stops">
        <rule id="slow-stops-rule" score="INFINITY">
          <rsc_expression id="slow-stops-type" type="Filesystem"/>
          <op_expression id="slow-stops-action" name="stop"/>
        </rule>
        <nvpair id="slow-stops-timeout" name="timeout" value="90s"/>
      </meta_attributes>
    </op_defaults>
    <alerts>
      <alert id="log" path="/usr/share/pacemaker/alerts/alert_file.sh">
        <select><select_fencing/></select>
        <recipient id="log-file" value="/var/log/alerts"/>
      </alert>
    </alerts>
  </configuration>
  <status/>
</cib>
