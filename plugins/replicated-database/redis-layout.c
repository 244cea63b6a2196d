/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-resource-private.h"
#include "redis-layout.h"
#include "replica-file.h"
#include "replica-server.h"

static gboolean
belongs_to (const char *path, const char *user)
{
  struct passwd entry, *found = NULL;
  char buffer[4096];
  struct stat status;

  return getpwnam_r (user, &entry, buffer, sizeof buffer, &found) == 0 && found != NULL && stat (path, &status) == 0
         && status.st_uid == entry.pw_uid;
}

/* The evidence for one of the two, in falling order of weight. The marker keeps a database with its server when the
 * other one is installed later. Valkey may provide redis-server as a link. */
static guint
rate (const char *name, GVariant *properties)
{
  g_autofree char *program = g_strconcat (name, "-server", NULL), *path = g_find_program_in_path (program);
  g_autofree char *real = path != NULL ? realpath (path, NULL) : NULL, *stock = g_strconcat ("/var/lib/", name, NULL);
  const char *directory = "", *config = "";

  g_variant_lookup (properties, "DataDirectory", "&s", &directory);
  g_variant_lookup (properties, "ConfigFile", "&s", &config);
  if (real == NULL)
    return 0;
  if (belongs_to (directory, name))
    return 5;
  if (strstr (config, name) != NULL)
    return 4;
  if (replica_file_exists (stock, REPLICA_MARKER_FILE))
    return 3;
  return strstr (strrchr (real, '/'), name) != NULL ? 2 : 1;
}

static char *
dup_text (GVariant *properties, const char *name, const char *fallback)
{
  g_variant_lookup (properties, name, "&s", &fallback);
  return g_strdup (fallback);
}

RedisLayout *
redis_layout_new (GVariant *properties)
{
  guint valkey = rate ("valkey", properties), port = 6379;
  const char *name = valkey > 0 && valkey > rate ("redis", properties) ? "valkey" : "redis";
  g_autofree char *config = g_strdup_printf ("/etc/%s/%s.conf", name, name);
  g_autofree char *directory = g_strconcat ("/var/lib/", name, NULL),
                  *unit = g_strconcat (name, "-server.service", NULL);
  RedisLayout *self = g_new0 (RedisLayout, 1);

  self->name = name;
  self->program = g_strconcat (name, "-server", NULL);
  self->config = dup_text (properties, "ConfigFile", config);
  self->directory = dup_text (properties, "DataDirectory", directory);
  self->unit = dup_text (properties, "Service", unit);
  self->has_port = g_variant_lookup (properties, "Port", "u", &port);
  self->port = (guint16) port;
  self->is_stock_directory = g_str_equal (self->directory, directory);
  self->is_stock_unit = g_str_equal (self->unit, unit);
  return self;
}

RedisLayout *
redis_layout_new_for_resource (ClusterResource *resource)
{
  const char *const *names = CLUSTER_ARGV ("ConfigFile", "DataDirectory", "Service", "Port");
  GVariantDict stored = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GVariant) properties = NULL;

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autoptr (GVariant) value = cluster_resource_get_property (resource, names[i]);

      if (value != NULL && cluster_resource_is_set (resource, names[i]))
        g_variant_dict_insert_value (&stored, names[i], value);
    }
  properties = g_variant_ref_sink (g_variant_dict_end (&stored));
  return redis_layout_new (properties);
}

void
redis_layout_free (RedisLayout *self)
{
  g_free (self->program);
  g_free (self->config);
  g_free (self->directory);
  g_free (self->unit);
  g_free (self);
}
