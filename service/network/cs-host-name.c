/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <sys/utsname.h>

#include "cs-host-name.h"

/**
 * cs_host_name_get:
 *
 * Unlike g_get_host_name(), this follows a change of the name. The unit of the caller must not set ProtectHostname=,
 * which keeps the name that the machine had when the process started.
 *
 * Returns: the current host name, as an interned string
 */
const char *
cs_host_name_get (void)
{
  struct utsname system;

  if (uname (&system) != 0 || !g_utf8_validate (system.nodename, -1, NULL))
    return "localhost";
  return g_intern_string (system.nodename);
}
