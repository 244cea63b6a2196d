#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Explanations and reasons are in the language of the client, whatever the language of the nodes.
set -euo pipefail

# The catalog must be where the programs look for it, so it is mounted there in a private namespace.
if [ "${1:-}" != inside ]; then
  unshare --mount true 2>/dev/null || {
    echo "skipped: cannot create a mount namespace"
    exit 77
  }
  exec unshare --mount "${CLUSTER_SOURCE_DIR:?the source directory}/tests/client/with-named-locale.sh" bash "$0" inside
fi
# shellcheck source=tests/demo/demo.bash
. "${CLUSTER_SOURCE_DIR:?the source directory}/tests/demo/demo.bash"

locale_dir=$(sed -n 's/^#define CLUSTER_LOCALE_DIR "\(.*\)"/\1/p' "$build/config.h")
[ -d "$locale_dir" ] || {
  echo "skipped: $locale_dir does not exist"
  exit 77
}
mkdir -p "$place/locale/de/LC_MESSAGES"
msgfmt -o "$place/locale/de/LC_MESSAGES/cluster-server.mo" "$CLUSTER_SOURCE_DIR/tests/client/tiny-catalog.txt"
mount --bind "$place/locale" "$locale_dir"

# says LANGUAGE TEXT ARGUMENT...
says() {
  local output
  output=$(LANGUAGE=$1 cluster "${@:3}" 2>&1) || true
  [[ $output == *"$2"* ]] || die "cluster ${*:3} in $1 does not say \"$2\": $output"
}
has_failed() { [ "$(cluster -g State resource show builds-runner)" = failed ]; }

for language in C de; do
  step "the nodes run with LANGUAGE=$language, and builds-runner has failed on another node"
  export LANGUAGE=$language
  start_demo --quiet
  within "$limit_seconds" has_failed || die "builds-runner has not failed"
  says de '„builds-runner“ läuft nicht: der automatische Neustart ist aus' explain builds
  says de "-> Beheben Sie die Ursache, dann: cluster resource online builds-runner" explain builds
  says de "der automatische Neustart ist aus" status
  says de 'ist Gruppe „web-shop“ online.' explain web-shop --json
  says C '“builds-runner” is not running: automatic restart is off' explain builds
  says C "automatic restart is off" status
  says C "has failed 1 time in the last 15min" explain builds --verbose
  [[ $(LANGUAGE=C cluster explain builds) != *"in the last"* ]] || die "details are shown without --verbose"
  end_demo
done
