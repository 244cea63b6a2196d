#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The cluster tells why a real nginx misses its health check, and stops it only if that can help.
#
#   test-evidence.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"
[ -x /usr/sbin/nginx ] || { echo "needs nginx: apt-get install nginx-light"; exit 77; }
open_lab evidence 2 "$1"
address=10.77.1.100

# configure NODE LISTEN
configure ()
{
  on "$1" tee /etc/nginx/nginx.conf >/dev/null <<END
pid /run/nginx.pid;
events {}
http {
  ssl_certificate /shared/site.pem;
  ssl_certificate_key /shared/site.pem;
  server { listen $2; if (-f /etc/closed) { return 503; } if (-f /etc/broken) { return 500; } return 200; }
}
END
}
get_invocation () { on "$1" systemctl show -P InvocationID nginx; }
is_restarted () { [ "$(get_invocation "$1")" != "$invocation" ]; }
explains () { [[ $(on n2 cluster group explain "$1") == *"$2"* ]]; }
passes () { [[ $(on n2 cluster resource explain web-server) == *"passes its health check"* ]]; }
all_proxies_pass () { [[ $(on n1 cluster status) =~ generic-service\ +check\ passing ]]; }
is_calm () { [[ $(on n1 cluster problems) != *"health check"* ]]; }

# expect_new_check URL: the problem offers this check, which ends it.
expect_new_check ()
{
  local command="cluster resource set web-server HealthCheck=$1"

  invocation=$(get_invocation n1)
  within 60 explains web "only reporting. Evidence: it no longer listens"
  [[ $(on n2 cluster problems) == *"$command"* ]] || wrong "no problem offers: $command"
  [[ $(on n2 cluster status) == *"$command"* ]] || wrong "the status lacks: $command"
  explains web "$command" || wrong "the explanation lacks: $command"
  on n1 sh -c "$command"
  within 30 passes
  ! is_restarted n1 || wrong "the server was restarted"
}

"$lab" up 2 --tree "$tree"
on n1 openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=site.test -keyout /shared/site.pem -out /shared/site.pem
configure n1 80
configure n2 80
make_cluster 2
on n1 cluster group create web --template=web-server --set=address=$address
on n1 cluster move web n1
on n1 cluster online web
within 30 passes

step "a maintenance page is only reported"
invocation=$(get_invocation n1)
on n1 touch /etc/closed
within 30 explains web "only reporting. Evidence: it is closed on purpose"
on n1 rm /etc/closed
within 30 passes
! is_restarted n1 || wrong "the server was restarted"

step "a restart on another port, and then with TLS, outdates the check"
configure n1 8080
on n1 systemctl restart nginx
expect_new_check http://:8080/
configure n1 "8080 ssl"
on n1 systemctl reload nginx
expect_new_check https://:8080/

step "a server that is slow to listen after a restart is only reported"
configure n1 unix:/run/early
on n1 systemctl restart nginx
invocation=$(get_invocation n1)
within 60 explains web "only reporting. Evidence: it is busy"
configure n1 "8080 ssl"
on n1 systemctl reload nginx
within 30 passes
! is_restarted n1 || wrong "the server was restarted"

step "a hung server is restarted"
on n1 systemctl kill --signal=STOP nginx
within 30 is_restarted n1
within 30 passes

step "a server with errors is stopped cleanly, and moves"
configure n2 "8080 ssl"
on n1 touch /etc/broken
within 30 group_is n2 web online n2
[ "$(on n1 systemctl show -P Result nginx)" = success ] || wrong "the stop was not clean"

step "a check that names the virtual IP address blames its holder"
on n1 sh -ec 'rm /etc/broken; cluster offline web; cluster group delete web --destroy --yes'
configure n1 80
configure n2 80
on n1 cluster group create lb --template=load-balancer --set=address=$address --set=unit=nginx.service --set=check=http://$address/
on n1 sh -ec 'cluster online lb lb-addresses; cluster move lb-addresses n1'
for pair in "n1 n2" "n2 n1"; do
  read -r holder other <<<"$pair"
  within 30 is_calm
  # A check acts only after it has passed.
  within 30 all_proxies_pass
  invocation=$(get_invocation "$holder")
  kept=$(get_invocation "$other")
  on "$holder" systemctl kill --signal=STOP nginx
  within 30 group_is n1 lb-addresses online "$other"
  within 30 is_restarted "$holder"
  within 30 group_is n1 lb online
  [ "$(get_invocation "$other")" = "$kept" ] || wrong "the proxy on $other was restarted too"
done
