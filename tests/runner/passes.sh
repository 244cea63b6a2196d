# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The passes of ./dev test and their order. Sourced by dev, which provides say, configure and configure_for_tests.

cores=$(nproc)
# Lab tests mostly wait, and so do many of the others.
lab_jobs=$((cores * 2 + 1))
test_jobs=$((cores * 2))
is_long=false
# Tests that the sanitizer pass leaves to the ordinary build.
unsanitized=(--no-suite slow)

begin_pass () { say "$* (after $((SECONDS / 60)) min $((SECONDS % 60)) s)"; }

# run_tests DIRECTORY RECORD ARGUMENT...: leaves DIRECTORY/meson-logs/RECORD.json for summary.py.
run_tests ()
{
  local directory=$1 record=$2 scratch lab
  shift 2

  # The path must be short, because sockets are created in it, and other users' processes need access.
  scratch=$(mktemp -d /tmp/cl.XXXXXX)
  chmod 755 "$scratch"
  : >"$scratch/labs"
  # libgda and Mesa would otherwise write to the home directory.
  XDG_DATA_HOME=$scratch MESA_SHADER_CACHE_DISABLE=true CLUSTER_LAB_LIST=$scratch/labs TMPDIR=$scratch \
    meson test -C "$directory" --logbase "$record" --no-rebuild --print-errorlogs --no-stdsplit "$@" </dev/null || true
  # After a timeout or Ctrl+C, meson kills a test before it can remove its lab.
  while read -r lab; do
    [ ! -d "/tmp/cluster-$lab" ] || CLUSTER_LAB=$lab tests/lab/lab.sh down </dev/null || true
  done <"$scratch/labs"
  rm -rf --one-file-system "$scratch"
}

# Runs a few failed tests again, one at a time, to tell a flaky test from a broken one. The summary names both.
run_failed_again ()
{
  local names

  mapfile -t names < <(/usr/bin/python3 tests/summary.py --failed "$1")
  { [ ${#names[@]} = 0 ] || [ ${#names[@]} -gt 5 ]; } && return
  begin_pass "second try: ${names[*]}"
  run_tests "$1" again --setup any --num-processes 1 "${names[@]}"
}

forget_records ()
{
  rm -f build{,-asan,-fuzz}/meson-logs/{testlog,again}*
}

build_ordinary ()
{
  configure_for_tests gcc build && ninja -C build
}

build_with_sanitizers ()
{
  configure_for_tests gcc build-asan -Dgir=false -Db_sanitize=address,undefined -Db_lundef=false \
    && ninja -C build-asan
}

build_fuzzers ()
{
  local target=fuzzers werror=false

  # The code must have no warnings with clang 14. The long run checks every target.
  [[ $(clang -dumpversion) != 14.* ]] || werror=true
  ! $is_long || target=all
  configure_for_tests clang build-fuzz -Dgir=false -Dadministrator=disabled -Dfuzz=true -Db_sanitize=address,undefined \
    -Dwerror=$werror -Db_lundef=false -Dc_args='-g1 -fsanitize=fuzzer-no-link' \
    && ninja -C build-fuzz $target
}

# Work that only computes, so that no timeout in it depends on getting a processor. It fills the gaps in the lab pass.
use_idle_time ()
{
  renice -n 19 -p "$BASHPID" >/dev/null
  build_with_sanitizers >build/ahead.log 2>&1 || true # an error is shown when the pass builds again
  build_fuzzers >build/ahead.log 2>&1 || true
  rm -f build/ahead.log
  run_tests build testlog-compute --suite simulation --suite lint --no-suite long --num-processes "$cores" \
    --timeout-multiplier 12
}

list_tests () { meson test --no-rebuild --list -C "$@" | sed 's|^[^/]* / ||' | sort; }

# Prints the tests for the last pass over the ordinary build. Except in the long run, a test that the sanitizer pass
# runs is not repeated. The suites replication and database are, because they try fewer seeds with sanitizers.
list_other_tests ()
{
  comm -23 <(list_tests build --no-suite lab --no-suite simulation --no-suite lint) \
    <($is_long || list_tests build-asan --setup sanitizer "${unsanitized[@]}" --no-suite replication --no-suite database)
}

run_ordinary_passes ()
{
  local idle_work others

  begin_pass "lab tests, beside simulations, lint and the other builds"
  use_idle_time &
  idle_work=$!
  run_tests build testlog-lab --suite lab --no-suite long --num-processes "$lab_jobs"

  begin_pass "the other tests of the ordinary build"
  mapfile -t others < <(list_other_tests)
  run_tests build testlog --no-suite lab --num-processes "$test_jobs" "${others[@]}" # some names are in two suites
  wait "$idle_work" || true

  if $is_long; then
    begin_pass "the long tests"
    run_tests build testlog-long --suite long
  fi
  run_failed_again build
}

test_all ()
{
  begin_pass "the ordinary build"
  build_ordinary && run_ordinary_passes

  begin_pass "the build with sanitizers"
  build_with_sanitizers && run_tests build-asan testlog --setup sanitizer --num-processes "$test_jobs" "${unsanitized[@]}"

  begin_pass "the fuzzers"
  build_fuzzers && run_tests build-fuzz testlog --setup sanitizer --suite fuzz --num-processes "$test_jobs"

  /usr/bin/python3 tests/summary.py ordinary=build sanitizers=build-asan fuzzers=build-fuzz
}

# test_ordinary ARGUMENT...: one pass over the ordinary build.
test_ordinary ()
{
  build_ordinary && run_tests build testlog --num-processes "$test_jobs" "$@" && run_failed_again build
  /usr/bin/python3 tests/summary.py ordinary=build
}

# run_passes [--quick | --vm | --long | ARGUMENT...]
run_passes ()
{
  forget_records
  case ${1:-} in
    '')
      test_all
      ;;
    --long)
      is_long=true
      unsanitized=()
      export CLUSTER_FUZZ_SECONDS=${CLUSTER_FUZZ_SECONDS:-60}
      test_all
      ;;
    --vm)
      test_ordinary --suite vm "${@:2}"
      ;;
    --quick)
      test_ordinary --no-suite lab --no-suite simulation --no-suite fault --no-suite lint --no-suite slow "${@:2}"
      ;;
    *)
      test_ordinary "$@"
      ;;
  esac
}
