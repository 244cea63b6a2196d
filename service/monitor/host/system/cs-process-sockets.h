/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

typedef struct
{
  guint inode;
  guint16 port; /* the local one */
  guint unsent; /* bytes that the peer has yet to take */
  gboolean is_listener;
} CsTcpSocket;

GHashTable *cs_process_list_sockets (const GArray *pids);
GArray *cs_process_describe_sockets (GHashTable *inodes);

G_END_DECLS
