/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-overlay.h"

G_BEGIN_DECLS

/* A group or resource with a ProbePort. */
typedef struct
{
  guint16 port;
  CsObjectKind kind;
  char *id;
} CsProbePort;

/* A resource whose configuration names a port for its server. */
typedef struct
{
  char *id;
  char *property;
} CsPortUser;

GArray *cs_probe_port_list (CsModel *model);
GArray *cs_probe_port_list_added (CsOverlay *after);
GHashTable *cs_port_user_map (CsModel *model, CsOverlay *after, CsTree *keys);

G_END_DECLS
