/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-duration.h"
#include "admin-policy.h"

/* What the settings of a group come to, in sentences: few people know by heart what a threshold does. */

/* As it will be: what was written, else what the cluster has, else the default. */
static GVariant *
get_value (AdminForm  *form,
           const char *name)
{
  AdminProperty *property = admin_form_find (form, name);
  GVariant *value = admin_property_is_edited (property) ? admin_property_get_value (property) : admin_property_get_before (property, 0);

  return value != NULL ? value : admin_property_get_field (property)->fallback;
}

static char *
describe_place (AdminForm *form)
{
  g_autofree const char **nodes = g_variant_get_strv (get_value (form, "PreferredOwners"), NULL);
  g_autofree char *others = nodes[0] != NULL && nodes[1] != NULL ? g_strjoinv (", ", (char **) nodes + 1) : NULL;

  if (nodes[0] == NULL)
    return g_strdup (_("The cluster selects the best node for the group."));
  if (others == NULL)
    return g_strdup_printf (_("The group runs on %s if possible, otherwise on the best available node."), nodes[0]);
  return g_strdup_printf (_("The group runs on %s if possible, otherwise on the first available of: %s."), nodes[0], others);
}

static char *
describe_failover (AdminForm *form)
{
  guint threshold = g_variant_get_uint32 (get_value (form, "FailoverThreshold"));
  g_autofree char *period = admin_duration_format (g_variant_get_uint64 (get_value (form, "FailoverPeriodMs")));

  if (threshold == 0 || threshold == G_MAXUINT32)
    return g_strdup_printf (_("If restarts do not help, the group fails over to a node where it has not failed in the last %s."), period);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "If restarts do not help, the group fails over. For %u failover "
                                                        "in %s, it may return immediately to a node where it failed.",
                                       "If restarts do not help, the group fails over. For %u failovers in %s, it may return immediately to a node where it failed.", threshold), threshold, period);
}

static char *
describe_failback (AdminForm *form)
{
  int from, to;

  g_variant_get (get_value (form, "FailbackWindow"), "(ii)", &from, &to);
  if (!g_variant_get_boolean (get_value (form, "AutoFailback")))
    return g_strdup (_("Automatic failback is off."));
  if (from < 0)
    return g_strdup (_("The group fails back as soon as a preferred owner is up again."));
  /* Translators: hours of the day */
  return g_strdup_printf (_("The group fails back between %d:00 and %d:59 when a preferred owner is up again."), from, to);
}

static char *
describe_clone (AdminForm *form)
{
  guint n_instances = g_variant_get_uint32 (get_value (form, "InstanceCount")), n_primaries = g_variant_get_uint32 (get_value (form, "PrimaryCount"));
  g_autofree char *instances = n_instances == 0 ? g_strdup (_("The group runs on every eligible node."))
    : g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "The group runs on %u node.", "The group runs on %u nodes.", n_instances), n_instances);
  g_autofree char *roles = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u instance is the primary. If it fails, a replica is promoted.",
                                                         "%u instances are primaries. If one fails, a replica is promoted.", n_primaries), n_primaries);

  return g_strjoin (" ", instances, n_primaries > 0 ? roles : NULL, NULL);
}

static const char *
describe_start (AdminForm *form)
{
  const char *when = g_variant_get_string (get_value (form, "ColdStart"), NULL);

  if (g_str_equal (when, "never") || g_variant_get_uint32 (get_value (form, "Priority")) == 0)
    return _("When the cluster starts, the group stays offline until you bring it online.");
  return _("When the cluster starts, the group starts if it was online before.");
}

/**
 * admin_policy_describe:
 * @form: a form about one group
 *
 * Returns: (transfer full): where it runs, and what the cluster does with it by itself
 */
char *
admin_policy_describe (AdminForm *form)
{
  g_autofree char *place = describe_place (form), *failover = describe_failover (form), *failback = describe_failback (form);

  if (g_variant_get_boolean (get_value (form, "Clone")))
    {
      g_autofree char *clone = describe_clone (form);

      return g_strjoin (" ", clone, describe_start (form), NULL);
    }
  return g_strjoin (" ", place, failover, failback, describe_start (form), NULL);
}
