/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Translates the service's English messages into this process's language. Use it from one thread at a time. */
typedef struct _ClusterTranslator ClusterTranslator;

ClusterTranslator *cluster_translator_new (void);
void cluster_translator_free (ClusterTranslator *self);
char *cluster_translator_translate (ClusterTranslator *self, const char *text);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ClusterTranslator, cluster_translator_free)

G_END_DECLS
