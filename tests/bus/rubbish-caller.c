/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "cluster-error.h"
#include "cs-bus-kind.h"
#include "cs-path.h"
#include "extreme-values.h"
#include "variant-maker.h"

/*
 * Calls every method of every object of a running service with rubbish: rubbish-caller ADDRESS ROUNDS. Fails when a call has no
 * answer, an answer of no name, or the service is another one at the end. For a service of a test: it may lose everything it has.
 */

#define SERVICE "org.cluster.Service"
#define ANSWER_TIMEOUT_MS 20000

/* What would end the service by right, or write where it is told to. */
static const char *const spared[] = { "Backup", "Shutdown", NULL };

static GVariant *
get_objects (GDBusConnection *connection)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = g_dbus_connection_call_sync (connection, SERVICE, CS_PATH_ROOT, "org.freedesktop.DBus.ObjectManager",
                                                           "GetManagedObjects", NULL, G_VARIANT_TYPE ("(a{oa{sa{sv}}})"),
                                                           G_DBUS_CALL_FLAGS_NONE, ANSWER_TIMEOUT_MS, NULL, &error);

  if (reply == NULL)
    {
      g_printerr ("the service does not list its objects: %s\n", error->message);
      exit (EXIT_FAILURE);
    }
  return g_variant_get_child_value (reply, 0);
}

static char *
get_owner (GDBusConnection *connection)
{
  g_autoptr(GVariant) reply = g_dbus_connection_call_sync (connection, "org.freedesktop.DBus", "/org/freedesktop/DBus",
                                                           "org.freedesktop.DBus", "GetNameOwner", g_variant_new ("(s)", SERVICE),
                                                           G_VARIANT_TYPE ("(s)"), G_DBUS_CALL_FLAGS_NONE, ANSWER_TIMEOUT_MS, NULL, NULL);
  char *owner = NULL;

  if (reply != NULL)
    g_variant_get (reply, "(s)", &owner);
  return owner;
}

/* Mostly without options: one unknown among them would end every call at the door. */
static GVariant *
make_arguments (const GDBusMethodInfo *method,
                GRand                 *random)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE_TUPLE);
  for (guint i = 0; method->in_args != NULL && method->in_args[i] != NULL; i++)
    {
      const GVariantType *type = G_VARIANT_TYPE (method->in_args[i]->signature);
      gboolean is_last = method->in_args[i + 1] == NULL;

      if (is_last && g_rand_int_range (random, 0, 4) > 0)
        g_variant_builder_add_value (&builder, variant_maker_empty (type));
      else if (g_rand_int_range (random, 0, 16) == 0) /* a wrong type */
        g_variant_builder_add_value (&builder, variant_maker_random (G_VARIANT_TYPE ("(uv)"), random, 0));
      else if (g_rand_int_range (random, 0, 6) == 0)
        g_variant_builder_add_value (&builder, extreme_value_new (type, random));
      else
        g_variant_builder_add_value (&builder, variant_maker_random (type, random, 0));
    }
  return g_variant_builder_end (&builder);
}

static gboolean
is_answer (const GError *error)
{
  return error->domain == CLUSTER_ERROR || g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_INVALID_ARGS);
}

static void
call (GDBusConnection       *connection,
      const char            *path,
      const char            *interface,
      const GDBusMethodInfo *method,
      GRand                 *random)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) arguments = g_variant_ref_sink (make_arguments (method, random));
  g_autoptr(GVariant) reply = g_dbus_connection_call_sync (connection, SERVICE, path, interface, method->name, arguments, NULL,
                                                           G_DBUS_CALL_FLAGS_NO_AUTO_START, ANSWER_TIMEOUT_MS, NULL, &error);
  g_autofree char *text = NULL;

  if (reply != NULL || is_answer (error))
    return;
  text = g_variant_print (arguments, TRUE);
  g_printerr ("%s %s.%s %.1000s: %.1000s\n", path, interface, method->name, text, error->message);
  exit (EXIT_FAILURE);
}

static guint
call_all (GDBusConnection *connection,
          const char      *path,
          GRand           *random)
{
  g_autofree char *id = NULL;
  CsObjectKind kind;
  GDBusInterfaceInfo **interfaces;
  guint n = 0;

  if (!cs_bus_kind_parse_path (path, &kind, &id))
    return 0;
  interfaces = cs_bus_kind_get_interfaces (kind);
  for (guint i = 0; interfaces[i] != NULL; i++)
    for (guint j = 0; interfaces[i]->methods[j] != NULL; j++)
      if (!g_strv_contains (spared, interfaces[i]->methods[j]->name))
        {
          call (connection, path, interfaces[i]->name, interfaces[i]->methods[j], random);
          n++;
        }
  g_free (interfaces);
  return n;
}

static guint
run_round (GDBusConnection *connection,
           GRand           *random)
{
  g_autoptr(GVariant) objects = get_objects (connection);
  guint n = 0;

  for (gsize i = 0; i < g_variant_n_children (objects); i++)
    {
      const char *path;

      g_variant_get_child (objects, i, "{&o@a{sa{sv}}}", &path, NULL);
      n += call_all (connection, path, random);
    }
  return n;
}

int
main (int    argc,
      char **argv)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GDBusConnection) connection = NULL;
  g_autofree char *owner_before = NULL, *owner_after = NULL;
  GRand *random = g_rand_new_with_seed (1997);
  guint n = 0;

  if (argc != 3)
    return 2;
  cluster_error_quark ();
  connection = g_dbus_connection_new_for_address_sync (argv[1], G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT
                                                         | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION, NULL, NULL, &error);
  if (connection == NULL)
    {
      g_printerr ("%s\n", error->message);
      return EXIT_FAILURE;
    }
  owner_before = get_owner (connection);
  for (int i = 0; i < atoi (argv[2]); i++)
    n += run_round (connection, random);
  g_rand_free (random);
  owner_after = get_owner (connection);
  if (owner_before == NULL || g_strcmp0 (owner_before, owner_after) != 0)
    {
      g_printerr ("the service did not live through it\n");
      return EXIT_FAILURE;
    }
  g_print ("%u calls answered\n", n);
  return EXIT_SUCCESS;
}
