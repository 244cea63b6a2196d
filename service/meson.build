# SPDX-License-Identifier: GPL-2.0-or-later
# The order is the layering (docs/architecture.md): includes go down only.
service_inc = include_directories('.')
foreach folder : ['model', 'engine', 'replication', 'trigger', 'database', 'network', 'monitor', 'fencing', 'loop',
                  'bus', 'peers', 'checkpoints', 'alerts', 'diagnostics', 'helpers', 'setup', 'witness', 'validation', 'adoption', 'main', 'demo']
  subdir(folder)
endforeach
