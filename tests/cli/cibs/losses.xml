<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<configuration>
  <crm_config>
    <cluster_property_set id="options"><nvpair id="strategy" name="placement-strategy" value="balanced"/></cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="ash"/>
    <node id="far" uname="far" type="remote"/>
  </nodes>
  <resources>
    <primitive id="scsi" class="stonith" type="fence_scsi">
      <instance_attributes id="scsi-parameters"><nvpair id="scsi-password" name="password" value="s3cr3t"/></instance_attributes>
    </primitive>
    <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
      <meta_attributes id="vm-meta"><nvpair id="vm-migrates" name="allow-migrate" value="true"/></meta_attributes>
      <instance_attributes id="vm-at-night">
        <rule id="night" score="0"><date_expression id="night-hours" operation="gt" start="2030-01-01"/></rule>
        <nvpair id="vm-password" name="password" value="s3cr3t"/>
      </instance_attributes>
      <instance_attributes id-ref="nowhere"/>
      <utilization id="vm-size"><nvpair id="vm-memory" name="memory" value="4096"/></utilization>
      <operations><op id="vm-monitor" name="monitor" interval="10" on-fail="standby"/></operations>
    </primitive>
    <primitive id="check" class="nagios" type="check_ping"/>
    <bundle id="containers"><podman image="web"/></bundle>
  </resources>
  <constraints>
    <rsc_order id="vm-after-check" first="check" then="vm"/>
    <rsc_ticket id="vm-ticket" rsc="vm" ticket="site"/>
    <rsc_location id="vm-weekends" rsc="vm">
      <rule id="weekend" score="-INFINITY"><date_expression id="weekend-days" operation="date_spec"><date_spec id="days" weekdays="6-7"/></date_expression></rule>
    </rsc_location>
    <rsc_invention id="from-the-future"/>
  </constraints>
</configuration>
