#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A Linux guest from virt-install, with q35, OVMF, a TPM, qcow2 and qemu-ga, keeps its UEFI variables, the contents of its TPM
# and every acknowledged write through adoption, migration, edits, reboots and a power cut.
#
#   test-real-guest.sh BUILD_DIRECTORY [SUITE]
#
# The nodes run the build on a minimal system of the Debian release SUITE (default: this machine's), with that release's libvirt.
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"

need_lab
CLUSTER_LAB_ROOT=$("$here/hypervisor-root.sh" "${2:-$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)}")
export CLUSTER_LAB_ROOT
open_lab real 2 "$1"
console=$shared/console.log
words=()

at_end () { [ ! -e "$console" ] || grep --text --invert-match 'guest: wrote' "$console" | tail -n 20 | cat --show-nonprinting; }
count_lines () { grep --text --count "guest: $1" "$console"; }
has_lines () { [ "$(count_lines "$1")" -ge "$2" ]; }
is_defined_only_on () { [ "$(for node in n1 n2; do ! on $node virsh domuuid linux >/dev/null 2>&1 || echo $node; done)" = "$1" ]; }
is_healthy () { on "$1" cluster status >/dev/null && ! says linux "$1" cluster problems; }

# in_guest NODE COMMAND: runs a shell command through the guest agent. libvirt marks the guest as tainted for this.
in_guest ()
{
  on "$1" python3 - "$2" <<'END'
import base64, json, subprocess, sys, time
def ask(command, **arguments):
    request = json.dumps({"execute": command, "arguments": arguments})
    return json.loads(subprocess.check_output(["virsh", "qemu-agent-command", "linux", "--timeout=60", request]))["return"]
pid = ask("guest-exec", path="/bin/sh", arg=["-c", sys.argv[1]], **{"capture-output": True})["pid"]
while not (status := ask("guest-exec-status", pid=pid))["exited"]:
    time.sleep(0.3)
print(base64.b64decode(status.get("out-data", "")).decode(), end="")
print(base64.b64decode(status.get("err-data", "")).decode(), end="", file=sys.stderr)
sys.exit(status.get("exitcode", 1))
END
}

remember ()
{
  words+=("$2")
  in_guest "$1" "/bin/guest remember ${#words[@]} $2"
}

await_boot ()
{
  within 300 has_lines booted "$2"
  within 60 on "$1" virsh domtime linux
  within 60 has_lines wrote $(($(count_lines wrote) + 2))
}

# expect_intact NODE BOOTS CLEAN_SHUTDOWNS
expect_intact ()
{
  local acknowledged found

  await_boot "$1" "$2"
  found="$(count_lines booted) $(count_lines halted || true)"
  [ "$found" = "$2 $3" ] || wrong "the numbers of boots and clean shutdowns are $found, not $2 $3"
  found=$(in_guest "$1" "/bin/guest recall")
  [ "$found" = "UEFI: ${words[*]} TPM: ${words[*]} " ] || wrong "the guest has stored '${words[*]}', but recalls '$found'"
  acknowledged=$(grep --text --only-matching --perl-regexp 'guest: wrote \K[-0-9a-f]+(?=\.)' "$console")
  found=$(in_guest "$1" "/bin/guest records")
  found=$(comm -23 <(sort <<<"$acknowledged") <(sort <<<"$found"))
  [ -z "$found" ] || wrong "acknowledged writes are lost: $found"
  within 60 group_is "$1" linux online "$1"
  within 60 is_defined_only_on "$1"
  echo "$1 has the guest with ${#words[@]} UEFI variables, ${#words[@]} TPM indexes and $(wc -l <<<"$acknowledged") acknowledged writes"
}

step "virt-install creates the guest"
boot_hypervisors 2 --unified
make_cluster 2 >/dev/null
on n1 cluster cluster set Detection=relaxed --yes
on n1 virsh version
truncate --size=128M "$shared/linux.img"
"$here/share-disk.sh" linux /srv/linux
cp "$here"/{make-linux-guest.sh,linux-guest-init.sh} "$shared/"
on n1 /shared/make-linux-guest.sh /shared/linux-guest-init.sh /srv/linux
on n1 virt-install --name linux --osinfo debian11 --virt-type qemu --machine q35 --memory 320 --vcpus 1 --import --noautoconsole \
  --boot uefi,firmware.feature0.name=secure-boot,firmware.feature0.enabled=no --tpm emulator,model=tpm-crb,version=2.0 \
  --disk type=block,source.dev=/srv/linux,driver.type=qcow2,cache=none --network none --graphics none --controller usb,model=none --sysinfo system.serial=new \
  --channel unix,target.type=virtio,target.name=org.qemu.guest_agent.0 \
  --serial file,path=/shared/console.log --xml ./devices/serial/source/@append=on
await_boot n1 1

step "the cluster adopts it, and checks its agent without tainting it"
on n1 cluster group create linux --template=virtual-machine --set=domain=linux
on n1 cluster resource set linux-machine AgentTimeoutMs=15s IsAlivePollIntervalMs=5s
on n1 cluster online linux
within 60 has_lines wrote $(($(count_lines wrote) + 20))
within 60 is_healthy n1
! says tainted n1 virsh dominfo linux || wrong "the guest is tainted: $(on n1 virsh dominfo linux)"
remember n1 adopted
expect_intact n1 1 0

step "it migrates live"
on n1 cluster move linux n2
remember n2 migrated
expect_intact n2 1 0

step "it is edited while it runs and while it is off, and moves while it is off"
on n2 virt-xml linux --edit --memory 384,currentMemory=384
on n2 cluster offline linux
on n2 virt-xml linux --edit --sysinfo system.serial=edited-offline
on n2 cluster move linux n1
within 60 is_defined_only_on n1
on n1 cluster online linux
expect_intact n1 2 1
expect_edits ()
{
  [ "$(in_guest "$1" 'cat /sys/class/dmi/id/product_serial')" = edited-offline ] || wrong "the guest lacks its serial number"
  says "393216 KiB" "$1" virsh dominfo linux || wrong "the guest lacks its new memory"
}
expect_edits n1

step "a clean reboot that takes much longer than AgentTimeoutMs is only a warning"
remember n1 moved
domain_id=$(on n1 virsh domid linux)
in_guest n1 'echo 50 >/halt-seconds'
on n1 virsh reboot linux
within 50 says "guest agent has not answered" n1 cluster problems
expect_intact n1 3 2
[ "$(on n1 virsh domid linux)" = "$domain_id" ] || wrong "the cluster restarted the guest"
within 60 is_healthy n1

step "a guest whose agent hangs is restarted"
in_guest n1 '(sleep 3; killall -STOP qemu-ga) >/dev/null 2>&1 &'
is_restarted () { [[ "$(on n1 virsh domid linux)" =~ ^[0-9]+ && ${BASH_REMATCH[0]} != "$domain_id" ]]; }
within 150 is_restarted
expect_intact n1 4 2

step "n1 loses power, and has no definition after it has returned"
remember n1 last
within 60 has_lines wrote $(($(count_lines wrote) + 10)) # the cluster saves the state about a second after a change
take_over linux
"$lab" start n1
expect_intact n2 5 2
expect_edits n2
within 120 is_healthy n2
