/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib/gi18n.h>

#include "pcmk-links.h"

/* Sets multiply, and each link costs a search for cycles. */
#define MAX_LINKS 30000

static void
add_ends (PcmkConversion *self, GArray *ends, xmlNode *constraint, const char *id, const char *action, const char *role)
{
  g_autoptr (GPtrArray) resources = pcmk_conversion_find_resources (self, id);

  if (resources->len == 0)
    {
      if (pcmk_xml_first (constraint, "resource_set") != NULL)
        pcmk_loss (
          self, constraint,
          _ (
            "There is no resource “%s”, so Pacemaker may ignore the whole constraint. Correct the set, and convert again."),
          id != NULL ? id : "");
      else
        pcmk_note (self, constraint, _ ("There is no resource “%s”, so Pacemaker ignores this too."),
                   id != NULL ? id : "");
    }
  for (guint i = 0; i < resources->len; i++)
    {
      PcmkEnd end = { resources->pdata[i], action, role };

      g_array_append_val (ends, end);
    }
}

/* Links the ends in [first_from, first_to) of @firsts to those in [then_from, then_to) of @thens. */
static void
link_ranges (GArray *links,
             PcmkLink link,
             GArray *firsts,
             guint first_from,
             guint first_to,
             GArray *thens,
             guint then_from,
             guint then_to)
{
  for (guint i = first_from; i < MIN (first_to, firsts->len); i++)
    for (guint j = then_from; j < MIN (then_to, thens->len) && links->len <= MAX_LINKS; j++)
      {
        link.first = g_array_index (firsts, PcmkEnd, i);
        link.then = g_array_index (thens, PcmkEnd, j);
        g_array_append_val (links, link);
      }
}

static gboolean
is_sequential (xmlNode *set)
{
  return pcmk_text_to_boolean (pcmk_xml_get (set, "sequential"), TRUE);
}

/* Later members of a set follow earlier ones. Between sets, an order runs forward and a colocation backward. */
static void
add_sets (PcmkConversion *self, GArray *links, xmlNode *constraint)
{
  gboolean is_order = pcmk_xml_is (constraint, "rsc_order"),
           is_apart = !is_order && pcmk_text_to_score (pcmk_xml_get (constraint, "score"), 0) < 0;
  g_autoptr (GArray) previous = NULL;
  xmlNode *previous_set = NULL;

  PCMK_FOREACH (reference, constraint, "resource_set")
  {
    xmlNode *set = pcmk_cib_follow (self->cib, reference);
    g_autoptr (GArray) ends = g_array_new (FALSE, FALSE, sizeof (PcmkEnd));
    PcmkLink link = { constraint };

    PCMK_FOREACH (member, set, "resource_ref")
    {
      add_ends (self, ends, constraint, pcmk_xml_get (member, "id"), pcmk_xml_get (set, "action"),
                pcmk_xml_get (set, "role"));
    }
    for (guint i = 1; is_sequential (set) && i < ends->len; i++)
      link_ranges (links, link, ends, is_apart ? 0 : i - 1, i, ends, i, i + 1);
    if (previous != NULL && is_order)
      {
        link.is_one_of_several =
          previous->len > 1
          && !pcmk_text_to_boolean (pcmk_xml_get (previous_set, "require-all"),
                                    pcmk_text_to_boolean (pcmk_xml_get (constraint, "require-all"), TRUE));
        link_ranges (links, link, previous,
                     is_sequential (previous_set) && !link.is_one_of_several ? previous->len - 1 : 0, G_MAXUINT, ends,
                     0, is_sequential (set) ? 1 : G_MAXUINT);
      }
    else if (previous != NULL)
      link_ranges (links, link, ends, is_sequential (set) && !is_apart ? ends->len - 1 : 0, G_MAXUINT, previous, 0,
                   is_sequential (previous_set) && !is_apart ? 1 : G_MAXUINT);
    g_clear_pointer (&previous, g_array_unref);
    previous = g_steal_pointer (&ends);
    previous_set = set;
  }
}

static void
add_pair (PcmkConversion *self, GArray *links, xmlNode *constraint)
{
  g_autoptr (GArray) firsts = g_array_new (FALSE, FALSE, sizeof (PcmkEnd)),
                     thens = g_array_new (FALSE, FALSE, sizeof (PcmkEnd));
  const char *first_action = pcmk_xml_get (constraint, "first-action"),
             *then_action = pcmk_xml_get (constraint, "then-action");
  gboolean is_order = pcmk_xml_is (constraint, "rsc_order");

  add_ends (self, firsts, constraint, pcmk_xml_get (constraint, is_order ? "first" : "with-rsc"), first_action,
            pcmk_xml_get (constraint, "with-rsc-role"));
  add_ends (self, thens, constraint, pcmk_xml_get (constraint, is_order ? "then" : "rsc"),
            then_action != NULL ? then_action : first_action, pcmk_xml_get (constraint, "rsc-role"));
  link_ranges (links, (PcmkLink){ constraint }, firsts, 0, G_MAXUINT, thens, 0, G_MAXUINT);
}

/**
 * pcmk_links_list:
 * @self: a conversion whose resources are known
 * @constraint_name: `rsc_order` or `rsc_colocation`
 * @error: return location for an error
 *
 * Expands sets, tags and templates.
 *
 * Returns: (element-type PcmkLink) (nullable): the links
 */
GArray *
pcmk_links_list (PcmkConversion *self, const char *constraint_name, GError **error)
{
  g_autoptr (GArray) links = g_array_new (FALSE, FALSE, sizeof (PcmkLink));

  PCMK_FOREACH (constraint, pcmk_conversion_get_part (self, "constraints"), constraint_name)
  {
    pcmk_xml_mark (constraint);
    PCMK_FOREACH (set, constraint, "resource_set")
    {
      pcmk_xml_mark_tree (set);
    }
    if (pcmk_xml_first (constraint, "resource_set") != NULL)
      add_sets (self, links, constraint);
    else
      add_pair (self, links, constraint);
  }
  if (links->len <= MAX_LINKS)
    return g_steal_pointer (&links);
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, _ ("its constraints relate more than %d pairs of resources"),
               MAX_LINKS);
  return NULL;
}
