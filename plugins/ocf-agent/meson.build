# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('ocf-action.c', 'ocf-agent.c', 'ocf-catalog.c', 'ocf-check.c', 'ocf-control.c', 'ocf-environment.c', 'ocf-identity.c', 'ocf-metadata.c',
  'ocf-promotable.c', 'ocf-setup.c', 'ocf-shell.c', 'ocf-shells.c')
subdir('agents')
subdir('ocf-compat')
module_sources += files('ocf-compat/compat-attribute.c', 'ocf-exports.c', 'ocf-health.c')
module_sources += files('ocf-instance.c', 'ocf-lsb.c', 'ocf-meta.c', 'ocf-migration.c', 'ocf-probe.c', 'ocf-review.c', 'ocf-role.c')
module_sources += files('ocf-container.c', 'ocf-data.c', 'ocf-engine.c', 'ocf-inspect.c', 'ocf-run-options.c')
module_dependencies = [cluster_mount_table_dep, json_glib_dep]
ocf_storage_sources = files('ocf-drbd.c', 'ocf-lvm.c', 'ocf-program.c', 'ocf-storage.c')
module_sources += ocf_storage_sources
install_data('drbd-fence-peer', install_dir: libexecdir, install_mode: 'rwxr-xr-x')
