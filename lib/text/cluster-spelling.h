/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

char *cluster_spelling_trim (const char *text);
char *cluster_spelling_fold (const char *name);
char *cluster_spelling_to_key (const char *name, char separator);
gboolean cluster_spelling_is_property (const char *property, const char *written);
gboolean cluster_spelling_is_same_setting (const char *a, const char *b);
char *cluster_spelling_find_choice (const char *choices, const char *written);

/**
 * ClusterSuggestion:
 * @written: a word that is not known
 * @best: (nullable): the most similar candidate so far; borrowed from the caller
 * @distance: the number of edits between the two
 *
 * The search for a "did you mean" hint. Initialize @written and leave the rest zero.
 */
typedef struct
{
  const char *written;
  const char *best;
  guint distance;
} ClusterSuggestion;

void cluster_suggestion_consider (ClusterSuggestion *self, const char *candidate);
void cluster_suggestion_add_to_error (const ClusterSuggestion *self, GError **error);

G_END_DECLS
