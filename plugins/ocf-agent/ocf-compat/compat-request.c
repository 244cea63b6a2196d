/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdio.h>

#include "cluster-error.h"
#include "compat-attribute.h"
#include "compat-request.h"
#include "compat-service.h"
#include "compat-tools.h"

/*
 * Reads and writes attributes in the cluster. The attributes of this node that last until a reboot are also kept in
 * files. These serve ocf-health.c, and are all that agents have on a machine without the cluster service.
 */

#define COMMIT_TIMEOUT_MS 8000

static gboolean
is_local (const CompatRequest *self)
{
  return g_strcmp0 (self->node, compat_get_node ()) == 0 && g_strcmp0 (self->lifetime, "permanent") != 0;
}

static char *
read_local (const CompatRequest *self)
{
  return compat_attribute_get (g_getenv ("CLUSTER_RUN_DIR"), compat_get_node (), self->name);
}

static void
print_value (const CompatRequest *self, const char *node, const char *value)
{
  const char *scope = *node == '\0' ? "crm_config" : g_strcmp0 (self->lifetime, "permanent") == 0 ? "nodes" : "status";

  if (self->is_attrd)
    printf ("name=\"%s\" host=\"%s\" value=\"%s\"\n", self->name, node, value);
  else if (self->is_quiet)
    printf ("%s\n", value);
  else
    printf ("scope=%s  name=%s value=%s\n", scope, self->name, value);
}

static int
report_unset (const CompatRequest *self)
{
  if (self->fallback != NULL)
    {
      print_value (self, self->node, self->fallback);
      return COMPAT_OK;
    }
  if (self->is_attrd && self->node != NULL) /* PAF ignores the exit code and parses this line */
    print_value (self, self->node, "");
  else if (!self->is_quiet)
    fprintf (stderr, _ ("%s: attribute '%s' is not set\n"), g_get_prgname (), self->name);
  return COMPAT_NO_SUCH;
}

static int
print_items (const CompatRequest *self, GVariant *reply)
{
  g_autoptr (GVariant) items = g_variant_get_child_value (reply, 0);
  guint count = 0;

  for (gsize i = 0; i < g_variant_n_children (items); i++)
    {
      g_autoptr (GVariant) item = g_variant_get_child_value (items, i);
      const char *node = "", *value = "";

      g_variant_lookup (item, "node", "&s", &node);
      g_variant_lookup (item, "value", "&s", &value);
      if (self->node == NULL && *node == '\0')
        continue;
      print_value (self, node, value);
      count++;
    }
  return count > 0 ? COMPAT_OK : report_unset (self);
}

static int
query (const CompatRequest *self)
{
  g_autoptr (GVariant) reply = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *value = NULL;
  GVariantDict options;

  g_variant_dict_init (&options, NULL);
  g_variant_dict_insert (&options, "name", "s", self->name);
  if (self->node != NULL)
    g_variant_dict_insert (&options, "node", "s", self->node);
  reply = compat_service_call (COMPAT_CLUSTER_PATH, COMPAT_CLUSTER, "ListAttributes",
                               g_variant_new ("(@a{sv})", g_variant_dict_end (&options)), &error);
  if (reply != NULL)
    return print_items (self, reply);
  if (compat_service_exists () || g_strcmp0 (self->node, compat_get_node ()) != 0)
    return compat_fail (error);
  value = is_local (self) ? read_local (self) : NULL;
  if (value == NULL)
    return report_unset (self);
  print_value (self, self->node, value);
  return COMPAT_OK;
}

static GVariant *
build_write (const CompatRequest *self)
{
  GVariantDict options;

  g_variant_dict_init (&options, NULL);
  g_variant_dict_insert (&options, "state", "b", TRUE);
  g_variant_dict_insert (&options, "delay-ms", "u", self->delay_ms);
  g_variant_dict_insert (&options, "timeout-ms", "u", COMMIT_TIMEOUT_MS);
  if (self->lifetime != NULL)
    g_variant_dict_insert (&options, "lifetime", "s", self->lifetime);
  return g_variant_ref_sink (
    g_variant_new ("(sss@a{sv})", self->node, self->name, self->value, g_variant_dict_end (&options)));
}

static int
change (const CompatRequest *self)
{
  g_autoptr (GVariant) parameters = build_write (self), reply = NULL;
  g_autofree char *before = is_local (self) ? read_local (self) : NULL;
  gboolean is_repeated = is_local (self) && g_str_equal (before != NULL ? before : "", self->value);
  g_autoptr (GError) error = NULL;

  /* A health check that repeats its result need not wait for a service that restarts. */
  if (is_repeated && before != NULL)
    reply = compat_service_call_once (COMPAT_CLUSTER_PATH, COMPAT_CLUSTER, "SetAttribute", parameters, &error);
  else
    reply = compat_service_call (COMPAT_CLUSTER_PATH, COMPAT_CLUSTER, "SetAttribute", parameters, &error);
  if (reply == NULL && (!is_local (self) || compat_service_exists ())
      && !(is_repeated && before != NULL && compat_service_is_away (error)))
    return compat_fail (error);
  g_clear_error (&error);
  if (!is_local (self) || is_repeated
      || compat_attribute_set (g_getenv ("CLUSTER_RUN_DIR"), self->node, self->name,
                               *self->value != '\0' ? self->value : NULL, &error)
      || reply != NULL)
    return COMPAT_OK;
  return compat_fail (error);
}

static gboolean
is_text (const char *text)
{
  return text == NULL || g_utf8_validate (text, -1, NULL);
}

/* Returns: the exit code */
int
compat_request_run (const CompatRequest *self)
{
  if (!is_text (self->node) || !is_text (self->name) || !is_text (self->value))
    {
      fprintf (stderr, _ ("%s: names and values must be valid UTF-8\n"), g_get_prgname ());
      return COMPAT_USAGE;
    }
  return self->value != NULL ? change (self) : query (self);
}
