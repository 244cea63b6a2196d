#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a cluster from a workstation that is no node of it, over ssh: who may do what, whose password polkit asks for, and what happens when the node
# that answers loses its power: to the command, and to Cluster Administrator.
#
#   test-remote.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab remote 3 "$1"

# n3 is the workstation; the person there answers with what is in /root/answer.
cat >"$tree/askpass" <<'A'
#!/bin/sh
echo "$1" | tr '\n' ' ' >>/root/questions
echo >>/root/questions
exec cat /root/answer
A
chmod 755 "$tree/askpass"

far () { on n3 env SSH_ASKPASS=/askpass SSH_ASKPASS_REQUIRE=force cluster "$@"; }
will_answer () { on n3 sh -c "echo '$1' >/root/answer; rm -f /root/questions"; }
questions () { on n3 sh -c 'cat /root/questions 2>/dev/null || true'; }
# exits_with CODE COMMAND...: and what it says is in $said
exits_with ()
{
  local wanted=$1 code=0
  shift

  said=$("$@" 2>&1) || code=$?
  [ $code = "$wanted" ] || wrong "'$*' exits with $code, not $wanted: $said"
  echo "$said"
}

# add_user NODE NAME GROUP: who may log in from the workstation
add_user ()
{
  on "$1" useradd --create-home --shell /bin/sh --groups "$3" "$2"
  on "$1" sh -c "echo $2:secret-$2 | chpasswd; mkdir -m 700 ~$2/.ssh; cp /root/.ssh/authorized_keys ~$2/.ssh; chown -R $2: ~$2/.ssh"
  # In a machine in a machine a user's own systemd may not be seen to end, and the next login waits for that.
  on "$1" loginctl enable-linger "$2"
}

# What works there with Cluster Administrator, on a display that nobody sees
mkdir "$tree/screen"
cp "$here"/../admin-gui/{screen.py,administrator.py,with-display.sh} "$here/watch-node-die.py" "$tree/screen"

# What is missing for that; nothing if it can be done
missing_for_screen ()
{
  [ -x "$tree/usr/bin/cluster-administrator" ] || echo "it was not built"
  command -v Xvfb >/dev/null || echo "needs xvfb"
  /usr/bin/python3 -c 'import gi; gi.require_version("Atspi", "2.0")' 2>/dev/null || echo "needs python3-gi and gir1.2-atspi-2.0"
}

# cut_power NODE: the cables first: a machine without power closes no connection
cut_power ()
{
  "$lab" cut "$1"
  "$lab" kill "$1"
}

# use_administrator: does to the machines what watch-node-die.py says, and ends as that ends
use_administrator ()
{
  local line

  on n3 glib-compile-schemas /usr/share/glib-2.0/schemas
  while read -r line <&3; do
    printf '%3d s: %s\n' "$SECONDS" "$line"
    case $line in
      "do: close n2") on n2 systemctl stop ssh ;;
      "do: kill n1") cut_power n1 ;;
      "do: open n2") on n2 systemctl start ssh ;;
    esac
  done 3< <(on n3 env GSETTINGS_BACKEND=memory GTK_A11Y=atspi bash /screen/with-display.sh dbus-run-session -- \
    /usr/bin/python3 -B /screen/watch-node-die.py bert@n1 lab web)
  wait $!
}

step "a cluster of two, and a workstation"
"$lab" up 3 --tree "$tree"
make_cluster 2
for node in n1 n2; do
  add_user $node anna sudo
  add_user $node bert cluster-admin
  add_user $node carl users
done

step "everything works from there"
far -H n1 status
[ "$(far -H bert@n2 node list -g Name | wc -l)" = 2 ] || wrong "not the cluster's nodes"
exits_with 9 far -H n9 status
exits_with 9 far -H nobody@n1 status
on n3 systemctl stop clusterd
exits_with 9 far -H n3 status
[[ $said == *"systemctl start clusterd"* ]] || wrong "it does not say what to do"

step "who is in cluster-admin is not asked"
will_answer wrong
far -H bert@n1 group create web
[ -z "$(questions)" ] || wrong "bert was asked: $(questions)"

step "who may administer the machine is asked for a password, at the workstation"
will_answer secret-anna
far -H anna@n1 group create files
questions
[[ $(questions) == "(anna@n1) "*"anna: Password:"* ]] || wrong "anna was not asked"
[ "$(on n1 cluster group list -g Name | wc -l)" = 2 ] || wrong "nothing was made"
[ "$(questions | wc -l)" = 1 ] || wrong "anna was asked more than once for one connection"

step "a password that somebody else types allows only what it was asked for"
will_answer secret-anna
far -H carl@n1 group create borrowed
[ "$(questions | wc -l)" = 2 ] || wrong "carl was not asked for both actions: $(questions)"
on n1 cluster group delete borrowed --yes

step "a wrong password is none"
will_answer wrong
exits_with 4 far -H anna@n1 group delete files
[ "$(on n1 cluster group list -g Name | wc -l)" = 2 ] || wrong "it was deleted"

step "others need the password of somebody else"
will_answer wrong
exits_with 4 far -H carl@n1 group delete files
questions

step "where cluster-bridge is not installed nobody is asked, and that is said"
on n2 mv /usr/bin/cluster-bridge /root
far -H bert@n2 status
exits_with 4 far -H anna@n2 group delete files
[[ $said == *cluster-bridge* ]] || wrong "it does not say why"
on n2 mv /root/cluster-bridge /usr/bin

step "a group that n2 takes over when n1 is gone"
on n1 cluster quorum witness disk Path=/shared/witness --reason "two machines"
within 30 has_voters n1 3
will_answer secret-anna
far -H anna@n1 cluster set FencingPolicy=none UnfencedTakeoverDelayMs=0 --confirm=lab --yes --reason "a test"
[[ $(questions | tail -n 1) != *"view the cluster"* ]] || wrong "overriding a safety check did not prompt again"
on n1 cluster group set web AllowUnfencedTakeover=true
on n1 cluster resource create web-sleep --group web --type generic-application CommandLine="sleep infinity"
[ "$(owner_of n1 web)" = n1 ] || on n1 cluster move web n1 --wait
on n1 cluster group online web
within 30 group_is n2 web online n1

step "the node that answers loses its power: the next one is used"
far connection add lab bert@n1
far connection list
on n3 sh -c 'cluster -C lab events -f >/root/events 2>&1' &
within 30 on n3 grep -q . /root/events
missing=$(missing_for_screen)
if [ -z "$missing" ]; then
  use_administrator || wrong "Cluster Administrator does not do what it should"
else
  echo "skipped: Cluster Administrator over ssh: $missing"
  cut_power n1
fi
within 60 on n3 grep -q 'Lost the connection to' /root/events
within 30 on n3 grep -q 'failover.*web' /root/events
on n2 cluster node resume n2
within 30 on n3 grep -q 'node-resumed' /root/events
far -C lab node list
far -C lab status | grep 'n2.*connected' || wrong "n2 does not answer"
step "done"
