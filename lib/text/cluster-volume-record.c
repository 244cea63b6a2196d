/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-volume-record.h"

static gboolean
declares (GVariant *declared, const char *wanted)
{
  for (gsize i = 0; i < g_variant_n_children (declared); i++)
    {
      g_autoptr (GVariant) property = g_variant_get_child_value (declared, i);
      const char *name;

      if (g_variant_lookup (property, "name", "&s", &name) && g_str_equal (name, wanted))
        return TRUE;
    }
  return FALSE;
}

/* Returns an empty string if @words lack @key. */
static char *
dup_field (char **words, const char *key)
{
  char *value = g_uri_unescape_string (g_environ_getenv (words, key), NULL);

  return value != NULL ? value : g_strdup ("");
}

static guint64
get_number (char **words, const char *key)
{
  const char *value = g_environ_getenv (words, key);

  return value != NULL ? g_ascii_strtoull (value, NULL, 10) : 0;
}

/* Whether the resources of a type are volumes. @declared (nullable) is its property Properties. Unlike the trait
 * ImportsData, that is also known in a past state and from a service of release 0.5. */
gboolean
cluster_volume_is_type (GVariant *declared)
{
  return declared != NULL && g_variant_is_of_type (declared, G_VARIANT_TYPE ("aa{sv}"))
         && declares (declared, "VolumeName") && declares (declared, "Directories");
}

/* @text (nullable) consists of words KEY=VALUE. What it lacks is empty or 0. */
ClusterVolumeRecord *
cluster_volume_record_new (const char *text)
{
  g_auto (GStrv) words = g_strsplit (text != NULL ? text : "", " ", -1);
  const char *names = g_environ_getenv (words, "current");
  g_auto (GStrv) current = g_strsplit (names != NULL ? names : "", "/", -1);
  ClusterVolumeRecord *self = g_new0 (ClusterVolumeRecord, 1);

  self->is_unfinished = g_strcmp0 (g_environ_getenv (words, "phase"), "new") == 0;
  self->is_ready = g_strcmp0 (g_environ_getenv (words, "phase"), "ready") == 0;
  self->port = (guint) get_number (words, "port");
  for (guint i = 0; i < G_N_ELEMENTS (self->copies); i++)
    {
      ClusterVolumeCopy *copy = &self->copies[i];
      const char *key = i == 0 ? "node0" : "node1", *escaped = g_environ_getenv (words, key);

      copy->node = dup_field (words, key);
      copy->address = dup_field (words, i == 0 ? "address0" : "address1");
      copy->size_bytes = get_number (words, i == 0 ? "size0" : "size1");
      copy->is_current = escaped != NULL && g_strv_contains ((const char *const *) current, escaped);
    }
  return self;
}

void
cluster_volume_record_free (ClusterVolumeRecord *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (self->copies); i++)
    {
      g_free (self->copies[i].node);
      g_free (self->copies[i].address);
    }
  g_free (self);
}
