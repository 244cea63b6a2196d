#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A guest is defined on its owner only. Every change there is saved, and a change elsewhere is a conflict.
#
#   test-guest-definition.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"

open_lab definition 2 "$1"
nvram=/var/lib/libvirt/qemu/nvram/guest_VARS.fd

has_problem () { says "$1" n1 cluster problems --json; }
lacks_problem () { ! has_problem "$1"; }
# define_edited NODE WORD: defines the guest there with that description.
define_edited () { on "$1" sh -ec "sed 's|</name>|&<description>$2</description>|' /shared/guest.xml | virsh define /dev/stdin"; }

boot_hypervisors 2
make_cluster 2

step "a live migration takes the definition along, and leaves the UEFI variables and the TPM state"
start_guest n1 guest --tpm --nvram
adopt_guest n1 guest
on n1 cluster move guest n2
within 30 is_defined_only_on n2 guest
on n1 sh -ec "test -s $nvram; test -s /var/lib/libvirt/swtpm/*/tpm2/tpm2-00.permall"

step "a migration that fails leaves no definition on its target"
on n1 sh -ec 'cd /etc/libvirt/hooks/qemu.d; cat >refuse; chmod +x refuse' <<'END'
#!/bin/sh
test "$2" != start
END
on n1 cluster move guest n1 && wrong "the migration succeeded"
on n1 rm /etc/libvirt/hooks/qemu.d/refuse
within 60 is_defined_only_on n2 guest
within 60 lacks_problem definition-

step "a definition on the standby is a conflict, and the running guest gets the chosen one at its next start"
define_edited n1 rival
within 30 has_problem definition-conflict:guest-machine:n1
says "control guest-machine use-local node=n1 --node=n1" n2 cluster problems || wrong "the problem lacks the choice"
refuses "conflict" n1 cluster move guest n1
refuses "conflict" n1 cluster move guest n1 --cold
on n2 cluster resource control guest-machine use-local --node=n1
within 30 is_defined_only_on n2 guest
says rival n2 virsh desc guest --config || wrong "the chosen definition is not on the owner"
expect_guest guest n2 1

step "UEFI variables are still saved after \"virsh undefine --nvram\""
on n2 bash -ec "exec 3<>$nvram; virsh undefine guest --nvram; sleep 2; printf late >&3; sleep 4"
says "Persistent:     no" n2 virsh dominfo guest || wrong "the guest was defined again before a block copy could begin"
on n2 cluster offline guest
is_defined_only_on n2 guest || wrong "the guest is not defined after its stop"

step "a move of the offline guest includes an edit that was made just before it"
on n2 sh -ec 'virsh desc guest --config moved; cluster move guest n1'
is_defined_only_on n1 guest || wrong "the move has ended before the definition has moved"
says moved n1 virsh desc guest || wrong "the edit is lost"
[ "$(on n1 head --bytes 4 $nvram)" = late ] || wrong "the UEFI variables are lost"

step "a new guest under the old name blocks the start until the old one is chosen"
on n1 virsh undefine guest --keep-nvram
within 30 has_problem definition-unsynced:guest-machine:n1
on n1 sh -ec "sed /uuid/d /shared/guest.xml | virsh define /dev/stdin"
refuses "conflict" n1 cluster online guest
on n1 cluster resource control guest-machine use-saved node=n1 --node=n1
expect_guest guest n1 2
says moved n1 virsh desc guest || wrong "the new guest has started"
[ "$(on n1 grep --count 'Successfully authored' /var/log/swtpm/libvirt/qemu/guest-swtpm.log)" = 1 ] || wrong "the TPM is new"
on n1 cluster offline guest

step "after undefine and a block copy, the guest keeps its new disk without being defined by hand"
"$here/make-guest.sh" copied
on n1 sh -e <<'END'
qemu-img create -q -f qcow2 /shared/data.qcow2 1M
chmod 666 /shared/data.qcow2
virsh --quiet "define /shared/copied.xml; attach-disk copied /shared/data.qcow2 vdb --subdriver qcow2 --config"
virsh --quiet start copied
END
adopt_guest n1 copied
on n1 sh -ec 'virsh undefine copied; sleep 3; virsh blockcopy copied vdb /shared/new.qcow2 --wait --pivot'
within 30 on n2 grep --recursive --quiet --text "file='/shared/new.qcow2'" /var/lib/cluster
within 120 says "Persistent:     yes" n1 virsh dominfo copied
says new.qcow2 n1 virsh domblklist copied --inactive || wrong "the definition has the old disk"

step "checkpoints and snapshots follow the guest through a drain and a shutdown"
on n1 virsh checkpoint-create-as copied backup --diskspec vda,checkpoint=no
on n1 cluster offline copied
on n1 cluster move copied n2
says backup n2 virsh checkpoint-list copied || wrong "the checkpoint is lost"
on n1 test ! -e /var/lib/libvirt/qemu/checkpoint/copied/backup.xml || wrong "n1 still has the checkpoint"
on n2 sh -ec 'cluster online copied; virsh checkpoint-delete copied backup; cluster offline copied'
on n2 virsh snapshot-create-as copied before --disk-only --diskspec vda,snapshot=no
on n2 cluster node drain n2
is_defined_only_on n1 copied || wrong "the drain has ended before the definition has moved"
[ "$(on n1 virsh snapshot-current copied --name)" = before ] || wrong "the snapshot is lost"
on n1 sh -ec 'cluster node resume n2; virsh desc copied --config last'
"$lab" stop n1
says last n2 virsh desc copied || wrong "the definition has not left with the shutdown"
"$lab" start n1
within 90 node_is n2 n1 up
within 60 is_defined_only_on n2 copied

step "saved memory is kept, but not resumed on another node"
on n2 sh -ec 'cluster online guest; cluster resource maintenance guest-machine on; virsh managedsave guest'
on n2 sh -ec 'cluster offline guest; cluster resource maintenance guest-machine off; cluster move guest n1'
on n2 test -s /var/lib/libvirt/qemu/save/guest.save.replaced || wrong "the memory image is lost"

step "deleting the group leaves the guest complete on its owner"
on n1 cluster group delete guest --destroy --yes
is_defined_only_on n1 guest || wrong "the guest is not on n1 alone"
within 10 on n1 virsh start guest
[ "$(on n1 head --bytes 4 $nvram)" = late ] || wrong "the UEFI variables are lost"
lacks_problem definition- || wrong "a problem remains"
