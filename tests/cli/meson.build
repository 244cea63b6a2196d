# SPDX-License-Identifier: GPL-2.0-or-later
foreach name : ['line', 'platform', 'time', 'value']
  test('cli-' + name, executable('test-cli-' + name, 'test-cli-' + name + '.c',
      include_directories: root_inc, dependencies: [cli_dep, check_dep]),
    suite: 'cli',
  )
endforeach
foreach name : ['command', 'sequences', 'snapshots', 'terminal'] + (polkit_agent_dep.found() ? ['remote'] : [])
  test('cli-' + name, python3, args: files('test-' + name + '.py'), depends: [cluster_command, cluster_bridge, cluster_templates],
    suite: name == 'command' ? ['cli', 'slow'] : 'cli', timeout: 180)
endforeach
test('cli-from-pacemaker', python3, args: files('test-from-pacemaker.py'), depends: [cluster_command, cluster_from_pacemaker], suite: ['cli', 'tier2'], timeout: 180)

# The service as it is built.
test('cli-road', bash, args: files('road-cli.sh'), suite: 'cli', timeout: 180)
foreach name : ['capacity', 'configuration', 'group-dependencies', 'problems', 'scripting', 'values']
  test('cli-' + name, bash, args: files('on-private-bus.sh', 'test-' + name + '.py'), suite: 'cli', timeout: 180)
endforeach
