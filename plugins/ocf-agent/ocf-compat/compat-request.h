/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* A call of crm_attribute, crm_master or attrd_updater. */
typedef struct
{
  const char *node; /* empty: the cluster; NULL: all nodes, in a query */
  const char *name;
  const char *value;    /* NULL: a query; empty: a deletion */
  const char *lifetime; /* as the service calls it; NULL: any, in a deletion */
  const char *fallback; /* (nullable): the answer of a query for an attribute that is not set */
  guint delay_ms;
  gboolean is_attrd; /* prints in the format of attrd_updater */
  gboolean is_quiet;
} CompatRequest;

int compat_request_run (const CompatRequest *self);

G_END_DECLS
