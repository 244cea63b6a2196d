#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The running service refuses invalid changes, whichever command makes them.
set -euo pipefail
source_dir=${CLUSTER_SOURCE_DIR:?the source directory}
# shellcheck source=tests/service/service.bash
. "$source_dir/tests/service/service.bash"

# merge LINE...: applies a configuration file with these lines
merge ()
{
  printf '%s\n' 'format = 1' "$@" >"$place/merged.conf"
  cluster config apply "$place/merged.conf" --merge --yes
}

start_one_node

step "an import is checked"
merge '[/groups/a1]' "Name = 'web'" 'Priority = 100' >/dev/null
[ "$(cluster group show web -g Priority)" = 100 ] || die "the priority was not imported"
refused 'Line 3' merge '[/groups/a1/private]' "v = $(printf '[%.0s' {1..33})1$(printf ']%.0s' {1..33})"
refused --confirm merge '[/cluster]' "FencingPolicy = 'none'"

step "the deepest value that is accepted can be read back"
merge '[/groups/a1/private]' "v = $(printf '[%.0s' {1..32})1$(printf ']%.0s' {1..32})" >/dev/null
cluster group show web >/dev/null
cluster config log >/dev/null

step "a new group is no failover"
has_owner () { [ -n "$(cluster group show web -g OwnerNode)" ]; }
within "$limit_seconds" has_owner || die "the group gets no owner"
[ -z "$(cluster events --kind=failover)" ] || die "a failover was reported"

step "a value that works on no node is refused"
refused banana cluster resource create ip --group web --type ip-address Address=banana
cluster resource create ip --group web --type ip-address >/dev/null
cluster resource set ip Address=192.0.2.7 >/dev/null
refused banana cluster resource set ip Address=banana
refused banana cluster resource check ip Address=banana
refused PrefixLength cluster resource set ip PrefixLength=33
refused 'Line 3' merge "[/resources/$(cluster resource show ip -g Id)/private]" "Address = 'banana'"
refused MountPoint cluster resource create data --group web --type file-system Device=/dev/sdz MountPoint=data
refused Agent cluster resource create db --group web --type ocf-agent Agent=mysql
cluster resource create db --group web --type ocf-agent Agent=ocf:elsewhere:mysql >/dev/null
[[ $(cluster config export) == *"Address = '192.0.2.7'"* ]] || die "a refused value was stored"

step "validate finds a stored value that has become invalid"
cluster resource set ip Address=2001:db8::7 PrefixLength=64 >/dev/null
cluster resource set ip Address=192.0.2.7 >/dev/null
refused 'PrefixLength of “ip” is invalid' cluster validate
cluster resource set ip PrefixLength=24 >/dev/null

step "export, restore and undo are accepted"
cluster config export >"$place/all.conf"
backup=$(cluster database backup)
cluster group delete web --destroy --yes >/dev/null
cluster config undo >/dev/null
cluster group delete web --destroy --yes >/dev/null
cluster database restore "$backup" --confirm="$(cluster cluster show -g Name)" >/dev/null
cluster config diff "$place/all.conf"
