# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# What the tests of a database on two nodes share. Sourced after open_lab. The group is named db.
# shellcheck disable=SC2154,SC2034

# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"

at_end () { :; }

boot_pair ()
{
  "$lab" up 2 --tree "$tree"
  make_cluster 2
  on n1 cluster cluster set Detection=relaxed
}

# create_group NAME TEMPLATE ADDRESS [ANSWER...]: the modules describe their types in the background.
create_group ()
{
  within 60 on n1 cluster group create "$1" --template="$2" --set=address="$3" "${@:4}"
  on n1 cluster resource set "$1-server" CheckTimeoutMs=15s RestartThreshold=10
}

other_than () { [ "$1" = n1 ] && echo n2 || echo n1; }
shows () { [[ "$(on n1 cluster explain "${2:-db}" --verbose)" == *"$1"* ]]; }
is_paired ()
{
  group_is "$1" db online "$1" && record_has "$1" "primary=$1 replicas=$(other_than "$1") copies=1" \
    && [ "$(on "$1" cluster attribute get master-db-server --node="$(other_than "$1")")" = 100 ]
}
await_pair () { within 120 is_paired "$1"; }
switch_to () { on n1 cluster promote db "$1"; await_pair "$1"; }
cut_power () { "$lab" kill "$1"; within 60 on "$(other_than "$1")" cluster node confirm-down "$1" --yes --confirm=lab; }
has_set_aside () { on "$1" sh -c "ls -d $data.replaced-*" >/dev/null 2>&1; }
delete_set_aside () { for node in n1 n2; do on "$node" sh -c "rm -rf $data.replaced-*"; done; }
has_problem () { [[ "$(on n1 cluster problems | tr -s ' \n' ' ')" == *"$1"* ]]; }
lacks_problem () { ! has_problem "$1"; }

# expect_lines TEXT PATTERN...
expect_lines ()
{
  local pattern

  echo "$1"
  for pattern in "${@:2}"; do grep -e "$pattern" <<<"$1" >/dev/null || wrong "no line matches: $pattern"; done
}

# ---- PostgreSQL ----

# Sets version, data and etc.
find_instance ()
{
  version=$(on n1 ls /etc/postgresql | tail -n 1)
  data=/var/lib/postgresql/$version/main
  etc=/etc/postgresql/$version/main
}

as_postgres () { on "$1" setpriv --reuid=postgres --regid=postgres --init-groups env -C / "${@:2}"; }
sql_says () { [ "$(sql "$1" "$2")" = "$3" ]; }
configure () { printf '%s\n' "${@:2}" | on "$1" tee -a "$etc/postgresql.conf" >/dev/null; }

expected_rows=0
add_rows () { sql "$1" "INSERT INTO t SELECT generate_series(1, 100)"; expected_rows=$((expected_rows + 100)); }
# expect_rows PRIMARY: it is the primary, and both nodes have every row.
expect_rows ()
{
  await_pair "$1"
  sql_says "$1" "SELECT count(*) FROM t" $expected_rows || wrong "$1 does not have $expected_rows rows"
  within 60 sql_says "$(other_than "$1")" "SELECT count(*) FROM t" $expected_rows
}
