/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_LEXICON (admin_lexicon_get_type ())
G_DECLARE_FINAL_TYPE (AdminLexicon, admin_lexicon, ADMIN, LEXICON, GObject)

AdminLexicon *admin_lexicon_new        (ClusterClient *client);
void          admin_lexicon_learn      (AdminLexicon  *self,
                                        const char    *kind,
                                        const char    *id,
                                        const char    *property,
                                        GVariant      *value);
const char   *admin_lexicon_get_name   (AdminLexicon  *self,
                                        const char    *kind,
                                        const char    *id);
char         *admin_lexicon_dup_title  (AdminLexicon  *self,
                                        const char    *kind,
                                        const char    *id);
char         *admin_lexicon_dup_label  (AdminLexicon  *self,
                                        const char    *kind,
                                        const char    *id,
                                        const char    *property);
char         *admin_lexicon_dup_value  (AdminLexicon  *self,
                                        const char    *kind,
                                        const char    *id,
                                        const char    *property,
                                        GVariant      *value);
gboolean      admin_lexicon_is_default (AdminLexicon  *self,
                                        const char    *kind,
                                        const char    *id,
                                        const char    *property,
                                        GVariant      *value);

G_END_DECLS
