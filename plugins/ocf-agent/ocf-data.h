/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The data that an inspection has found. */
typedef struct
{
  GList *mounts;        /* GUnixMountEntry */
  const char **skipped; /* (nullable): the mount points of the group */
  GTree *filled;        /* name -> "written", "named" or "doubtful" */
} OcfData;

void ocf_data_init (OcfData *self, GVariant *input);
void ocf_data_clear (OcfData *self);
void ocf_data_add (OcfData *self, const char *path, const char *name, gboolean is_written);
void ocf_data_add_of_script (OcfData *self, const char *script);
GVariant *ocf_data_to_variant (OcfData *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (OcfData, ocf_data_clear)

G_END_DECLS
