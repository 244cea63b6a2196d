#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Applications made by templates, with the command, in a cluster of one: they run, and one Undo takes them back.
set -euo pipefail

source_dir=$CLUSTER_SOURCE_DIR
# shellcheck source=tests/service/service.bash
. "$source_dir/tests/service/service.bash"

start_one_node

step "nothing is made when an answer is missing or wrong"
refused command cluster group create web --template=program
refused colour cluster group create web --template=program --set=command='sleep 1000' --set=colour=red
refused nonsense cluster group create web --template=nonsense
refused --template cluster group create web --set=command=x
refused address cluster group create web --template=program --set=command='sleep 1000' --set=host=web.example.org
[ -z "$(cluster group list --no-legend)" ] || die "a group was made"

step "a plan makes nothing, and tells a refusal"
cluster group create web --template=program --set=command='sleep 1000' --plan
[ -z "$(cluster group list --no-legend)" ] || die "a plan made a group"

step "a program with its files runs"
truncate -s 16M "$place/disk"
mkfs.ext4 -q "$place/disk"
cluster group create web Priority=3000 --template=program --set=command='sleep 1000' --set=disk="$place/disk" --set=directory="$place/files"
[ "$(cluster -g Priority group show web)" = 3000 ] || die "the group has not the priority that was given"
[ "$(cluster -g Name resource list | sort | tr '\n' ' ')" = 'web-disk web-files web-program ' ] || die "other resources: $(cluster resource list)"
cluster group online web
state_is web-program online || die "it does not run: $(cluster resource list)"
mountpoint -q "$place/files" || die "its files are not mounted"

step "one Undo takes it back, once it is offline"
refused web cluster undo --yes
cluster group offline web
cluster undo </dev/null
[ -z "$(cluster -g Name group list)$(cluster -g Name resource list)" ] || die "something is left"

step "a script, and an agent"
# shellcheck disable=SC2016 # the script reads it
printf '#!/bin/sh\ncase $1 in online | offline | is-alive | looks-alive) test "$CLUSTER_PARAM_word" = "two words" ;; *) exit 3 ;; esac\n' >"$place/script"
chmod 755 "$place/script"
cluster group create task --template=script --set=script="$place/script" --set=parameters='word=two words'
cluster group online task
state_is task-script online || die "the script does not run"
if [ -x /usr/lib/ocf/resource.d/heartbeat/Dummy ]; then
  cluster group create dummy --template=agent --set=agent=ocf:heartbeat:Dummy --set=parameters="state=$place/dummy"
  cluster group online dummy
  state_is dummy-agent online || die "the agent does not run"
fi

step "a second NFS server is refused"
cluster group create one --template=nfs-share --set=address=192.0.2.1 --set=clients='*' --set=device=/dev/one --set=directory=/srv/one
refused nfs-server cluster group create two --template=nfs-share --set=address=192.0.2.2 --set=clients='*' --set=device=/dev/two --set=directory=/srv/two

step "validate finds the NFS server that release 0.2 created"
[[ $(cluster validate) != *"lose their locks"* ]] || die "the template's server is reported"
cluster resource set nfs-server Agent=ocf:heartbeat:nfsserver Parameters="{'nfs_shared_infodir': '/srv/one/.nfs'}"
[[ $(cluster validate) == *"lose their locks"* ]] || die "a server without a scope is not reported"
