# SPDX-License-Identifier: GPL-2.0-or-later
# D-Bus calls that respect the bus's limit on pending replies. Private to the service and the shipped resource types.
cluster_bounded_call_dep = declare_dependency(
  link_with: static_library('cluster-bounded-call', 'cluster-bounded-call.c',
    include_directories: root_inc,
    dependencies: gio_dep,
    gnu_symbol_visibility: 'hidden',
    pic: true,
  ),
  include_directories: include_directories('.'),
  dependencies: gio_dep,
)

# Signals for clients that the bus's policy does not send broadcasts to.
cluster_relay_dep = declare_dependency(
  link_with: static_library('cluster-relay', 'cluster-relay.c',
    include_directories: root_inc,
    dependencies: gio_dep,
    gnu_symbol_visibility: 'hidden',
    pic: true,
  ),
  include_directories: include_directories('.'),
  dependencies: gio_dep,
)

# Signal subscriptions that are safe on a connection that can close at any moment.
cluster_subscription_dep = declare_dependency(
  link_with: static_library('cluster-subscription', 'cluster-subscription.c',
    include_directories: root_inc,
    dependencies: gio_dep,
    gnu_symbol_visibility: 'hidden',
    pic: true,
  ),
  include_directories: include_directories('.'),
  dependencies: gio_dep,
)
