#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs a command in a locale in which LANGUAGE selects the translation. Newer glibc, as in Debian 13, ignores LANGUAGE
# in C.UTF-8. No other locale is sure to be installed, so this gives that locale another name.
#
#   with-named-locale.sh COMMAND...
set -euo pipefail

locales=$(mktemp -d)
trap 'rm -rf "$locales"' EXIT
ln -s /usr/lib/locale/C.utf8 "$locales/en_US.UTF-8"
LOCPATH=$locales LC_ALL=en_US.UTF-8 "$@"
