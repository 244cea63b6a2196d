#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests checkpoints on three booted machines, with Debian's nginx and a directory in the layout of certbot.
#
#   test-checkpoints.sh BUILD_DIRECTORY
# shellcheck disable=SC2016 # the nodes expand these
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
[ -x /usr/sbin/nginx ] || { echo "nginx is not installed"; exit 77; }
open_lab checkpoints 3 "$1"

listing () { on "$1" sh -c 'cd "$1" && find . -printf "%p %m %u %g %l\n" -type f -exec sha256sum {} \; | sort' - "$2"; }
agree () { local node; for node in n2 n3; do [ "$(listing n1 "$1")" = "$(listing $node "$1")" ] || return; done; }
has () { on "$1" grep -r "$3" "$2" >/dev/null; }
problems () { on n1 cluster problems --json; }
is_listed () { [[ $(problems) == *"$1"* ]]; }
is_quiet () { ! is_listed checkpoint-; }
append () { on "$1" sh -c 'echo "$2" >>"$1"' - "$2" "$3"; }
resolve () { on n3 cluster resource resolve-checkpoint "$1" "$2" "$3" --node="$4"; }
has_event () { [[ $(on n1 cluster events --json) == *"$1"* ]]; }
is_online () { [ "$(on n1 cluster resource show "$1" -g State)" = online ]; }
# reload_on_terminal NODE ANSWER
reload_on_terminal () { on "$1" script --quiet --command 'cluster resource reload nginx' /dev/null <<<"$2"; }
renew ()
{
  on "$1" sh -e -c 'cd /etc/letsencrypt; mkdir -p live/site archive/site; chmod 700 live archive
    (umask 077; echo "PRIVATE-KEY-$1" >archive/site/privkey$1.pem); chgrp daemon archive/site/privkey$1.pem
    ln -sf ../../archive/site/privkey$1.pem live/site/privkey.pem' - "$2"
}

step "three machines become one cluster, with nginx on n1"
"$lab" up 3 --tree "$tree"
make_cluster 3
on n1 cluster cluster set Detection=relaxed
for node in n1 n2 n3; do on $node sh -c 'mkdir -p /etc/letsencrypt /etc/app; echo good >/etc/app/conf'; done
on n1 cluster group create web
on n1 cluster resource create nginx --group=web --type=generic-service ServiceName=nginx.service ConfigurationTest='nginx -t'
on n1 cluster move web n1
on n1 cluster online web

step "the standbys get links, modes and 9 MiB; only a person's file is a problem at the first contact"
append n1 /etc/nginx/nginx.conf '# first'
on n1 rm /etc/nginx/sites-enabled/default
on n1 sh -c 'head -c 9M /dev/urandom >/etc/nginx/geo.db'
append n3 /etc/nginx/conf.d/own.conf '# only on n3'
renew n1 1
[[ $(on n2 cluster resource add-checkpoint nginx /usr/share/nginx --plan 2>&1) == *'/usr/share/nginx/'*' belongs to a package'* ]] ||
  wrong "a checkpoint would silently replace a package's files"
[[ $(on n2 cluster resource add-checkpoint nginx /etc/nginx --plan 2>&1) != *'belongs to a package'* ]] || wrong "/etc is the site's"
[[ $(on n2 cluster resource add-checkpoint nginx /etc/nginx 2>&1) == *'with --yes'* ]] || wrong "a script may replace files unconfirmed"
on n2 cluster resource add-checkpoint nginx /etc/nginx --yes
on n2 cluster resource add-checkpoint nginx /etc/letsencrypt
within 90 agree /etc/nginx
within 30 agree /etc/letsencrypt
within 30 is_listed checkpoint-replaced:nginx:n3:/etc/nginx
is_listed :n2: && wrong "the default files of n2 are a problem"
has n3 /etc/.nginx.before-cluster 'only on n3' || wrong "no copy was kept"
on n1 cluster problems
[[ $(on n1 cluster resource resolve-checkpoint nginx /etc/nginx local --node=n3 --plan) == *'own.conf to n1'*'+# only on n3'* ]] ||
  wrong "the plan lacks the kept change"
resolve nginx /etc/nginx local n3
within 30 has_event 'Reloaded on n1, because'
on n1 cluster events --json | /usr/bin/python3 -c 'import json, sys
sys.exit(not any("own.conf on n3 was chosen" in item["message"] and "root" in item["inputs"]["author"]
                 for item in json.load(sys.stdin)["items"]))' || wrong "the choice is no event with its author"
within 30 has n1 /etc/nginx/conf.d 'only on n3'
within 30 agree /etc/nginx
has n1 /etc/nginx/nginx.conf '# first' || wrong "taking the kept file undid another one"
within 30 is_quiet
append n3 /etc/nginx/nginx.conf '# a draft'
[[ $(on n1 cluster resource resolve-checkpoint nginx /etc/nginx cluster --node=n3 --plan) == *'nginx.conf to n3'*'-# a draft'* ]] ||
  wrong "the plan lacks the edit that it discards"
resolve nginx /etc/nginx cluster n3
agree /etc/nginx || wrong "the draft has stayed"
on n3 sh -c 'grep -r "a draft" /etc/.nginx.before-cluster*' || wrong "no copy of the draft was kept"

step "a version that fails the test stays on its node, and a restart uses the saved one"
append n1 /etc/nginx/nginx.conf typo
within 30 is_listed checkpoint-unsaved:nginx:n1
has n2 /etc/nginx/nginx.conf typo && wrong "the typo has spread"
on n1 cluster resource restart nginx
within 30 is_listed checkpoint-replaced:nginx:n1
resolve nginx /etc/nginx cluster n1
within 30 is_quiet

step "the same edits on all nodes are no problem"
for line in '# one' '# two'; do
  for node in n3 n2 n1; do on $node sh -c 'echo "$1" >/etc/nginx/conf.d/all.conf' - "$line"; done
done
within 30 agree /etc/nginx
within 30 is_quiet

step "an edit on a standby stays there, and is kept when the group arrives"
append n2 /etc/nginx/nginx.conf '# on a standby'
within 45 is_listed checkpoint-unsaved:nginx:n2
has n1 /etc/nginx/nginx.conf standby && wrong "it has spread"
[[ $(on n1 cluster resource diff nginx) == *'+# on a standby'* ]] || wrong "diff does not show the edit"
[[ $(on n2 cluster resource reload nginx --plan) == *'nginx.conf to n1'*'come from n2'* ]] || wrong "the plan hides the edit"
[[ $(reload_on_terminal n2 n) == *'+# on a standby'*'with those of n2? [y/N]'*'Nothing was changed'* ]] || wrong "a person is not asked"
on n2 sh -ec 'useradd operator-only; cat >/etc/polkit-1/rules.d/10-operator.rules' <<'END'
polkit.addRule(function (action, subject) {
  if (subject.user == "operator-only" && /^org.cluster.(view|operate)$/.test(action.id)) return polkit.Result.YES;
});
END
within 20 on n2 runuser -u operator-only -- cluster status
[[ $(on n2 runuser -u operator-only -- cluster resource reload nginx 2>&1) == *'are not used'*'Reloaded on n1'* ]] ||
  wrong "an operator is not told about the edit"
has n1 /etc/nginx/nginx.conf standby && wrong "an operator has spread it"
append n1 /etc/nginx/conf.d/all.conf '# last moment'
on n1 cluster move web n2
has n2 /etc/nginx/conf.d/all.conf 'last moment' || wrong "the last edit did not follow"
within 30 is_listed checkpoint-replaced:nginx:n2
on n2 sh -c 'grep -r standby /etc/.nginx.before-cluster-*' || wrong "no copy was kept"
on n2 sh -c 'rm -r /etc/.nginx.before-cluster-*'
within 45 is_quiet

step "a certificate that is renewed on a standby reaches the owner with the reload"
renew n3 2
for option in '' --json; do
  [[ $(on n3 cluster resource reload nginx ${option:+"$option"} 2>&1) == *'with --yes'* ]] || wrong "a script may replace files unconfirmed"
done
has n2 /etc/letsencrypt/live/site/privkey.pem KEY-2 && wrong "the refused reload has replaced the certificate"
on n3 cluster resource reload nginx --yes
has n2 /etc/letsencrypt/live/site/privkey.pem KEY-2 || wrong "the reload came before the certificate"
renew n3 3
[[ $(reload_on_terminal n3 y) == *'with those of n3? [y/N]'*'Reloaded on n2'* ]] || wrong "the answer yes does not reload"
has n2 /etc/letsencrypt/live/site/privkey.pem KEY-3 || wrong "the confirmed files were not copied"

step "a failure to save is a problem, and ends by itself"
on n2 sh -c 'head -c 8M /dev/zero >/etc/nginx/large'
within 30 is_listed checkpoint-failed:nginx:n2
on n2 rm /etc/nginx/large
within 30 is_quiet

step "nothing shows a private key"
for command in 'config export' 'config log --json' 'database snapshot' 'events --json' 'problems --json'; do
  # shellcheck disable=SC2086
  [[ $(on n1 cluster $command) != *PRIVATE-KEY* ]] || wrong "$command shows it"
done

step "a clone saves the edits of any instance"
on n1 cluster group create app Clone=true
on n1 cluster resource create server --group=app --type=generic-application CommandLine="sh -c 'grep -q good /etc/app/conf && exec sleep 471104'"
on n1 cluster online app
append n2 /etc/app/conf added-on-n2
[[ $(on n1 cluster resource add-checkpoint server /etc/app --from=n2 --plan) == *'come from n2'*'+added-on-n2'* ]] ||
  wrong "the plan hides the first version"
on n1 cluster resource add-checkpoint server /etc/app --from=n2 --yes
within 30 has n1 /etc/app/conf added-on-n2
within 30 agree /etc/app
resolve server /etc/app cluster n1
resolve server /etc/app cluster n3
append n1 /etc/app/a from-n1
append n3 /etc/app/b from-n3
within 30 has n2 /etc/app from-n1
within 30 has n2 /etc/app from-n3
within 30 agree /etc/app
within 30 is_quiet

step "instances reload one at a time, and a failure stops the others"
within 60 is_listed 'the cluster has replaced /etc/app'
on n1 cluster resource set server "ReloadCommand=sh -c 'echo begin >>/shared/reloads; sleep 1; echo end >>/shared/reloads; test ! -e /etc/app/bad'"
reloads_are () { [ "$(on n1 cat /shared/reloads | xargs)" = "$1" ]; }
append n1 /etc/app/a first-reload
within 60 reloads_are 'begin end begin end'
on n1 touch /etc/app/bad
within 60 has_event 'so no other node reloads them'
on n1 rm /etc/app/bad
within 60 reloads_are 'begin end begin end begin end begin end begin end'
on n1 cluster resource set server ReloadCommand=

step "a node that was away catches up"
on n3 systemctl stop clusterd
on n1 rm /etc/app/b
append n1 /etc/app/a while-away
within 30 has n2 /etc/app while-away
on n3 systemctl start clusterd
within 60 agree /etc/app
within 30 is_quiet

step "a version that does not start gives way to the last good one, but only on request"
on n1 cluster offline app
on n1 cluster group set app Clone=false
on n1 cluster move app n1
on n1 cluster online app
on n1 sh -c 'echo typo >/etc/app/conf'
within 30 has n2 /etc/app/conf typo
for _ in 1 2 3; do ! on n1 cluster resource restart server || wrong "the server has started"; done
has n1 /etc/app/conf typo || wrong "the checkpoint has fallen back by default"
on n1 cluster resource set server CheckpointFallback=yes
on n1 cluster resource restart server || true
within 60 is_listed checkpoint-replaced:server
within 30 is_online server
within 30 has n1 /etc/app/conf good
within 30 agree /etc/app
on n1 cluster problems

step "a version that starts but fails the health check on every node gives way too"
page () { on "$(on n1 cluster group show web -g OwnerNode)" curl --silent --fail --max-time 2 http://localhost/; }
on n1 cluster move web n1
on n1 ln -s ../sites-available/default /etc/nginx/sites-enabled/default
on n1 cluster resource restart nginx
on n1 cluster resource set nginx HealthCheck=http://localhost/ CheckpointFallback=yes
sleep 15 # the check passes, and the version becomes the good one
on n1 sed -i 's|/var/www/html;|/var/www/htlm;|' /etc/nginx/sites-available/default
within 30 has n2 /etc/nginx htlm
on n1 cluster resource restart nginx || true
within 120 page
is_reverted () { ! has n1 /etc/nginx/sites-available htlm; }
within 30 is_reverted
within 30 agree /etc/nginx
within 30 is_listed checkpoint-replaced:nginx

step "a removed checkpoint leaves the database"
on n1 cluster resource remove-checkpoint server /etc/app
on n1 cluster resource remove-checkpoint nginx /etc/nginx
on n1 cluster resource remove-checkpoint nginx /etc/letsencrypt
has_no_versions () { [[ $(on n1 cluster database list /checkpoints) != *versions* ]]; }
within 30 has_no_versions
within 30 is_quiet
