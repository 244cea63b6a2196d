# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The passes of ./dev test and their order. Sourced by dev, which provides say, die, need_tier and configure_for_tests.

# shellcheck source=tests/runner/execute.sh
. tests/runner/execute.sh

cores=$(nproc)
# A lab test uses about an eighth of a core, less than 1 GiB, and about two dozen inotify instances.
lab_jobs=$(printf '%s\n' $((cores * 4)) "$(awk '$1 == "MemTotal:" { print int($2 / 2^20) + 1 }' /proc/meminfo)" \
  $(($(</proc/sys/fs/inotify/max_user_instances) / 24)) | sort -n | sed -n 1p)
# Long labs are busier, and tier 2 has two queues of labs.
half_lab_jobs=$((lab_jobs > 1 ? lab_jobs / 2 : 1))
# Many of the other tests also wait.
test_jobs=$((cores * 2))
rotation_seconds=500
second_try_seconds=300

# From the command line.
tier=1
limit_seconds=''
arguments=()

configure_build ()
{
  local sanitizers=(-Dgir=false '-Db_sanitize=address,undefined' -Db_lundef=false)

  case $1 in
    build) configure_for_tests gcc build ;;
    build-asan)
      # Optimizing takes longer than it saves in the short tests, and none of them uses the Administrator.
      [ $tier != 2 ] || sanitizers+=(-Doptimization=0 -Dadministrator=disabled)
      configure_for_tests gcc build-asan -Dadministrator=auto "${sanitizers[@]}"
      ;;
    build-fuzz)
      configure_for_tests clang-22 build-fuzz "${sanitizers[@]}" -Dadministrator=disabled -Dfuzz=true -Dwerror=true \
        -Dc_args='-g1 -fsanitize=fuzzer-no-link'
      ;;
  esac || die "configuring $1 failed; see the errors above"
}

# list_tier DIRECTORY [NAME...]
list_tier ()
{
  tests/runner/tiers.py --seed="$CLUSTER_SEED" -- "$1" $tier all "${@:2}"
  [ $tier != 2 ] || tests/runner/tiers.py -- "$1" rotating all "${@:2}"
}

# prepare DIRECTORY...
prepare ()
{
  local directory name

  for directory; do configure_build "$directory"; done
  tests/runner/results.py begin "$@" || exit
  for name in "${arguments[@]}"; do
    [ -n "$(for directory; do list_tier "$directory" "$name"; done)" ] || die "'$name' is neither an option nor a test of this tier"
  done
}

begin_run ()
{
  rm -f build{,-asan,-fuzz}/meson-logs/{testlog,again}* "$pass_times" "$interrupted"
  catch_interrupt
}

# select_tests DIRECTORY KIND [TIER]: prints the names. The long run leaves out the tests that have a result.
select_tests ()
{
  tests/runner/tiers.py --seed="$CLUSTER_SEED" "$1" "${3:-$tier}" "$2" "${arguments[@]}" \
    | if [ $tier = all ]; then tests/runner/results.py due "$1" "$(seconds_left)"; else cat; fi
}

# build_tier DIRECTORY: a build that the deadline ends has not failed.
build_tier ()
{
  local names

  names=$(list_tier "$1" "${arguments[@]}")
  [ -n "$names" ] || return 0
  case $1:$tier in
    build-fuzz:2) until_deadline ninja -C "$1" fuzzers ;;
    build-fuzz:all) until_deadline ninja -C "$1" ;; # finds clang's warnings in every target
    *) build_tests "$1" <<<"$names" ;;
  esac || is_over
}

# Beside running labs, these builds would use up the timeouts of the tests that wait for them. Those tests show any error.
build_for_labs ()
{
  [ ${#arguments[@]} = 0 ] || return 0
  until_deadline tests/compat/build-release.sh "$(sed -n "s/^releases = .*: '\([0-9a-f]\+\)'.*/\1/p" tests/compat/meson.build)" &
  until_deadline tests/package/build-once.sh build
  wait_for_jobs
} >/dev/null 2>&1

# An error is shown when the pass that needs the build repeats it.
build_ahead ()
{
  renice -n 19 -p "$BASHPID"
  build_tier build-asan
  build_tier build-fuzz
} >/dev/null 2>&1

# test_each KIND JOBS
test_each () { run_each "testlog-$1" "$2" < <(select_tests build "$1"); }
test_others () { run_batch build testlog --num-processes "$test_jobs" < <(select_tests build other); }
test_build () { build_tier "$1" && run_batch "$1" testlog --num-processes "$test_jobs" < <(select_tests "$1" all); }

# These tests only compute, so nothing in them depends on getting a processor in time.
test_when_idle ()
{
  run_batch build testlog-compute --num-processes "$cores" --wrapper "$PWD/tests/runner/when-idle.sh" --timeout-multiplier 30 \
    < <(select_tests build compute)
}

test_rotating ()
{
  local deadline=$((SECONDS + ${limit_seconds:-$rotation_seconds}))

  run_each testlog-rotating "$half_lab_jobs" < <(select_tests build lab rotating)
}

# Runs a few failed tests again, to tell a flaky test from a broken one. Both fail the run.
run_failed_again ()
{
  local names keeps_results=false deadline=$((SECONDS + second_try_seconds))

  mapfile -t names < <(tests/summary.py --failed build)
  { [ ${#names[@]} = 0 ] || [ ${#names[@]} -gt 5 ]; } && return
  run_pass "second try: ${names[*]}" run_each again 1 < <(printf '%s\n' "${names[@]}")
}

summarize () { tests/summary.py --passes "$pass_times" ordinary=build "$@"; }

test_tier_1 ()
{
  need_tier 1
  prepare build
  begin_run
  if run_pass "the build" build_tier build; then
    run_pass "in idle time: the simulations" test_when_idle &
    run_pass "the labs" test_each lab "$lab_jobs"
    run_pass "the other tests" test_others
    wait_for_jobs
    run_failed_again
  fi
  say "this was tier 1; ./dev test --tier2 has the linters, sanitizers, fuzzers, packages, slow tests and more labs"
  summarize
}

test_tier_2 ()
{
  local builds labs started=build/meson-logs/testlog-rotating.started

  need_tier 2
  prepare build build-asan build-fuzz
  begin_run
  say "the seed is $CLUSTER_SEED"
  if run_pass "the ordinary build" build_tier build; then
    run_pass "the packages and the newest release" build_for_labs
    run_pass "in idle time: lint, and simulations with new seeds" test_when_idle &
    run_pass "in the background: the builds with sanitizers" build_ahead &
    builds=$!
    run_pass "the labs of tier 2" test_each lab "$half_lab_jobs" &
    labs=$!
    run_pass "the rotating labs" test_rotating
    wait "$labs"
    run_pass "the other tests of the ordinary build" test_others
    wait "$builds"
    run_pass "the fuzzers" test_build build-fuzz
    run_pass "the seed's share of the tests with sanitizers" test_build build-asan
    wait_for_jobs
    run_failed_again
  fi
  echo "to repeat this run:          ./dev test --tier2 --seed=$CLUSTER_SEED"
  echo "to repeat the new seeds:     ./dev test --seed=$CLUSTER_SEED --suite seeded"
  [ ! -e $started ] || echo "to repeat the rotating labs: ./dev test $(paste -sd ' ' $started)"
  summarize sanitizers=build-asan fuzzers=build-fuzz
}

test_long ()
{
  local deadline=${limit_seconds:-0} code=0

  need_tier long
  prepare build build-asan build-fuzz
  begin_run
  if run_pass "the ordinary build" build_tier build; then
    run_pass "the packages and the newest release" build_for_labs
    run_pass "the labs" test_each lab "$half_lab_jobs"
    run_pass "the other tests of the ordinary build" test_others
    run_pass "simulations, lint and the other long tests" test_each compute "$cores"
    run_pass "the tests with sanitizers" test_build build-asan
    run_pass "the fuzzers" test_build build-fuzz
    run_pass "the tests that need the machine to themselves" test_each alone 1
  fi
  summarize sanitizers=build-asan fuzzers=build-fuzz || code=$?
  say "with the results of earlier calls"
  tests/runner/results.py status "${arguments[@]}" || return $((code ? code : $?))
  return $code
}

# test_selected ARGUMENT...: one call of meson in the ordinary build, with the packages of the selected tests' tiers.
test_selected ()
{
  local names needed

  # A test that is named may be a long one.
  [[ $1 == -* ]] || set -- --setup any "$@"
  for needed in 1 2 rotating long; do
    [[ $needed = 1 || -n $(tests/runner/tiers.py build $needed all "${names[@]}") ]] || continue
    need_tier $needed
    configure_build build # a new package can add tests
    mapfile -t names < <(meson test --no-rebuild --list -C build "$@" | sed -n 's|^[^/]* / ||p')
    [ ${#names[@]} != 0 ] || die "these arguments select no test: ${arguments[*]}"
  done
  begin_run
  if run_pass "the build" build_tests build < <(printf '%s\n' "${names[@]}"); then
    run_pass "the tests" run_tests build testlog --num-processes "$test_jobs" "$@" || run_failed_again
  fi
  summarize
}

# The seed follows from the last commit that changed more than documentation.
seed_of_commit ()
{
  local commit

  commit=$(git log -1 --format=%H -- . ':!*.md' ':!docs' ':!NEWS' 2>/dev/null) || true
  echo $((0x0${commit:0:7} + 100000))
}

run_passes ()
{
  local argument action='' code=0
  local -A unit_seconds=([s]=1 [m]=60 [h]=3600)

  CLUSTER_SEED=$(seed_of_commit)
  for argument; do
    case $argument in
      --tier2) tier=2 ;;
      --long) tier=all; export CLUSTER_FUZZ_SECONDS=${CLUSTER_FUZZ_SECONDS:-60} ;;
      --vm) arguments+=(--suite vm) ;;
      --quick) arguments+=(--no-suite={lab,simulation,fault,lint,slow,tier2}) ;;
      --list | --forget) action=${argument#--} ;;
      --seed*)
        [[ $argument =~ ^--seed=([1-9][0-9]{0,8})$ ]] || die "a seed is a positive number of up to 9 digits, as in --seed=1234"
        CLUSTER_SEED=${BASH_REMATCH[1]}
        ;;
      --time-limit*)
        [[ $argument =~ ^--time-limit=([1-9][0-9]{0,5})([smh])$ ]] || die "a time limit has the unit s, m or h, as in --time-limit=90m"
        limit_seconds=$((BASH_REMATCH[1] * ${unit_seconds[${BASH_REMATCH[2]}]}))
        ;;
      *) arguments+=("$argument") ;;
    esac
  done
  export CLUSTER_SEED
  [[ -z $action || $tier = all ]] || die "--$action needs --long"
  [[ -z $limit_seconds || $tier != 1 ]] || die "--time-limit needs --long or --tier2"

  if [ -n "$action" ]; then
    need_tier list
    prepare build build-asan build-fuzz
    tests/runner/results.py "$action" "${arguments[@]}"
    return
  fi
  # A failed pass does not end the run. The summary decides.
  case $tier:${#arguments[@]} in
    1:0) test_tier_1 ;;
    1:*) test_selected "${arguments[@]}" ;;
    2:*) test_tier_2 ;;
    *) test_long ;;
  esac || code=$?
  [ ! -e "$interrupted" ] || { rm "$interrupted"; die "the run was interrupted"; }
  return $code
}
