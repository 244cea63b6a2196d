/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-group-steps.h"
#include "cs-update-result.h"

/* What an update has left undone without failing. */

#define MOST_GROUPS 10

/* @packages is empty if apt has kept nothing back on the step's node. */
void
cs_update_result_note_kept_back (CsStepRun *run, const char *packages)
{
  if (*packages != '\0')
    g_variant_dict_insert (run->step->data, "kept-back", "s", packages);
}

static void
add_kept_back (CsEngine *self, const CsSequence *update, GPtrArray *lines)
{
  for (guint i = 0; i < update->steps->len; i++)
    {
      const CsStep *step = update->steps->pdata[i];
      CsNode *node = cs_model_get_node (self->model, step->node);
      const char *packages;

      if (node != NULL && g_variant_dict_lookup (step->data, "kept-back", "&s", &packages))
        g_ptr_array_add (lines, g_strdup_printf (_ ("apt kept back these packages on node “%s”: %s"),
                                                 cs_node_get_name (node), packages));
    }
}

/* A group that an operator has moved has no home any more. */
static void
add_strays (CsEngine *self, const CsSequence *update, GPtrArray *lines)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  guint n_away = 0;

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      CsNode *home = cs_step_get_home (self, update, group);

      if (home != NULL && !g_str_equal (cs_group_get_owner (group), home->id) && ++n_away <= MOST_GROUPS)
        g_ptr_array_add (lines, g_strdup_printf (_ ("Group “%s” has not returned to node “%s”"),
                                                 cs_group_get_name (group), cs_node_get_name (home)));
    }
  if (n_away > MOST_GROUPS)
    g_ptr_array_add (lines, g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u more group has not returned",
                                                          "%u more groups have not returned", n_away - MOST_GROUPS),
                                             n_away - MOST_GROUPS));
}

/* Call it when @update ends. After a failure, the groups are away for the reason that the failure gives. */
void
cs_update_result_write_note (CsEngine *self, CsSequence *update)
{
  g_autoptr (GPtrArray) lines = g_ptr_array_new_with_free_func (g_free);

  g_variant_dict_remove (update->data, "notes");
  add_kept_back (self, update, lines);
  if (*update->failure == '\0')
    add_strays (self, update, lines);
  if (lines->len > 0)
    g_variant_dict_insert_value (update->data, "notes",
                                 g_variant_new_strv ((const char *const *) lines->pdata, lines->len));
}
