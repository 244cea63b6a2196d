# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The group "wiki", which is an adopted Apache and MariaDB with a pool in a file. Sourced after vm-shop.sh.
# shellcheck disable=SC2154,SC2034,SC2119,SC2016

group=wiki
file=/var/lib/cluster-pool/pool.img

is_listed () { [[ $(on "${primary:-n3}" cluster problems | tr -s ' \n' ' ') =~ $1 ]]; }
serves_page () { [ "$("$lab" client curl -fsS -m 20 "http://$address/")" = "the wiki" ]; }
has_no_file () { on "$1" test ! -e $file; }
# size_plus MIB: a size that much larger than the volume's, which follows from the free space in the image.
size_plus () { echo "$(($(on "$primary" sh -c 'cat /sys/block/drbd[0-9]*/size') / 2048 + $1))M"; }

# check_file NODE...: it uses direct I/O, takes no discards, and has no holes.
check_file ()
{
  on_each 'loop=/sys/block/$(basename "$(losetup -nO NAME -j '$file')")
    [ "$(cat $loop/loop/dio $loop/queue/discard_max_bytes | xargs)" = "1 0" ]
    [ $(($(stat -c "%b * %B - %s" '$file'))) -ge 0 ]' "$@"
}

make_wiki ()
{
  local page plan adopt=(cluster adopt apache2 mariadb --group=wiki "--address=$address" --data=replicated)

  for page in README.md docs/getting-started.md; do
    grep -F "    ${adopt[*]/$address/192.0.2.10}" "$here/../../$page" || wrong "$page shows another command"
  done
  prepared mariadb
  on n1 sh -ec 'echo the wiki >/var/www/html/index.html; systemctl --quiet enable --now apache2 mariadb'
  # This leaves n3 too little room for a copy, so the cluster chooses n2.
  on n3 sh -ec 'fallocate -l $(($(df -B1 --output=avail / | sed 1d) - 900000000)) /var/tmp/filler'
  plan=$(on n1 "${adopt[@]}" --plan | tr -s ' \n' ' ')
  [[ $plan =~ Reserve.*$file,\ which\ leaves.*volume\ of\ [0-9]+[MG]\ on\ n1,\ n2 ]] || wrong "the plan lacks the sizes: $plan"
  has_no_file n1
  on n1 "${adopt[@]}" --yes
  await_two_copies wiki
  check_file n1 n2
  has_no_file n3
  on_each 'rm -f /var/tmp/filler; sync'
}
