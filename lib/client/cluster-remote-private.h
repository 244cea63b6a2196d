/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-remote.h"

G_BEGIN_DECLS

struct _ClusterRemote
{
  GObject parent_instance;

  char *name;          /* (owned) (nullable): what it is saved as */
  char **hosts;        /* (owned): as they were given */
  char **addresses;    /* (owned): of all nodes, as the cluster told at the last connection */
  char *askpass;       /* (owned) (nullable) */
  gboolean is_interactive;
  char *host;          /* (owned) (nullable): the one that answered last */
  gboolean was_reached; /* @host answered this object, and not only one before it */
  char *preferred;     /* (owned) (nullable): the host that the next attempt tries first */
  const char *step;    /* how far the last attempt came */
  gboolean can_ask;
};

/* What saved connections are made of. */
void cluster_remote_set_saved (ClusterRemote *self,
                               const char    *name,
                               char         **addresses,
                               char          *host);

G_END_DECLS
