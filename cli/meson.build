# SPDX-License-Identifier: GPL-2.0-or-later
# The contract is compiled in, for the types of arguments and properties and for what it says of them.
cli_interfaces = gnome.compile_resources('cli-interfaces', 'cli-interfaces.gresource.xml',
  source_dir: '../introspection',
  dependencies: interface_files,
  c_name: 'cli_interfaces',
)

# From the bottom up; see README.md.
cli_inc = include_directories('base', 'model', 'output', 'parser', 'change', 'inspect', 'configure', 'setup', 'help', 'verbs')

# All but main(), for the command and for its tests.
cli_lib = static_library('cluster-cli',
  'base/cli-exit.c',
  'base/cli-options.c',
  'base/cli-table.c',
  'base/cli-terminal.c',
  'base/cli-time.c',
  'model/cli-connection.c',
  'model/cli-context.c',
  'model/cli-contract.c',
  'model/cli-model-find.c',
  'model/cli-model-watch.c',
  'model/cli-model.c',
  'model/cli-object.c',
  'model/cli-recorded.c',
  'output/cli-columns.c',
  'output/cli-difference.c',
  'output/cli-failover-advice.c',
  'output/cli-json.c',
  'output/cli-overview.c',
  'output/cli-problems.c',
  'output/cli-state.c',
  'output/cli-value.c',
  'parser/cli-line.c',
  'parser/cli-verb.c',
  'change/cli-call.c',
  'change/cli-change.c',
  'change/cli-maintenance.c',
  'change/cli-outcome.c',
  'change/cli-plan.c',
  'change/cli-wait.c',
  'inspect/cli-event-kinds.c',
  'inspect/cli-events.c',
  'inspect/cli-explain.c',
  'inspect/cli-list.c',
  'inspect/cli-operation.c',
  'inspect/cli-query.c',
  'inspect/cli-show.c',
  'inspect/cli-status.c',
  'inspect/cli-watch.c',
  'configure/cli-attributes.c',
  'configure/cli-backups.c',
  'configure/cli-config-commands.c',
  'configure/cli-config.c',
  'configure/cli-create.c',
  'configure/cli-database.c',
  'configure/cli-hints.c',
  'configure/cli-script.c',
  'configure/cli-settings.c',
  'configure/cli-snapshot.c',
  'configure/cli-template.c',
  'configure/cli-transact.c',
  'setup/cli-fence-agents.c',
  'setup/cli-fence-levels.c',
  'setup/cli-replace.c',
  'setup/cli-saved.c',
  'setup/cli-setup.c',
  'setup/cli-ssh.c',
  'setup/cli-witness.c',
  'help/cli-cluster-settings.c',
  'help/cli-complete.c',
  'help/cli-help.c',
  'help/cli-man.c',
  'verbs/cli-nouns.c',
  'verbs/cli-verbs-attribute.c',
  'verbs/cli-verbs-cluster.c',
  'verbs/cli-verbs-daily.c',
  'verbs/cli-verbs-database.c',
  'verbs/cli-verbs-group.c',
  'verbs/cli-verbs-node.c',
  'verbs/cli-verbs-resource.c',
  cli_interfaces,
  include_directories: [root_inc, cli_inc],
  dependencies: [gio_dep, gio_unix_dep, json_glib_dep, cluster_demo_dep, cluster_protocol_dep, cluster_relay_dep, cluster_secret_dep, cluster_snapshot_dep, cluster_template_dep, cluster_dep],
)
cli_dep = declare_dependency(
  link_with: cli_lib,
  include_directories: cli_inc,
  dependencies: [gio_dep, gio_unix_dep, json_glib_dep, cluster_demo_dep, cluster_protocol_dep, cluster_relay_dep, cluster_secret_dep, cluster_snapshot_dep, cluster_template_dep, cluster_dep],
)

cluster_command = executable('cluster', 'cli-main.c',
  include_directories: root_inc,
  dependencies: cli_dep,
  install: true,
)

# The node's end of a connection from another machine; ssh looks it up by its name.
cluster_bridge = []
if polkit_agent_dep.found()
  cluster_bridge = executable('cluster-bridge', 'bridge/bridge-agent.c', 'bridge/bridge-link.c', 'bridge/bridge-main.c',
    include_directories: root_inc,
    dependencies: [gio_dep, gio_unix_dep, polkit_agent_dep],
    install: has_service,
  )
endif

install_data('../data/completion/cluster', install_dir: datadir / 'bash-completion' / 'completions')
