#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
#   publish-packages.sh --key KEY [--repository DIRECTORY] [--url URL] [--check] [PACKAGE.deb...]
#
# Adds packages to a signed apt repository, which keeps its older versions. Without packages, it only writes and signs
# the index again. With --check, it only tests the key and the directory. docs/install.md describes the options.
#
# Everything is prepared and verified in a temporary directory. apt finds the index by its hash, so the new state
# takes effect at once when InRelease is replaced.
set -euo pipefail
shopt -s nullglob
umask 022

die () { printf '%s\n' "$*" >&2; exit 1; }
note () { printf 'Note: %s\n' "$*" >&2; }

# read_field FILE NAME: prints a field of a published file, if that file exists.
read_field () { [ ! -e "$repository/$1" ] || sed -n "s/^$2: //p" "$repository/$1"; }

# Reads gpg's listing of keys. Prints the fingerprint, state and expiry time of each.
describe_keys ()
{
  awk -F: '$1 == "sec" || $1 == "pub" {
      state = $2 == "e" ? "expired" : $2 == "r" ? "revoked" : $12 !~ /S/ || $12 ~ /D/ ? "unusable" : "usable"
      if (state == "usable" && ($4 == 17 || ($4 == 1 && $3 < 2048))) state = "weak"
      expiry = $7
    }
    $1 == "fpr" && state { print $10, state, expiry; state = "" }'
}

# Sets fingerprint to the one usable key that $key names.
find_key ()
{
  local keys usable state expiry

  keys=$(gpg --batch --with-colons --list-secret-keys -- "$key" 2>/dev/null | describe_keys) \
    || die "There is no secret key \"$key\" in $(gpgconf --list-dirs homedir). To create one, run: gpg --quick-generate-key ${key@Q} ed25519 sign never"
  usable=$(grep ' usable ' <<<"$keys" || true)
  [[ $usable != *$'\n'* ]] || die "Several keys match \"$key\". Name one by its fingerprint: $(cut -d ' ' -f 1 <<<"$usable" | xargs)"
  read -r fingerprint state expiry <<<"${usable:-$keys}"
  case $state in
    expired) die "The key $fingerprint expired on $(date -I -d "@$expiry"). To extend it, run: gpg --quick-set-expire $fingerprint 2y" ;;
    revoked) die "The key $fingerprint is revoked. Name another key." ;;
    weak) die "The key $fingerprint is too weak for current versions of apt. Name an Ed25519 key, or an RSA key of at least 2048 bits." ;;
    unusable) die "The key $fingerprint has no valid subkey for signing. To add one, run: gpg --quick-add-key $fingerprint ed25519 sign" ;;
  esac
  [ -z "$expiry" ] || [ "$expiry" -gt "$(date +%s -d '90 days')" ] \
    || note "The key expires on $(date -I -d "@$expiry"). From then on, apt refuses the repository, and \"cluster update\" fails."
}

# Nodes trust one key, and packages fit one release of the distribution.
check_repository ()
{
  local published

  if [ -e "$repository/InRelease" ]; then
    [ "$(read_field InRelease Origin)" = "$origin" ] || die "$repository contains another apt repository. Name a different directory."
    published=$(read_field InRelease Codename)
    [ "$published" = "$codename" ] || die "$repository has packages for $published, and this machine runs $codename. Name a different directory."
  fi
  [ -e "$repository/cluster-server.asc" ] || return 0
  read -r published _ < <(gpg --batch --with-colons --show-keys "$repository/cluster-server.asc" | describe_keys)
  [ "$published" = "$fingerprint" ] || die "$repository is signed with the key $published, so the nodes would refuse $fingerprint." \
    "To change the key, delete $repository/cluster-server.asc, publish again, and copy cluster-server.sources to every node."
}

# Signs the staged Release, and verifies it as a node would.
sign_release ()
{
  gpg --yes --local-user "$fingerprint" --digest-algo SHA512 --output "$stage/InRelease" --clearsign "$stage/Release" \
    || die "gpg could not sign with the key $fingerprint. The repository is unchanged."
  gpg --batch --armor --export-options export-minimal --export "$fingerprint" >"$stage/cluster-server.asc"
  gpg --batch --dearmor <"$stage/cluster-server.asc" >"$stage/keyring.gpg"
  gpgv --keyring "$stage/keyring.gpg" "$stage/InRelease" 2>"$stage/log" || die "The signature is not valid: $(cat "$stage/log")"
}

# A published version never changes, because apt would not notice.
stage_package ()
{
  local name

  dpkg-deb --contents "$1" >/dev/null || die "$1 is not a complete Debian package. The repository is unchanged."
  # shellcheck disable=SC2016 # dpkg-deb expands it
  name=pool/$(dpkg-deb --show --showformat='${Package}_${Version}_${Architecture}.deb' "$1")
  if [ -e "$repository/$name" ]; then
    cmp --silent "$1" "$repository/$name" || die "$repository/$name exists with other contents. Build a new version with: ./dev package --key $fingerprint"
  else
    install -m 644 "$1" "$stage/$name"
  fi
}

stage_index ()
{
  local directory

  mkdir "$stage/index"
  for directory in "$repository" "$stage"; do
    [ ! -d "$directory/pool" ] || env -C "$directory" apt-ftparchive packages pool
  done >"$stage/index/Packages"
  [ -s "$stage/index/Packages" ] || die "There are no packages to publish. To build them, run: ./dev package --key $fingerprint"
  apt-ftparchive -o APT::FTPArchive::Release::Origin="$origin" -o APT::FTPArchive::Release::Label="$origin" \
    -o APT::FTPArchive::Release::Codename="$codename" -o APT::FTPArchive::Release::Acquire-By-Hash=yes \
    -o APT::FTPArchive::Release::SHA512=false release "$stage/index" >"$stage/Release"
  install -D -m 644 "$stage/index/Packages" "$stage/by-hash/SHA256/$(sha256sum <"$stage/index/Packages" | cut -d ' ' -f 1)"
}

# The entry contains the key, so a node needs only this file.
stage_sources ()
{
  printf 'Types: deb\nURIs: %s\nSuites: ./\nSigned-By:\n' "${url// /%20}"
  sed 's/^$/./; s/^/ /' "$stage/cluster-server.asc"
} >"$stage/cluster-server.sources"

publish ()
{
  local file

  [ ! -e "$repository/cluster-server.sources" ] || cmp --silent {"$stage","$repository"}/cluster-server.sources \
    || note "The key or the URL has changed. Copy cluster-server.sources to every node again."
  mkdir -p "$repository"/{pool,by-hash/SHA256}
  mv "$stage/index/Packages" "$stage"
  sync --file-system "$stage"
  for file in "$stage"/{pool/*,by-hash/SHA256/*,Packages,cluster-server.asc,cluster-server.sources,InRelease}; do
    mv --force --no-target-directory "$file" "$repository/${file#"$stage/"}"
  done
}

# note_higher_version PACKAGE
note_higher_version ()
{
  local name version other

  read -r name version < <(dpkg-deb --show "$1")
  for other in "$repository/pool/$name"_*.deb; do
    other=$(dpkg-deb --field "$other" Version)
    ! dpkg --compare-versions "$other" gt "$version" || { note "The repository has $name $other, which apt prefers to $version."; return; }
  done
}

origin="Cluster Server"
# shellcheck source=/dev/null
codename=$(. /etc/os-release && echo "${VERSION_CODENAME:-sid}")
repository=$(dirname "$(readlink -f "$0")")/../build-repository
key='' url='' is_check=false
options=$(getopt --name "${0##*/}" --options '' --longoptions key:,repository:,url:,check -- "$@")
eval "set -- $options"
while [ "$1" != -- ]; do
  [ "$1" = --check ] || [ -n "$2" ] || die "$1 needs a value."
  case $1 in
    --key) key=$2; shift ;;
    --repository) repository=$2; shift ;;
    --url) url=$2; shift ;;
    --check) is_check=true ;;
  esac
  shift
done
shift
[ -n "$key" ] || die "A repository must be signed. Name a key with --key; \"gpg --list-secret-keys\" lists yours."
[[ -z $url || $url =~ ^[a-z][a-z0-9+]*:/[^[:cntrl:]]+$ ]] || die "\"$url\" is not a URL. It must begin with http://, https:// or file:/."
[ ! -t 0 ] || export GPG_TTY=${GPG_TTY:-$(tty)}
find_key

repository=$(realpath --canonicalize-missing -- "$repository")
{ mkdir -p "$repository" && [ -w "$repository" ]; } || die "You cannot write to $repository. Name another directory with --repository."
exec 9<"$repository"
flock 9
stage=$repository/.staging
rm -rf "$stage"
trap 'rm -rf "$stage"' EXIT
mkdir -p "$stage/pool"
check_repository
if $is_check; then
  echo "A test of the key" >"$stage/Release"
  sign_release 9<&-
  exit
fi

url=${url:-$(read_field cluster-server.sources URIs)}
url=${url:-file:${repository//%/%25}}
for package; do
  stage_package "$package"
done
stage_index
# gpg may start an agent, which must not inherit the lock.
sign_release 9<&-
stage_sources
publish
[ $# = 0 ] || note_higher_version "$1"
cat <<END
The repository is in $repository, and the nodes will read it from $url.
Copy its cluster-server.sources to /etc/apt/sources.list.d/ on each node, and run: sudo apt update && sudo apt install cluster-server
To upgrade a cluster that already uses the repository, run: cluster update
END
