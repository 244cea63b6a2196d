# SPDX-License-Identifier: GPL-2.0-or-later
project('cluster-server', 'c',
  version: '0.6.0',
  license: ['GPL-2.0-or-later', 'LGPL-2.1-or-later'],
  meson_version: '>= 1.0.0',
  # gnu2x is C23. Meson accepts the name gnu23 only since 1.4, and Debian 12 has 1.0.
  default_options: ['c_std=gnu2x', 'warning_level=2', 'buildtype=debugoptimized'],
)

cc = meson.get_compiler('c')
if not cc.version().version_compare(cc.get_id() == 'clang' ? '>= 22' : '>= 16')
  error('Cluster Server needs GCC 16 or Clang 22, or a later release, but the compiler is @0@ @1@. Put a newer one first in PATH, or set CC.'.format(
    cc.get_id(), cc.version()))
endif

fs = import('fs')
gnome = import('gnome')
i18n = import('i18n')
pkgconfig = import('pkgconfig')

prefix = get_option('prefix')
bindir = prefix / get_option('bindir')
libdir = prefix / get_option('libdir')
datadir = prefix / get_option('datadir')
sysconfdir = prefix / get_option('sysconfdir')
libexecdir = prefix / get_option('libexecdir') / 'cluster'
resource_type_dir = libdir / 'cluster' / 'resource-types'
admin_extension_dir = libdir / 'cluster-administrator' / 'extensions'
statedir = get_option('statedir')
rundir = get_option('rundir')

add_project_arguments(cc.get_supported_arguments(
  '-DHAVE_CONFIG_H', '-D_GNU_SOURCE',
  '-DGLIB_VERSION_MIN_REQUIRED=GLIB_VERSION_2_74', '-DGLIB_VERSION_MAX_ALLOWED=GLIB_VERSION_2_74',
  '-Wno-missing-field-initializers',
  '-Wno-unused-parameter', '-Wno-sign-compare',
  '-Wmissing-prototypes', '-Wold-style-definition', '-Wstrict-prototypes', '-Wvla', '-Wformat=2',
  '-Wno-format-nonliteral', '-Wundef', '-Wshadow', '-Wpointer-arith', '-Wwrite-strings',
  '-Wimplicit-fallthrough', '-Wreturn-type', '-fno-strict-aliasing',
), language: 'c')

glib_dep = dependency('glib-2.0', version: '>= 2.74')
gobject_dep = dependency('gobject-2.0')
gio_dep = dependency('gio-2.0')
gio_unix_dep = dependency('gio-unix-2.0')
gmodule_dep = dependency('gmodule-2.0')
gda_dep = dependency('libgda-5.0')
systemd_dep = dependency('libsystemd')
mount_dep = dependency('mount')
json_glib_dep = dependency('json-glib-1.0')
xml_dep = dependency('libxml-2.0')
if get_option('tests')
  check_dep = dependency('check')
endif
threads_dep = dependency('threads')

# What only a node needs.
has_service = get_option('service')
# The tests of a workstation use it, too, where it is there.
polkit_agent_dep = dependency('polkit-agent-1', required: has_service)
corosync_deps = []
if has_service
  polkit_dep = dependency('polkit-gobject-1')
  nl_dep = dependency('libnl-3.0')
  nl_route_dep = dependency('libnl-route-3.0')
  soup_dep = dependency('libsoup-3.0')
  # Before 3.1.6 Corosync could lose or damage messages when two partitions met.
  corosync_deps += dependency('libcpg', version: '>= 3.1.6')
  foreach library : ['libquorum', 'libvotequorum', 'libcmap', 'libcfg', 'libcorosync_common']
    corosync_deps += dependency(library)
  endforeach
endif

root_inc = include_directories('.')

config = configuration_data()
config.set_quoted('PACKAGE_VERSION', meson.project_version())
config.set_quoted('GETTEXT_PACKAGE', 'cluster-server')
config.set_quoted('CLUSTER_LOCALE_DIR', datadir / 'locale')
config.set_quoted('CLUSTER_HELP_DIR', datadir / 'doc' / 'cluster-server' / 'help')
config.set_quoted('CLUSTER_LIBEXEC_DIR', libexecdir)
config.set_quoted('CLUSTER_RESOURCE_TYPE_DIR', resource_type_dir)
config.set_quoted('CLUSTER_ADMIN_EXTENSION_DIR', admin_extension_dir)
config.set_quoted('CLUSTER_STATE_DIR', statedir)
config.set_quoted('CLUSTER_RUN_DIR', rundir)
config.set_quoted('CLUSTER_WATCHDOG_PAGE', rundir + '-watchdog' / 'page')
config.set_quoted('CLUSTER_SYSCONF_DIR', sysconfdir / 'cluster')
# Fault switches exist in test builds only.
config.set('CLUSTER_TEST_BUILD', get_option('test-build') ? 1 : 0)
configure_file(output: 'config.h', configuration: config)

# The order is the layering: what is below never includes what is above.
foreach folder : ['introspection', 'lib', 'service', 'cli', 'admin-gui', 'plugins', 'data', 'po', 'docs', 'tests']
  if fs.exists(folder / 'meson.build') and (folder != 'tests' or get_option('tests'))
    subdir(folder)
  endif
endforeach
