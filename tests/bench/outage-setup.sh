#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Gives a lab node the web servers and the client of the outage benchmark: for lab.sh up --setup.
# bench-web.service always runs, on port 8080. Debian's nginx.service serves /srv/web on port 80 when it is started.
set -euo pipefail

root=$1
here=$(dirname "$(readlink -f "$0")")

install -D -m 755 "$here/outage_client.py" "$root/opt/bench/outage_client.py"
install -d "$root/srv/web"

rm -f "$root"/etc/nginx/sites-enabled/*
cat >"$root/etc/nginx/sites-enabled/bench" <<'END'
server {
  listen 80;
  root /srv/web/pages;
  add_header X-Node $hostname;
}
END

cat >"$root/opt/bench/web.conf" <<'END'
daemon off;
master_process off;
pid /run/bench-web.pid;
events { }
http {
  access_log off;
  server {
    listen 8080;
    add_header X-Node $hostname;
    return 200 "A page\n";
  }
}
END
cat >"$root/etc/systemd/system/bench-web.service" <<'END'
[Service]
ExecStart=/usr/sbin/nginx -e stderr -c /opt/bench/web.conf

[Install]
WantedBy=multi-user.target
END
systemctl --root="$root" --quiet enable bench-web.service
