/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-changes.h"
#include "admin-difference.h"
#include "admin-duration.h"
#include "admin-plan.h"
#include "admin-sequence.h"
#include "admin-value.h"
#include "admin-versions.h"
#include "cluster-plan-text.h"

/* Of the deleted objects that a warning names. */
#define MAX_DELETED 6

static gboolean
is_configuration (GVariant *steps,
                  gsize     i)
{
  const char *action;

  g_variant_get_child (steps, i, "(&s&o&s&su)", &action, NULL, NULL, NULL, NULL);
  return g_str_equal (action, "configure");
}

/* What is noted in the configuration is of interest only when nothing else happens. */
static void
add_steps (AdminPlan *self,
           GVariant  *plan)
{
  g_autoptr(GVariant) steps = g_variant_lookup_value (plan, "steps", CLUSTER_PLAN_STEPS_TYPE);
  gsize n_steps = steps != NULL ? g_variant_n_children (steps) : 0;
  gboolean is_only_configuration = n_steps == 0 || is_configuration (steps, n_steps - 1);

  for (gsize i = 0; i < n_steps; i++)
    {
      const char *action, *name, *node;
      guint expected_ms;

      if (!is_only_configuration && is_configuration (steps, i))
        continue;

      g_variant_get_child (steps, i, "(&s&o&s&su)", &action, NULL, &name, &node, &expected_ms);
      self->interrupts |= g_str_equal (action, "offline") || g_str_equal (action, "demote");
      if (g_str_equal (action, "migrate"))
        {
          g_ptr_array_add (self->effects, g_strdup_printf (_("“%s” keeps running while it migrates to %s."), name, node));
          self->migrates = TRUE;
          self->is_measured = FALSE;
        }
      g_ptr_array_add (self->steps, is_configuration (steps, i) ? g_strdup (name) : cluster_plan_title_step (action, name, node));
      g_ptr_array_add (self->times, expected_ms > 0 ? admin_duration_format (expected_ms) : g_strdup (""));
    }
}

/* Group name -> name of the node on which it starts. */
static GHashTable *
find_places (GVariant      *plan,
             ClusterClient *client)
{
  g_autoptr(GVariant) steps = g_variant_lookup_value (plan, "steps", CLUSTER_PLAN_STEPS_TYPE);
  GHashTable *places = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

  for (gsize i = 0; steps != NULL && i < g_variant_n_children (steps); i++)
    {
      const char *action, *path, *node;
      ClusterObject *object;
      ClusterGroup *group;

      g_variant_get_child (steps, i, "(&s&o&s&su)", &action, &path, NULL, &node, NULL);
      object = g_str_equal (action, "online") && client != NULL ? cluster_client_get_object (client, path) : NULL;
      group = CLUSTER_IS_RESOURCE_OBJECT (object) ? cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object)) : NULL;
      if (group != NULL && !cluster_group_is_clone (group))
        g_hash_table_replace (places, g_strdup (cluster_object_get_name (CLUSTER_OBJECT (group))), g_strdup (node));
    }
  return places;
}

/**
 * admin_plan_dup_time:
 * @plan: an `a{sv}` as org.cluster.Cluster.Plan answers
 * @group: (nullable): name of a group; %NULL for the whole plan
 * @duration_ms: the plan's estimate for it
 *
 * Returns: (transfer full): the estimate in words, or that it is unknown because a step has never been timed
 */
char *
admin_plan_dup_time (GVariant   *plan,
                     const char *group,
                     guint       duration_ms)
{
  return cluster_plan_is_measured (plan, group) ? admin_duration_format (duration_ms) : g_strdup (_("unknown (not measured yet)"));
}

/* What becomes of each group: first of those that are interrupted, then of those that only start. */
static void
add_effects (AdminPlan  *self,
             GVariant   *plan,
             GHashTable *places)
{
  g_autoptr(GVariant) groups = g_variant_lookup_value (plan, "interruption-ms", G_VARIANT_TYPE ("a{su}"));
  GHashTableIter iter;
  const char *name, *node;

  for (gsize i = 0; groups != NULL && i < g_variant_n_children (groups); i++)
    {
      guint duration_ms;
      g_autofree char *time = NULL, *place = NULL;

      g_variant_get_child (groups, i, "{&su}", &name, &duration_ms);
      time = admin_plan_dup_time (plan, name, duration_ms);
      place = g_strdup (g_hash_table_lookup (places, name));
      g_hash_table_remove (places, name);
      g_ptr_array_add (self->effects, duration_ms == G_MAXUINT32 && self->deletes ? g_strdup_printf (_("Clients of “%s” will lose service."), name)
                       : duration_ms == G_MAXUINT32
                       ? g_strdup_printf (_("“%s” will be unavailable until it is brought online again."), name)
                       : place != NULL ? g_strdup_printf (_("“%s” will run on %s. Expected downtime: %s."), name, place, time)
                       : g_strdup_printf (_("Expected downtime of “%s”: %s."), name, time));
    }
  g_hash_table_iter_init (&iter, places);
  while (g_hash_table_iter_next (&iter, (gpointer *) &name, (gpointer *) &node))
    g_ptr_array_add (self->effects, g_strdup_printf (_("“%s” will run on %s."), name, node));
}

/* Without a running primary that hands over its data, the module decides whether a copy is fit to be promoted. */
static void
add_promotions (AdminPlan *self,
                GVariant  *plan,
                gboolean   is_clean)
{
  g_autoptr(GVariant) steps = g_variant_lookup_value (plan, "steps", CLUSTER_PLAN_STEPS_TYPE);
  g_autoptr(GHashTable) demoted = g_hash_table_new (g_str_hash, g_str_equal);

  for (gsize i = 0; steps != NULL && i < g_variant_n_children (steps); i++)
    {
      const char *action, *name, *node;

      g_variant_get_child (steps, i, "(&s&o&s&su)", &action, NULL, &name, &node, NULL);
      if (is_clean && g_str_equal (action, "demote"))
        g_hash_table_add (demoted, (gpointer) name);
      else if (g_str_equal (action, "promote") && !g_hash_table_contains (demoted, name))
        g_ptr_array_add (self->warnings, g_strdup_printf (_("“%s” is promoted on %s only if that copy is known to be up to date. "
                                                            "After asynchronous replication, you may have to force the promotion."), name, node));
      else if (g_str_equal (action, "promote"))
        g_ptr_array_add (self->effects, g_strdup_printf (_("“%s” will be primary on %s."), name, node));
    }
}

/* A group that no node can take has no steps. */
static void
add_stranded (AdminPlan *self,
              GVariant  *plan)
{
  g_autoptr(GVariant) moves = g_variant_lookup_value (plan, "moves", G_VARIANT_TYPE ("aa{sv}"));

  for (gsize i = 0; moves != NULL && i < g_variant_n_children (moves); i++)
    {
      g_autoptr(GVariant) move = g_variant_get_child_value (moves, i);
      const char *name, *to;

      if (g_variant_lookup (move, "name", "&s", &name) && g_variant_lookup (move, "to", "&s", &to) && *to == '\0')
        g_ptr_array_add (self->warnings, g_strdup_printf (_("“%s” will have no node to run on."), name));
    }
}

static void
add_deletions (AdminPlan *self)
{
  g_autoptr(GString) names = g_string_new (NULL);
  guint count = 0;

  for (guint i = 0; i < self->changes->len; i++)
    if (admin_difference_is_gone (self->changes->pdata[i]) && count++ < MAX_DELETED)
      g_string_append_printf (names, "%s%s", count > 1 ? ", " : "", admin_difference_get_title (self->changes->pdata[i]));
  if (count > MAX_DELETED)
    g_string_append_printf (names, g_dngettext (GETTEXT_PACKAGE, " and %u more", " and %u more", count - MAX_DELETED), count - MAX_DELETED);
  self->deletes = count > 0;
  if (self->deletes)
    g_ptr_array_insert (self->warnings, 0, g_strdup_printf (_("This deletes: %s."), names->str));
}

static void
add_changes (AdminPlan     *self,
             GVariant      *plan,
             ClusterClient *client)
{
  g_autoptr(GVariant) changes = g_variant_lookup_value (plan, "changes", G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(AdminLexicon) lexicon = admin_lexicon_new (client);

  self->changes = changes != NULL ? admin_changes_describe (changes, lexicon) : g_ptr_array_new ();
  if (changes != NULL && self->changes->len == 0)
    g_ptr_array_add (self->effects, g_strdup (_("The configuration will not change.")));
}

static void
add_warnings (AdminPlan *self,
              GVariant  *plan)
{
  g_autofree const char **warnings = NULL;

  g_variant_lookup (plan, "warnings", "^a&s", &warnings);
  for (guint i = 0; warnings != NULL && warnings[i] != NULL; i++)
    g_ptr_array_add (self->warnings, g_strdup (warnings[i]));
}

static void
add_sequence (AdminPlan     *self,
              GVariant      *plan,
              ClusterClient *client)
{
  g_autoptr(GVariant) record = g_variant_lookup_value (plan, "sequence", G_VARIANT_TYPE_VARDICT);
  g_autoptr(AdminSequence) sequence = admin_sequence_new (record);
  ClusterCluster *cluster = client != NULL ? cluster_client_get_cluster (client) : NULL;
  g_autofree char *local = cluster != NULL ? admin_value_of (CLUSTER_OBJECT (cluster), "LocalNode") : NULL;

  if (record != NULL)
    add_warnings (self, record);
  for (guint i = 0; sequence != NULL && i < sequence->steps->len; i++)
    {
      const AdminStep *step = sequence->steps->pdata[i];
      gboolean is_skipped = g_str_equal (step->state, "skipped");

      g_ptr_array_add (self->steps, g_strjoin ("\n", step->title, *step->result != '\0' ? step->result : NULL, NULL));
      g_ptr_array_add (self->times, g_strdup (is_skipped ? _("Skipped") : ""));
      if (!is_skipped && g_strcmp0 (step->node, local) == 0 && (g_str_equal (step->action, "reboot") || g_str_equal (step->action, "fence")))
        g_ptr_array_add (self->effects, g_strdup_printf (_("You are connected to %s. The cluster continues without this window while that node is down."), local));
    }
}

/**
 * admin_plan_new:
 * @plan: an `a{sv}` as org.cluster.Cluster.Plan answers
 * @client: (nullable): knows the groups of the resources in it
 *
 * Returns: (transfer full): the plan in words
 */
AdminPlan *
admin_plan_new (GVariant      *plan,
                ClusterClient *client)
{
  return admin_plan_new_full (plan, client, TRUE);
}

/* Unless @is_clean, the stops in @plan stand for a loss of power. */
AdminPlan *
admin_plan_new_full (GVariant      *plan,
                     ClusterClient *client,
                     gboolean       is_clean)
{
  AdminPlan *self = g_new0 (AdminPlan, 1);
  g_autoptr(GHashTable) places = find_places (plan, client);
  const char *confirmation = "none";

  g_variant_lookup (plan, "confirmation", "&s", &confirmation);
  self->needs_consent = !g_str_equal (confirmation, "none");
  self->needs_name = g_str_equal (confirmation, "name");
  self->steps = g_ptr_array_new_with_free_func (g_free);
  self->times = g_ptr_array_new_with_free_func (g_free);
  self->effects = g_ptr_array_new_with_free_func (g_free);
  self->warnings = g_ptr_array_new_with_free_func (g_free);
  self->files = admin_versions_list_planned (plan, client);
  g_variant_lookup (plan, "duration-ms", "u", &self->duration_ms);
  self->is_measured = cluster_plan_is_measured (plan, NULL);
  add_steps (self, plan);
  add_promotions (self, plan, is_clean);
  add_changes (self, plan, client);
  add_deletions (self);
  add_effects (self, plan, places);
  add_stranded (self, plan);
  add_sequence (self, plan, client);
  add_warnings (self, plan);
  return self;
}

void
admin_plan_free (AdminPlan *self)
{
  g_ptr_array_unref (self->steps);
  g_ptr_array_unref (self->times);
  g_ptr_array_unref (self->effects);
  g_ptr_array_unref (self->warnings);
  g_ptr_array_unref (self->changes);
  g_ptr_array_unref (self->files);
  g_free (self);
}
