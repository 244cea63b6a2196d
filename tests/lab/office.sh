# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Samba, CUPS and Kea, configured as the manual says, and their clients on n3. Sourced after machines.sh.

prepare ()
{
  on "$1" useradd --no-create-home anna
  on "$1" tee /etc/samba/smb.conf >/dev/null <<'END'
[global]
  netbios name = FILES
  private dir = /srv/files/private
[fixed]
  path = /srv/files
END
  on "$1" tee --append /etc/cups/cups-files.conf >/dev/null <<'END'
ServerRoot /srv/print/etc
RequestRoot /srv/print/spool
CacheDir /srv/print/cache
END
  on "$1" sed -i -e 's/^Listen localhost:631/Port 631\nServerAlias */' -e 's|^<Location />|&\n  Allow @LOCAL|' /etc/cups/cupsd.conf
  on "$1" sed -i 's/^IdleExitTimeout.*/IdleExitTimeout 0/' /etc/cups/cupsd.conf
  on "$1" tee /etc/kea/kea-dhcp4.conf >/dev/null <<'END'
{ "Dhcp4": {
  "interfaces-config": { "interfaces": [ "eth0/10.77.1.103" ] },
  "control-socket": { "socket-type": "unix", "socket-name": "/run/kea/kea4-ctrl-socket" },
  "lease-database": { "type": "memfile", "name": "/var/lib/kea/kea-leases4.csv" },
  "subnet4": [ { "id": 1, "subnet": "10.77.1.0/24", "pools": [ { "pool": "10.77.1.200 - 10.77.1.209" } ] } ] } }
END
}

smb () { on n3 smbclient "//10.77.1.101/$1" --user anna%secret --command "$2"; }
# lease CLIENT: prints the address and the server that a client with this identifier gets.
lease () { on n3 busybox udhcpc -i eth0 -f -q -n -t 20 -T 1 -C -x "0x3d:00$1" -s /bin/true 2>&1 | sed -n 's/.*lease of \(.*\) obtained from \([0-9.]*\).*/\1 \2/p'; }
# is_new_lease LEASE EARLIER_LEASE...
is_new_lease () { [[ $1 == 10.77.1.20?" 10.77.1.103" && "${*:2}" != *"$1"* ]]; }
