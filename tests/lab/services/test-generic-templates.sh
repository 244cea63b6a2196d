#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs a web server from each general-purpose template, and cuts the power of their node. n3 is the client.
#
#   test-generic-templates.sh BUILD_DIRECTORY
#
# Fails over templates: address agent program script service web-server
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"

for program in /usr/sbin/nginx:nginx-light /bin/busybox:busybox /usr/lib/ocf/resource.d/heartbeat/anything:resource-agents; do
  [ -x "${program%:*}" ] || { echo "needs ${program%:*}: apt-get install ${program#*:}"; exit 77; }
done
open_lab generic 3 "$1"

# The groups with a disk. Each is named after its template.
declare -A addresses=([agent]=10.77.1.101 [program]=10.77.1.102 [script]=10.77.1.103 [service]=10.77.1.104 [web-server]=10.77.1.105)
bare_address=10.77.1.106

httpd () { echo "httpd -f -p ${addresses[$1]}:80 -h /srv/$1"; }
create () { make "$1" "$1" "$1" "/srv/$1" --set=address="${addresses[$1]}" "${@:2}"; }
serves () { [ "$(on n3 curl --silent --max-time 5 "http://$1" | xargs)" = "$2" ]; }
# says VERB PATTERN: n2 is not the owner.
says () { { on n2 cluster "$1" || true; } | grep -- "$2"; }

prepare ()
{
  on "$1" tee /etc/nginx/nginx.conf >/dev/null <<END
pid /run/nginx.pid;
events {}
http { server { listen ${addresses[web-server]}:80; root /srv/web-server; } }
END
  on "$1" tee /etc/systemd/system/pages.service >/dev/null <<END
[Service]
ExecStart=/bin/busybox $(httpd service)
END
  on "$1" tee /usr/local/bin/pages >/dev/null <<'END'
#!/bin/sh
daemon="start-stop-daemon --pidfile /run/pages.pid"
case $1 in
  online) $daemon --start --background --make-pidfile --startas /bin/busybox -- $CLUSTER_PARAM_arguments ;;
  offline) $daemon --stop --oknodo --retry 5 --remove-pidfile ;;
  is-alive) $daemon --status || exit 1 ;;
  *) exit 3 ;;
esac
END
  # The template "address" is for a server that the cluster does not manage.
  on "$1" sh -ec 'chmod +x /usr/local/bin/pages; systemctl daemon-reload; mkdir /srv/local; hostname >/srv/local/page
    systemd-run --quiet busybox httpd -f -p 8080 -h /srv/local'
}

# check_pages OWNER EXPECTED: the owner adds its name to the page on each disk, and the client reads it.
check_pages ()
{
  local group

  for group in "${!addresses[@]}"; do
    on "$1" sh -ec "hostname >>/srv/$group/page; sync /srv/$group/page"
    within 30 serves "${addresses[$group]}/page" "$2"
  done
  within 30 serves "$bare_address:8080/page" "$1"
}

step "two nodes and a client"
"$lab" up 3 --tree "$tree"
prepare n1
prepare n2
for group in "${!addresses[@]}"; do
  on_disk "$group" :
done
make_cluster 2

step "the templates create their groups on n1"
on n1 cluster node pause n2
create web-server
create service --set=unit=pages.service
create program --set=command="/bin/busybox $(httpd program)"
create script --set=script=/usr/local/bin/pages --set=parameters="arguments=$(httpd script)"
create agent --set=agent=ocf:heartbeat:anything --set=parameters=$'binfile=/bin/busybox\n'"cmdline_options=$(httpd agent)"
on n1 cluster group create address --template=address --set=address=$bare_address
on n1 cluster group online address --wait
on n1 cluster node resume n2
check_pages n1 n1

step "a unit gets a check that is no part of the configuration"
check_is () { [ "$(on n2 cluster resource show service-service -g HealthCheck)" = "$1" ]; }
chosen="http://${addresses[service]}:80/#status=200-499"
within 60 check_is "$chosen"
on n1 sh -ec 'cluster config export >/tmp/all.conf; cluster config apply /tmp/all.conf --yes'
! on n1 grep -F "$chosen" /tmp/all.conf || wrong "the export has the chosen check"
check_is "$chosen" || wrong "applying the export has removed the check"

step "a server whose hang would not be noticed is marked"
on n1 cluster resource set service-service HealthCheck=none
within 30 says status "service-service .*no health check"
says status "program-program .*no health check"
says validate "cluster resource set program-program HealthCheck="
on n1 cluster resource set service-service HealthCheck=tcp://:80
within 30 says status "service-service .*only the port is checked"
says validate "service-service.* tests only the port"

step "n1 loses power"
take_over address "${!addresses[@]}"
check_pages n2 "n1 n2"
