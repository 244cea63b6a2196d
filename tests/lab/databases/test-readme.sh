#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs README.md's commands for HAProxy and PostgreSQL on three nodes without fencing, and then cuts the power. Only the
# network of the addresses is replaced. The first switch is the client. tests/vm/test-vm-plain-machines.sh runs the wiki.
#
#   test-readme.sh BUILD_DIRECTORY [PACKAGE...]
#
# With PACKAGE files, the nodes install those instead of the build.
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
hash haproxy pg_ctlcluster sshd curl || { echo "needs: apt-get install haproxy postgresql openssh-server curl"; exit 77; }
open_lab readme 3 "$1"
shift
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"
# shellcheck source=tests/lab/readme-services.sh
. "$here/readme-services.sh"

address=10.77.1.11
# block COMMAND: prints the code block of the README that begins with it.
block () { awk -v RS= -v wanted="$1" 'index($0, "    " wanted) == 1' "$here/../../README.md" | sed 's/^ *//; s/192\.0\.2\./10.77.1./g'; }
mapfile -t commands < <(block "cluster create"; block "cluster adopt haproxy")

at_end () { [ -z "$writer" ] || kill "$writer" 2>/dev/null || true; }

# type_on NODE COMMAND: runs it on a terminal, and answers a question with yes.
type_on ()
{
  step "$1# $2"
  on "$1" env SHELL=/bin/bash TERM=dumb script --quiet --return --command "$2" /dev/null <<<y | tee -a "$shared/typed" || wrong "exit status $?: $2"
}

# publish VERSION: the nodes' only repository has one package.
publish ()
{
  mkdir -p "$shared/patch/DEBIAN" "$shared/repository"
  printf '%s\n' "Package: lab-patch" "Version: $1" "Architecture: all" "Maintainer: none" "Description: for a test" \
    >"$shared/patch/DEBIAN/control"
  dpkg-deb -Znone --build "$shared/patch" "$shared/repository/$1.deb"
  (cd "$shared/repository" && dpkg-scanpackages --multiversion . >Packages)
}

step "three machines, prepared as the README says"
product=(--tree "$tree")
[ $# = 0 ] || product=(--setup "$here/../package/prepare-node.sh")
CLUSTER_LAB_SERVICES=postgresql "$lab" up 3 --unified --reboots "${product[@]}" --setup "$here/services-setup.sh"
as_client ip link set switch0 address 02:63:6c:00:00:c8
as_client ip address add 10.77.1.200/24 dev switch0
publish 1
publish 2
[ $# = 0 ] || cp "$@" "$shared"
for node in "${nodes[@]}"; do
  on "$node" grep PRETTY_NAME /etc/os-release
  [ $# = 0 ] || on "$node" sh -c 'DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends /shared/*.deb'
  name_node_in_proxy "$node"
  on "$node" sh -e <<END
systemctl --quiet enable haproxy
echo 'table inet site { chain input { type filter hook input priority 0; policy drop; iif lo accept
  ct state established,related accept; udp dport 5405 accept; tcp dport { 22, 80, 5432 } accept; }; }' >/etc/nftables.conf
systemctl --quiet enable --now nftables
rm -rf /etc/apt/sources.list.d/* /etc/apt/apt.conf.d/* /var/lib/apt/lists/* /boot/vmlinu*
echo 'deb [trusted=yes] file:/shared/repository ./' >/etc/apt/sources.list
dpkg --install /shared/repository/1.deb
END
done

for command in "${commands[@]}"; do
  if [[ $command == *"# on each other node"* ]]; then
    type_on n2 "$command"
    type_on n3 "${command/=10.77.1.2/=10.77.1.3}"
  else
    type_on n1 "$command"
  fi
done

step "the nodes are patched, and both services answer"
for node in "${nodes[@]}"; do
  [ "$(on "$node" dpkg-query --show lab-patch)" = $'lab-patch\t2' ] || wrong "$node was not patched"
done
within 60 is_healthy

step "nothing is left to warn about"
! grep "Fencing is not configured" "$shared/typed" || wrong "a command asks for fencing"
within 60 on n1 cluster check
advice=$(on n1 cluster validate)
echo "$advice"
! grep -E '^(warning|error) ' <<<"$advice" || wrong "validate warns"
[[ $advice != *add-checks* ]] || wrong "validate asks for a check that no template has"
ROW_CLIENT_PAUSE_S=0.1 start_writer "$(primary_seen_by n1)"

step "the primary loses power"
cut_power "$(primary_seen_by n1)"
step "the node with the load balancer's address loses power"
cut_power "$(proxy)"
verify_rows
step "done"
