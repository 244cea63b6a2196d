<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<gresources>
  <gresource prefix="/org/cluster/Administrator">
    <file>style.css</file>
    <file>timeline/admin-recent-outages.ui</file>
    <file>window/admin-menu.ui</file>
    <file>overview/admin-group-chip.ui</file>
    <file>overview/admin-group-view.ui</file>
    <file>overview/admin-node-card.ui</file>
    <file>overview/admin-overview.ui</file>
    <file>window/admin-standing-banner.ui</file>
    <file>overview/admin-problem-row.ui</file>
    <file>overview/admin-drift.ui</file>
    <file>changes/admin-version-pane.ui</file>
    <file>changes/admin-versions-view.ui</file>
    <file>pages/admin-log-text.ui</file>
    <file>pages/admin-log-view.ui</file>
    <file>program/admin-wall-window.ui</file>
    <file>actions/admin-plan-window.ui</file>
    <file>actions/admin-provider-rows.ui</file>
    <file>graph/admin-group-links.ui</file>
    <file>pages/admin-attribute-group.ui</file>
    <file>pages/admin-figure-group.ui</file>
    <file>pages/admin-outages-page.ui</file>
    <file>pages/admin-usage-charts.ui</file>
    <file>pages/admin-instance-group.ui</file>
    <file>window/admin-maintenance-banner.ui</file>
    <file>adoption/admin-adoption-page.ui</file>
    <file>adoption/admin-backup-window.ui</file>
    <file>adoption/admin-candidate-page.ui</file>
    <file>adoption/admin-outlook-page.ui</file>
    <file>adoption/admin-upkeep-window.ui</file>
    <file>fencing/admin-fence-agent-page.ui</file>
    <file>fencing/admin-fence-nodes-page.ui</file>
    <file>fencing/admin-fence-test-page.ui</file>
    <file>properties/admin-dependency-picker.ui</file>
    <file>properties/admin-plug-table.ui</file>
  </gresource>
  <gresource prefix="/org/cluster/Administrator/icons/scalable/actions">
    <file alias="admin-alert-symbolic.svg">icons/admin-alert-symbolic.svg</file>
    <file alias="admin-back-symbolic.svg">icons/admin-back-symbolic.svg</file>
    <file alias="admin-cluster-symbolic.svg">icons/admin-cluster-symbolic.svg</file>
    <file alias="admin-columns-symbolic.svg">icons/admin-columns-symbolic.svg</file>
    <file alias="admin-dependencies-symbolic.svg">icons/admin-dependencies-symbolic.svg</file>
    <file alias="admin-details-symbolic.svg">icons/admin-details-symbolic.svg</file>
    <file alias="admin-event-symbolic.svg">icons/admin-event-symbolic.svg</file>
    <file alias="admin-fence-symbolic.svg">icons/admin-fence-symbolic.svg</file>
    <file alias="admin-find-symbolic.svg">icons/admin-find-symbolic.svg</file>
    <file alias="admin-forward-symbolic.svg">icons/admin-forward-symbolic.svg</file>
    <file alias="admin-group-symbolic.svg">icons/admin-group-symbolic.svg</file>
    <file alias="admin-history-symbolic.svg">icons/admin-history-symbolic.svg</file>
    <file alias="admin-inspector-symbolic.svg">icons/admin-inspector-symbolic.svg</file>
    <file alias="admin-interface-symbolic.svg">icons/admin-interface-symbolic.svg</file>
    <file alias="admin-log-symbolic.svg">icons/admin-log-symbolic.svg</file>
    <file alias="admin-menu-symbolic.svg">icons/admin-menu-symbolic.svg</file>
    <file alias="admin-network-symbolic.svg">icons/admin-network-symbolic.svg</file>
    <file alias="admin-node-symbolic.svg">icons/admin-node-symbolic.svg</file>
    <file alias="admin-outage-symbolic.svg">icons/admin-outage-symbolic.svg</file>
    <file alias="admin-quorum-symbolic.svg">icons/admin-quorum-symbolic.svg</file>
    <file alias="admin-resource-symbolic.svg">icons/admin-resource-symbolic.svg</file>
    <file alias="admin-sequence-symbolic.svg">icons/admin-sequence-symbolic.svg</file>
    <file alias="admin-sidebar-symbolic.svg">icons/admin-sidebar-symbolic.svg</file>
    <file alias="admin-state-changes-symbolic.svg">icons/admin-state-changes-symbolic.svg</file>
    <file alias="admin-state-done-symbolic.svg">icons/admin-state-done-symbolic.svg</file>
    <file alias="admin-state-failed-symbolic.svg">icons/admin-state-failed-symbolic.svg</file>
    <file alias="admin-state-gone-symbolic.svg">icons/admin-state-gone-symbolic.svg</file>
    <file alias="admin-state-partial-symbolic.svg">icons/admin-state-partial-symbolic.svg</file>
    <file alias="admin-state-paused-symbolic.svg">icons/admin-state-paused-symbolic.svg</file>
    <file alias="admin-state-rests-symbolic.svg">icons/admin-state-rests-symbolic.svg</file>
    <file alias="admin-state-runs-symbolic.svg">icons/admin-state-runs-symbolic.svg</file>
    <file alias="admin-state-tells-symbolic.svg">icons/admin-state-tells-symbolic.svg</file>
    <file alias="admin-state-unknown-symbolic.svg">icons/admin-state-unknown-symbolic.svg</file>
    <file alias="admin-state-waits-symbolic.svg">icons/admin-state-waits-symbolic.svg</file>
    <file alias="admin-state-warns-symbolic.svg">icons/admin-state-warns-symbolic.svg</file>
    <file alias="admin-type-symbolic.svg">icons/admin-type-symbolic.svg</file>
    <file alias="admin-zoom-fit-symbolic.svg">icons/admin-zoom-fit-symbolic.svg</file>
    <file alias="admin-zoom-in-symbolic.svg">icons/admin-zoom-in-symbolic.svg</file>
    <file alias="admin-zoom-out-symbolic.svg">icons/admin-zoom-out-symbolic.svg</file>
    <!-- From right to left, each of these is its counterpart. -->
    <file alias="admin-back-symbolic-rtl.svg">icons/admin-forward-symbolic.svg</file>
    <file alias="admin-forward-symbolic-rtl.svg">icons/admin-back-symbolic.svg</file>
    <file alias="admin-inspector-symbolic-rtl.svg">icons/admin-sidebar-symbolic.svg</file>
    <file alias="admin-sidebar-symbolic-rtl.svg">icons/admin-inspector-symbolic.svg</file>
  </gresource>
  <gresource prefix="/org/cluster/Administrator/icons/scalable/apps">
    <file>org.cluster.Administrator.svg</file>
  </gresource>
</gresources>
