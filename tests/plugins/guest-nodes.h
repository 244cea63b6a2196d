/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <check.h>
#include <glib/gstdio.h>
#include <libvirt/libvirt.h>
#include <libvirt/virterror.h>
#include <string.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "module-host.h"

/* A guest's definition on two nodes. libvirt's test driver has one list of guests, so the nodes take turns with it. */

#define URI "test:///default"
#define UUID "11111111-1111-1111-1111-111111111111"
#define OTHER_UUID "22222222-2222-2222-2222-222222222222"
#define TPM "<devices><tpm model='tpm-tis'><backend type='emulator' version='2.0'/></tpm></devices>"

static GMutex lock;
static GVariant *state;
static guint64 revision;
static gboolean refuses_saves;
static int here, owner;
static char *directory, *nvram, *parked[2];
static ModuleHost *host;
static virConnect *connection;

static GVariant *
ask (gpointer unused,
     const char *method,
     GVariant *arguments,
     GVariant *options,
     GCancellable *cancellable,
     GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  guint64 expected;

  if (g_str_equal (method, "ListOpenDisks"))
    return g_variant_ref_sink (g_variant_new ("(aa{sv})", NULL));
  if (g_variant_lookup (options, "revision", "t", &expected))
    {
      if (expected != revision || refuses_saves)
        {
          g_set_error_literal (error, CLUSTER_ERROR, refuses_saves ? CLUSTER_ERROR_FAILED : CLUSTER_ERROR_CONFLICT,
                               "no");
          return NULL;
        }
      g_variant_unref (state);
      state = g_variant_lookup_value (options, "value", NULL);
      revision++;
    }
  return g_variant_ref_sink (g_variant_new ("(@a{sv}tb)", state, revision, here == owner));
}

static void
define (const char *uuid, const char *description)
{
  g_autofree char *xml =
    g_strdup_printf ("<domain type='test'><name>guest</name><uuid>%s</uuid>"
                     "<description>%s</description><memory unit='MiB'>32</memory><os><type>hvm</type>"
                     "<loader readonly='yes' type='pflash'>/dev/null</loader><nvram>%s</nvram></os></domain>",
                     uuid, description, nvram);

  ck_assert_int_eq (virDomainFree (virDomainDefineXML (connection, xml)), 0);
}

/* Returns: (nullable): the definition that this node had */
static char *
undefine (void)
{
  virDomain *domain = virDomainLookupByName (connection, "guest");
  char *xml = domain != NULL ? virDomainGetXMLDesc (domain, VIR_DOMAIN_XML_INACTIVE) : NULL;

  if (domain == NULL)
    return NULL;
  virDomainDestroy (domain);
  ck_assert_int_eq (virDomainUndefineFlags (domain, VIR_DOMAIN_UNDEFINE_SNAPSHOTS_METADATA), 0);
  virDomainFree (domain);
  return xml;
}

/* Continues on the node with that index, which has its own definition and its own directory. */
static void
on (int node)
{
  ClusterResource *resource = module_host_get_resource (host);
  g_autofree char *link = g_build_filename (directory, "here", NULL);

  g_free (parked[here]);
  parked[here] = undefine ();
  here = node;
  g_free (resource->node_name);
  resource->node_name = g_strdup_printf ("n%d", node);
  g_unlink (link);
  ck_assert_int_eq (symlink (resource->node_name, link), 0);
  if (parked[node] != NULL)
    virDomainFree (virDomainDefineXML (connection, parked[node]));
}

static void
sync_here (void)
{
  g_autoptr (ClusterReview) review = cluster_review_new (g_variant_new ("a{sv}", NULL));

  module_host_get_table (host)->sync_definition (module_host_get_resource (host), review, TRUE);
  ck_assert_msg ((review->unknown != NULL) == refuses_saves, "%s", review->unknown);
}

static void
sync_on (int node)
{
  on (node);
  sync_here ();
}

static void
move_to (int node)
{
  owner = node;
  sync_on (node);
  sync_on (1 - node);
}

static void
expect (int node, const char *description, int line)
{
  g_autofree char *found = NULL;
  virDomain *domain;

  if (node != here)
    on (node);
  domain = virDomainLookupByName (connection, "guest");
  if (domain != NULL)
    found = virDomainGetMetadata (domain, VIR_DOMAIN_METADATA_DESCRIPTION, NULL, VIR_DOMAIN_AFFECT_CONFIG);
  g_clear_pointer (&domain, virDomainFree);
  ck_assert_msg (g_strcmp0 (found, description) == 0, "line %d: n%d has %s", line, node, found);
}

#define assert_definitions(first, second) (expect (0, first, __LINE__), expect (1, second, __LINE__))

static void
assert_variables (const char *expected)
{
  g_autofree char *contents = NULL;

  ck_assert (g_file_get_contents (nvram, &contents, NULL, NULL));
  ck_assert_str_eq (contents, expected);
}

/* Returns: whether the node has a trouble that forbids a start, or -1 if it has none */
static int
trouble_of (const char *node)
{
  g_autoptr (GVariant) troubles = g_variant_lookup_value (state, "troubles", NULL);
  gboolean blocks;

  return troubles != NULL && g_variant_lookup (troubles, node, "(sbas)", NULL, &blocks, NULL) ? blocks : -1;
}

static gboolean
has_backup_of (const char *text)
{
  g_autofree char *path = g_build_filename (directory, "here", NULL);
  g_autoptr (GDir) files = g_dir_open (path, 0, NULL);
  const char *name;

  while ((name = g_dir_read_name (files)) != NULL)
    {
      g_autofree char *file = g_build_filename (path, name, NULL), *contents = NULL;

      if (g_file_get_contents (file, &contents, NULL, NULL) && strstr (contents, text) != NULL)
        return TRUE;
    }
  return FALSE;
}

static ClusterResourceResult
start_and_stop (void)
{
  g_autoptr (GError) error = NULL;
  ClusterResourceResult result;

  on (owner);
  result = module_host_online (host, &error);
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  return result;
}

static ClusterResourceResult
choose (const char *verb, const char *input)
{
  g_autoptr (GVariant) output = NULL;

  return module_host_control (host, verb, input, &output, NULL);
}

static void
change_state (const char *key, GVariant *value)
{
  g_autoptr (GVariantDict) next = g_variant_dict_new (state);

  g_variant_dict_insert_value (next, key, value);
  g_variant_unref (state);
  state = g_variant_ref_sink (g_variant_dict_end (next));
}

static void
ignore_error (void *unused, virError *error)
{
}

/* The guest is defined on n0, and the cluster does not know it yet. */
static void
setup_new (void)
{
  g_autofree char *link = NULL;

  directory = g_dir_make_tmp ("cluster-guest-XXXXXX", NULL);
  link = g_build_filename (directory, "here", NULL);
  nvram = g_build_filename (link, "variables", NULL);
  for (int i = 0; i < 2; i++)
    {
      g_autofree char *path = g_strdup_printf ("%s/n%d", directory, i);

      g_mkdir (path, 0700);
    }
  g_setenv ("CLUSTER_GUEST_DIR", link, TRUE);
  state = g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  here = owner = refuses_saves = 0;
  host =
    module_host_new ("virtual-machine", "virtual-machine", "guest", "{'Domain': <'guest'>, 'Hypervisor': <'" URI "'>}");
  module_host_get_resource (host)->ask = ask;
  virSetErrorFunc (NULL, ignore_error);
  connection = virConnectOpen (URI);
  on (0);
  define (UUID, "first");
  ck_assert (g_file_set_contents (nvram, "first", -1, NULL));
}

static void
setup (void)
{
  setup_new ();
  ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_DONE);
}

static void
teardown (void)
{
  const char *command[] = { "rm", "-r", directory, NULL };

  module_host_free (host);
  g_free (undefine ());
  virConnectClose (connection);
  g_spawn_sync (NULL, (char **) command, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL);
  g_clear_pointer (&parked[0], g_free);
  g_clear_pointer (&parked[1], g_free);
  g_variant_unref (state);
  g_free (directory);
  g_free (nvram);
}
