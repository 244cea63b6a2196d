/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-review-answer.h"

/* Returns NULL if @value is NULL. */
CsReviewAnswer *
cs_review_answer_new (GVariant *value)
{
  gsize count = value != NULL ? g_variant_n_children (value) : 0;
  CsReviewAnswer *self;

  if (value == NULL)
    return NULL;
  /* Serializing it later would invalidate the borrowed strings. */
  g_variant_get_data (value);
  self = g_malloc (sizeof *self + count * sizeof *self->items);
  self->value = g_variant_ref (value);
  self->n_items = count;
  for (gsize i = 0; i < count; i++)
    {
      guchar kind;

      g_variant_get_child (value, i, "(y&s&s)", &kind, &self->items[i].name, &self->items[i].text);
      self->items[i].kind = kind;
    }
  self->facts = cs_review_dup_items (self, CLUSTER_REVIEW_FACT);
  g_variant_get_data (self->facts);
  return self;
}

void
cs_review_answer_free (CsReviewAnswer *self)
{
  g_variant_unref (self->value);
  g_variant_unref (self->facts);
  g_free (self);
}

/* Returns NULL if @answer is NULL. */
GVariant *
cs_review_get_value (const CsReviewAnswer *answer)
{
  return answer != NULL ? answer->value : NULL;
}

/* Finds the next item of @kind in @answer (nullable). Start with a @position of 0. The strings belong to @answer. */
gboolean
cs_review_next (const CsReviewAnswer *answer, gsize *position, ClusterReviewKind kind, CsReviewItem *item)
{
  while (answer != NULL && *position < answer->n_items)
    {
      *item = answer->items[(*position)++];
      if (item->kind == kind)
        return TRUE;
    }
  return FALSE;
}

/* Returns the text of the first item of @kind in @answer (nullable), or NULL. */
const char *
cs_review_find (const CsReviewAnswer *answer, ClusterReviewKind kind)
{
  gsize position = 0;
  CsReviewItem item;

  return cs_review_next (answer, &position, kind, &item) ? item.text : NULL;
}

/* Returns the names and texts of the items of @kind in @answer (nullable) as an a{ss}. */
GVariant *
cs_review_dup_items (const CsReviewAnswer *answer, ClusterReviewKind kind)
{
  GVariantBuilder items = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  CsReviewItem item;

  for (gsize position = 0; cs_review_next (answer, &position, kind, &item);)
    g_variant_builder_add (&items, "{ss}", item.name, item.text);
  return g_variant_ref_sink (g_variant_builder_end (&items));
}

GVariant *
cs_review_dup_facts (const CsReviewAnswer *answer)
{
  return answer != NULL ? g_variant_ref (answer->facts) : cs_review_dup_items (NULL, CLUSTER_REVIEW_FACT);
}
