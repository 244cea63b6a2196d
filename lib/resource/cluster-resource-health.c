/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>
#include <systemd/sd-journal.h>

#include "cluster-process-quote.h"
#include "cluster-remedy.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"

/* Every change is sent to all nodes, so the size is limited. */
#define DEGRADATIONS_MAX 8
#define FIGURES_MAX 32
#define NAME_BYTES_MAX 64
#define TEXT_BYTES_MAX 1024

static gboolean
is_name (const char *name)
{
  gsize length = strspn (name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_.");

  return length > 0 && length <= NAME_BYTES_MAX && name[length] == '\0';
}

static gboolean
is_figure (GVariant *value)
{
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_DOUBLE))
    return isfinite (g_variant_get_double (value)) != 0;
  return strchr ("biuxts", g_variant_get_type_string (value)[0]) != NULL;
}

static void
tell_host (ClusterResource *resource)
{
  if (resource->host->health_changed != NULL)
    resource->host->health_changed (resource);
}

/* Call it with the lock held. Consumes the floating @value, and returns whether @field has changed. */
static gboolean
replace (GVariant **field, GVariant *value)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (value);
  gboolean is_empty = g_variant_n_children (owned) == 0;

  if (*field != NULL ? g_variant_equal (*field, owned) : is_empty)
    return FALSE;
  g_variant_get_data (owned); /* serializing it later would free strings that another thread has borrowed */
  g_clear_pointer (field, g_variant_unref);
  *field = is_empty ? NULL : g_steal_pointer (&owned);
  return TRUE;
}

/* Returns @list with @entry in the place of @key, which is the first member of its entries. Both may be NULL. */
static GVariant *
with_entry (const GVariantType *type, GVariant *list, const char *key, GVariant *entry)
{
  gsize count = list != NULL ? g_variant_n_children (list) : 0;
  GVariantBuilder builder;

  g_variant_builder_init (&builder, type);
  for (gsize i = 0; i < count; i++)
    {
      g_autoptr (GVariant) old = g_variant_get_child_value (list, i);
      const char *old_key;

      g_variant_get_child (old, 0, "&s", &old_key);
      if (!g_str_equal (old_key, key))
        g_variant_builder_add_value (&builder, old);
      else if (entry != NULL)
        g_variant_builder_add_value (&builder, g_steal_pointer (&entry));
    }
  if (entry != NULL && count < DEGRADATIONS_MAX)
    g_variant_builder_add_value (&builder, entry);
  return g_variant_builder_end (&builder);
}

static GVariant *
new_text (ClusterResource *resource, const char *text)
{
  return g_variant_new_take_string (cluster_resource_quote (resource, text, TEXT_BYTES_MAX));
}

static gboolean
has_secret (ClusterResource *resource, GVariant *value)
{
  g_autofree char *scrubbed = NULL;

  for (gsize i = 0; g_variant_is_container (value) && i < g_variant_n_children (value); i++)
    {
      g_autoptr (GVariant) child = g_variant_get_child_value (value, i);

      if (has_secret (resource, child))
        return TRUE;
    }
  if (!g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    return FALSE;
  scrubbed = cluster_resource_scrub (resource, g_variant_get_string (value, NULL));
  return !g_str_equal (scrubbed, g_variant_get_string (value, NULL));
}

/* Returns: (transfer full) (nullable): the known fields of @remedy, or NULL if it is invalid or has a secret */
static GVariant *
check_remedy (ClusterResource *resource, GVariant *remedy)
{
  g_autoptr (GVariant) whole = NULL;
  g_auto (GVariantDict) known = G_VARIANT_DICT_INIT (NULL);

  if (g_variant_is_of_type (remedy, G_VARIANT_TYPE_VARDICT) && g_variant_get_size (remedy) <= TEXT_BYTES_MAX)
    whole = cluster_remedy_complete (remedy, "/", "", "");
  if (whole == NULL || has_secret (resource, remedy))
    return NULL;
  /* D-Bus cannot carry every value. */
  for (const char *const *key = (const char *const[]){ "action", "node", "settings", "control", "path", NULL };
       *key != NULL; key++)
    {
      g_autoptr (GVariant) value = g_variant_lookup_value (whole, *key, NULL);

      if (value != NULL)
        g_variant_dict_insert_value (&known, *key, value);
    }
  return g_variant_ref_sink (g_variant_dict_end (&known));
}

static gboolean
has_degradation (ClusterResource *resource, const char *key)
{
  for (gsize i = 0; resource->degradations != NULL && i < g_variant_n_children (resource->degradations); i++)
    {
      const char *known;

      g_variant_get_child (resource->degradations, i, "(&s&s&s)", &known, NULL, NULL);
      if (g_str_equal (known, key))
        return TRUE;
    }
  return FALSE;
}

static void
set_degraded (ClusterResource *resource, const char *key, const char *message, const char *control, GVariant *remedy)
{
  g_autoptr (GVariant) entry = NULL, advice = NULL;
  gboolean is_changed;

  if (!is_name (key) || (control != NULL && !is_name (control)))
    {
      cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _ ("ignoring a degradation with an invalid key or command"));
      return;
    }
  if (message != NULL)
    entry =
      g_variant_ref_sink (g_variant_new ("(s@ss)", key, new_text (resource, message), control != NULL ? control : ""));
  g_mutex_lock (&resource->lock);
  is_changed =
    replace (&resource->degradations, with_entry (G_VARIANT_TYPE ("a(sss)"), resource->degradations, key, entry));
  if (remedy != NULL && has_degradation (resource, key))
    advice = g_variant_ref_sink (g_variant_new ("{s@a{sv}}", key, remedy));
  is_changed |= replace (&resource->remedies, with_entry (CLUSTER_REMEDIES_TYPE, resource->remedies, key, advice));
  g_mutex_unlock (&resource->lock);
  if (is_changed)
    tell_host (resource);
}

/**
 * cluster_resource_set_degraded:
 * @resource: a resource that is starting or online
 * @key: a stable name for the condition: at most 64 ASCII letters, digits, `-`, `_` and `.`
 * @message: (nullable): the cause and its effect, of which 1 KiB is kept; %NULL when the condition has ended
 * @control: (nullable): a control command of the module that remedies the condition on this node
 *
 * Reports that the resource works but needs attention. The cluster lists a problem and does not restart or move
 * anything. A resource has at most 8 conditions, which are discarded when it stops. Any thread may call this, and a
 * call that changes nothing sends nothing.
 *
 * Since: 0.3
 */
void
cluster_resource_set_degraded (ClusterResource *resource, const char *key, const char *message, const char *control)
{
  set_degraded (resource, key, message, control, NULL);
}

/**
 * cluster_resource_set_degraded_with_remedy:
 * @resource: a resource that is starting or online
 * @key: as for cluster_resource_set_degraded()
 * @message: (nullable): likewise
 * @remedy: (nullable): an `a{sv}` of at most 1 KiB, consumed if it is floating. Its `action` (s) is `properties`, which
 *   needs `settings` (as: words NAME=VALUE); `accept`, which needs a `path` (s); or `control`, which needs the verb as
 *   `control` (s). A replicated volume can also use `grow-volume`, `replace-copy` and `use-copy`. The last two and
 *   `control` may have a `node` (s).
 *
 * Like cluster_resource_set_degraded(), with a remedy from which clients make a command or a button. A remedy that is
 * invalid or contains a secret is left out. Other nodes get it from protocol level 7 on.
 *
 * Since: 0.6
 */
void
cluster_resource_set_degraded_with_remedy (ClusterResource *resource,
                                           const char *key,
                                           const char *message,
                                           GVariant *remedy)
{
  g_autoptr (GVariant) owned = remedy != NULL ? g_variant_ref_sink (remedy) : NULL;
  g_autoptr (GVariant) valid = owned != NULL && message != NULL ? check_remedy (resource, owned) : NULL;

  if (owned != NULL && message != NULL && valid == NULL)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _ ("ignoring the invalid remedy of the degradation '%s'"),
                          key);
  set_degraded (resource, key, message, NULL, valid);
}

/**
 * cluster_resource_set_figures:
 * @resource: a resource that is starting or online
 * @figures: (nullable): an `a{sv}` with at most 32 values of the types `b`, `i`, `u`, `x`, `t`, `d` or `s`, named
 *   like the keys of cluster_resource_set_degraded(); consumed if it is floating
 *
 * Replaces the resource's measurements, such as its replication lag. Leave out a figure whose value is unknown.
 * Figures are visible on every node, are never written to disk, and are discarded when the resource stops. Any thread
 * may call this.
 *
 * Since: 0.3
 */
void
cluster_resource_set_figures (ClusterResource *resource, GVariant *figures)
{
  g_autoptr (GVariant) owned = figures != NULL ? g_variant_ref_sink (figures) : NULL;
  GVariantDict valid;
  gboolean is_changed;

  g_return_if_fail (owned == NULL || g_variant_is_of_type (owned, G_VARIANT_TYPE_VARDICT));
  g_variant_dict_init (&valid, NULL);
  for (gsize i = 0; owned != NULL && i < g_variant_n_children (owned); i++)
    {
      g_autoptr (GVariant) value = NULL;
      const char *name;

      g_variant_get_child (owned, i, "{&sv}", &name, &value);
      if (i >= FIGURES_MAX || !is_name (name) || !is_figure (value))
        cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _ ("ignoring the invalid figure '%s'"), name);
      else if (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
        g_variant_dict_insert_value (&valid, name, new_text (resource, g_variant_get_string (value, NULL)));
      else
        g_variant_dict_insert_value (&valid, name, value);
    }
  g_mutex_lock (&resource->lock);
  is_changed = replace (&resource->figures, g_variant_dict_end (&valid));
  g_mutex_unlock (&resource->lock);
  if (is_changed)
    tell_host (resource);
}

/**
 * cluster_resource_set_restarting:
 * @resource: a resource that is online
 * @is_restarting: whether the restart is under way
 *
 * Tells the monitor that the operating system or an operator is restarting the application. Its HealthCheck is not
 * judged meanwhile. The module must limit the wait, and fail the resource if the application does not come back.
 *
 * Since 0.5, it also adds the figure `restarting`. The outage counts as planned until the figures are replaced.
 *
 * Since: 0.4
 */
void
cluster_resource_set_restarting (ClusterResource *resource, gboolean is_restarting)
{
  gboolean is_changed = FALSE;
  GVariantDict figures;

  g_mutex_lock (&resource->lock);
  if ((resource->restart_count % 2 != 0) != (is_restarting != FALSE))
    {
      resource->restart_count++;
      g_variant_dict_init (&figures, resource->figures);
      if (is_restarting)
        g_variant_dict_insert (&figures, "restarting", "b", TRUE);
      else
        g_variant_dict_remove (&figures, "restarting");
      is_changed = replace (&resource->figures, g_variant_dict_end (&figures));
    }
  g_mutex_unlock (&resource->lock);
  if (is_changed)
    tell_host (resource);
}

/* Rises when a restart begins and when it ends, so it is odd during one. See cluster_resource_set_restarting(). */
guint
cluster_resource_get_restart_count (ClusterResource *resource)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&resource->lock);

  return resource->restart_count;
}

/**
 * cluster_resource_add_log_unit:
 * @resource: a resource
 * @unit: the full name of a systemd unit that runs the application
 *
 * Includes the journal entries of @unit in the resource's log on this node. Call it at each start. It has no effect
 * unless the module runs as root.
 *
 * Since: 0.3
 */
void
cluster_resource_add_log_unit (ClusterResource *resource, const char *unit)
{
  sd_journal_send ("MESSAGE=The log of %s includes %s", resource->name, unit, "PRIORITY=7", "CLUSTER_LOG_OF=%s",
                   resource->id, "CLUSTER_LOG_UNIT=%s", unit, NULL);
}

/* Returns: (transfer full) (nullable): `(a(sss)a{sv})`, the degradations, and the figures with their remedies, or NULL
 * if there are none */
GVariant *
cluster_resource_dup_health (ClusterResource *resource)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&resource->lock);
  g_auto (GVariantDict) figures = G_VARIANT_DICT_INIT (resource->figures);

  if (resource->degradations == NULL && resource->figures == NULL)
    return NULL;
  if (resource->remedies != NULL)
    g_variant_dict_insert_value (&figures, CLUSTER_REMEDIES_ENTRY, resource->remedies);
  return g_variant_ref_sink (g_variant_new (
    "(@a(sss)@a{sv})", resource->degradations != NULL ? resource->degradations : g_variant_new ("a(sss)", NULL),
    g_variant_dict_end (&figures)));
}

void
cluster_resource_clear_health (ClusterResource *resource)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&resource->lock);

  g_clear_pointer (&resource->degradations, g_variant_unref);
  g_clear_pointer (&resource->remedies, g_variant_unref);
  g_clear_pointer (&resource->figures, g_variant_unref);
  resource->restart_count += resource->restart_count % 2;
}

/**
 * cluster_resource_set_migration_percent:
 * @resource: a resource whose `migrate_to` is running
 * @percent: how much has been transferred, from 0 to 100
 *
 * Sets the figure that users see with the next cluster_resource_report().
 *
 * Since: 0.3
 */
void
cluster_resource_set_migration_percent (ClusterResource *resource, guint percent)
{
  g_atomic_int_set (&resource->migration_percent, (int) MIN (percent, 100));
}
