/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_DRAFTS (admin_drafts_get_type ())
G_DECLARE_FINAL_TYPE (AdminDrafts, admin_drafts, ADMIN, DRAFTS, GObject)

AdminDrafts *admin_drafts_get_default (void);
AdminDrafts *admin_drafts_new         (const char  *folder);
GVariant    *admin_drafts_load        (AdminDrafts *self,
                                       const char  *key);
void         admin_drafts_save        (AdminDrafts *self,
                                       const char  *key,
                                       GVariant    *draft);
void         admin_drafts_forget      (AdminDrafts *self,
                                       const char  *key);
void         admin_drafts_flush       (AdminDrafts *self);

G_END_DECLS
