# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Checks for the README's three nodes, which run the groups "lb" (HAProxy) and "db" (PostgreSQL).
# Sourced after machines.sh and replicated.sh.
# shellcheck disable=SC2154

nodes=(n1 n2 n3)
proxy_address=10.77.1.10

# name_node_in_proxy NODE: its HAProxy answers with the node's name.
name_node_in_proxy ()
{
  printf 'frontend web\n bind :80\n http-request return status 200 content-type text/plain lf-string %%H\n' \
    | on "$1" sh -c 'cat >>/etc/haproxy/haproxy.cfg && systemctl restart haproxy'
}

proxy () { as_client curl --noproxy '*' -fsS -m 1 http://$proxy_address/; }
has_proxy_left () { [[ $(proxy) =~ ^n[123]$ && ${BASH_REMATCH[0]} != "$1" ]]; }
is_healthy () { are_up "${nodes[@]}" && is_protected "$(primary_seen_by n1)" && group_is n1 lb online && proxy; }

# cut_power NODE: both services continue on the others, and the node rejoins.
cut_power ()
{
  "$lab" kill "$1"
  within 60 has_proxy_left "$1"
  within 90 has_new_primary "$(others_of "$1" | sed -n 1p)" "$1"
  verify_rows
  "$lab" start "$1"
  within 180 is_healthy
}
