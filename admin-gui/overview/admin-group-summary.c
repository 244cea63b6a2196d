/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-application-groups.h"
#include "admin-cause.h"
#include "admin-group-summary.h"
#include "admin-health.h"
#include "admin-moment.h"
#include "admin-resource-health.h"
#include "admin-service.h"
#include "admin-value.h"
#include "cluster-availability.h"
#include "cluster-problem-list.h"

/* Whether an application serves, at which addresses, what its checks say, and how available it has been. */

/* The summary must fit on the screen. The page that a row leads to has the whole text. */
#define MAX_CHARS 130
#define MAX_CHECKS 3

/* Takes @text. */
static char *
shorten (char *text)
{
  g_autofree char *whole = admin_value_flatten (text), *start = NULL;

  if (g_utf8_strlen (whole, -1) <= MAX_CHARS)
    return g_steal_pointer (&whole);
  start = g_utf8_substring (whole, 0, MAX_CHARS);
  return g_strconcat (start, "…", NULL);
}

/* Adds a row that leads to @object. @text is nullable. */
void
admin_group_summary_add (GPtrArray *rows, ClusterObject *object, const char *state, const char *title, const char *text)
{
  g_autofree char *head = shorten (g_strdup (title)), *rest = shorten (g_strdup (text != NULL ? text : ""));

  g_ptr_array_add (rows, admin_remark_new (object, admin_state_find (state), head, rest));
}

char *
admin_group_summary_join_names (GPtrArray *objects)
{
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < objects->len; i++)
    g_string_append_printf (names, "%s%s", i > 0 ? ", " : "", cluster_object_get_name (objects->pdata[i]));
  return g_string_free (names, FALSE);
}

/* Returns: (transfer none): the group whose node and availability are those of the application */
ClusterObject *
admin_group_summary_get_front (ClusterObject *group)
{
  g_autoptr (GPtrArray) fronts = admin_application_groups_list_fronts (CLUSTER_GROUP (group));

  return fronts->pdata[0];
}

static GPtrArray *
list_serving_nodes (ClusterObject *group)
{
  g_autoptr (GPtrArray) fronts = admin_application_groups_list_fronts (CLUSTER_GROUP (group));
  GPtrArray *all = g_ptr_array_new ();

  for (guint i = 0; i < fronts->len; i++)
    {
      g_autoptr (GPtrArray) nodes = admin_service_list_nodes (fronts->pdata[i]);

      for (guint j = 0; j < nodes->len; j++)
        {
          g_autofree char *fault = admin_service_dup_fault (fronts->pdata[i], nodes->pdata[j]);

          if (fault == NULL && !g_ptr_array_find (all, nodes->pdata[j], NULL))
            g_ptr_array_add (all, nodes->pdata[j]);
        }
    }
  return all;
}

static char *
describe_outage (ClusterObject *group, ClusterObject *front)
{
  g_autoptr (GPtrArray) nodes = admin_service_list_nodes (front);
  char *fault = nodes->len > 0 ? admin_service_dup_fault (front, nodes->pdata[0]) : NULL;
  AdminRemark *outage = admin_service_find_outage (group);

  if (outage == NULL)
    outage = admin_service_find_outage (front);
  if (fault != NULL || outage == NULL)
    return fault != NULL ? fault : admin_cause_dup (group);
  return g_strdup (*admin_remark_get_text (outage) != '\0' ? admin_remark_get_text (outage)
                                                           : admin_remark_get_title (outage));
}

static gboolean
is_maintained (ClusterObject *group)
{
  g_autoptr (GVariant) value = cluster_object_get_value (group, "InMaintenance");

  return value != NULL && g_variant_get_boolean (value);
}

GPtrArray *
admin_group_summary_of_service (ClusterObject *group)
{
  GPtrArray *rows = g_ptr_array_new_with_free_func (g_object_unref);
  ClusterObject *front = admin_group_summary_get_front (group);
  g_autoptr (GPtrArray) nodes = list_serving_nodes (group);
  g_autofree char *names = admin_group_summary_join_names (nodes), *title = NULL, *text = NULL;
  const AdminState *state = admin_health_get_state (group);
  gboolean is_whole = admin_value_is (front, "State", "online");

  if (state->severity == ADMIN_SEVERITY_ERROR)
    {
      text = describe_outage (group, front);
      admin_group_summary_add (rows, group, "not-serving", _ ("Not serving"), text);
    }
  else if (nodes->len == 0)
    {
      text = admin_health_dup_headline (front);
      admin_group_summary_add (rows, front, admin_state_of (front)->name,
                               front != group && admin_value_is (group, "State", "online")
                                 ? _ ("Its addresses are not online")
                                 : _ ("Not serving"),
                               text);
    }
  else if (is_maintained (group))
    {
      title = g_strdup_printf (_ ("Last seen running on %s"), names);
      admin_group_summary_add (rows, group, "paused", title, _ ("Maintenance mode pauses its checks."));
    }
  else
    {
      is_whole |= cluster_group_is_clone (CLUSTER_GROUP (front));
      title = g_strdup_printf (is_whole ? _ ("Serving on %s") : _ ("Partly running on %s"), names);
      text = is_whole ? g_strdup (cluster_object_get_description (group)) : admin_cause_dup (front);
      admin_group_summary_add (rows, nodes->len == 1 ? nodes->pdata[0] : group, is_whole ? "online" : "partial", title,
                               text);
    }
  return rows;
}

/* A guest has addresses of its own. */
static char *
dup_reported_addresses (ClusterObject *group)
{
  g_autoptr (GPtrArray) resources = admin_value_list_objects (group, "Resources");
  char *addresses = NULL;

  for (guint i = 0; i < resources->len && addresses == NULL; i++)
    {
      g_autoptr (GVariant) figures = cluster_resource_object_dup_figures (resources->pdata[i], NULL);

      if (figures != NULL)
        g_variant_lookup (figures, "addresses", "s", &addresses);
    }
  return addresses;
}

static void
add_addresses (GPtrArray *rows, ClusterObject *group, gboolean is_part)
{
  g_autofree char *addresses = admin_application_groups_dup_addresses (CLUSTER_GROUP (group), FALSE);
  g_autofree char *names = admin_application_groups_dup_addresses (CLUSTER_GROUP (group), TRUE);
  g_autoptr (GPtrArray) nodes = admin_service_list_nodes (group);
  g_autofree char *where = admin_group_summary_join_names (nodes);
  g_autoptr (GString) text = g_string_new (*addresses != '\0' ? names : "");
  const AdminState *state = admin_health_get_state (group);

  if (*addresses == '\0' && *names == '\0')
    return;
  if (is_part)
    g_string_append_printf (text, "%s%s", text->len > 0 ? " · " : "", cluster_object_get_name (group));
  g_string_append (text, text->len > 0 ? " · " : "");
  if (nodes->len > 0)
    g_string_append_printf (text, _ ("On %s"), where);
  else
    g_string_append (text, _ ("Not online"));
  if (state->severity != ADMIN_SEVERITY_ERROR)
    state = nodes->len > 0 ? admin_state_find ("online") : admin_state_of (group);
  admin_group_summary_add (rows, group, state->name, *addresses != '\0' ? addresses : names, text->str);
}

GPtrArray *
admin_group_summary_of_addresses (ClusterObject *group)
{
  GPtrArray *rows = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GPtrArray) groups = admin_application_groups_list (CLUSTER_GROUP (group));
  g_autofree char *reported = dup_reported_addresses (group);

  for (guint i = 0; i < groups->len; i++)
    add_addresses (rows, groups->pdata[i], i > 0);
  if (reported != NULL)
    admin_group_summary_add (rows, group, "info", reported, _ ("Reported for the guest"));
  if (rows->len == 0)
    admin_group_summary_add (rows, group, "info", _ ("No known address"), _ ("The group has no virtual IP address."));
  return rows;
}

/* clang-format off */
static const struct
{
  const char *result;
  const char *state;
  const char *title;
} results[] = {
  /* Translators: the result of a health check, and the nodes that have it */
  { "failed", "failed", N_("Failing on %s") },
  { "failing", "failed", N_("Failing on %s") },
  { "suspect", "warning", N_("Missed on %s") },
  { "missed", "warning", N_("Missed on %s") },
  { "unknown", "warning", N_("Cannot be run on %s") },
  { "starting", "pending", N_("Not passing yet on %s") },
  { "waiting", "pending", N_("Waiting on %s") },
  { "paused", "paused", N_("Paused on %s") },
  { "passing", "passed", N_("Passing on %s") },
};
/* clang-format on */

/* Adds one row for all nodes on which @resource has the result with that @index. */
static void
add_result (GPtrArray *rows, ClusterObject *resource, guint index)
{
  g_autoptr (GPtrArray) nodes = admin_resource_health_list_nodes (resource);
  g_autofree char *message = NULL, *names = NULL, *title = NULL, *text = NULL;
  const char *state = results[index].state;

  for (guint i = nodes->len; i-- > 0;)
    {
      g_autoptr (GVariant) entry = admin_resource_health_dup (resource, nodes->pdata[i]);

      if (!g_str_equal (cluster_problem_field (entry, "check"), results[index].result))
        g_ptr_array_remove_index (nodes, i);
      else if (message == NULL && *cluster_problem_field (entry, "check-message") != '\0')
        message = g_strdup (cluster_problem_field (entry, "check-message"));
    }
  if (nodes->len == 0)
    return;
  if (message == NULL)
    message = admin_value_of (resource, "HealthCheck");
  if (g_str_equal (state, "failed") && admin_health_has_problem (resource, "check-unproven", NULL))
    state = "warning";
  names = admin_group_summary_join_names (nodes);
  title = g_strdup_printf (_ (results[index].title), names);
  text = admin_value_is_nothing (message) ? g_strdup (cluster_object_get_name (resource))
                                          : g_strdup_printf (_ ("%s: %s"), cluster_object_get_name (resource), message);
  admin_group_summary_add (rows, resource, state, title, text);
}

GPtrArray *
admin_group_summary_of_checks (ClusterObject *group)
{
  GPtrArray *rows = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GPtrArray) resources = admin_value_list_objects (group, "Resources");
  g_autoptr (GPtrArray) nodes = admin_service_list_nodes (group);
  g_autofree char *more = NULL;
  guint rest;

  for (guint i = 0; i < G_N_ELEMENTS (results); i++)
    for (guint j = 0; j < resources->len; j++)
      add_result (rows, resources->pdata[j], i);
  if (rows->len == 0 && nodes->len == 0)
    admin_group_summary_add (rows, group, "offline", _ ("No result"), _ ("Checks run while the group is online."));
  else if (rows->len == 0)
    admin_group_summary_add (rows, group, "info", _ ("Built-in checks only"),
                             _ ("Each resource is watched by its type. No health check reports a result."));
  if (rows->len <= MAX_CHECKS)
    return rows;
  rest = rows->len - (MAX_CHECKS - 1);
  more = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "and %u more", "and %u more", rest), rest);
  admin_group_summary_add (rows, group, admin_remark_get_state (rows->pdata[MAX_CHECKS - 1])->name, more, NULL);
  g_ptr_array_remove_range (rows, MAX_CHECKS - 1, rest);
  return rows;
}

static char *
describe_downtime (GVariant *entry, GPtrArray *outages)
{
  GString *text = g_string_new (NULL);
  g_autofree char *time = NULL, *start = NULL;
  guint64 unplanned_us = 0;
  guint count = 0;

  g_variant_lookup (entry, "unplanned", "t", &unplanned_us);
  g_variant_lookup (entry, "count", "u", &count);
  time = cluster_availability_format_time (unplanned_us);
  if (count == 0)
    g_string_append (text, _ ("No unplanned outage"));
  else
    g_string_printf (
      text, g_dngettext (GETTEXT_PACKAGE, "%u unplanned outage of %s", "%u unplanned outages, %s in all", count), count,
      time);
  for (guint i = 0; count > 0 && i < outages->len && start == NULL; i++)
    if (g_str_equal (cluster_outage_get_kind (outages->pdata[i]), "unplanned"))
      start = admin_moment_format (cluster_outage_get_start_us (outages->pdata[i]));
  if (start != NULL)
    g_string_append_printf (g_string_append (text, " · "), _ ("Last: %s"), start);
  return g_string_free (text, FALSE);
}

/* A young group has no record of 30 days. */
static char *
describe_share (GVariant *entry)
{
  static const char *const kinds[] = { "online", "planned", "unplanned" };
  g_autofree char *share = cluster_availability_format (entry), *time = NULL;
  guint64 recorded_us = 0, part_us;

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (g_variant_lookup (entry, kinds[i], "t", &part_us))
      recorded_us += part_us;
  if (recorded_us >= 29 * G_TIME_SPAN_DAY)
    /* Translators: %s is a percentage */
    return g_strdup_printf (_ ("%s in the last 30 days"), share);
  time = cluster_availability_format_time (recorded_us);
  /* Translators: a percentage, and the duration that it covers: “99.5 % over 3 d 4 h” */
  return g_strdup_printf (_ ("%s over %s"), share, time);
}

/* @availability and @outages are the answer of GetOutages for the front of @group. */
GPtrArray *
admin_group_summary_of_availability (ClusterObject *group, GVariant *availability, GPtrArray *outages)
{
  GPtrArray *rows = g_ptr_array_new_with_free_func (g_object_unref);
  const char *path = cluster_object_get_path (admin_group_summary_get_front (group));

  for (gsize i = 0; availability != NULL && i < g_variant_n_children (availability); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (availability, i);
      g_autofree char *title = NULL, *text = NULL;

      if (!g_str_equal (cluster_problem_field (entry, "group"), path)
          || !g_variant_lookup (entry, "availability", "d", NULL))
        continue;
      title = describe_share (entry);
      text = describe_downtime (entry, outages);
      admin_group_summary_add (rows, group, "info", title, text);
    }
  if (rows->len == 0)
    admin_group_summary_add (rows, group, "info", _ ("No record"), _ ("It has not served in the last 30 days."));
  return rows;
}
