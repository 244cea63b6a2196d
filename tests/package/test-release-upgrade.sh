#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Upgrades three nodes from the packages of release 0.5 through a signed repository, while clients use a web server and
# replicated PostgreSQL: one node with plain apt and back, and then all nodes with the "cluster update" of 0.5.
#
#   test-release-upgrade.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/package/packages.sh
. "$here/../package/packages.sh"
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
need_package_tools
need_repository_tools
hash nginx pg_ctlcluster curl busybox || skip "needs: apt-get install nginx postgresql curl busybox"
released=$("$here/../package/build-release-packages.sh" 3eaf4db6)
"$here/../package/build-once.sh" "$1"
version=$(dpkg-deb --field "$1"/packages/cluster-server_*.deb Version)
open_lab release-upgrade 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"
make_keyring "$tree/keys"

site=10.77.1.101
mirror=10.77.1.200
pages=$shared/pages
reader='' server=''

at_end ()
{
  kill ${writer:+"$writer"} ${reader:+"$reader"} ${server:+"$server"} 2>/dev/null || true
  gpgconf --kill gpg-agent
  disconnect_switch
}

publish () { "$source_dir/debian/publish-packages.sh" --key lab@example.org --repository "$shared/apt" --url "http://$mirror/" "$1"/*.deb; }
apt_on () { on "$1" env DEBIAN_FRONTEND=noninteractive apt-get -qq --no-install-recommends -o Dpkg::Use-Pty=0 "${@:2}" </dev/null; }
runs () { [ "$(on n1 cluster node show "$1" -g Version)" = "$2" ] && are_up n1 n2 n3; }
get_page () { as_client curl --noproxy '*' --silent --fail --max-time 5 --output /dev/null "http://$site/"; }
read_pages () { while sleep 0.2; do if get_page; then echo "ok $SECONDS"; else echo "failed $SECONDS"; fi; done >>"$pages"; }
# count_logged JOURNALCTL_ARGUMENT...: counts the matching messages of all nodes.
count_logged () { for node in n1 n2 n3; do on $node journalctl --quiet --output=cat "$@" || true; done | wc -l; }
count_web_starts () { count_logged --unit=nginx JOB_TYPE=start JOB_RESULT=done; }
count_database_starts () { count_logged --grep='LOG: +starting PostgreSQL'; }

# Identifies the processes of Corosync and the two servers.
list_processes ()
{
  local node

  for node in n1 n2 n3; do
    on $node systemctl show --value --property MainPID corosync nginx
    sql $node "SELECT pg_postmaster_start_time()"
  done | xargs
}

step "three nodes install release 0.5 from the repository"
CLUSTER_LAB_SERVICES=postgresql "$lab" up 3 --unified --reboots --setup "$here/../package/prepare-node.sh" \
  --setup "$here/fence-setup.sh" --setup "$here/services-setup.sh"
as_client ip address add $mirror/24 dev switch0
connect_switch n1 n2 n3
publish "$released"
ip netns exec "cl-$CLUSTER_LAB-switches" busybox httpd -f -p $mirror:80 -h "$shared/apt" &
server=$!
for node in n1 n2 n3; do
  on $node sh -ec "rm -f /etc/apt/sources.list /etc/apt/sources.list.d/* /boot/vmlinu*
    echo 'Acquire::http::Proxy::$mirror DIRECT;' >/etc/apt/apt.conf.d/lab
    cp /shared/apt/cluster-server.sources /etc/apt/sources.list.d/"
  apt_on $node --error-on=any update
  apt_on $node install cluster-server
done
make_cluster 3
runs n1 0.5.0 || wrong "n1 does not run release 0.5"

step "clients use a web server and a database"
on n1 cluster cluster set Detection=relaxed --yes
on n1 cluster fence create switch --agent=fence_lab passwd=secret:switch
for node in n1 n2 n3; do on n1 cluster node fence-levels $node switch; done
within 60 on n1 cluster group create web --template=web-server --set=address=$site
within 60 on n1 cluster group create db --template=postgresql-replicated --set=address="$address"
on n1 cluster online db
within 60 has_new_primary n1 none
primary=$successor
on n1 cluster move web "$primary"
on n1 cluster online web
within 120 is_protected "$primary"
start_writer "$primary"
had_tls=$(sql "$primary" 'SHOW ssl')
within 60 get_page
read_pages &
reader=$!
within 60 on n1 cluster node ready "$primary"

step "apt upgrade on the node that runs both restarts no resource"
publish "$1/packages"
apt_on "$primary" --error-on=any update
before=$(list_processes)
apt_on "$primary" upgrade
within 60 runs "$primary" "$version"
within 120 on "$primary" cluster node ready "$primary"
await_commits
[ "$(list_processes)" = "$before" ] || wrong "something was restarted: $before became $(list_processes)"
primary_is n1 "$primary" || wrong "the primary has moved"
[ "$(cut -d ' ' -f 1 "$pages" | sort -u)" = ok ] || wrong "a page was not served"

step "a downgrade cleanly moves the resources that the new release has started, and the node rejoins"
on n1 cluster node drain "$primary"
on n1 cluster node resume "$primary" --failback=immediately
within 60 has_new_primary n1 "$primary"
within 120 streams_to "$successor" 2
within 120 on n1 cluster node ready "$successor"
on n1 cluster move db "$primary"
within 60 primary_is n1 "$primary"
within 120 is_protected "$primary"
within 120 on n1 cluster node ready "$primary"
apt_on "$primary" --allow-downgrades install cluster-{server,client}=0.5.0
within 60 runs "$primary" 0.5.0
within 60 has_new_primary n1 "$primary"
primary=$successor
within 120 streams_to "$primary" 2
within 120 is_protected "$primary"
group_is n1 web online "$primary" || on n1 cluster move web "$primary"
within 120 on n1 cluster node ready "$primary"

step "the update of release 0.5 upgrades every node"
: >"$pages"
web_starts=$(count_web_starts)
database_starts=$(count_database_starts)
on n1 timeout 900 cluster update --yes || wrong "the update failed"
for node in n1 n2 n3; do
  runs $node "$version" || wrong "$node was not upgraded"
done
group_is n1 web online "$primary" || wrong "the web server did not return"
primary_is n1 "$primary" || wrong "the primary did not return"
within 120 is_protected "$primary"
# The web server moves away and back. PostgreSQL starts once on each resumed node, and once after each of two demotions,
# unless the drain stops the demoted server first.
web_starts=$(($(count_web_starts) - web_starts))
database_starts=$(($(count_database_starts) - database_starts))
[ $web_starts = 2 ] || wrong "the web server was started $web_starts times"
[[ $database_starts == [45] ]] || wrong "PostgreSQL was started $database_starts times"
gap=$({ grep ok "$pages"; echo "now $SECONDS"; } | awk 'NR > 1 && $2 - last > gap { gap = $2 - last } { last = $2 } END { print gap + 0 }')
echo "at most $gap s between two pages"
[ "$gap" -le 30 ] || wrong "the web server was away for $gap s"

step "the cluster works at the new protocol level"
before=$(list_processes)
on n1 cluster cluster raise-level --yes
verify_rows
[ "$(list_processes)" = "$before" ] || wrong "raising the level restarted something"
for node in n1 n2 n3; do
  [ -n "$(on $node ss --no-header --listening --unix src /run/cluster-probe.socket)" ] || wrong "$node cannot answer probes"
done
if [ "$had_tls" = off ]; then
  [[ $(on n1 cluster problems) == *"also without TLS"*"db-server Clients=auto"* ]] || wrong "the old access is not reported"
  on n1 cluster resource set db-server Clients=auto
fi
within 60 on n1 cluster check
events=$(on n1 cluster events --json --limit=5000)
[[ $events == *update-done* && ! $events =~ node-fenced|resource-failed ]] || wrong "a resource has failed, or a node was fenced"
[ "$(count_logged --unit=clusterd --grep='resource monitor .* was killed')" = 0 ] || wrong "a monitor was killed"
step "done"
