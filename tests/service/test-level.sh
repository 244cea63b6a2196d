#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# A cluster below protocol level 7 refuses files and backups that use its features, until the level is raised.
set -euo pipefail
source_dir=${CLUSTER_SOURCE_DIR:?the source directory}
# shellcheck source=tests/service/service.bash
. "$source_dir/tests/service/service.bash"

raise='cluster cluster raise-level'
names=(--cluster-name=lab --node-name=n1)

start_bus
mkdir "${place:?}/new" "$place/old"
find "${build:?}/plugins" \( -name libgeneric-application.so -o -name generic-application.type \) -exec install -m 644 {} "$place/types" \;
start_service "$place/new" "${names[@]}"
cluster group create web
cluster resource create app --group=web --type=generic-application CommandLine=/bin/true HealthCheck=none
cluster config export --format=3 >"$place/export"
cluster database backup
backup=$(find "$place/new" -name 'cluster-*.db' | sort | tail -n 1)
end_service TERM

start_service "$place/old" "${names[@]}" --protocol-level=6
install -m 600 "$backup" "$place/old/level-7.db"
cluster config export >"$place/before"

step "an import is refused"
refused "$raise" cluster config apply "$place/export" --yes

step "a restore is refused"
refused "$raise" cluster database restore "$place/old/level-7.db" --confirm=lab
cluster config export | diff "$place/before" -

step "the command in the message helps"
end_service TERM
start_service "$place/old"
refused "$raise" cluster config apply "$place/export" --yes
cluster cluster raise-level --yes --confirm=lab
cluster database restore "$place/old/level-7.db" --confirm=lab
[ "$(cluster resource show app -g HealthCheck)" = none ] || die "the setting was not restored"
