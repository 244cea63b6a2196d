#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# check-metainfo.sh FILE: what software centres say of the program is as they want it
set -euo pipefail

command -v appstreamcli >/dev/null || { echo "skipped: appstreamcli is not installed"; exit 77; }

# The project has no home page, which AppStream 1.0 warns about.
validate ()
{
  local options=()

  [[ $(appstreamcli --version) == *" 0."* ]] || options=(--override=url-homepage-missing=info)
  appstreamcli validate --no-net "${options[@]}" "$1"
}

validate "$1"

# The same as a distribution builds it that says where the pictures are; all of them are there.
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
file=$place/$(basename "$1")
sed 's/^ *<!--$//; s/^ *-->$//; s#>/\([a-z]*\.png\)<#>https://pictures.example/\1<#' "$1" >"$file"
validate "$file"
mapfile -t pictures < <(sed -n 's#.*pictures.example/\([a-z]*\.png\)<.*#\1#p' "$file")
[ ${#pictures[@]} -ge 3 ] || { echo "there are no pictures in it"; exit 1; }
for picture in "${pictures[@]}"; do
  [ -e "$CLUSTER_SOURCE_DIR/docs/pictures/$picture" ] || { echo "there is no docs/pictures/$picture"; exit 1; }
done
