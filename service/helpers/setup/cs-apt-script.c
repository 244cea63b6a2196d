/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-apt-script.h"
#include "cs-update-files.h"

/* apt-get waits for the lock of dpkg, but not for that of its lists. A new kernel is a new package.
 *
 * After an interrupted run of dpkg, apt-get refuses to work until dpkg has replayed its journal. dpkg in turn cannot
 * configure a package whose partner still has the old version; --fix-broken installs that partner. The repair changes
 * packages, so it waits for the drain. */
static const char functions[] =
  "export LC_ALL=C.UTF-8\n"
  "apt () {\n"
  "  apt-get --quiet --yes -o DPkg::Lock::Timeout=-1 -o Dpkg::Use-Pty=0 \\\n"
  "    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold \"$@\"\n"
  "}\n"
  "refresh () {\n"
  "  until lists=$(apt-get --quiet --error-on=any update 2>&1); do\n"
  "    printf '%s\\n' \"$lists\"\n"
  "    case $lists in *'Could not get lock'*) sleep 5 ;; *) exit 100 ;; esac\n"
  "  done\n"
  "  printf '%s\\n' \"$lists\"\n"
  "}\n"
  "is_interrupted () {\n"
  "  ! apt check >/dev/null 2>&1 || dpkg-query --show --showformat='${db:Status-Abbrev}\\n' | grep -qv '^.[icn] $'\n"
  "}\n"
  "simulate () {\n"
  "  plan=$(apt --simulate --with-new-pkgs upgrade) || exit\n"
  "  printf '%s\\n' \"$plan\" | awk '!/^ / { on = /kept back:$/; next } on' >\"${0%/*}/" CS_UPDATE_KEPT_BACK "\"\n"
  "}\n"
  "download () {\n"
  "  if ! apt --download-only --with-new-pkgs upgrade; then\n"
  "    is_interrupted || exit 100\n"
  "    apt --download-only --fix-broken --no-remove install\n"
  "    return 0\n"
  "  fi\n"
  "  simulate\n"
  "  printf '%s\\n' \"$plan\" | grep -q '^Inst ' || is_interrupted || : >\"${0%/*}/" CS_UPDATE_CURRENT "\"\n"
  "}\n"
  "install () {\n"
  "  if is_interrupted; then\n"
  "    dpkg --force-confdef --force-confold --configure --pending\n"
  "    apt --fix-broken --no-remove install || exit\n"
  "  fi\n"
  "  apt --with-new-pkgs upgrade || exit\n"
  "  simulate\n"
  "}\n";

/* @stage is `download`, `install`, or empty to refresh and install in one go. */
char *
cs_apt_script_build (const char *stage)
{
  return g_strconcat (functions, g_str_equal (stage, "install") ? "" : "refresh\n",
                      g_str_equal (stage, "download") ? "download\n" : "install\n", NULL);
}
