#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Sets up two nodes and a witness on machines like Debian's cloud images: root cannot log in, and a user has sudo.
#
#   test-cloud-image.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
[ -x /usr/sbin/sshd ] || { echo "needs sshd: apt-get install openssh-server"; exit 77; }
open_lab cloud-image 3 "$1"

as_debian () { on "$1" runuser --login debian --command "$2"; }
# refused TEXT NODE COMMAND
refused ()
{
  local said

  ! said=$(as_debian "$2" "$3" 2>&1) || wrong "not refused: $3"
  echo "$said"
  [[ $said == *"$1"* && $said != *'\u00'* && $said != *..* ]] || wrong "the refusal does not plainly say: $1"
}
allow_sudo () { echo "debian ALL=(ALL) $2 ALL" | on "$1" tee /etc/sudoers.d/debian; }

"$lab" up 3 --tree "$tree"
download_package sudo
for node in n1 n2 n3; do
  on $node sh -ec 'dpkg --no-triggers --force-unsafe-io --install /shared/sudo_*.deb
    id debian || useradd --create-home --shell /bin/bash debian
    rm -rf /home/debian/.ssh; mv /root/.ssh /home/debian; chown -R debian: /home/debian'
  allow_sudo $node NOPASSWD:
  within 60 on $node cluster setup show
done

step "the first node prints the command for the next"
said=$(as_debian n1 'sudo cluster create lab --address=10.77.1.1')
echo "$said"
join=$(grep -o 'sudo cluster join.*' <<<"$said")
[ "$join" = "sudo cluster join debian@10.77.1.1" ] || wrong "$join"
on n1 cluster cluster set Detection=relaxed

step "root is refused, and so is sudo with a password"
refused 'sudo cluster join USER@HOST' n2 'sudo cluster join 10.77.1.1'
allow_sudo n1 PASSWD:
refused 'sudo without a password' n2 "$join"
allow_sudo n1 NOPASSWD:

step "a node joins with the user's key"
said=$(as_debian n2 "$join" 2>&1) || wrong "$said"
echo "$said"
[[ $said != *"Fencing is not configured"* ]] || wrong "a cluster without groups asks for fencing"
within 60 are_up n1 n2

step "the witness is enrolled with a key that only the user's agent has"
witness='sudo cluster quorum witness server Host=debian@10.77.1.3'
on n3 systemctl enable --now cluster-witness-server.socket
allow_sudo n3 PASSWD:
refused 'sudo without a password' n1 "$witness"
allow_sudo n3 NOPASSWD:
as_debian n1 'mv .ssh/id_ed25519 key'
refused 'Permission denied' n1 "$witness"
as_debian n1 "ssh-agent sh -c 'ssh-add key && $witness'"
within 60 survives_next n1
on n1 cluster quorum witness none --yes

step "root's key and the group cluster-admin work too"
on n1 sh -c 'rm /etc/sudoers.d/debian; usermod --append --groups cluster-admin debian'
on n3 sh -c 'rm -rf /root/.ssh; mv /home/debian/.ssh /root; chown -R root: /root/.ssh'
as_debian n3 "$join"
within 60 are_up n1 n2 n3
