/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-founding-private.h"
#include "cluster-shell.h"

/* What will be done to make a cluster, for people and as commands. */

static void
append_addresses (GString       *line,
                  AdminFounding *self,
                  AdminMachine  *machine)
{
  for (guint i = 0; i < self->n_networks; i++)
    g_string_append_printf (line, " --address=%s", admin_machine_get_address (machine, i));
}

/* Takes @line and @title. */
static void
add (AdminFounding *self,
     AdminStepKind  kind,
     AdminMachine  *machine,
     char          *title,
     GString       *line)
{
  G_GNUC_UNUSED g_autofree char *owned_title = title, *command = g_string_free (line, FALSE);
  g_autoptr(AdminStep) step = admin_step_new (kind, machine, title, command);

  g_list_store_append (self->steps, step);
}

static void
add_join (AdminFounding *self,
          AdminMachine  *machine)
{
  GString *line = g_string_new ("cluster join");

  cluster_shell_append (line, admin_machine_get_name (admin_founding_peek_machine (self, 0)));
  append_addresses (line, self, machine);
  g_string_append (line, self->may_replace ? " --replace" : "");
  /* Translators: a machine, then a cluster */
  add (self, ADMIN_STEP_JOIN, machine, g_strdup_printf (_("Join “%s” to “%s”"), admin_machine_get_name (machine), admin_founding_get_name (self)), line);
}

/**
 * admin_founding_get_steps:
 * @self: a founding
 *
 * Returns: (transfer none) (element-type AdminStep): what admin_founding_plan() made
 */
GListModel *
admin_founding_get_steps (AdminFounding *self)
{
  return G_LIST_MODEL (self->steps);
}

/**
 * admin_founding_plan:
 * @self: a founding
 *
 * Makes the steps of what was chosen. What is done already is not among them; what is being done stays as it is.
 */
void
admin_founding_plan (AdminFounding *self)
{
  AdminMachine *first = admin_founding_peek_machine (self, 0);
  guint n = g_list_model_get_n_items (G_LIST_MODEL (self->machines));

  if (self->is_running)
    return;
  g_list_store_remove_all (self->steps);
  if (!self->joins)
    {
      GString *line = g_string_new ("cluster create");

      cluster_shell_append (line, self->name);
      append_addresses (line, self, first);
      g_string_append (line, self->may_replace ? " --replace" : "");
      /* Translators: a machine, then a cluster */
      add (self, ADMIN_STEP_CREATE, first, g_strdup_printf (_("Set up “%s” as the first node of “%s”"), admin_machine_get_name (first), self->name), line);
    }
  for (guint i = 1; i < n; i++)
    if (!admin_founding_has_joined (self, admin_founding_peek_machine (self, i)))
      add_join (self, admin_founding_peek_machine (self, i));
  if (*self->witness != '\0')
    {
      GString *line = g_string_new ("cluster quorum witness disk");
      g_autofree char *word = g_strconcat ("Path=", self->witness, NULL);

      cluster_shell_append (line, word);
      add (self, ADMIN_STEP_WITNESS, first, g_strdup_printf (_("Set the witness to “%s”"), self->witness), line);
    }
}

/**
 * admin_founding_dup_commands:
 * @self: a founding
 *
 * Returns: (transfer full): the steps as commands, one a line, with the machine each is for
 */
char *
admin_founding_dup_commands (AdminFounding *self)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < g_list_model_get_n_items (G_LIST_MODEL (self->steps)); i++)
    {
      g_autoptr(AdminStep) step = g_list_model_get_item (G_LIST_MODEL (self->steps), i);

      /* Translators: a comment behind a command: the machine that it is to be typed on */
      g_string_append_printf (text, _("%s   # on %s"), admin_step_get_command (step), admin_machine_get_name (admin_step_get_machine (step)));
      g_string_append_c (text, '\n');
    }
  if (text->len > 0)
    g_string_truncate (text, text->len - 1);
  return g_string_free (text, FALSE);
}
