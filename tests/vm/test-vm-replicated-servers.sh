#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Postfix with Dovecot, PostgreSQL and Samba run on n1 as plain servers. Each moves to a replicated volume with one
# command, passes a drill, and survives a power cut in a cluster without fencing.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"

groups=(mail db files)
mail=10.77.1.101 db=10.77.1.102 files=10.77.1.103
adopt=(cluster adopt postfix.service dovecot.service --group=mail "--address=$mail" --data=replicated --harmless-copies --yes)

client () { "$lab" client timeout 120 "$@"; }
sql () { client psql "host=$1 user=postgres connect_timeout=20 sslmode=disable" -XAtqc "$2"; }
smb () { client smbclient "//$1/share" --user=ann%secret --timeout=60 --command="$2"; }
has_mail () { [[ $(client curl -sS --user ann:secret "imap://$mail/INBOX?SUBJECT%20$1") == *SEARCH\ [0-9]* ]]; }
has_row () { [ "$(sql $db "select count(*) from notes where note = '$1'")" = 1 ]; }
has_file () { smb $files "get $1 -" | grep -x "$1" >/dev/null; }
are_healthy () { [ "$(on n3 cluster volume list | grep -c healthy)" = ${#groups[@]} ]; }
describe_letter () { on "$1" sh -c 'cd /home/ann; stat -c "%U %a %h %Y" letter; getfacl letter; getfattr -d letter'; }

# store WORD MAIL_ADDRESS DATABASE_ADDRESS SHARE_ADDRESS
store ()
{
  printf 'Subject: %s\r\n\r\nHello\r\n' "$1" \
    | client curl -sS "smtp://$2" --mail-from bob@mail.example --mail-rcpt ann@mail.example --upload-file -
  sql "$3" "create table if not exists notes (note text); insert into notes values ('$1')"
  echo "$1" | smb "$4" "put - $1"
}

expect ()
{
  local word check

  for word; do
    for check in has_mail has_row has_file; do
      within 400 $check "$word"
    done
  done
}

make_servers ()
{
  prepared trio
  on_each "useradd --create-home --uid 2000 ann; echo ann:secret | chpasswd
    postconf home_mailbox=Maildir/ default_transport=error relay_transport=error smtpd_peername_lookup=no alias_maps=
    echo 'ssl = no' >/etc/dovecot/conf.d/10-ssl.conf
    printf '%s\n' 'disable_plaintext_auth = no' 'mail_location = maildir:~/Maildir' >/etc/dovecot/local.conf
    install -d -o ann /srv/share
    printf '%s\n' '[global]' 'netbios name = files' 'load printers = no' '[share]' 'path = /srv/share' 'read only = no' >/etc/samba/smb.conf
    cd /etc/postgresql/*/main; echo manual >start.conf; echo \"listen_addresses = '*'\" >>postgresql.conf
    echo 'host all all 10.77.1.254/32 trust' >>pg_hba.conf; systemctl daemon-reload; sync" n1 n2
  on n1 sh -e <<'END'
printf 'secret\nsecret\n' | smbpasswd -s -a ann
systemctl enable --quiet --now postfix dovecot
systemctl start smbd "postgresql@$(ls /etc/postgresql)-main"
cd /home/ann
echo Hello >letter; ln letter link; chown ann letter
setfacl -m u:postfix:r letter; setfattr -n user.color -v blue letter
END
}

open_vm_lab replicated-servers "$1"
prepared servers
store first 10.77.1.1 10.77.1.1 10.77.1.1
letter=$(describe_letter n1)

step "mistakes are refused before anything changes"
on n2 mkswap --quiet /dev/vdb
is_refused 'swap' on n1 cluster volume pool n2 /dev/vdb
is_refused 'cluster volume pool' on n1 "${adopt[@]}" --size=64M
on n1 cluster volume pool n1 /dev/vdd
on n1 cluster volume pool n2 /dev/vdd
is_refused 'too little' on n1 "${adopt[@]}" --size=500G
on n1 systemd-run --unit=milter socat UNIX-LISTEN:/var/spool/postfix/milter -
is_refused 'milter.service also uses /var/spool/postfix' on n1 "${adopt[@]}" --size=64M
on n1 systemctl stop milter
[ -z "$(on n1 pvs)$(on n2 pvs)$(on n1 cluster group list --no-legend)" ] || wrong "a refused command has changed something"

step "one command moves each server to a volume"
on n1 "${adopt[@]}" --size=64M
create_db=(cluster group create db --template=postgresql "--set=address=$db" --set=storage-type=replicated --set=size=160M
  "--set=version=$(on n1 ls /etc/postgresql)")
on n2 nft 'add table inet site; add chain inet site input { type filter hook input priority 0; }; add rule inet site input tcp dport 7701 drop'
is_refused 'port 7701' on n1 "${create_db[@]}"
on n2 nft delete table inet site
on n1 "${create_db[@]}"
on n1 cluster group create files --template=samba-share --set=address=$files --set=storage-type=replicated --set=size=64M \
  --set=directory=/srv/share
expect first
on n1 test -f /home.before-cluster/ann/letter
within 400 are_healthy

step "each passes a drill"
on n1 cluster drill "${groups[@]}" --yes
on n1 cluster problems

step "n1 loses power"
store second $mail $db $files
expect second
# smbclient cannot ask for a flush.
on n1 sync /srv/share/second /srv/share
"$lab" kill n1
expect first second
[ "$(describe_letter n2)" = "$letter" ] || wrong "a file's attributes have changed: $(describe_letter n2)"
store third $mail $db $files

step "n1 returns, and catches up"
"$lab" start n1
within 400 are_healthy
expect third
