/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* A check of whether this node is prepared for the resource of a storage agent. */
typedef struct
{
  GVariant *parameters;      /* a{ss} */
  gboolean may_be_absent;    /* other resources provide the disks, so a standby need not see them */
  GVariantBuilder *problems; /* aa{sv} */
  char *system_id;           /* (owned) (nullable): the node's LVM system ID */
  guint n_disks;             /* the physical-disk resources that the resource depends on */
} OcfStorageCheck;

#define OCF_STORAGE_TIMEOUT_MS 10000

const char *ocf_storage_get_parameter (GVariant *parameters, const char *name, const char *fallback);
gboolean ocf_storage_is_true (const char *value);
void ocf_storage_report (OcfStorageCheck *check, gboolean prevents_start, const char *format, ...) G_GNUC_PRINTF (3, 4);
char *ocf_storage_ask (OcfStorageCheck *check, const char *const *argv);
char *ocf_storage_extract (const char *text, const char *pattern);

G_END_DECLS
