# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The applications of test-adoption.sh, whose nodes source this file too. Each row has two functions. set_up_NAME configures
# a server so that it contacts nothing. ask_NAME ADDRESS is its client, and runs on a machine outside the cluster.
# shellcheck disable=SC2034

packages=(apache2 php8.2-fpm postfix dovecot-imapd unbound dnsmasq bind9 mosquitto openvpn squid slapd prometheus podman docker-compose
  busybox-static curl bind9-dnsutils mosquitto-clients ldap-utils)

# Name | units | what hangs: units, or a process | options of "cluster adopt"
table=(
  'apache|apache2 php8.2-fpm|apache2.service php8.2-fpm.service|'
  'mail|postfix dovecot|postfix@-.service dovecot.service|--copy-configuration'
  'unbound|unbound|unbound.service|--clone --harmless-copies'
  'dnsmasq|dnsmasq|dnsmasq.service|--harmless-copies'
  'bind|named|named.service|'
  'mosquitto|mosquitto|mosquitto.service|'
  'openvpn|openvpn-server@office|openvpn-server@office.service|'
  'squid|squid|squid.service|'
  'ldap|slapd|slapd.service|'
  'prometheus|prometheus|prometheus.service|'
  'timer|report.timer||'
  'compose|shop|^/busybox.httpd|'
)
# A directory that the plan must name.
declare -A data=([apache]=/var/www [mail]=/home [bind]=/var/cache/bind [mosquitto]=/var/lib/mosquitto [ldap]=/var/lib/ldap
  [prometheus]=/var/lib/prometheus [compose]=/srv/shop/www)

# write FILE LINE...
write () { printf '%s\n' "${@:2}" | install -D -m 644 /dev/stdin "$1"; }
get () { curl --fail --silent --show-error --max-time 5 "$@"; }
resolves () { [ "$(dig +short +time=2 +tries=1 -p "$2" "@$1" app.example.test)" = 10.77.1.99 ]; }

set_up_apache ()
{
  a2enmod -q proxy_fcgi
  a2enconf -q php8.2-fpm
  write /var/www/html/sum.php '<?php echo 40 + 2;'
}
ask_apache () { [ "$(get "http://$1/sum.php")" = 42 ]; }

set_up_mail ()
{
  useradd --create-home --uid 2000 ann
  echo ann:secret | chpasswd
  postconf myhostname=mail.example.test mydestination=example.test home_mailbox=Maildir/ default_transport=error \
    relay_transport=error smtpd_peername_lookup=no inet_interfaces=all alias_maps=
  write /etc/dovecot/conf.d/10-ssl.conf 'ssl = no'
  write /etc/dovecot/local.conf 'disable_plaintext_auth = no' 'mail_location = maildir:~/Maildir'
}
ask_mail ()
{
  local subject=letter$SRANDOM

  printf 'Subject: %s\r\n\r\nHello\r\n' $subject | get "smtp://$1" --mail-from bob@example.test --mail-rcpt ann@example.test --upload-file -
  until [[ $(get --user ann:secret "imap://$1/INBOX?SUBJECT%20$subject") == *SEARCH\ [0-9]* ]]; do sleep 0.5; done
}

set_up_unbound ()
{
  rm /etc/unbound/unbound.conf.d/root-auto*
  write /etc/default/unbound ROOT_TRUST_ANCHOR_UPDATE=false
  write /etc/unbound/unbound.conf.d/site.conf server: 'interface: 0.0.0.0' 'access-control: 10.77.0.0/16 allow' \
    'local-zone: "." static' 'local-data: "app.example.test A 10.77.1.99"'
}
# A row with such a function must be refused until the function has run.
repair_unbound () { echo 'interface-automatic: yes' >>/etc/unbound/unbound.conf.d/site.conf; }
ask_unbound () { resolves "$1" 53; }

set_up_dnsmasq () { write /etc/dnsmasq.d/site.conf port=54 no-resolv host-record=app.example.test,10.77.1.99; }
ask_dnsmasq () { resolves "$1" 54; }

set_up_bind ()
{
  install -d -g bind -m 775 /var/cache/bind
  write /etc/bind/named.conf.options 'options { directory "/var/cache/bind"; listen-on port 55 { any; }; listen-on-v6 { none; };' \
    'recursion no; notify no; dnssec-validation no; };'
  write /etc/bind/named.conf.local 'zone "example.test" { type primary; file "/etc/bind/db.example"; };'
  write /etc/bind/db.example '@ 60 SOA app root 1 60 60 60 60' '@ NS app' 'app A 10.77.1.99'
}
ask_bind () { resolves "$1" 55; }

set_up_mosquitto () { write /etc/mosquitto/conf.d/site.conf 'listener 1883' 'allow_anonymous true'; }
ask_mosquitto ()
{
  mosquitto_pub -h "$1" -t setpoint -m $$ -q 1 --retain
  [ "$(mosquitto_sub -h "$1" -t setpoint -C 1 -W 3)" = $$ ]
}

set_up_openvpn ()
{
  [ -e /shared/vpn.pem ] || openssl req -x509 -newkey ed25519 -nodes -subj /CN=office -keyout - >/shared/vpn.pem
  install -m 600 /shared/vpn.pem /etc/openvpn/server
  write /etc/openvpn/server/office.conf 'dev tun' 'server 10.78.0.0 255.255.255.0' 'topology subnet' 'dh none' {ca,cert,key}' vpn.pem'
  # The lab's nodes share one kernel, which counts the processes of all of them.
  write /etc/systemd/system/openvpn-server@.service.d/lab.conf '[Service]' LimitNPROC=infinity
}
repair_openvpn () { echo multihome >>/etc/openvpn/server/office.conf; }
ask_openvpn ()
{
  openvpn --client --dev tun --nobind --remote "$1" --ca /shared/vpn.pem --cert /shared/vpn.pem --key /shared/vpn.pem &
  trap 'kill $!; wait' EXIT
  until busybox ping -c 1 -W 1 10.78.0.1; do sleep 0.5; done
}

set_up_squid ()
{
  write /etc/squid/conf.d/site.conf 'acl origin dst 10.77.1.3' 'http_access deny !origin' 'http_access allow localnet' \
    'dns_nameservers 127.0.0.1' 'pinger_enable off' 'shutdown_lifetime 1 second' 'visible_hostname proxy'
}
ask_squid ()
{
  busybox httpd -p 8000 -h /etc || true
  [ "$(get --proxy "$1:3128" "http://10.77.1.3:8000/hostname?$SRANDOM")" = n3 ]
}

set_up_ldap () { :; }
ask_ldap () { [[ $(ldapsearch -x -H "ldap://$1" -b '' -s base namingContexts) == *'namingContexts: dc='* ]]; }

set_up_prometheus () { write /etc/prometheus/prometheus.yml 'scrape_configs: [{job_name: self, static_configs: [{targets: ["127.0.0.1:9090"]}]}]'; }
ask_prometheus () { [[ $(promtool query instant "http://$1:9090" '40 + 2') == 'scalar: 42 '* ]]; }

set_up_timer ()
{
  write /etc/systemd/system/report.service '[Service]' Type=oneshot 'ExecStart=/bin/sh -c "date +%%s >>/shared/reports"'
  write /etc/systemd/system/report.timer '[Timer]' 'OnCalendar=*:*:0/10' AccuracySec=1ms Persistent=true '[Install]' WantedBy=timers.target
}
# Another report arrives, and there are never more reports than times at which one was due.
ask_timer ()
{
  local count

  count=$(wc -l </shared/reports)
  until [ "$(wc -l </shared/reports)" -gt "$count" ]; do sleep 0.5; done
  awk '{ slot[NR] = int($1 / 10); for (i = 1; i < NR; i++) if (NR - i > slot[NR] - slot[i] + 1) exit 1 }' /shared/reports
}

set_up_compose ()
{
  local common='image: "localhost/shop:1", network_mode: host, stop_grace_period: 1s'

  write /etc/containers/storage.conf '[storage]' 'driver = "vfs"' 'runroot = "/run/podman"' 'graphroot = "/var/lib/podman"'
  write /etc/containers/containers.conf '[containers]' 'keyring = false' 'cgroups = "disabled"' 'default_ulimits = []'
  if [ ! -e /shared/shop.tar ]; then
    tar -C /usr/bin -c busybox | podman import - localhost/shop:1
    podman save --output /shared/shop.tar localhost/shop:1
  fi
  podman load --input /shared/shop.tar
  write /srv/shop/www/index.html shop
  write /srv/shop/jobs.db jobs
  write /srv/shop/docker-compose.yml services: "  web: {$common, command: /busybox httpd -f -p 8080 -h /www, volumes: ['./www:/www']}" \
    "  worker: {$common, command: /busybox sleep 99999, volumes: [/queue, './jobs.db:/jobs.db']}" \
    "  migrate: {$common, command: /busybox true}"
  write /srv/shop/start '#!/bin/sh -e' 'cd /srv/shop' 'docker-compose up -d'
  chmod +x /srv/shop/start
  write /etc/systemd/system/shop.service '[Unit]' {Requires,After}=podman.socket '[Service]' Type=oneshot RemainAfterExit=yes \
    WorkingDirectory=/srv/shop Environment=DOCKER_HOST=unix:///run/podman/podman.sock ExecStart=/srv/shop/start \
    'ExecStop=/usr/bin/docker-compose down' '[Install]' WantedBy=multi-user.target
}
ask_compose () { [ "$(get "http://$1:8080/")" = shop ]; }
