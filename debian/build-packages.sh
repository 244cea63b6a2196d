#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Builds the Debian packages from this source tree, including uncommitted changes. It needs no root.
#
#   build-packages.sh DIRECTORY [VERSION_SUFFIX]
#
# The packages replace those in DIRECTORY, and the debug symbols go to DIRECTORY/debug. The build runs on a copy, so the
# source tree stays clean. DEB_BUILD_OPTIONS applies as usual.
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
mkdir -p "${1:?usage: build-packages.sh DIRECTORY [VERSION_SUFFIX]}"
output=$(readlink -f "$1")
work=$output/work

umask 022
rm -rf "$work"
rm -f "$output"/{,debug/}cluster-*.{deb,ddeb}
mkdir -p "$work/cluster-server"
"$here/archive-sources.sh" | tar --extract --touch --directory="$work/cluster-server"

# The date of the newest entry becomes the modification time of the installed files.
if [ -n "${2:-}" ]; then
  changelog=$work/cluster-server/debian/changelog
  printf 'cluster-server (%s) unstable; urgency=medium\n\n  * Local build.\n\n -- %s  %s\n\n%s\n' \
    "$(dpkg-parsechangelog -l "$changelog" -S Version)$2" "$(dpkg-parsechangelog -l "$changelog" -S Maintainer)" \
    "$(date -R)" "$(cat "$changelog")" >"$work/changelog"
  mv "$work/changelog" "$changelog"
fi

# Debian's Python tools must not find an interpreter from a virtual environment first. Only the compiler comes from the
# caller's PATH, because the distribution's may be too old.
mkdir "$work/bin"
for name in cc gcc; do
  # shellcheck disable=SC2016 # the script expands it
  printf '#!/bin/bash\nexec %q "$@"\n' "$(command -v gcc)" | install /dev/stdin "$work/bin/$name"
done
(cd "$work/cluster-server" && PATH=$work/bin:/usr/sbin:/usr/bin:/sbin:/bin dpkg-buildpackage --build=binary --no-sign --no-pre-clean)

# On Ubuntu, the names of debug packages end in .ddeb.
for package in "$work"/*deb; do
  case $package in
    *-dbgsym_*) install -D -m 644 -t "$output/debug" "$package" ;;
    *) mv "$package" "$output" ;;
  esac
done
rm -rf "$work"
ls -1 "$output"/*.deb
