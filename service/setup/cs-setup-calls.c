/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-host-name.h"
#include "cs-level.h"
#include "cs-setup-calls.h"
#include "cs-setup-client.h"
#include "cs-setup-token.h"

struct _CsSetupCalls
{
  char *socket_path;
  char *cluster_name; /* (nullable): the cluster that this machine belongs to; empty: one that cannot be read */
  CsSetupAgain again;
  gpointer again_data;
  CsSetupMayRemove may_remove;
  gpointer may_remove_data;
  guint level;      /* highest of the protocol that this service understands */
  gboolean is_busy; /* one is making a node of this machine */
};

/* A call on its way to cluster-setup. */
typedef struct
{
  CsSetupCalls *calls;
  CsRequest *request;
} Waiting;

/**
 * cs_setup_calls_new:
 * @socket_path: where cluster-setup listens
 * @level: highest level of the protocol that this service understands
 * @again: called when the service must begin anew
 * @user_data: for @again
 *
 * Returns: (transfer full): the calls, of a machine that belongs to no cluster
 */
CsSetupCalls *
cs_setup_calls_new (const char   *socket_path,
                    guint         level,
                    CsSetupAgain  again,
                    gpointer      user_data)
{
  CsSetupCalls *self = g_rc_box_new0 (CsSetupCalls);

  self->socket_path = g_strdup (socket_path);
  self->level = level;
  self->again = again;
  self->again_data = user_data;
  return self;
}

static void
clear (gpointer data)
{
  CsSetupCalls *self = data;

  g_free (self->socket_path);
  g_free (self->cluster_name);
}

/**
 * cs_setup_calls_free:
 * @self: (transfer full): calls
 *
 * Frees @self; what is under way is done, and answered, all the same.
 */
void
cs_setup_calls_free (CsSetupCalls *self)
{
  self->again = NULL;
  self->may_remove = NULL;
  g_rc_box_release_full (self, clear);
}

/**
 * cs_setup_calls_set_configured:
 * @self: calls
 * @cluster_name: name of the cluster that this machine belongs to; empty: what it belongs to cannot be read
 *
 * From now on the machine is a node.
 */
void
cs_setup_calls_set_configured (CsSetupCalls *self,
                               const char   *cluster_name)
{
  g_free (self->cluster_name);
  self->cluster_name = g_strdup (cluster_name);
}

/**
 * cs_setup_calls_set_may_remove:
 * @self: calls
 * @may_remove: asked before the machine is taken out of its cluster
 * @user_data: for @may_remove
 */
void
cs_setup_calls_set_may_remove (CsSetupCalls     *self,
                               CsSetupMayRemove  may_remove,
                               gpointer          user_data)
{
  self->may_remove = may_remove;
  self->may_remove_data = user_data;
}

static gboolean
again_cb (gpointer user_data)
{
  CsSetupCalls *self = user_data;

  if (self->again != NULL)
    self->again (self->again_data);
  return G_SOURCE_REMOVE;
}

static void
release (gpointer data)
{
  g_rc_box_release_full (data, clear);
}

static void
changed (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  Waiting *waiting = user_data;
  CsSetupCalls *self = waiting->calls;
  g_autoptr(CsRequest) request = waiting->request;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) done = cs_setup_client_call_finish (result, &error);

  g_free (waiting);
  self->is_busy = FALSE;
  if (done == NULL)
    cs_request_return_error (request, error);
  else
    {
      cs_request_return_changed (request, NULL, 0, NULL);
      g_idle_add_full (G_PRIORITY_LOW, again_cb, g_rc_box_acquire (self), release);
    }
  g_rc_box_release_full (self, clear);
}

static void
examined (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(CsRequest) request = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) done = cs_setup_client_call_finish (result, &error), findings = NULL;

  if (done != NULL)
    findings = g_variant_lookup_value (done, "findings", G_VARIANT_TYPE ("aa{sv}"));
  if (findings != NULL)
    cs_request_return (request, g_variant_new ("(@aa{sv})", findings));
  else if (error != NULL)
    cs_request_return_error (request, error);
}

/* Has cluster-setup change what this machine is. */
static void
change (CsSetupCalls *self,
        CsRequest    *request,
        const char   *operation,
        GVariant     *fields)
{
  Waiting *waiting;

  if (self->is_busy)
    {
      g_variant_unref (g_variant_ref_sink (fields));
      cs_request_return_new_error (request, CLUSTER_ERROR_BUSY, _("This machine is already being set up. Try again when "
                                                                  "that has finished"));
      return;
    }
  waiting = g_new0 (Waiting, 1);
  waiting->calls = g_rc_box_acquire (self);
  waiting->request = cs_request_ref (request);
  self->is_busy = TRUE;
  cs_setup_client_call_async (self->socket_path, operation, fields, changed, waiting);
}

static gboolean
check_fields (GVariant          *given,
              const char *const *known,
              GError           **error)
{
  for (gsize i = 0; i < g_variant_n_children (given); i++)
    {
      g_autoptr(GVariant) value = NULL;
      const char *name;
      gboolean is_known = FALSE;

      g_variant_get_child (given, i, "{&sv}", &name, &value);
      for (guint j = 0; known[j] != NULL && !is_known; j++)
        is_known = g_str_has_prefix (known[j], name) && known[j][strlen (name)] == ':' && g_str_equal (known[j] + strlen (name) + 1, g_variant_get_type_string (value));
      if (is_known)
        continue;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Setup does not accept “%s” with type “%s”. "
                                                                           "Set other properties once the cluster is "
                                                                           "running"), name,
                   g_variant_get_type_string (value));
      return FALSE;
    }
  return TRUE;
}

static gboolean
check_name (const char  *name,
            GError     **error)
{
  gboolean is_sound = *name != '\0' && g_utf8_strlen (name, -1) <= 100 && g_utf8_validate (name, -1, NULL) && !g_ascii_isspace (*name);

  for (const char *c = name; *c != '\0' && is_sound; c = g_utf8_next_char (c))
    is_sound = !g_unichar_iscntrl (g_utf8_get_char (c));
  if (!is_sound)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME, _("name: “%s” is not a valid name. Use 1 to 100 "
                                                                     "characters, without control characters or a "
                                                                     "leading space"), name);
  return is_sound;
}

/**
 * cs_setup_calls_check_level:
 * @spoken: level of the protocol that a cluster speaks
 * @by_version: (nullable): of its service
 * @understood: highest level that a machine understands
 * @version: (nullable): of that machine's service
 * @error: %CLUSTER_ERROR_INCOMPATIBLE: one of the two is too old, and how to help it
 *
 * Returns: whether the machine can join the cluster
 */
gboolean
cs_setup_calls_check_level (guint        spoken,
                            const char  *by_version,
                            guint        understood,
                            const char  *version,
                            GError     **error)
{
  if (spoken < CS_LEVEL_OLDEST)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
                   _("version: The cluster is at protocol level %u, but the joining machine needs at least level %u. Upgrade "
                     "the cluster and raise its level, then join again"), spoken, CS_LEVEL_OLDEST);
      return FALSE;
    }
  if (spoken <= understood)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
               _("version: The cluster runs version %s at protocol level %u, but the joining machine has version %s, "
                 "which supports only level %u. Install the cluster's version on that machine, then join again"),
               by_version != NULL && *by_version != '\0' ? by_version : "?", spoken, version != NULL && *version != '\0' ? version : "?", understood);
  return FALSE;
}

static gboolean
may_become_node (CsSetupCalls *self,
                 CsRequest    *request)
{
  if (request->plan)
    cs_request_return_new_error (request, CLUSTER_ERROR_UNSUPPORTED, _("A dry run needs an existing cluster. To check "
                                                                       "this machine, run: cluster setup check"));
  else if (self->cluster_name != NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("configuration: This machine already belongs "
                                                                         "to cluster “%s”. To remove it from that "
                                                                         "cluster, run: cluster setup remove"),
                                 self->cluster_name);
  else
    return TRUE;
  return FALSE;
}

static void
examine (CsSetupCalls *self,
         CsRequest    *request)
{
  static const char *const known[] = { "name:s", "host:s", "addresses:as", "peers:as", "replace:b", "clock:x", NULL };
  g_autoptr(GVariant) what = NULL;
  g_autoptr(GError) error = NULL;
  const char *name = NULL;
  GVariantDict fields;

  g_variant_get (request->parameters, "(@a{sv})", &what);
  if (!check_fields (what, known, &error) || (g_variant_lookup (what, "name", "&s", &name) && !check_name (name, &error)))
    {
      cs_request_return_error (request, error);
      return;
    }
  g_variant_dict_init (&fields, what);
  g_variant_dict_insert (&fields, "is-member", "b", self->cluster_name != NULL);
  cs_setup_client_call_async (self->socket_path, "check", g_variant_dict_end (&fields), examined, cs_request_ref (request));
}

static void
create (CsSetupCalls *self,
        CsRequest    *request)
{
  static const char *const known[] = { "addresses:as", "node:s", "replace:b", NULL };
  g_autoptr(GVariant) properties = NULL;
  g_autoptr(GError) error = NULL;
  g_autofree char *id = g_uuid_string_random ();
  g_auto(GStrv) addresses = NULL;
  const char *name, *node = cs_host_name_get ();
  gboolean may_replace = FALSE;
  GVariantDict fields;

  if (!may_become_node (self, request))
    return;
  g_variant_get (request->parameters, "(&s@a{sv})", &name, &properties);
  g_variant_lookup (properties, "node", "&s", &node);
  g_variant_lookup (properties, "replace", "b", &may_replace);
  if (!check_fields (properties, known, &error) || !check_name (name, &error) || !check_name (node, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  if (!g_variant_lookup (properties, "addresses", "^as", &addresses))
    addresses = g_new0 (char *, 1);
  g_variant_dict_init (&fields, NULL);
  g_variant_dict_insert (&fields, "cluster-name", "s", name);
  g_variant_dict_insert (&fields, "cluster-id", "s", id);
  g_variant_dict_insert (&fields, "node-name", "s", node);
  g_variant_dict_insert (&fields, "addresses", "^as", addresses);
  g_variant_dict_insert (&fields, "replace", "b", may_replace);
  change (self, request, "found", g_variant_dict_end (&fields));
}

static void
join (CsSetupCalls *self,
      CsRequest    *request)
{
  static const char *const known[] = { "token:s", "replace:b", NULL };
  g_autoptr(GVariant) properties = NULL, told = NULL;
  g_autoptr(GError) error = NULL;
  g_autoptr(CsSetupToken) token = NULL;
  const char *host, *text = "";
  gboolean may_replace = FALSE;
  GVariantDict fields;

  if (!may_become_node (self, request))
    return;
  g_variant_get (request->parameters, "(&s@a{sv})", &host, &properties);
  g_variant_lookup (properties, "token", "&s", &text);
  g_variant_lookup (properties, "replace", "b", &may_replace);
  if (check_fields (properties, known, &error))
    token = cs_setup_token_from_text (text, &error);
  if (token == NULL || !cs_setup_calls_check_level (token->level, token->version, self->level, PACKAGE_VERSION, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  told = g_variant_ref_sink (cs_setup_token_to_variant (token));
  g_variant_dict_init (&fields, told);
  g_variant_dict_insert (&fields, "replace", "b", may_replace);
  change (self, request, "join", g_variant_dict_end (&fields));
}

static void
take_out (CsSetupCalls *self,
          CsRequest    *request)
{
  g_autoptr(GError) error = NULL;

  if (self->cluster_name == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("This machine does not belong to a cluster"));
  else if (request->plan)
    cs_request_return_new_error (request, CLUSTER_ERROR_UNSUPPORTED, _("This operation has no dry run"));
  else if (*self->cluster_name != '\0' && g_strcmp0 (request->confirm, self->cluster_name) != 0)
    cs_request_return_new_error (request, CLUSTER_ERROR_CONFIRMATION_NEEDED, _("This removes the cluster configuration "
                                                                               "from this machine, and it can return "
                                                                               "only by joining again. Confirm with the "
                                                                               "cluster's name, “%s”"),
                                 self->cluster_name);
  else if (self->may_remove != NULL && !self->may_remove (&error, self->may_remove_data))
    cs_request_return_error (request, error);
  else
    change (self, request, "remove", g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0));
}

/**
 * cs_setup_calls_dispatch:
 * @self: calls
 * @request: a call
 *
 * Answers the calls of org.cluster.Setup, now or later.
 *
 * Returns: %FALSE when it is one of another interface
 */
gboolean
cs_setup_calls_dispatch (CsSetupCalls *self,
                         CsRequest    *request)
{
  static const struct
  {
    const char *method;
    void (*handle) (CsSetupCalls *self, CsRequest *request);
  } rows[] = {
#define SETUP_METHOD(interface, method, arguments, action, flags, options, validation, handler) { method, handler },
#include "cs-method-table.h"
  };

  if (!g_str_equal (request->interface, "org.cluster.Setup"))
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    if (g_str_equal (rows[i].method, request->method))
      {
        rows[i].handle (self, request);
        return TRUE;
      }
  return FALSE;
}
