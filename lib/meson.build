# SPDX-License-Identifier: GPL-2.0-or-later
# error/: the error domain; text/: files and values as people write them; demo/: where the demo is; template/: how applications are made; snapshot/: a cluster in a file; resource/: the Resource API for modules; client/: libcluster, the Cluster API;
# extension/: the Extension API of Cluster Administrator; table/: reads the tables of modules built for another version.
foreach folder : ['error', 'text', 'secret', 'bus', 'protocol', 'table', 'demo', 'template', 'snapshot', 'resource', 'multipath', 'mount', 'tunnel', 'client', 'extension']
  if fs.exists(folder / 'meson.build')
    subdir(folder)
  endif
endforeach
