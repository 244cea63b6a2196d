# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Sourced by what reaches the machines of a lab over ssh from outside, as from a workstation. $here is the folder of this file.
# shellcheck disable=SC2154

# make_ssh PLACE: makes PLACE/ssh, which logs in to n1, n2, … The machines hang on switches of their own: instead of a connection there is an sshd for each,
# which speaks through a pipe.
make_ssh ()
{
  local place=$1 number nodes=(/tmp/cluster-"$CLUSTER_LAB"/n[0-9]*)

  for ((number = 1; number <= ${#nodes[@]}; number++)); do
    cat <<C
Host n$number 10.77.1.$number 10.77.2.$number
  ProxyCommand $here/lab.sh exec n$number /usr/sbin/sshd -i
C
  done >"$place/config"
  cat >>"$place/config" <<C
Host *
  User root
  IdentityFile /tmp/cluster-$CLUSTER_LAB/key
  StrictHostKeyChecking no
  UserKnownHostsFile /dev/null
  LogLevel ERROR
C
  printf '#!/bin/sh\nexec /usr/bin/ssh -F "%s/config" "$@"\n' "$place" >"$place/ssh"
  chmod 755 "$place/ssh"
}

need_screen_tools ()
{
  if ! /usr/bin/python3 -c 'import gi; gi.require_version("Atspi", "2.0")' 2>/dev/null || ! command -v xdotool >/dev/null || [ ! -x /usr/sbin/sshd ]; then
    echo "needs gir1.2-atspi-2.0, python3-gi, xdotool and openssh-server"
    exit 77
  fi
}

# run_jobs ARGUMENT...: gives the arguments to run-jobs.py, on a new workstation with a display.
run_jobs ()
{
  local place

  place=$(mktemp -d "/tmp/cluster-$CLUSTER_LAB/workstation.XXXX")
  make_ssh "$place"
  PATH=$place:$PATH PYTHONPATH=$here/../admin-gui XDG_CONFIG_HOME=$place XDG_CACHE_HOME=$place LC_ALL=C.UTF-8 GTK_A11Y=atspi GSETTINGS_BACKEND=memory \
    GSETTINGS_SCHEMA_DIR=$build/data/administrator CLUSTER_TEMPLATE_PATH=$build/data/templates CLUSTER_ASKPASS_PROGRAM=$build/admin-gui/cluster-askpass \
    bash "$here/../admin-gui/with-display.sh" dbus-run-session -- \
    /usr/bin/python3 -B "$here/run-jobs.py" "$build/admin-gui/cluster-administrator" "$@"
}
