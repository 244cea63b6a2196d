/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Limits the addresses at which another process accepts TCP connections. A server cannot bind a virtual address that
 * another node holds, so it binds all addresses, and its listening sockets get a packet filter. */

#include <glib.h>

/* Admits only loopback and @addresses, in which "0.0.0.0" and "::" stand for all. Ends connections that a new server
 * has accepted at other addresses. Returns the number of listening sockets, or -1. Repeating a call is cheap. */
int site_filter_apply (int pid, int pidfd, const char *const *addresses, GError **error);
