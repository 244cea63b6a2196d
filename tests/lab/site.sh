# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# What the tests of alerts, metrics and maintenance mode share. Sourced after open_lab.
# shellcheck disable=SC2154,SC2034

if ! command -v prometheus >/dev/null || ! command -v prometheus-node-exporter >/dev/null || ! command -v msmtp >/dev/null \
  || ! /usr/bin/python3 -c 'import aiosmtpd'; then
  echo "needs: apt-get install prometheus prometheus-node-exporter python3-aiosmtpd msmtp"
  machines=0
  exit 77
fi

# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"
at_end () { disconnect_switch; }

install -D -m 755 "$here/alert-sink.py" "$tree/opt/alert-sink"
mkdir -p "$tree/etc/systemd/system"
printf '[Service]\nExecStart=/bin/sleep 471301\n' >"$tree/etc/systemd/system/app.service"

# Three nodes with a power switch, and the group "web". $first is the coordinator and owns the group. $sink receives the alerts.
make_site ()
{
  local node

  "$lab" up 3 --tree "$tree" --setup "$here/fence-setup.sh"
  connect_switch n1 n2 n3
  make_cluster 3
  first=$(on n1 cluster cluster show -g Coordinator)
  read -r sink third < <(printf '%s\n' n1 n2 n3 | grep -vx "$first" | xargs)
  export third
  on "$sink" systemd-run --quiet --service-type=notify --property=NotifyAccess=all /opt/alert-sink
  for node in n1 n2 n3; do
    on "$node" sh -c "printf 'account default\nhost $sink\nport 2525\nfrom cluster@$node\n' >/etc/msmtprc"
    on "$node" ln -sf ../bin/msmtp /usr/sbin/sendmail
  done
  on "$first" sh -ec "
    cluster fence create switch --agent=fence_lab Action=off passwd=secret:switch
    for node in n1 n2 n3; do cluster node fence-levels \$node switch; done
    cluster group create web
    cluster resource create app --group=web --type=generic-service ServiceName=app
    cluster move web $first
    cluster online web"
}

# count FILE PATTERN: how often the sink has received it. FILE is "hooks" or "mails".
count () { grep -cs -- "$2" "$shared/$1" || true; }
has () { grep -qs -- "$2" "$shared/$1"; }
app_of () { process_of_service "$1" app; }
