# SPDX-License-Identifier: GPL-2.0-or-later
test('fault-matrix-table', python3, args: ['-B', files('test-matrix-table.py')], suite: 'house',
  env: {'PYTHONPATH': meson.current_source_dir() / '../bench'})
test('twin-judge', python3, args: ['-B', files('test-twin-judge.py')], suite: 'house',
  env: {'PYTHONPATH': meson.current_source_dir() / '../bench'})
fault_matrix = [files('../lab/test-fault-matrix.sh'), meson.project_build_root()]
foreach part, cells : {
  'web-server': ['web-server', 'self-update', 'maintenance', 'port', 'https', 'flaky', 'busy'],
  'web-server-host': ['web-server', 'backup', 'library', 'networking', 'cluster-ports', 'only-switch'],
  'service': ['service', 'disable', 'port', 'backup', 'library', 'busy', 'job'],
  'postgresql': ['postgresql', 'disable', 'port', 'backup', 'library', 'busy', 'cluster-ports', 'only-switch'],
  'load-balancer-work': ['load-balancer', 'self-update', 'maintenance', 'disable', 'port', 'https'],
  'load-balancer-trouble': ['load-balancer', 'flaky', 'busy'],
  'load-balancer-host': ['load-balancer', 'backup', 'networking', 'cluster-ports', 'only-switch'],
}
  test('twin-' + part, bash, args: [fault_matrix, '--twin', cells], suite: ['lab', 'long'], timeout: 1800,
    env: {'CLUSTER_MATRIX_RESULTS': meson.project_build_root() / 'twin-' + part + '.json'})
endforeach
test('twin', bash, args: [fault_matrix, '--twin'], suite: ['lab', 'long'], timeout: 7200, is_parallel: false)
test('fault-matrix', bash, args: fault_matrix, suite: ['lab', 'long'], timeout: 7200, is_parallel: false)
test('fault-matrix-short', bash, args: [fault_matrix, 'load-balancer', 'hang', 'errors', 'cable'], suite: ['lab', 'tier1'], timeout: 600, priority: 10,
  env: {'CLUSTER_MATRIX_RESULTS': meson.project_build_root() / 'fault-matrix-short.json'})
