#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# A cluster below protocol level 3 refuses files and backups that use its features, until the level is raised.
set -euo pipefail
source_dir=${CLUSTER_SOURCE_DIR:?the source directory}
# shellcheck source=tests/service/service.bash
. "$source_dir/tests/service/service.bash"

raise='cluster cluster raise-level'
names=(--cluster-name=lab --node-name=n1)

start_bus
mkdir "${place:?}/new" "$place/old"
start_service "$place/new" "${names[@]}"
cluster group create web
cluster group set web 'PlacementRules=require site = east'
cluster attribute set site east --node=n1
for format in 1 2; do cluster config export --format=$format >"$place/format-$format"; done
cluster database backup
backup=$(find "$place/new" -name 'cluster-*.db' | sort | tail -n 1)
end_service TERM

start_service "$place/old" "${names[@]}" --protocol-level=2
install -m 600 "$backup" "$place/old/level-3.db"
cluster config export >"$place/before"

step "an import is refused"
for format in 1 2; do refused "$raise" cluster config apply "$place/format-$format" --yes; done
for lines in '[node n1]|Attributes.site = east' '[cluster]|Attributes.site = east' '[group g]|Clone = yes' \
  '[group g]|PlacementRules = require a = 1' '[group g]|EnforceAntiAffinity = yes' \
  '[group g]|[group h]|DependsOn.g = anywhere'; do
  tr '|' '\n' <<<"format = 2|$lines" >"$place/part"
  refused "$raise" cluster config apply "$place/part" --merge --yes
done

step "a restore is refused"
refused "$raise" cluster database restore "$place/old/level-3.db" --confirm=lab
cluster config export | diff "$place/before" -

step "the command in the message helps"
end_service TERM
start_service "$place/old"
refused "$raise" cluster config apply "$place/format-2" --yes
cluster cluster raise-level --yes --confirm=lab
cluster database restore "$place/old/level-3.db" --confirm=lab
[ "$(cluster attribute get site --node=n1)" = east ] || die "the attribute was not restored"
