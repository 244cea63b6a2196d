/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-extension-record.h"
#include "admin-extension.h"

G_BEGIN_DECLS

struct _AdminExtension
{
  GObject parent_instance;

  char *name;                              /* (owned): of the resource type */
  AdminExtensionRecord *record;
  ClusterAdminExtensionTable *table;       /* (owned) (nullable): NULL: not loaded */
  char *problem;                           /* (owned) (nullable): why it is not */
};

G_END_DECLS
