#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the repository of "./dev package --key" with empty packages, and with an apt that has its own directories.
set -euo pipefail

# shellcheck source=tests/package/packages.sh
. "$(dirname "$(readlink -f "$0")")/packages.sh"
need_repository_tools
scratch=$(mktemp -d)
make_keyring "$scratch/keys"
trap 'gpgconf --kill gpg-agent; rm -rf "$scratch"' EXIT
cd "$scratch"
repository="$scratch/my repository"

mkdir -p apt/{etc/apt/{sources.list.d,preferences.d,apt.conf.d},var/lib/apt/lists/partial,var/cache/apt/archives/partial} bin
: >apt/status
printf 'Dir "%s"; Dir::State::status "%s"; APT::Sandbox::User "%s";\n' "$scratch/apt" "$scratch/apt/status" "$(id -un)" >apt/config
export APT_CONFIG=$scratch/apt/config LC_ALL=C.UTF-8

publish () { "$source_dir/debian/publish-packages.sh" --repository "$repository" --key lab@example.org "$@"; }
fingerprint_of () { gpg --with-colons --list-keys "$1" | awk -F: '$1 == "fpr" && !count++ { print $10 }'; }
make_key () { gpg --batch --quiet --passphrase '' "${@:4}" --quick-generate-key "$1" "$2" sign "$3"; }
list_files () { find "$repository" -type f -exec sha256sum {} + | sort; }

# make_package VERSION [FILE]
make_package ()
{
  install -d -m 755 root/DEBIAN
  printf 'Package: probe\nVersion: %s\nArchitecture: all\nMaintainer: lab\nDescription: %s\n' "$1" "${2:-a test}" >root/DEBIAN/control
  dpkg-deb --root-owner-group --build root "${2:-$1.deb}" >/dev/null
}

# expect_versions VERSION...: apt offers exactly these, in this order, without a warning.
expect_versions ()
{
  local output

  output=$(apt-get -qq --error-on=any update 2>&1) || wrong "apt refuses the repository: $output"
  [ -z "$output" ] || wrong "apt warns: $output"
  output=$(apt-cache madison probe | cut -d '|' -f 2 | xargs)
  [ "$output" = "$*" ] || wrong "apt offers: $output"
}

# refuses MESSAGE COMMAND...
refuses ()
{
  local before output

  before=$(list_files)
  ! output=$("${@:2}" 2>&1) || wrong "this succeeded: ${*:2}"
  [[ $output == *"$1"* ]] || wrong "the error does not say \"$1\": $output"
  [[ $output != *"building the packages"* ]] || wrong "the build was started"
  [ "$(list_files)" = "$before" ] || wrong "the repository has changed"
}

step "apt accepts the repository, prefers the highest version and can download an older one"
versions=(0.4.1 0.4.0+debian13.20260101.000000 0.4.0+debian12.20261231.100000 0.4.0+debian12.20261231.090000 0.4.0)
for version in "${versions[@]}" 0.5.0; do make_package "$version"; done
(umask 077 && publish 0.4.0.deb)
[ -z "$(find "$repository" ! -perm -o=r)" ] || wrong "a web server could not read every file"
cp "$repository/cluster-server.sources" apt/etc/apt/sources.list.d
expect_versions 0.4.0
publish "${versions[@]/%/.deb}"
expect_versions "${versions[@]}"
apt-get -qq download probe=0.4.0
cmp probe_0.4.0_all.deb 0.4.0.deb
[[ $(publish 0.4.0.deb 2>&1) == *"which apt prefers"* ]] || wrong "there is no note about the higher version"

step "an interrupted publication leaves the previous state"
cp "$repository/InRelease" previous
publish 0.5.0.deb
cp previous "$repository/InRelease"
rm apt/var/lib/apt/lists/*_{InRelease,Packages}*
expect_versions "${versions[@]}"

step "a deleted version disappears from the index"
rm "$repository"/pool/probe_0.{4.1,5.0}_all.deb
publish
expect_versions "${versions[@]:1}"

step "a failed run changes nothing"
make_package 0.4.0 changed.deb
head -c -20 0.4.1.deb >cut.deb
refuses "other contents" publish 0.5.0.deb changed.deb
refuses "not a complete" publish 0.5.0.deb cut.deb
printf '#!/bin/bash\n[[ $* != *--clearsign* ]] && exec %s "$@"\n' "$(command -v gpg)" | install /dev/stdin bin/gpg
PATH=$scratch/bin:$PATH refuses "could not sign" publish 0.5.0.deb

step "./dev refuses a bad key or option before the build"
make_key expired@example.org ed25519 1d --faked-system-time=20200101T000000
make_key weak@example.org rsa1024 never
make_key other@example.org ed25519 30d
# This copy cannot build, even if a check is missing.
(cd "$source_dir" && cp --parents dev debian/publish-packages.sh tests/runner/{execute,passes,package-names}.sh "$scratch")
package=(./dev package --repository="my repository")
refuses "no secret key" "${package[@]}" --key missing@example.org
refuses "expired on 2020-01-0" "${package[@]}" --key expired@example.org
refuses "too weak" "${package[@]}" --key weak@example.org
refuses "Several keys" "${package[@]}" --key example.org
refuses "the nodes would refuse" "${package[@]}" --key other@example.org
refuses "must be signed" "${package[@]}"
refuses "not a URL" "${package[@]}" --key lab@example.org --url /srv/apt
refuses "usage" "${package[@]}" lab@example.org
PATH=$scratch/bin:$PATH refuses "could not sign" "${package[@]}" --key lab@example.org

step "after a change of the key, apt needs the new sources entry"
rm "$repository/cluster-server.asc"
output=$(publish --key "$(fingerprint_of other@example.org)" 2>&1)
[[ $output == *"The key expires on"*"to every node again"* ]] || wrong "the notes are missing: $output"
rm apt/var/lib/apt/lists/*_InRelease
! apt-get -qq --error-on=any update || wrong "apt accepts an unknown key"
cp "$repository/cluster-server.sources" apt/etc/apt/sources.list.d
expect_versions "${versions[@]:1}"

step "the URL is remembered, and the repository belongs to one release of the distribution"
publish --key other@example.org --url https://apt.example.org/cluster
publish --key other@example.org
grep -qx 'URIs: https://apt.example.org/cluster' "$repository/cluster-server.sources" || wrong "the URL was lost"
sed -i 's/^Codename: .*/Codename: woody/' "$repository/InRelease"
refuses "packages for woody" publish --key other@example.org
