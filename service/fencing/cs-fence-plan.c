/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib/gi18n-lib.h>

#include "cs-fence-plan.h"

/*
 * Which devices are asked in which order: the levels one after the other until one of them did it; in a level all devices must succeed. A
 * machine with two power supplies is off only when both are: so first off by all, then on by all.
 */

typedef struct
{
  CsFenceCall call;
  gpointer user_data;
  gboolean is_fence; /* several devices may be asked */
  GString *names;    /* of the devices of the level */
  GString *problems; /* of all levels */
  GPtrArray *done;   /* (nullable) (element-type GVariant): devices that did as they were asked */
  GPtrArray *failed; /* (nullable) (element-type utf8): names of the devices that did not */
  gboolean is_withdrawn;
} Plan;

static const char *
name_of (GVariant *device)
{
  const char *name;

  g_variant_get_child (device, 0, "&s", &name);
  return name;
}

static gboolean
ask (Plan       *self,
     const char *operation,
     GVariant   *device)
{
  g_autoptr(GError) error = NULL;

  if (self->call (operation, device, self->user_data, &error))
    return TRUE;
  self->is_withdrawn = g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
  if (self->is_withdrawn)
    return FALSE;
  if (self->failed != NULL)
    g_ptr_array_add (self->failed, g_strdup (name_of (device)));
  if (self->is_fence)
    g_string_append_printf (self->problems, "%s%s: %s", self->problems->len > 0 ? "; " : "", name_of (device), error->message);
  else
    g_string_append (self->problems, error->message);
  return FALSE;
}

static gboolean
ask_all (Plan       *self,
         const char *operation,
         GVariant   *level)
{
  g_string_truncate (self->names, 0);
  for (gsize i = 0; i < g_variant_n_children (level); i++)
    {
      g_autoptr(GVariant) device = g_variant_get_child_value (level, i);

      g_string_append_printf (self->names, "%s%s", i > 0 ? ", " : "", name_of (device));
      if (!ask (self, operation, device))
        return FALSE;
      if (self->done != NULL)
        g_ptr_array_add (self->done, g_steal_pointer (&device));
    }
  return g_variant_n_children (level) > 0;
}

/**
 * cs_fence_plan_run:
 * @verb: `fence`, `status` or `monitor`
 * @levels: %CS_FENCE_LEVELS_TYPE
 * @call: asks one device
 * @user_data: for @call
 * @obeyed: (nullable) (element-type GVariant): gets the devices that did as they were asked, also in a level that failed
 * @failed: (nullable) (element-type utf8): gets the names of the devices that failed, in any level
 * @device: (out) (transfer full): names of the devices that did it, or were the last to fail
 * @message: (out) (transfer full): what went wrong, empty: nothing
 *
 * If @call fails with %G_IO_ERROR_CANCELLED, the plan ends and blames no further device.
 * To fence is to switch off; cs_fence_plan_switch_on() follows.
 *
 * Returns: the number of the level that did it, from 0; -1: none
 */
int
cs_fence_plan_run (const char   *verb,
                   GVariant     *levels,
                   CsFenceCall   call,
                   gpointer      user_data,
                   GPtrArray    *obeyed,
                   GPtrArray    *failed,
                   char        **device,
                   char        **message)
{
  Plan self = { call, user_data, g_str_equal (verb, "fence"), g_string_new (NULL), g_string_new (NULL), obeyed, failed };
  int done = -1;

  for (gsize i = 0; i < g_variant_n_children (levels) && done < 0 && !self.is_withdrawn; i++)
    {
      g_autoptr(GVariant) level = g_variant_get_child_value (levels, i);

      if (ask_all (&self, self.is_fence ? "off" : verb, level))
        done = (int) i;
    }
  if (self.is_withdrawn)
    g_string_truncate (self.names, 0);
  else if (done < 0 && self.problems->len == 0)
    g_string_append (self.problems, _("no fence device is available"));
  *device = g_string_free (self.names, FALSE);
  *message = g_string_free (self.problems, FALSE);
  return done;
}

/**
 * cs_fence_plan_switch_on:
 * @devices: (element-type GVariant): those that have switched a node off
 * @call: asks one device
 * @user_data: for @call
 *
 * Switches the node on again, unless its devices are to leave it off. That it is off is what counts: nobody waits for this.
 *
 * Returns: (transfer full): what went wrong, empty: nothing
 */
char *
cs_fence_plan_switch_on (GPtrArray   *devices,
                         CsFenceCall  call,
                         gpointer     user_data)
{
  Plan self = { call, user_data, TRUE, NULL, g_string_new (NULL) };

  for (guint i = 0; i < devices->len; i++)
    {
      GVariant *device = devices->pdata[i];
      const char *action;

      g_variant_get_child (device, 3, "&s", &action);
      if (g_str_equal (action, "reboot"))
        ask (&self, "on", device);
    }
  return g_string_free (self.problems, FALSE);
}
