#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Takes an office's servers through adoption, a drill and a power cut: MediaWiki with Apache, a local MariaDB and cron jobs,
# and Samba, which later gains a share. They start as plain servers on n1, with Debian's settings and their data on shared
# disks. n2 has only the packages. n3 is the witness, and runs the clients.
# The nodes share one kernel, so the power cut cannot show the loss of a write that was not synced.
#
#   test-whole-application.sh BUILD_DIRECTORY
# shellcheck disable=SC2016
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
apt-cache show mediawiki >/dev/null 2>&1 || { echo "needs apt's lists: apt-get update"; exit 77; }
open_lab whole 2 "$1"
# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"
layer=$(mktemp -d)
at_end () { on n2 cluster problems || true; disconnect_switch; umount --lazy --quiet "$layer"; rmdir "$layer"; }
[ -n "${CLUSTER_LAB_ROOT:-}" ] || "$here/package-layer.sh" "$layer" mediawiki apache2 libapache2-mod-php php-mysql mariadb-server cron \
  samba smbclient curl
export CLUSTER_LAB_ROOT=${CLUSTER_LAB_ROOT:-$layer/layer:/}

wiki=10.77.1.20
files=10.77.1.21
dump=/var/backups/wiki.sql.gz
report=/var/tmp/wiki-jobs

lists () { [[ $(on n2 cluster problems) =~ $1 ]]; }
is_quiet () { [[ $(on n2 cluster problems) == "No problems"* ]]; }

get () { on n3 curl --noproxy '*' --fail --silent --show-error --max-time 60 "$@"; }
# shows ADDRESS PAGE: a wiki without its settings also answers with the status 200.
shows () { [[ $(get "http://$1/mediawiki/index.php?title=$2") == *"The text of $2."* ]]; }
edit ()
{
  [[ $(get "http://$1/mediawiki/api.php" --data "action=edit&format=json&title=$2&token=%2B%5C" \
    --data-urlencode "text=The text of $2.") == *'"result":"Success"'* ]] || wrong "the page $2 was not saved"
}

# smb ADDRESS SHARE USER COMMAND
smb () { on n3 smbclient "//$1/$2" --user "$3%secret" --command "$4"; }
put () { on n3 sh -c "echo $4 >/tmp/$4"; smb "$1" "$2" "$3" "put /tmp/$4 $4"; }
has_file () { [[ $(smb "$1" "$2" "$3" "get $4 -") == "$4"* ]]; }

has_run_jobs () { on "$1" sh -c "test -s $report && zgrep -q 'The text of $2' $dump"; }

# jobs_run_on OWNER STANDBY PAGE: the dump has that page. Cron starts the jobs of both nodes in the same second.
jobs_run_on ()
{
  on "$2" systemctl is-active --quiet cron
  for node in "$1" "$2"; do on "$node" rm -f $dump $report; done
  within 180 has_run_jobs "$1" "$3"
  on "$2" sh -c "test ! -e $dump && test ! -e $report" || wrong "a job has run on the standby $2"
}

# move_to_disk NAME DIRECTORY: puts the directory of n1 on a new shared disk.
move_to_disk ()
{
  local uuid loop

  uuid=$(</proc/sys/kernel/random/uuid)
  on n1 mkfs.ext4 -q -U "$uuid" -d "$2" "/shared/$1.img" 400M
  loop=$("$here/share-disk.sh" "$1" /srv/"$1".disk)
  # The nodes run no udev.
  for node in n1 n2; do
    printf '%s\n' "b /dev/$1 0600 - - - $(<"/sys/block/$loop/dev")" "L /dev/disk/by-uuid/$uuid - - - - /dev/$1" |
      on $node sh -ec "cat >/etc/tmpfiles.d/disk-$1.conf; systemd-tmpfiles --create disk-$1.conf"
  done
  on n1 sh -ec "mount /dev/$1 /mnt; chown --reference=$2 /mnt; chmod --reference=$2 /mnt; rmdir /mnt/lost+found; umount /mnt
    find $2 -mindepth 1 -delete; mount /dev/$1 $2"
}

"$lab" up 3 --unified --tree "$tree" --setup "$here/fence-setup.sh"
on n3 systemctl disable --now apache2 cron

step "the plain servers"
on n1 sh -ec 'systemctl stop apache2 mariadb smbd
  groupadd --gid 2100 office; useradd --uid 2001 --groups office anna; install -d -g office -m 2770 /srv/office
  printf "[office]\n  path = /srv/office\n  read only = no\n" >>/etc/samba/smb.conf'
move_to_disk database /var/lib/mysql
move_to_disk wiki /var/lib/mediawiki
move_to_disk pages /var/www
move_to_disk samba /var/lib/samba
move_to_disk office /srv/office
for node in n1 n2; do on $node systemctl enable --now apache2 mariadb smbd cron; done
on n1 sh -ec 'printf "secret\nsecret\n" | smbpasswd -s -a anna'
on n1 php /var/lib/mediawiki/maintenance/install.php --confpath=/etc/mediawiki --server="http://$wiki" --scriptpath=/mediawiki \
  --dbname=wiki --installdbuser=root --installdbpass= --dbuser=wiki --dbpass=secret --pass=a-long-secret Office admin
on n1 sh -ec "echo '* * * * * root mysqldump wiki | gzip >$dump' >/etc/cron.d/wiki
  echo '* * * * * php /var/lib/mediawiki/maintenance/showJobs.php >$report' | crontab -u www-data -"
edit 10.77.1.1 Plain
shows 10.77.1.1 Plain
put 10.77.1.1 office anna plain

step "the cluster"
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes
add_witness_server n3
connect_switch n1 n2
on n1 cluster fence create switch --agent=fence_lab passwd=secret:switch
for node in n1 n2; do on n1 cluster node fence-levels $node switch; done

step "the adoptions restart nothing"
processes () { on n1 systemctl show --property MainPID apache2 mariadb smbd; }
before=$(processes)
said=$(on n1 cluster adopt apache2 mariadb --group=wiki --address=$wiki --data=/var/lib/mysql --data=/var/lib/mediawiki \
  --data=/var/www --copy-configuration --yes)
echo "$said"
[[ $said == */etc/cron.d/wiki* && $said == *crontabs/www-data* ]] || wrong "the plan lacks a cron job"
on n1 cluster adopt smbd --group=files --address=$files --data=/var/lib/samba --data=/srv/office --copy-configuration --yes
[ "$(processes)" = "$before" ] || wrong "a server was restarted"
[ "$(on n2 id anna)" = "$(on n1 id anna)" ] || wrong "the standby lacks Samba's user"
edit $wiki Adopted
put $files office anna adopted
jobs_run_on n1 n2 Adopted
within 90 is_quiet

step "the drills"
for group in wiki files; do on n1 cluster drill $group --yes; done
for group in wiki files; do within 60 group_is n1 $group online n1; done
shows $wiki Adopted
has_file $files office anna adopted

step "a second share and its user are problems within a minute"
on n1 sh -ec 'useradd --uid 2002 --groups office bert; printf "secret\nsecret\n" | smbpasswd -s -a bert
  install -d -g office -m 2770 /srv/projects
  printf "[projects]\n  path = /srv/projects\n  read only = no\n" >>/etc/samba/smb.conf; systemctl reload smbd'
put $files projects bert draft
within 60 lists 'the data in /srv/projects stays behind'
within 60 lists 'User bert is missing on n2'
! on n1 cluster move files n2 || wrong "the group has left the share behind"

step "their remedies"
on n1 sh -ec 'mv /srv/projects /srv/office/projects; sed -i s,/srv/projects,/srv/office/projects, /etc/samba/smb.conf
  systemctl reload smbd'
follow_remedy n1 'configuration-differs:files' 'resource sync'
within 90 is_quiet
has_file $files projects bert draft

step "n1 loses its power, and is fenced"
edit $wiki Last
"$lab" kill n1
for group in wiki files; do within 300 group_is n2 $group online n2; done
for page in Plain Adopted Last; do shows $wiki $page || wrong "the page $page is lost"; done
edit $wiki Survivor
for file in plain adopted; do has_file $files office anna $file || wrong "the file $file is lost"; done
has_file $files projects bert draft || wrong "the second share is lost"
put $files projects anna survivor

step "n1 returns as the standby"
within 240 are_up n1 n2
jobs_run_on n2 n1 Survivor
for unit in apache2 mariadb smbd; do ! on n1 systemctl is-active --quiet $unit || wrong "$unit runs on the standby"; done
step "done"
