/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-lexicon.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_DIFFERENCE (admin_difference_get_type ())
G_DECLARE_FINAL_TYPE (AdminDifference, admin_difference, ADMIN, DIFFERENCE, GObject)

AdminDifference *admin_difference_new       (char            *title);
void             admin_difference_set_fate  (AdminDifference *self,
                                             gboolean         is_gone);
void             admin_difference_add       (AdminDifference *self,
                                             const char      *label,
                                             const char      *before,
                                             const char      *after);
void             admin_difference_add_value (AdminDifference *self,
                                             AdminLexicon    *lexicon,
                                             const char      *kind,
                                             const char      *id,
                                             const char      *property,
                                             GVariant        *before,
                                             GVariant        *after);
const char      *admin_difference_get_title (AdminDifference *self);
const char      *admin_difference_get_text  (AdminDifference *self);
gboolean         admin_difference_is_gone   (AdminDifference *self);
guint            admin_difference_count     (AdminDifference *self);
gboolean         admin_difference_mentions  (AdminDifference *self,
                                             const char      *folded);

G_END_DECLS
