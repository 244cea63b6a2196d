/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "ocf-identity.h"

/* Part of a path: no '/', and not hidden */
static gboolean
is_name (const char *text)
{
  if (*text == '\0' || *text == '.' || strlen (text) > 128)
    return FALSE;
  for (const char *at = text; *at != '\0'; at++)
    if (!g_ascii_isalnum (*at) && strchr ("-_.", *at) == NULL)
      return FALSE;
  return TRUE;
}

static OcfIdentity *
identity_new (const char *provider,
              const char *type)
{
  OcfIdentity *identity = g_new0 (OcfIdentity, 1);

  identity->text = g_strconcat ("ocf:", provider, ":", type, NULL);
  identity->provider = g_strdup (provider);
  identity->type = g_strdup (type);
  identity->path = g_build_filename (OCF_ROOT, "resource.d", provider, type, NULL);
  return identity;
}

static OcfIdentity *
init_script_new (const char *name)
{
  OcfIdentity *identity = g_new0 (OcfIdentity, 1);

  identity->text = g_strconcat ("lsb:", name, NULL);
  identity->provider = g_strdup ("");
  identity->type = g_strdup (name);
  identity->path = g_build_filename ("/etc/init.d", name, NULL);
  identity->is_lsb = TRUE;
  return identity;
}

/**
 * ocf_identity_parse:
 * @text: (nullable): `ocf:PROVIDER:TYPE`, `PROVIDER:TYPE` or `lsb:NAME`
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Source: OCF resource agent API 1.1, "Resource agent location".
 *
 * Returns: (transfer full): which agent is meant; whether it is on this node is not looked at
 */
OcfIdentity *
ocf_identity_parse (const char  *text,
                    GError     **error)
{
  g_auto(GStrv) parts = NULL;
  const char *rest = text != NULL ? text : "";

  if (g_str_has_prefix (rest, "ocf:"))
    rest += strlen ("ocf:");
  parts = g_strsplit (rest, ":", 3);
  if (g_strv_length (parts) == 2 && is_name (parts[0]) && is_name (parts[1]))
    return g_str_has_prefix (text, "lsb:") ? init_script_new (parts[1]) : identity_new (parts[0], parts[1]);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Agent '%.128s' is not a valid agent name; use a name such as ocf:heartbeat:Dummy"),
               text != NULL ? text : "");
  return NULL;
}

static void
list_provider (const char *provider,
               GPtrArray  *identities)
{
  g_autofree char *path = g_build_filename (OCF_ROOT, "resource.d", provider, NULL);
  g_autoptr(GDir) folder = g_dir_open (path, 0, NULL);
  const char *name;

  while (folder != NULL && (name = g_dir_read_name (folder)) != NULL)
    {
      g_autoptr(OcfIdentity) identity = is_name (name) ? identity_new (provider, name) : NULL;

      if (identity != NULL && g_file_test (identity->path, G_FILE_TEST_IS_EXECUTABLE) && !g_file_test (identity->path, G_FILE_TEST_IS_DIR))
        g_ptr_array_add (identities, g_steal_pointer (&identity));
    }
}

static int
compare (gconstpointer a,
         gconstpointer b)
{
  const OcfIdentity *const *first = a;
  const OcfIdentity *const *second = b;

  return strcmp ((*first)->text, (*second)->text);
}

/**
 * ocf_identity_list:
 *
 * Returns: (transfer full) (element-type OcfIdentity): every agent on this node, sorted
 */
GPtrArray *
ocf_identity_list (void)
{
  GPtrArray *identities = g_ptr_array_new_with_free_func ((GDestroyNotify) ocf_identity_free);
  g_autoptr(GDir) folder = g_dir_open (OCF_ROOT "/resource.d", 0, NULL);
  const char *name;

  while (folder != NULL && (name = g_dir_read_name (folder)) != NULL)
    if (is_name (name))
      list_provider (name, identities);
  g_ptr_array_sort (identities, compare);
  return identities;
}

/**
 * ocf_identity_free:
 * @identity: (transfer full): an identity
 *
 * Frees @identity.
 */
void
ocf_identity_free (OcfIdentity *identity)
{
  g_free (identity->text);
  g_free (identity->provider);
  g_free (identity->type);
  g_free (identity->path);
  g_free (identity);
}

/* Returns: (transfer full): a message for an agent that this node lacks. It names the Debian package of the provider. */
char *
ocf_identity_describe_absence (const OcfIdentity *identity)
{
  static const char *const packages[][2] = {
    { "heartbeat", "resource-agents" },
    { "linbit", "drbd-utils" },
    { "pacemaker", "pacemaker-resource-agents" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (packages); i++)
    if (g_strcmp0 (identity->provider, packages[i][0]) == 0)
      return g_strdup_printf (_("agent '%s' is not installed; check its name, or install the package %s"), identity->text, packages[i][1]);
  return g_strdup_printf (_("agent '%s' is not installed: %s does not exist"), identity->text, identity->path);
}
