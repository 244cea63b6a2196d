/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-snapshot-kind.h"
#include "cluster-snapshot-migrate.h"
#include "cluster-snapshot.h"
#include "cluster-text-file.h"

/* Raised when an older program could not read it any more. */
#define FORMAT 1
#define MAX_BYTES (512 * 1024 * 1024)
/* The last second of the year 9999: no calendar goes further. */
#define MAX_TIME_US (G_GUINT64_CONSTANT (253402300799) * G_USEC_PER_SEC)

/* A newer service says more than the contract of here knows; what it says in another type than the contract's, nobody here would expect. */
static gboolean
is_sound (const GDBusInterfaceInfo *info,
          const char               *name,
          GVariant                 *value)
{
  const GDBusPropertyInfo *property = g_dbus_interface_info_lookup_property ((GDBusInterfaceInfo *) info, name);

  return property == NULL || g_variant_is_of_type (value, G_VARIANT_TYPE (property->signature));
}

static void
add_interface (GVariantBuilder          *builder,
               const GDBusInterfaceInfo *info,
               GVariant                 *properties)
{
  g_variant_builder_open (builder, G_VARIANT_TYPE ("{sa{sv}}"));
  g_variant_builder_add (builder, "s", info->name);
  g_variant_builder_open (builder, G_VARIANT_TYPE_VARDICT);
  for (gsize i = 0; i < g_variant_n_children (properties); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (properties, i), name = g_variant_get_child_value (entry, 0);
      g_autoptr(GVariant) boxed = g_variant_get_child_value (entry, 1), value = g_variant_get_variant (boxed);

      if (is_sound (info, g_variant_get_string (name, NULL), value))
        g_variant_builder_add_value (builder, entry);
    }
  g_variant_builder_close (builder);
  g_variant_builder_close (builder);
}

/* What a snapshot keeps of all objects: neither this machine's own affairs nor operations, which come and go. */
static GVariant *
choose_objects (GVariant *all)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, CLUSTER_SNAPSHOT_OBJECTS_TYPE);
  for (gsize i = 0; i < g_variant_n_children (all); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (all, i), path = g_variant_get_child_value (entry, 0);
      g_autoptr(GVariant) interfaces = g_variant_get_child_value (entry, 1);
      gboolean is_open = FALSE;

      for (gsize j = 0; j < g_variant_n_children (interfaces); j++)
        {
          g_autoptr(GVariant) pair = g_variant_get_child_value (interfaces, j), name = g_variant_get_child_value (pair, 0);
          g_autoptr(GVariant) properties = g_variant_get_child_value (pair, 1);
          const GDBusInterfaceInfo *info = cluster_snapshot_kind_find (g_variant_get_string (name, NULL), NULL);

          if (info == NULL)
            continue;
          if (!is_open)
            {
              g_variant_builder_open (&builder, G_VARIANT_TYPE ("{oa{sa{sv}}}"));
              g_variant_builder_add_value (&builder, path);
              g_variant_builder_open (&builder, G_VARIANT_TYPE ("a{sa{sv}}"));
              is_open = TRUE;
            }
          add_interface (&builder, info, properties);
        }
      if (is_open)
        {
          g_variant_builder_close (&builder);
          g_variant_builder_close (&builder);
        }
    }
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

/**
 * cluster_snapshot_new:
 * @time_us: when the cluster was so, in microseconds UTC
 * @objects: an a{oa{sa{sv}}}, of which is taken what belongs into a snapshot
 * @events: an aa{sv}, oldest first
 * @configuration: (nullable): it as text
 *
 * @objects and @events are consumed when they are floating.
 *
 * Returns: (transfer full): the snapshot
 */
ClusterSnapshot *
cluster_snapshot_new (guint64     time_us,
                      GVariant   *objects,
                      GVariant   *events,
                      const char *configuration)
{
  g_autoptr(GVariant) all = g_variant_ref_sink (objects);
  ClusterSnapshot *self = g_new0 (ClusterSnapshot, 1);

  self->time_us = time_us;
  self->objects = choose_objects (all);
  self->events = g_variant_ref_sink (events);
  self->configuration = g_strdup (configuration);
  return self;
}

/**
 * cluster_snapshot_new_parsed:
 * @text: what a file holds; whoever made it may have meant harm
 * @length: its length in bytes
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: it is no snapshot; %CLUSTER_ERROR_INCOMPATIBLE: a newer version made it
 *
 * Returns: (transfer full) (nullable): the snapshot
 */
ClusterSnapshot *
cluster_snapshot_new_parsed (const char  *text,
                             gsize        length,
                             GError     **error)
{
  g_autoptr(GVariant) contents = length > 0 && g_utf8_validate_len (text, length, NULL)
                                   ? g_variant_parse (G_VARIANT_TYPE_VARDICT, text, text + length, NULL, NULL) : NULL;
  g_autoptr(GVariant) objects = contents != NULL ? g_variant_lookup_value (contents, "objects", CLUSTER_SNAPSHOT_OBJECTS_TYPE) : NULL;
  g_autoptr(GVariant) events = contents != NULL ? g_variant_lookup_value (contents, "events", CLUSTER_SNAPSHOT_EVENTS_TYPE) : NULL;
  g_autoptr(GVariant) migrated = NULL;
  const char *configuration = NULL;
  guint32 format = 0;
  guint64 time_us = 0;

  if (contents != NULL && g_variant_lookup (contents, "format", "u", &format) && format > FORMAT)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("This snapshot was created by a newer "
                                                                               "version of Cluster Server."));
      return NULL;
    }
  if (format == 0 || objects == NULL || events == NULL || !g_variant_lookup (contents, "time", "t", &time_us) || time_us == 0 || time_us > MAX_TIME_US)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("This file is not a cluster snapshot, or "
                                                                                   "it is damaged."));
      return NULL;
    }
  g_variant_lookup (contents, "configuration", "&s", &configuration);
  migrated = cluster_snapshot_migrate (objects);
  return cluster_snapshot_new (time_us, migrated, events, configuration);
}

/**
 * cluster_snapshot_read:
 * @path: name of a file
 * @error: that of the file, or as cluster_snapshot_new_parsed()
 *
 * Waits for the disk, and for a large cluster some seconds more.
 *
 * Returns: (transfer full) (nullable): the snapshot that is in the file
 */
ClusterSnapshot *
cluster_snapshot_read (const char  *path,
                       GError     **error)
{
  g_autofree char *text = cluster_text_read_file (path, MAX_BYTES, error);

  return text != NULL ? cluster_snapshot_new_parsed (text, strlen (text), error) : NULL;
}

/**
 * cluster_snapshot_free:
 * @self: (transfer full): a snapshot
 */
void
cluster_snapshot_free (ClusterSnapshot *self)
{
  g_variant_unref (self->objects);
  g_variant_unref (self->events);
  g_free (self->configuration);
  g_free (self);
}

/**
 * cluster_snapshot_print:
 * @self: a snapshot
 *
 * Returns: (transfer full): what is written into a file
 */
char *
cluster_snapshot_print (ClusterSnapshot *self)
{
  g_auto(GVariantDict) contents = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) all = NULL;

  g_variant_dict_insert (&contents, "format", "u", (guint32) FORMAT);
  g_variant_dict_insert (&contents, "time", "t", self->time_us);
  g_variant_dict_insert_value (&contents, "objects", self->objects);
  g_variant_dict_insert_value (&contents, "events", self->events);
  if (self->configuration != NULL)
    g_variant_dict_insert (&contents, "configuration", "s", self->configuration);
  all = g_variant_ref_sink (g_variant_dict_end (&contents));
  return g_variant_print (all, TRUE);
}

/**
 * cluster_snapshot_write:
 * @self: a snapshot
 * @file: what is written, in place of what it holds; only its owner may read it
 * @cancellable: (nullable): gives up
 * @error: that of the file
 *
 * Waits for the disk.
 *
 * Returns: whether it is written
 */
gboolean
cluster_snapshot_write (ClusterSnapshot  *self,
                        GFile            *file,
                        GCancellable     *cancellable,
                        GError          **error)
{
  g_autofree char *text = cluster_snapshot_print (self);

  /* Another file in its place: one that others may read would stay so. */
  return g_file_replace_contents (file, text, strlen (text), NULL, FALSE, G_FILE_CREATE_PRIVATE | G_FILE_CREATE_REPLACE_DESTINATION, NULL, cancellable, error);
}
