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

step "export, restore and undo are accepted"
cluster config export >"$place/all.conf"
backup=$(cluster database backup)
cluster group delete web --yes >/dev/null
cluster config undo >/dev/null
cluster group delete web --yes >/dev/null
cluster database restore "$backup" --confirm="$(cluster cluster show -g Name)" >/dev/null
cluster config diff "$place/all.conf"
