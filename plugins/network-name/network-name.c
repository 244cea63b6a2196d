/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-hand-back.h"
#include "cluster-process.h"
#include "cluster-resource-files.h"
#include "name-choices.h"
#include "name-mdns.h"
#include "name-options.h"
#include "name-probe.h"
#include "name-query.h"
#include "name-update.h"

/* Terminate must not wait for a server that does not answer. */
#define TERMINATE_MS 3000

typedef struct
{
  GMutex lock;
  NameMdns *mdns; /* (nullable) (owned): guarded by @lock */
  int has_begun;  /* (atomic): this instance has tried to publish it */
} Name;

static void
set_mdns (ClusterResource *resource,
          NameMdns        *mdns)
{
  Name *name = cluster_resource_get_instance (resource);
  NameMdns *old;

  g_mutex_lock (&name->lock);
  old = name->mdns;
  name->mdns = mdns;
  g_mutex_unlock (&name->lock);
  if (old != NULL)
    name_mdns_free (old);
}

static gpointer
name_open (ClusterResource  *resource,
           GError          **error)
{
  Name *name = g_new0 (Name, 1);

  g_mutex_init (&name->lock);
  return name;
}

static void
name_close (ClusterResource *resource)
{
  Name *name = cluster_resource_get_instance (resource);

  set_mdns (resource, NULL);
  g_mutex_clear (&name->lock);
  g_free (name);
}

/* That nobody answers is the server's fault, not the name's: it does not become better by a restart, and the clients do not ask it alone. */
static gboolean
check_dns (ClusterResource    *resource,
           const NameOptions  *options,
           GError            **error)
{
  g_autoptr(GError) problem = NULL;
  g_auto(GStrv) addresses = name_query_addresses (options, cluster_resource_get_cancellable (resource), &problem);
  g_autofree char *text = NULL;

  cluster_resource_set_status (resource, "Dns", g_variant_new_string (addresses != NULL ? _("answers") : problem->message));
  if (addresses == NULL)
    {
      cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("cannot check '%s': %s"), options->name, problem->message);
      return TRUE;
    }
  if (name_query_is_same (options, addresses))
    return TRUE;
  text = *addresses != NULL ? g_strjoinv (", ", addresses) : g_strdup (_("no address"));
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s' was changed outside the cluster and now resolves to %s"), options->name, text);
  return FALSE;
}

/* Returns: (transfer full) (nullable): a reference */
static NameMdns *
ref_mdns (ClusterResource *resource)
{
  Name *name = cluster_resource_get_instance (resource);
  NameMdns *mdns;

  g_mutex_lock (&name->lock);
  mdns = name->mdns != NULL ? name_mdns_ref (name->mdns) : NULL;
  g_mutex_unlock (&name->lock);
  return mdns;
}

static gboolean
name_is_alive (ClusterResource  *resource,
               GError          **error)
{
  g_autoptr(NameMdns) mdns = ref_mdns (resource);
  g_autoptr(NameOptions) options = name_options_read (resource, error);

  if (options == NULL || (options->name != NULL && !check_dns (resource, options, error)))
    return FALSE;
  if (options->local_name == NULL)
    return TRUE;
  if (mdns != NULL)
    return name_mdns_is_alive (mdns, options->timeout_ms, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s' is not published on the local network"), options->local_name);
  return FALSE;
}

static gboolean
publish (ClusterResource    *resource,
         const NameOptions  *options,
         GError            **error)
{
  NameMdns *mdns;

  if (options->name != NULL)
    {
      cluster_resource_report (resource, 1, _("registering '%s' in DNS"), options->name);
      if (!name_update_register (resource, options, error))
        return FALSE;
    }
  if (options->local_name != NULL)
    {
      cluster_resource_report (resource, 2, _("publishing '%s' on the local network"), options->local_name);
      mdns = name_mdns_new (resource, options, error);
      if (mdns == NULL)
        return FALSE;
      set_mdns (resource, mdns);
    }
  return !g_cancellable_set_error_if_cancelled (cluster_resource_get_cancellable (resource), error);
}

static gboolean
take_back (ClusterResource    *resource,
           const NameOptions  *options,
           guint               timeout_ms,
           GCancellable       *cancellable,
           GError            **error)
{
  set_mdns (resource, NULL);
  return options->name == NULL || !options->is_removed || name_update_remove (resource, options, timeout_ms, cancellable, error);
}

static ClusterResourceResult
name_online (ClusterResource  *resource,
             GError          **error)
{
  g_autoptr(NameOptions) options = name_options_read (resource, error);
  g_autoptr(GError) problem = NULL;
  gboolean is_missing;

  if (options == NULL)
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  set_mdns (resource, NULL);
  g_atomic_int_set (&((Name *) cluster_resource_get_instance (resource))->has_begun, TRUE);
  if (publish (resource, options, &problem))
    return CLUSTER_RESOURCE_DONE;
  /* No nsupdate or no Avahi here */
  is_missing = g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND);
  g_propagate_error (error, g_steal_pointer (&problem));
  take_back (resource, options, TERMINATE_MS, NULL, NULL);
  return is_missing ? CLUSTER_RESOURCE_NOT_ON_THIS_NODE : CLUSTER_RESOURCE_FAILED;
}

static ClusterResourceResult
name_offline (ClusterResource  *resource,
              GError          **error)
{
  g_autoptr(NameOptions) options = name_options_read (resource, NULL);
  g_autoptr(GError) problem = NULL;

  /* What stays in DNS because its server does not answer does no harm: the next online finds the mark. */
  if (options != NULL && !take_back (resource, options, options->timeout_ms, cluster_resource_get_cancellable (resource), &problem))
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("the name could not be removed from DNS: %s"), problem->message);
  return CLUSTER_RESOURCE_DONE;
}

static void
name_terminate (ClusterResource *resource)
{
  g_autoptr(NameOptions) options = name_options_read (resource, NULL);
  g_autoptr(GError) problem = NULL;
  Name *name = cluster_resource_get_instance (resource);

  /* What an earlier monitor registered may be another node's by now: the mark is the same. */
  if (options != NULL && g_atomic_int_get (&name->has_begun) && !take_back (resource, options, TERMINATE_MS, NULL, &problem))
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("the name could not be removed from DNS: %s"), problem->message);
  cluster_process_tree_kill (resource);
}

static ClusterResourceResult
name_control (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  g_autofree char *publish = cluster_resource_dup_string (resource, "Publish");

  if (!g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  if (!g_str_equal (publish, "mdns"))
    cluster_hand_back_add (output, "notes", _("its records stay in DNS, including the TXT record '_cluster' below the name"));
  if (!g_str_equal (publish, "dns"))
    cluster_hand_back_add (output, "warnings", _("the name is no longer announced by multicast DNS. To keep it, add it to /etc/avahi/hosts"));
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
name_type_control (const char  *type_name,
                   const char  *verb,
                   GVariant    *input,
                   GVariant   **output,
                   GError     **error)
{
  static const struct
  {
    const char *verb;
    ClusterResourceResult (*run) (GVariant *input, GVariant **output, GError **error);
  } verbs[] = {
    { "browse", cluster_resource_list_files },
    { "check", name_choices_check },
    { "choices", name_choices_list },
    { "validate", name_choices_validate },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (verbs); i++)
    if (g_str_equal (verb, verbs[i].verb))
      return verbs[i].run (input, output, error);
  return CLUSTER_RESOURCE_UNKNOWN_VERB;
}

#define RESTART CLUSTER_PROPERTY_RESTART

static const ClusterPropertySpec properties[] = {
  { "HostName", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | RESTART, N_("Host name, such as web or web.example.org") },
  { "Addresses", "as", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | RESTART, N_("Virtual IP addresses that the name resolves to") },
  { "Publish", "s", "'dns'", 0, 0, NAME_PUBLISH, NULL, RESTART, N_("Where to publish the name: in DNS (dns), as HOSTNAME.local by multicast DNS (mdns), or both") },
  { "Zone", "s", "''", 0, 0, NULL, NULL, RESTART, N_("DNS zone; derived from HostName if empty") },
  { "Server", "s", "''", 0, 0, NULL, NULL, RESTART, N_("Primary DNS server of the zone; looked up in the zone if empty") },
  { "Port", "u", "53", 1, 65535, NULL, NULL, RESTART, N_("Port of the DNS server") },
  { "KeyFile", "s", "''", 0, 0, NULL, NULL, 0, N_("File with the TSIG key that authorizes DNS updates; must exist on every node") },
  { "GssTsig", "b", "false", 0, 0, NULL, NULL, 0, N_("Authenticate with Kerberos (GSS-TSIG) instead of a TSIG key, as Active Directory requires") },
  { "Keytab", "s", "''", 0, 0, NULL, NULL, 0, N_("Kerberos keytab for GssTsig; must exist on every node") },
  { "Ttl", "u", G_STRINGIFY (NAME_TTL), 0, 604800, NULL, "s", RESTART, N_("How long clients may cache the DNS records") },
  { "ConflictCheck", "b", "true", 0, 0, NULL, NULL, 0, N_("Do not overwrite a name that resolves to other addresses") },
  { "RemoveAtOffline", "b", "true", 0, 0, NULL, NULL, 0, N_("Remove the name from DNS when the resource goes offline") },
  { "TimeoutMs", "u", G_STRINGIFY (NAME_TIMEOUT_MS), 1000, 60000, NULL, "ms", 0, N_("Timeout for one DNS update or query") },
  { NULL },
};

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "network-name",
  .display_name = N_("Network Name"),
  .description = N_("A DNS or mDNS name that resolves to the group's virtual IP addresses"),
  .version = PACKAGE_VERSION,
  .flags = CLUSTER_RESOURCE_FLAG_NETWORK,
  .properties = properties,
  .open = name_open,
  .close = name_close,
  .online = name_online,
  .offline = name_offline,
  .probe = name_probe,
  .review = name_choices_review,
  .terminate = name_terminate,
  .is_alive = name_is_alive,
  .resource_control = name_control,
  .resource_type_control = name_type_control,
};

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  if (g_str_equal (type_name, table.type_name) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("this module provides type '%s' only for Resource API version %d"), table.type_name,
               CLUSTER_RESOURCE_ABI);
  return NULL;
}
