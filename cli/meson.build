# SPDX-License-Identifier: GPL-2.0-or-later
# The contract is compiled in, for the types of arguments and properties and for what it says of them.
cli_interfaces = gnome.compile_resources('cli-interfaces', 'cli-interfaces.gresource.xml',
  source_dir: '../introspection',
  dependencies: interface_files,
  c_name: 'cli_interfaces',
)

# All but main(), for the command and for its tests.
cli_lib = static_library('cluster-cli',
  'cli-backups.c',
  'cli-call.c',
  'cli-change.c',
  'cli-complete.c',
  'cli-config-commands.c',
  'cli-config.c',
  'cli-connection.c',
  'cli-context.c',
  'cli-contract.c',
  'cli-create.c',
  'cli-database.c',
  'cli-difference.c',
  'cli-events.c',
  'cli-exit.c',
  'cli-explain.c',
  'cli-fence-agents.c',
  'cli-fence-levels.c',
  'cli-help.c',
  'cli-json.c',
  'cli-kind.c',
  'cli-line.c',
  'cli-listing.c',
  'cli-list.c',
  'cli-man.c',
  'cli-model.c',
  'cli-object.c',
  'cli-operation.c',
  'cli-options.c',
  'cli-outcome.c',
  'cli-overview.c',
  'cli-plan.c',
  'cli-query.c',
  'cli-recorded.c',
  'cli-saved.c',
  'cli-settings.c',
  'cli-setup.c',
  'cli-show.c',
  'cli-snapshot.c',
  'cli-ssh.c',
  'cli-state.c',
  'cli-status.c',
  'cli-table.c',
  'cli-template.c',
  'cli-terminal.c',
  'cli-time.c',
  'cli-transact.c',
  'cli-value.c',
  'cli-verb.c',
  'cli-verbs-cluster.c',
  'cli-verbs-daily.c',
  'cli-verbs-database.c',
  'cli-verbs-group.c',
  'cli-verbs-node.c',
  'cli-verbs-resource.c',
  'cli-wait.c',
  'cli-watch.c',
  'cli-witness.c',
  cli_interfaces,
  include_directories: root_inc,
  dependencies: [gio_dep, gio_unix_dep, json_glib_dep, cluster_demo_dep, cluster_snapshot_dep, cluster_template_dep, cluster_dep],
)
cli_dep = declare_dependency(
  link_with: cli_lib,
  include_directories: include_directories('.'),
  dependencies: [gio_dep, gio_unix_dep, json_glib_dep, cluster_demo_dep, cluster_snapshot_dep, cluster_template_dep, cluster_dep],
)

cluster_command = executable('cluster', 'cli-main.c',
  include_directories: root_inc,
  dependencies: cli_dep,
  install: true,
)

# The node's end of a connection from another machine; ssh looks it up by its name.
cluster_bridge = []
if polkit_agent_dep.found()
  cluster_bridge = executable('cluster-bridge', 'bridge-agent.c', 'bridge-link.c', 'bridge-main.c',
    include_directories: root_inc,
    dependencies: [gio_dep, gio_unix_dep, polkit_agent_dep],
    install: has_service,
  )
endif

install_data('../data/completion/cluster', install_dir: datadir / 'bash-completion' / 'completions')
