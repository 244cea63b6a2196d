# SPDX-License-Identifier: GPL-2.0-or-later
# A folder a resource type. Its meson.build names the sources; modules and descriptors come out side by side here, so that a service that is not
# installed can be given this folder (--resource-type-dir).
modules = []
# Extensions of Cluster Administrator are for workstations, where there may be no service.
extensions = []
if has_administrator
  extension_arguments = {
    'name_prefix': '',
    'c_args': admin_args,
    'include_directories': root_inc,
    'dependencies': [cluster_admin_extension_dep, cluster_text_dep, adw_dep],
    'gnu_symbol_visibility': 'hidden',
    'install': true,
    'install_dir': admin_extension_dir,
  }
  foreach name : ['file-system', 'generic-application', 'generic-service', 'ip-address', 'network-name', 'ocf-agent', 'physical-disk', 'virtual-machine']
    subdir(name / 'administrator')
  endforeach
endif
if not has_service
  subdir_done()
endif
libvirt_dep = dependency('libvirt', version: '>= 8.0', required: get_option('libvirt'))
foreach name : ['backup', 'file-share', 'file-system', 'generic-application', 'generic-script', 'generic-service', 'ip-address', 'network-name', 'ocf-agent', 'physical-disk',
                'replicated-database', 'replicated-volume'] + (libvirt_dep.found() ? ['virtual-machine'] : [])
  if fs.exists(name / 'meson.build')
    module_sources = []
    module_dependencies = []
    subdir(name)
    modules += shared_module(name, module_sources,
      # A build of the module alone also needs its descriptor.
      link_depends: fs.copyfile(name / name + '.type', install: true, install_dir: resource_type_dir),
      include_directories: [root_inc, include_directories(name)],
      dependencies: [cluster_resource_dep, module_dependencies],
      gnu_symbol_visibility: 'hidden',
      install: true,
      install_dir: resource_type_dir,
    )
  endif
endforeach
