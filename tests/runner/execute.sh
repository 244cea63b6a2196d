# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Runs tests with meson until a deadline, and cleans up after them. Sourced by passes.sh.

# The value of $SECONDS at which tests and builds are cut off. 0 is no limit.
deadline=0
# The seconds that a test may then take to clean up.
grace=0
# Whether results count for ./dev test --long.
keeps_results=true
pass_times=build/meson-logs/passes.txt
# Ctrl+C creates this file, which the passes in the background see too.
interrupted=build/meson-logs/interrupted

catch_interrupt () { trap ': >"$interrupted"' INT; }
is_over () { [ -e "$interrupted" ] || ((deadline > 0 && SECONDS >= deadline)); }
seconds_left () { echo $((deadline == 0 ? 0 : deadline > SECONDS ? deadline - SECONDS : 1)); }
wait_for_jobs () { until wait; do :; done; }

# A background job of bash ignores two signals, and the tests must not inherit that.
until_deadline ()
{
  ! is_over && timeout --foreground --kill-after=30 $(($(seconds_left) + grace)) env --default-signal=INT,QUIT "$@"
}

# run_pass TITLE COMMAND...: records the time for summary.py.
run_pass ()
{
  local start=$SECONDS code=0

  is_over || say "$1 (after $((SECONDS / 60)) min $((SECONDS % 60)) s)"
  "${@:2}" || code=$?
  echo "$start $SECONDS $1" >>"$pass_times"
  return $code
}

# build_tests DIRECTORY: builds what the tests named on the standard input need.
build_tests ()
{
  local targets

  mapfile -t targets < <(tests/runner/list-targets.py "$1")
  until_deadline ninja -C "$1" "${targets[@]}"
}

# run_tests DIRECTORY RECORD ARGUMENT...: leaves DIRECTORY/meson-logs/RECORD*.json for summary.py.
run_tests ()
{
  local directory=$1 record=$2 scratch lab code=0
  shift 2

  # The path must be short, because sockets are created in it, and other users' processes need access.
  scratch=$(mktemp -d /tmp/cl.XXXXXX)
  chmod 755 "$scratch"
  : >"$scratch/labs"
  # libgda and Mesa would otherwise write to the home directory.
  XDG_DATA_HOME=$scratch MESA_SHADER_CACHE_DISABLE=true CLUSTER_LAB_LIST=$scratch/labs TMPDIR=$scratch until_deadline \
    meson test -C "$directory" --logbase "$record" --no-rebuild --print-errorlogs --no-stdsplit "$@" </dev/null || code=$?
  # After a timeout or Ctrl+C, meson kills a test before it can remove its lab.
  while read -r lab; do
    [ ! -d "/tmp/cluster-$lab" ] || CLUSTER_LAB=$lab tests/lab/lab.sh down </dev/null || true
  done <"$scratch/labs"
  rm -rf --one-file-system "$scratch"
  return $code
}

# run_batch DIRECTORY RECORD OPTION...: runs the tests named on the standard input with one call of meson.
run_batch ()
{
  local names setup=sanitizer end=ended log code=0

  mapfile -t names
  [ "$1" != build ] || setup=any
  [ ${#names[@]} = 0 ] || run_tests "$1" "$2@" "${@:3}" --setup $setup "${names[@]}" || code=$?
  # Meson appends the name of the setup or of the wrapper.
  log=$(compgen -G "$1/meson-logs/$2@*.json") || log=$1/meson-logs/$2.json
  ! is_over || { end='cut'; code=0; }
  tests/runner/results.py close "$log" $end "${names[@]}"
  ! $keeps_results || tests/runner/results.py keep "$1" "$log"
  return $code
}

# run_each RECORD JOBS: starts the tests named on the standard input in that order, each with its own call of meson.
# Each result is then stored at once, and each lab is removed at once.
run_each ()
(
  options=()
  catch_interrupt
  mapfile -t queue
  for name in "${queue[@]}"; do
    while [ "$(jobs -pr | wc -l)" -ge "$2" ]; do wait -n || true; done
    ! is_over || break
    echo "$name" >>"build/meson-logs/$1.started"
    {
      trap '' INT
      # Meson would leave the test only half a second for its EXIT trap.
      [ "$deadline" = 0 ] || { grace=60; options=(--wrapper "timeout $(seconds_left)"); }
      if ! output=$(run_batch build "$1-${name//[^a-zA-Z0-9.]/-}" "${options[@]}" <<<"$name" 2>&1); then
        echo "$output"
      elif ! is_over; then
        sed -n '/^1\/1 /{s///p;q}' <<<"$output"
      fi
    } &
  done
  wait_for_jobs
)
