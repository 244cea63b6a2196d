/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* A group or resource with a ProbePort. */
typedef struct
{
  guint16 port;
  CsObjectKind kind;
  char *id;
} CsProbePort;

GArray *cs_probe_port_list (CsModel *model);

G_END_DECLS
