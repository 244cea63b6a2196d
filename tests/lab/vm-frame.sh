# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Functions for the tests in tests/vm, which tests/vm/README.md describes. Sourced; $here is the directory of this file.
# shellcheck disable=SC2154,SC2034

export CLUSTER_LAB_VM=1
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"

# open_vm_lab NAME BUILD_DIRECTORY [--slow-clocks]: the lab ends with the test, after at_end.
open_vm_lab ()
{
  need_lab
  export CLUSTER_LAB=$1-$$
  build=$2
  shared=/tmp/cluster-$CLUSTER_LAB/shared
  if [ -n "${CLUSTER_VM_TREE:-}" ]; then
    product=(--tree "$CLUSTER_VM_TREE")
    image=$("$here/vm-image.sh")
  else
    "$here/../package/build-once.sh" "$build"
    product=(--packages "$build/packages")
    image=$("$here/vm-image.sh" "$build/packages")
  fi
  [[ ${3:-} = --slow-clocks && $(<"$image/accelerator") = tcg ]] || CLUSTER_VM_SLOWDOWN=1
  export CLUSTER_VM_SLOWDOWN=${CLUSTER_VM_SLOWDOWN:-4}
  trap close_vm_lab EXIT
  trap 'echo "WRONG: exit code $? in line $LINENO: $BASH_COMMAND"' ERR
  # ssh would read the terminal.
  exec </dev/null
}

# Like sleep, in the machines' time.
let_pass () { sleep $(($1 * CLUSTER_VM_SLOWDOWN)); }

close_vm_lab ()
{
  local code=$? node

  [ $code = 0 ] || tell_all 2
  at_end || true
  [ -n "${CLUSTER_VM_KEEP:-}" ] || { "$lab" down; return; }
  for node in n1 n2 n3; do
    "$lab" freeze $node || true
  done
  echo "The nodes are frozen. To remove them: CLUSTER_LAB=$CLUSTER_LAB $lab down"
}

# prepared NAME: calls make_NAME and saves the lab, or restores the lab that an earlier call saved. The saved lab is
# reused until the image, the target or the text of make_NAME, make_pair or make_trio changes.
prepared ()
{
  local saved lock

  saved=$image/$1-$CLUSTER_VM_SLOWDOWN-$(declare -f make_pair make_trio "make_$1" | cat - "$here/iscsi-target.sh" | sha256sum | cut -c 1-12)
  exec {lock}>"$saved.lock"
  flock "$lock"
  if [ ! -d "$saved" ]; then
    step "preparing the lab '$1'"
    # The machines must not inherit the lock.
    { "make_$1"; "$lab" save "$saved"; } {lock}>&-
    exec {lock}>&-
  else
    exec {lock}>&-
    step "restoring the lab '$1'"
    "$lab" restore "$saved"
    [ -z "${CLUSTER_VM_TREE:-}" ] || "$lab" install "$CLUSTER_VM_TREE"
  fi
  ! on n1 systemctl --quiet is-active clusterd || within 180 are_up n1 n2
}

# n1 and n2 form a cluster with a fence device. n3 is the iSCSI target and the client.
make_pair ()
{
  "$lab" up 3 --vm "${product[@]}"
  on n3 install /dev/stdin /usr/local/sbin/lab-target <"$here/iscsi-target.sh"
  on n3 sh -ec 'cat >/etc/systemd/system/lab-target.service
    systemctl --quiet --no-reload disable --now clusterd corosync; systemctl --quiet enable --now lab-target' <<'END'
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/local/sbin/lab-target

[Install]
WantedBy=multi-user.target
END
  make_cluster 2
  add_fence_device n1 n2
}

# disk 0|1|2: prints the path of that iSCSI disk on n1 and n2.
disk () { echo "/dev/disk/by-id/wwn-0x6001405${1}000000000000000000000000"; }

# attach_disks CABLE...: n1 and n2 log in to the target over cable 2, 3 or both, now and at each boot.
attach_disks ()
{
  local node cable portal

  for node in n1 n2; do
    for cable; do
      portal="iscsiadm -m node -T iqn.2000-01.example:disks -p 10.77.$((cable + 1)).3:3260,1"
      on $node sh -ec "$portal -o new; $portal -o update -n node.startup -v automatic"
    done
    on $node systemctl restart open-iscsi
    within 120 on $node sh -c "udevadm settle; sync; ls $(disk 0) $(disk 1) $(disk 2)"
  done
}

# n1, n2 and n3 form a cluster without a fence device.
make_trio ()
{
  "$lab" up 3 --vm "${product[@]}" --setup "$here/vm-lean-setup.sh"
  make_cluster 3
}

# add_fence_device NODE...
add_fence_device ()
{
  local node

  on n1 cluster fence create switch --agent=fence_vm
  for node; do
    on n1 cluster node fence-levels "$node" switch
  done
}

# on_each SCRIPT [NODE]...: runs a shell script on these nodes at once (default: all three).
on_each ()
{
  local node job jobs=()

  [ $# -gt 1 ] || set -- "$1" n1 n2 n3
  for node in "${@:2}"; do
    on "$node" sh -ec "$1" &
    jobs+=($!)
  done
  for job in "${jobs[@]}"; do
    wait "$job" || return
  done
}

# is_refused PATTERN COMMAND...: the command must fail, and its output must match.
is_refused ()
{
  local output

  ! output=$("${@:2}" 2>&1) || wrong "not refused: ${*:2}: $output"
  echo "$output"
  [[ $output =~ $1 ]] || wrong "the refusal does not say '$1'"
}
