# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The passes of ./dev test and their order. Sourced by dev, which provides say, configure and configure_for_tests.

cores=$(nproc)
# A lab test uses about an eighth of a core, less than 1 GiB, and about two dozen inotify instances.
lab_jobs=$(printf '%s\n' $((cores * 4)) "$(awk '$1 == "MemTotal:" { print int($2 / 2^20) + 1 }' /proc/meminfo)" \
  $(($(</proc/sys/fs/inotify/max_user_instances) / 24)) | sort -n | sed -n 1p)
# Many of the other tests also wait.
test_jobs=$((cores * 2))
is_long=false
# Tests that the sanitizer pass leaves to the ordinary build.
unsanitized=(--no-suite slow --no-suite simulation --no-suite administrator)

pass_times=build/meson-logs/passes.txt

# run_pass TITLE COMMAND...: records the time for summary.py.
run_pass ()
{
  local start=$SECONDS code=0

  say "$1 (after $((SECONDS / 60)) min $((SECONDS % 60)) s)"
  "${@:2}" || code=$?
  mkdir -p "${pass_times%/*}"
  echo "$start $SECONDS $1" >>"$pass_times"
  return $code
}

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
  run_pass "second try: ${names[*]}" run_tests "$1" again --setup any --num-processes 1 "${names[@]}"
}

forget_records ()
{
  rm -f build{,-asan,-fuzz}/meson-logs/{testlog,again}* "$pass_times"
}

list_tests () { meson test --no-rebuild --list -C "$@" | sed 's|^[^/]* / ||' | sort; }

# build_tests DIRECTORY: builds what the tests named on the standard input need.
build_tests ()
{
  /usr/bin/python3 tests/runner/list-targets.py "$1" | xargs --delimiter='\n' --exit --max-chars=1000000 ninja -C "$1"
}

# Prints the tests that run in the foreground after the labs. Except in the long run, a test that the sanitizer pass
# runs is not repeated. The suites replication and database are, because they try fewer seeds with sanitizers.
list_other_tests ()
{
  comm -23 <(list_tests build --no-suite lab --no-suite simulation --no-suite lint) \
    <($is_long || list_tests build-asan --setup sanitizer "${unsanitized[@]}" --no-suite replication --no-suite database)
}

build_ordinary ()
{
  # The list of the other tests depends on both builds.
  configure_for_tests gcc build-asan -Dgir=false -Db_sanitize=address,undefined -Db_lundef=false || return
  configure_for_tests gcc build || return
  if $is_long; then
    ninja -C build
  else
    { list_tests build --suite lab --suite simulation --suite lint; list_other_tests; } | build_tests build
  fi
}

build_with_sanitizers ()
{
  list_tests build-asan --setup sanitizer "${unsanitized[@]}" | build_tests build-asan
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

# An error is shown when the pass that needs the build repeats it.
build_ahead ()
{
  # The package tests are the longest chain of the lab pass, so their build does not share the processors with these.
  tests/package/build-once.sh build || true
  renice -n 19 -p "$BASHPID"
  build_with_sanitizers || true
  build_fuzzers || true
} >/dev/null 2>&1

# These tests only compute, so nothing in them depends on getting a processor in time.
test_when_idle ()
{
  run_tests build testlog-compute --suite simulation --suite lint --no-suite long --num-processes "$cores" \
    --wrapper "$PWD/tests/runner/when-idle.sh" --timeout-multiplier 30
}

test_others ()
{
  local others

  mapfile -t others < <(list_other_tests)
  run_tests build testlog --no-suite lab --num-processes "$test_jobs" "${others[@]}" # some names are in two suites
}

test_with_sanitizers ()
{
  build_with_sanitizers && run_tests build-asan testlog --setup sanitizer --num-processes "$test_jobs" "${unsanitized[@]}"
}

test_fuzzers ()
{
  build_fuzzers && run_tests build-fuzz testlog --setup sanitizer --suite fuzz --num-processes "$test_jobs"
}

run_all_tests ()
{
  local builds

  run_pass "in the background: the packages and the builds with sanitizers" build_ahead &
  builds=$!
  run_pass "in idle time: simulations and lint" test_when_idle &

  run_pass "the lab tests" run_tests build testlog-lab --suite lab --no-suite long --num-processes "$lab_jobs"
  run_pass "the other tests of the ordinary build" test_others
  wait "$builds" || true
  run_pass "the tests with sanitizers" test_with_sanitizers || true
  run_pass "the fuzzers" test_fuzzers || true
  wait

  ! $is_long || run_pass "the long tests" run_tests build testlog-long --suite long
  run_failed_again build
}

summarize () { /usr/bin/python3 tests/summary.py --passes "$pass_times" "$@"; }

test_all ()
{
  run_pass "the ordinary build" build_ordinary && run_all_tests
  summarize ordinary=build sanitizers=build-asan fuzzers=build-fuzz
}

build_selected ()
{
  configure_for_tests gcc build && list_tests build "$@" | build_tests build
}

# test_ordinary ARGUMENT...: one pass over the ordinary build.
test_ordinary ()
{
  run_pass "the ordinary build" build_selected "$@" \
    && run_pass "the tests" run_tests build testlog --num-processes "$test_jobs" "$@" \
    && run_failed_again build
  summarize ordinary=build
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
