#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Postfix with Dovecot, PostgreSQL and Samba run on n1 as plain servers. Each moves to a replicated volume with one
# command, passes a drill, and survives a power cut in a cluster without fencing.
#
#   test-vm-replicated-servers.sh BUILD_DIRECTORY [refusals|later|mail|db|files]...
#
# With "later", Samba is adopted with local data first, and gets its volume and a second share afterward.
# shellcheck disable=SC2317 # the functions are called by the name of their group
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"

[ $# -gt 1 ] || set -- "$1" refusals later mail db files
read -ra groups <<<"$(printf '%s\n' "${@:2}" | sed '/refusals/d; /later/d' | paste -sd ' ')"
[[ " ${*:2} " != *" later "* ]] || is_later=1
declare -A addresses=([mail]=10.77.1.101 [db]=10.77.1.102 [files]=10.77.1.103)

client () { "$lab" client timeout 120 "$@"; }
are_healthy () { [ "$(on n3 cluster volume list | grep -c healthy)" = ${#groups[@]} ]; }
protection_is () { [ "$(on n3 cluster group show "$1" -g FailoverProtection)" = "$2" ]; }
# create GROUP TEMPLATE OPTION...
create () { on n1 cluster group create "$1" "--template=$2" "--set=address=${addresses[$1]}" --set=storage-type=replicated "${@:3}"; }

# Each group has these functions. store_GROUP and has_GROUP take an address and a word.
start_mail ()
{
  on_each "postconf home_mailbox=Maildir/ default_transport=error relay_transport=error smtpd_peername_lookup=no alias_maps=
    echo 'ssl = no' >/etc/dovecot/conf.d/10-ssl.conf
    printf '%s\n' 'disable_plaintext_auth = no' 'mail_location = maildir:~/Maildir' >/etc/dovecot/local.conf" n1 n2
  on n1 sh -ec 'systemctl enable --quiet --now postfix dovecot; cd /home/ann; echo Hello >letter; ln letter link; chown ann letter
    setfacl -m u:postfix:r letter; setfattr -n user.color -v blue letter'
  letter=$(describe_letter n1)
}
describe_letter () { on "$1" sh -c 'cd /home/ann; stat -c "%U %a %h %Y" letter; getfacl letter; getfattr -d letter'; }
move_mail ()
{
  on n1 cluster adopt postfix.service dovecot.service --group=mail "--address=${addresses[mail]}" --data=replicated \
    --size="${1:-64M}" --yes
}
store_mail ()
{
  printf 'Subject: %s\r\n\r\nHello\r\n' "$2" \
    | client curl -sS "smtp://$1" --mail-from bob@mail.example --mail-rcpt ann@mail.example --upload-file -
}
has_mail () { [[ $(client curl -sS --user ann:secret "imap://$1/INBOX?SUBJECT%20$2") == *SEARCH\ [0-9]* ]]; }

start_db ()
{
  on_each "cd /etc/postgresql/*/main; echo manual >start.conf; echo \"listen_addresses = '*'\" >>postgresql.conf
    echo 'host all all 10.77.1.254/32 trust' >>pg_hba.conf; systemctl daemon-reload" n1 n2
  on n1 systemctl start "postgresql@$(on n1 ls /etc/postgresql)-main"
}
move_db () { create db postgresql --set=size=160M "--set=version=$(on n1 ls /etc/postgresql)"; }
sql () { client psql "host=$1 user=postgres connect_timeout=20 sslmode=disable" -XAtqc "$2"; }
store_db () { sql "$1" "create table if not exists notes (note text); insert into notes values ('$2')"; }
has_db () { [ "$(sql "$1" "select count(*) from notes where note = '$2'")" = 1 ]; }

start_files ()
{
  on_each "install -d -o ann /srv/share
    printf '%s\n' '[global]' 'netbios name = files' 'load printers = no' '[share]' 'path = /srv/share' 'read only = no' \
      >/etc/samba/smb.conf" n1 n2
  on n1 sh -ec 'printf "secret\nsecret\n" | smbpasswd -s -a ann; systemctl start smbd'
}
move_files ()
{
  [ -n "${is_later:-}" ] || { create files samba-share --set=size=64M --set=directory=/srv/share; return; }
  on n1 cluster adopt smbd --group=files "--address=${addresses[files]}" --data=local --harmless-copies --yes
  within 120 on n1 cluster volume add files --size=64M --second-node=n2 --plan
  on n3 cluster volume add files --size=64M --second-node=n2 --yes
}
add_share ()
{
  on_each "printf '%s\n' '[projects]' 'path = /srv/projects' 'read only = no' >>/etc/samba/smb.conf" n1 n2
  on n1 sh -ec 'install -d -o ann /srv/projects; smbcontrol smbd reload-config'
  echo plan | client smbclient "//${addresses[files]}/projects" --user=ann%secret --timeout=60 --command='put - plan'
  within 180 on n1 sh -c 'cluster problems --json | grep "cluster volume add files /srv/projects"'
  on n3 cluster volume add files /srv/projects --yes
  is_refused 'on the volume already' on n1 cluster volume add files /srv/projects --yes
  within 60 on n2 test -e /srv/projects/README.cluster-volume
}
smb () { client smbclient "//$1/share" --user=ann%secret --timeout=60 --command="$2"; }
store_files () { echo "$2" | smb "$1" "put - $2"; }
has_files () { smb "$1" "get $2 -" | grep -x "$2" >/dev/null; }

# for_each_group FUNCTION_PREFIX WORD
for_each_group ()
{
  local group

  for group in "${groups[@]}"; do
    within 400 "$1_$group" "${addresses[$group]}" "$2"
  done
}

# Package scripts that are run as in an upgrade must succeed, and everything else must fail.
check_standby ()
{
  local group
  local -A directories=([mail]=/var/spool/postfix [db]=/var/lib/postgresql [files]=/var/lib/samba)
  local -A packages=([mail]=postfix [db]=postgresql-common [files]=samba)

  for group in "${groups[@]}"; do
    within 60 on n2 sh -c "find ${directories[$group]} -name README.cluster-volume | xargs -r lsattr -l | grep Immutable"
    # Without Config-Version, the scripts would run as in a first installation.
    on n2 sed -i "/^Package: ${packages[$group]}\$/,/^\$/{s/ok installed/ok half-configured/; s/^Version: .*/&\nConfig-&/}" \
      /var/lib/dpkg/status
    on n2 DEBIAN_FRONTEND=noninteractive dpkg --configure "${packages[$group]}"
  done
  [[ " ${groups[*]} " != *" files "* ]] || is_refused 'not permitted' on n2 touch /srv/share/scan /var/lib/samba/new
  [[ " ${groups[*]} " == *" mail "* ]] || return 0
  is_refused 'No space left' on n2 sh -c 'echo Hello | timeout 60 sendmail root'
  on n2 cluster alert create ops --mail=root@localhost
  is_refused 'No space left' on n2 cluster alert test ops
  on n2 cluster alert delete ops --yes
}

# It needs the group mail.
check_refusals ()
{
  on n2 mkswap --quiet /dev/vdb
  is_refused swap on n1 cluster volume pool n2 /dev/vdb
  is_refused 'too little' move_mail 500G
  # Another volume has the first port, which the firewall sees only without the tunnel.
  on n1 cluster cluster set EncryptReplication=no
  on n1 cluster attribute set volume-port.7700 other
  on n2 nft 'add table ip site; add chain ip site input { type filter hook input priority 0; }; add rule ip site input tcp dport 7701 drop'
  on n1 systemd-run --unit=milter socat -u UNIX-LISTEN:/var/spool/postfix/milter /dev/null
  is_refused 'port 7701.*milter.service also uses /var/spool/postfix' move_mail
  on n1 systemctl stop milter
  on n2 nft delete table ip site
  on n1 cluster cluster set EncryptReplication=yes
  [ -z "$(on n1 pvs)$(on n2 pvs)$(on n1 cluster group list --no-legend)" ] || wrong "a refused command has changed something"
}

open_vm_lab replicated-servers "$1" --slow-clocks
prepared trio
on_each 'useradd --create-home --uid 2000 ann; echo ann:secret | chpasswd' n1 n2
for group in "${groups[@]}"; do
  step "$group runs as a plain server"
  "start_$group"
  "store_$group" 10.77.1.1 first
  within 120 "has_$group" 10.77.1.1 first
done
on n1 cluster volume pool n1 /dev/vdd
on n1 cluster volume pool n2 /dev/vdd

if [[ " ${*:2} " == *" refusals "* ]]; then
  step "mistakes are refused before anything changes"
  check_refusals
fi

for group in "${groups[@]}"; do
  step "one command moves $group to a volume"
  "move_$group"
done
for_each_group has first
within 400 are_healthy
step "the standby takes no writes, except from packages"
check_standby
if [ -n "${is_later:-}" ]; then
  step "a second share joins the volume"
  add_share
  within 400 are_healthy
fi
[[ ! $(on n1 cluster events) =~ stray\ copy|format=1 ]] || wrong "the events have a stray copy or a record"
on_each sync

if [[ " ${groups[*]} " == *" files "* ]]; then
  step "a server that may lose acknowledged writes needs fencing"
  within 120 protection_is files safe
  on n1 cluster resource set files-volume SyncWrites=no
  within 120 protection_is files none
  on n1 cluster resource set files-volume SyncWrites=auto
  within 120 protection_is files safe
fi

step "the drill"
on n1 cluster drill "${groups[@]}" --yes
on n1 cluster problems || true

step "n1 loses power"
for_each_group store second
for_each_group has second
"$lab" kill n1
for_each_group has first
for_each_group has second
[ "${letter:-}" = "${letter:+$(describe_letter n2)}" ] || wrong "a file's attributes have changed: $(describe_letter n2)"
[ -z "${is_later:-}" ] || on n2 grep -x plan /srv/projects/plan
for_each_group store third

step "n1 returns, and catches up"
"$lab" start n1
within 400 are_healthy
for_each_group has third
[ -z "${letter:-}" ] || on n1 test -f /home.before-cluster/ann/letter

step "a hand-back leaves nothing locked"
for group in "${groups[@]}"; do
  on n1 cluster group delete "$group" --keep-running --yes
done
for node in n1 n2; do
  within 120 on $node test ! -e /var/lib/cluster-locks
done
[[ " ${groups[*]} " != *" files "* ]] || on n1 touch /srv/share/scan
