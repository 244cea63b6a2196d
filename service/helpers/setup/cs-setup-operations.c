/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>
#include <sys/random.h>

#include "cluster-error.h"
#include "cs-corosync-names.h"
#include "cs-setup-checks.h"
#include "cs-setup-corosync.h"
#include "cs-setup-operations.h"
#include "cs-setup-token.h"
#include "cs-setup-update.h"

/* The operations of cluster-setup. Only validated fields of a request go into Corosync's files. */

#define KEY_BYTES 256
#define MEET_TIMEOUT_MS 30000

static GVariant *
empty (void)
{
  return g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0);
}

static gboolean
look_up_flag (GVariant   *fields,
              const char *name)
{
  gboolean flag = FALSE;

  g_variant_lookup (fields, name, "b", &flag);
  return flag;
}

static gboolean
write_conf (const CsSetupPlaces  *places,
            CsCorosyncConf       *conf,
            GError              **error)
{
  CsSetupFile file = cs_setup_places_get_conf (places);
  g_autofree char *text = cs_corosync_conf_to_text (conf, error);

  return text != NULL && cs_setup_file_write (&file, text, strlen (text), error);
}

static gboolean
write_identity (const CsSetupPlaces  *places,
                CsSetupToken         *token,
                gboolean              is_founder,
                GError              **error)
{
  CsSetupFile file = cs_setup_places_get_identity (places);
  g_autoptr(GKeyFile) keys = g_key_file_new ();
  g_autofree char *text = NULL;
  gsize size;

  g_key_file_set_comment (keys, NULL, NULL, " Written by cluster-setup. Identifies this machine's cluster and node.", NULL);
  g_key_file_set_string (keys, "cluster", "Name", token->cluster_name);
  g_key_file_set_string (keys, "cluster", "Id", token->cluster_id);
  g_key_file_set_uint64 (keys, "node", "Id", token->node);
  g_key_file_set_string (keys, "node", "Name", token->node_name);
  g_key_file_set_boolean (keys, "node", "Founder", is_founder);
  text = g_key_file_to_data (keys, &size, NULL);
  return cs_setup_file_write (&file, text, size, error);
}

/* In this order: whenever it is cut off, the machine belongs to no cluster until all else is there. */
static gboolean
become_node (const CsSetupPlaces  *places,
             CsSetupToken         *token,
             gboolean              is_founder,
             GError              **error)
{
  CsSetupFile key = cs_setup_places_get_key (places), conf = cs_setup_places_get_conf (places);
  gsize size;
  const void *data = g_bytes_get_data (token->key, &size);

  if (!cs_setup_file_write (&key, data, size, error))
    return FALSE;
  if (!write_conf (places, token->conf, error))
    {
      cs_setup_file_restore (&key);
      return FALSE;
    }
  if (cs_setup_corosync_start (places, error))
    {
      if (!is_founder && !cs_setup_corosync_meets_others (places, MEET_TIMEOUT_MS))
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT,
                     _("network: Corosync is running but found no other node within %d s. Allow UDP port 5405 between the nodes (5406 in a second network, and so on), and check whether the cluster key "
                       "changed after the join token was created"),
                     MEET_TIMEOUT_MS / 1000);
      else if (write_identity (places, token, is_founder, error))
        return TRUE;
    }
  cs_setup_corosync_stop (places, NULL);
  cs_setup_file_restore (&conf);
  cs_setup_file_restore (&key);
  return FALSE;
}

/* What another cluster needs is not left to `.bak`, which the next change of the list of nodes overwrites. */
static gboolean
preserve_foreign (const CsSetupPlaces  *places,
                  GError              **error)
{
  CsSetupFile key = cs_setup_places_get_key (places), file = cs_setup_places_get_conf (places);
  g_autoptr(CsCorosyncConf) conf = cs_setup_places_read_conf (places, NULL);
  g_autoptr(GDateTime) now = g_date_time_new_now_utc ();
  g_autofree char *suffix = g_date_time_format (now, ".replaced-%Y%m%dT%H%M%SZ");

  if (conf != NULL && !cs_setup_places_is_foreign (conf))
    return TRUE;
  return cs_setup_file_preserve (&file, suffix, error) && cs_setup_file_preserve (&key, suffix, error);
}

/* The example file belongs to the package of Corosync. Purging Cluster Server puts it back. */
static gboolean
preserve_example (const CsSetupPlaces  *places,
                  GError              **error)
{
  CsSetupFile file = cs_setup_places_get_conf (places);
  g_autoptr(CsCorosyncConf) conf = cs_setup_places_read_conf (places, NULL);

  return conf == NULL || conf->is_ours || cs_setup_places_is_foreign (conf) || cs_setup_file_preserve (&file, ".before-cluster", error);
}

/* @other_us: a time that the cluster's clocks have shown already; 0: none is known */
static gboolean
prepare_machine (const CsSetupPlaces  *places,
                 const char *const    *addresses,
                 gboolean              may_replace,
                 gint64                other_us,
                 GError              **error)
{
  g_auto(CsSetupFindings) findings;

  cs_setup_findings_init (&findings);
  cs_setup_check_machine (places, may_replace, &findings);
  cs_setup_check_addresses (addresses, &findings);
  if (other_us > g_get_real_time ())
    cs_setup_check_clock (other_us, g_get_real_time (), &findings);
  return cs_setup_findings_are_good (&findings, error) && (!may_replace || preserve_foreign (places, error)) && preserve_example (places, error)
         && cs_setup_places_move_database (places, error);
}

static GVariant *
check (const CsSetupPlaces  *places,
       GVariant             *fields,
       GError              **error)
{
  g_auto(GStrv) addresses = NULL, peers = NULL;
  g_auto(CsSetupFindings) findings;
  GVariantDict result;
  const char *host = NULL;
  gint64 clock = 0;

  cs_setup_findings_init (&findings);
  if (look_up_flag (fields, "is-member"))
    cs_setup_check_key (places, &findings);
  else
    cs_setup_check_machine (places, look_up_flag (fields, "replace"), &findings);
  if (g_variant_lookup (fields, "addresses", "^as", &addresses))
    cs_setup_check_addresses ((const char *const *) addresses, &findings);
  else
    {
      cs_setup_tell_name (&findings);
      cs_setup_tell_addresses (&findings);
    }
  if (g_variant_lookup (fields, "host", "&s", &host))
    cs_setup_check_host (host, &findings);
  if (g_variant_lookup (fields, "clock", "x", &clock))
    cs_setup_check_clock (clock, g_get_real_time (), &findings);
  if (addresses != NULL && g_variant_lookup (fields, "peers", "^as", &peers))
    cs_setup_check_peers ((const char *const *) addresses, (const char *const *) peers, &findings);
  g_variant_dict_init (&result, NULL);
  g_variant_dict_insert_value (&result, "findings", cs_setup_findings_end (&findings));
  return g_variant_dict_end (&result);
}

static GBytes *
make_key (GError **error)
{
  guint8 key[KEY_BYTES];

  if (getrandom (key, sizeof key, 0) == sizeof key)
    return g_bytes_new (key, sizeof key);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("Cannot get random numbers from the kernel to generate a key"));
  return NULL;
}

static GVariant *
found (const CsSetupPlaces  *places,
       GVariant             *fields,
       GError              **error)
{
  g_autoptr(CsSetupToken) token = cs_setup_token_new ();
  g_auto(GStrv) addresses = NULL;
  g_autofree char *corosync_name = NULL, *corosync_node = NULL;

  if (!g_variant_lookup (fields, "cluster-name", "s", &token->cluster_name) || !g_variant_lookup (fields, "cluster-id", "s", &token->cluster_id)
      || !g_variant_lookup (fields, "node-name", "s", &token->node_name) || !g_variant_lookup (fields, "addresses", "^as", &addresses) || !g_uuid_string_is_valid (token->cluster_id)
      || *token->cluster_name == '\0' || *token->node_name == '\0')
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("A new cluster requires a name and an ID, and its first node requires a name and addresses"));
      return NULL;
    }
  token->node = 1;
  corosync_name = cs_setup_token_get_corosync_name (token->cluster_name, token->cluster_id);
  corosync_node = cs_setup_token_get_corosync_name (token->node_name, "node-1");
  token->conf = cs_corosync_conf_new (corosync_name);
  cs_corosync_conf_add_node (token->conf, 1, corosync_node, 1, (const char *const *) addresses);
  if (!prepare_machine (places, (const char *const *) addresses, look_up_flag (fields, "replace"), 0, error) || !cs_corosync_conf_check (token->conf, error))
    return NULL;
  token->key = make_key (error);
  return token->key != NULL && become_node (places, token, TRUE, error) ? empty () : NULL;
}

static GVariant *
join (const CsSetupPlaces  *places,
      GVariant             *fields,
      GError              **error)
{
  g_autoptr(CsSetupToken) token = cs_setup_token_from_variant (fields, error);
  CsCorosyncConfNode *node;

  if (token == NULL)
    return NULL;
  cs_corosync_names_disambiguate (token->conf, token->node, NULL);
  node = cs_corosync_conf_get_node (token->conf, token->node);
  if (!prepare_machine (places, (const char *const *) node->addresses, look_up_flag (fields, "replace"), token->time_us, error))
    return NULL;
  return become_node (places, token, FALSE, error) ? empty () : NULL;
}

/* corosync.conf follows the cluster's list of nodes. Token timeouts that were edited by hand stay until Detection changes. */
static GVariant *
update (const CsSetupPlaces  *places,
        GVariant             *fields,
        GError              **error)
{
  g_autoptr(CsCorosyncConf) conf = cs_setup_places_read_conf (places, error);
  g_autoptr(GVariant) nodes = g_variant_lookup_value (fields, "nodes", CS_COROSYNC_NODES_TYPE);
  g_autofree char *before = NULL, *after = NULL;
  const char *detection;

  if (conf == NULL)
    return NULL;
  if (!conf->is_ours || nodes == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _("corosync.conf was replaced by a file that Cluster Server did not create. Restore corosync.conf.bak, or remove "
                                                                                "this machine from the cluster and join again"));
      return NULL;
    }
  before = cs_corosync_conf_to_text (conf, NULL);
  if (g_variant_lookup (fields, "detection", "&s", &detection) && cs_detection_from_string (detection) != conf->detection)
    cs_corosync_conf_set_detection (conf, cs_detection_from_string (detection));
  conf->is_two_node = look_up_flag (fields, "two-node");
  cs_corosync_conf_set_witness (conf, look_up_flag (fields, "witness"));
  cs_corosync_conf_priorities_from_variant (conf, fields);
  if (!cs_corosync_conf_nodes_from_variant (conf, nodes, error))
    return NULL;
  after = cs_corosync_conf_to_text (conf, error);
  if (after == NULL || (g_strcmp0 (before, after) != 0 && !write_conf (places, conf, error)))
    return NULL;
  return empty ();
}

/* Corosync ends in order here, and for good: the others have evicted this machine. Its files stay. */
static GVariant *
leave (const CsSetupPlaces  *places,
       GVariant             *fields,
       GError              **error)
{
  g_autoptr(CsCorosyncConf) conf = cs_setup_places_read_conf (places, error);

  if (conf != NULL && conf->is_ours && !cs_setup_corosync_stop (places, error))
    return NULL;
  return conf != NULL ? empty () : NULL;
}

static GVariant *
read_key (const CsSetupPlaces  *places,
          GVariant             *fields,
          GError              **error)
{
  CsSetupFile file = cs_setup_places_get_key (places);
  g_autoptr(GBytes) key = cs_setup_file_read (&file, error);
  g_autoptr(CsCorosyncConf) conf = key != NULL ? cs_setup_places_read_conf (places, error) : NULL;
  GVariantDict result;

  if (conf == NULL)
    return NULL;
  g_variant_dict_init (&result, NULL);
  g_variant_dict_insert_value (&result, "key", g_variant_new_from_bytes (G_VARIANT_TYPE_BYTESTRING, key, TRUE));
  g_variant_dict_insert (&result, "corosync-name", "s", conf->cluster_name);
  g_variant_dict_insert (&result, "detection", "s", cs_detection_get_timing (conf->detection)->name);
  g_variant_dict_insert (&result, "token-ms", "u", conf->token_ms);
  g_variant_dict_insert (&result, "token-coefficient-ms", "u", conf->token_coefficient_ms);
  g_variant_dict_insert (&result, "two-node", "b", conf->is_two_node);
  return g_variant_dict_end (&result);
}

static GVariant *
write_key (const CsSetupPlaces  *places,
           GVariant             *fields,
           GError              **error)
{
  CsSetupFile file = cs_setup_places_get_key (places);
  g_autoptr(GVariant) key = g_variant_lookup_value (fields, "key", G_VARIANT_TYPE_BYTESTRING);
  gsize size = 0;
  const void *data = key != NULL ? g_variant_get_fixed_array (key, &size, 1) : NULL;

  if (size < CS_SETUP_KEY_MIN || size > CS_SETUP_KEY_MAX)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("A key must be %d to %d bytes long"), CS_SETUP_KEY_MIN, CS_SETUP_KEY_MAX);
      return NULL;
    }
  return cs_setup_file_write (&file, data, size, error) ? empty () : NULL;
}

static GVariant *
reload (const CsSetupPlaces  *places,
        GVariant             *fields,
        GError              **error)
{
  if (!cs_setup_corosync_reload (places, error))
    return NULL;
  /* Up to 3.1.9, a reload derives knet's ping timers from the previous token timeout. */
  return !look_up_flag (fields, "changes-token") || cs_setup_corosync_reload (places, error) ? empty () : NULL;
}

static GVariant *
restart (const CsSetupPlaces  *places,
         GVariant             *fields,
         GError              **error)
{
  return cs_setup_corosync_restart (places, error) ? empty () : NULL;
}

/* The host name has become that of another node, and Corosync has taken that node's entry. */
static GVariant *
identify (const CsSetupPlaces  *places,
          GVariant             *fields,
          GError              **error)
{
  g_autoptr(CsCorosyncConf) conf = cs_setup_places_read_conf (places, error);
  guint32 node = 0;

  if (conf == NULL)
    return NULL;
  g_variant_lookup (fields, "node", "u", &node);
  if (!conf->is_ours || cs_corosync_conf_get_node (conf, node) == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _("corosync.conf was not created by Cluster Server, or does not list this node"));
      return NULL;
    }
  cs_corosync_names_disambiguate (conf, node, NULL);
  return write_conf (places, conf, error) ? restart (places, fields, error) : NULL;
}

static gboolean
replace_addresses (CsCorosyncConf *conf, GVariant *addresses)
{
  for (gsize i = 0; i < g_variant_n_children (addresses); i++)
    {
      CsCorosyncConfNode *node;
      guint32 id;

      g_variant_get_child (addresses, i, "{uas}", &id, NULL);
      node = cs_corosync_conf_get_node (conf, id);
      if (node == NULL)
        return FALSE;
      g_strfreev (node->addresses);
      g_variant_get_child (addresses, i, "{u^as}", NULL, &node->addresses);
    }
  return TRUE;
}

/* Gives all nodes new addresses. Corosync cannot reload those, and may have failed to start with the old ones. */
static GVariant *
readdress (const CsSetupPlaces  *places,
           GVariant             *fields,
           GError              **error)
{
  g_autoptr(CsCorosyncConf) conf = cs_setup_places_read_conf (places, error);
  g_autoptr(GVariant) addresses = g_variant_lookup_value (fields, "addresses", G_VARIANT_TYPE ("a{uas}"));
  CsSetupFile file = cs_setup_places_get_conf (places);
  g_auto(CsSetupFindings) findings;
  guint32 node = 0;

  cs_setup_findings_init (&findings);
  if (conf == NULL)
    return NULL;
  g_variant_lookup (fields, "node", "u", &node);
  if (!conf->is_ours || cs_corosync_conf_get_node (conf, node) == NULL || addresses == NULL || !replace_addresses (conf, addresses))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                           _("corosync.conf was not created by Cluster Server, or does not list all nodes. Copy it from another node"));
      return NULL;
    }
  cs_setup_check_addresses ((const char *const *) cs_corosync_conf_get_node (conf, node)->addresses, &findings);
  if (!cs_setup_findings_are_good (&findings, error) || !write_conf (places, conf, error))
    return NULL;
  if (cs_setup_corosync_is_active (places) ? !look_up_flag (fields, "restart") || cs_setup_corosync_restart (places, error)
                                           : cs_setup_corosync_start (places, error))
    return empty ();
  cs_setup_file_restore (&file);
  return NULL;
}

/* First what says that it is a node: whenever it is cut off, it can be done again. */
static GVariant *
take_out (const CsSetupPlaces  *places,
          GVariant             *fields,
          GError              **error)
{
  CsSetupFile identity = cs_setup_places_get_identity (places), key = cs_setup_places_get_key (places), file = cs_setup_places_get_conf (places);
  g_autoptr(CsCorosyncConf) conf = cs_setup_places_read_conf (places, NULL);
  gboolean is_ours = conf != NULL && conf->is_ours;

  if (is_ours && !cs_setup_corosync_stop (places, error))
    return NULL;
  if (!cs_setup_file_remove (&identity, FALSE, error) || !cs_setup_places_move_database (places, error))
    return NULL;
  if (is_ours && !(cs_setup_file_remove (&key, FALSE, error) && cs_setup_file_remove (&file, TRUE, error)))
    return NULL;
  return empty ();
}

static const struct
{
  const char *name;
  GVariant *(*run) (const CsSetupPlaces *places, GVariant *fields, GError **error);
} operations[] = {
  { "check", check }, { "found", found }, { "join", join }, { "update", update }, { "read-key", read_key }, { "write-key", write_key }, { "reload", reload },
  { "restart", restart }, { "identify", identify }, { "leave", leave }, { "remove", take_out },
  { "start-command", cs_setup_update_start }, { "poll-command", cs_setup_update_poll }, { "reboot", cs_setup_update_reboot },
  { "read-output", cs_setup_update_read_output }, { "readdress", readdress },
};

/**
 * cs_setup_operations_run:
 * @places: what to work on
 * @request: of %CS_SETUP_REQUEST_TYPE
 * @error: why it was not done; then everything is as it was, or as the message says
 *
 * Waits.
 *
 * Returns: (transfer floating) (nullable): what came of it, `a{sv}`
 */
GVariant *
cs_setup_operations_run (const CsSetupPlaces  *places,
                         GVariant             *request,
                         GError              **error)
{
  g_autoptr(GVariant) fields = NULL;
  const char *name;

  g_variant_get (request, "(&s@a{sv})", &name, &fields);
  for (guint i = 0; i < G_N_ELEMENTS (operations); i++)
    if (g_str_equal (operations[i].name, name))
      return operations[i].run (places, fields, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _("This version of cluster-setup does not support “%s”"), name);
  return NULL;
}
