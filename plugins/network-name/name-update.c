/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-process.h"
#include "cluster-run.h"
#include "name-query.h"
#include "name-update.h"

/* The record that says whose the name is, below it so that it is in nobody's way: _cluster.web.example.org */
#define MARK_LABEL "_cluster"
#define MARK_TEXT "cluster-resource="

/* What nsupdate(1) may take on top of its own limit */
#define PATIENCE_MS 2000

typedef enum
{
  UPDATE_DONE,
  UPDATE_UNLIKE, /* a prerequisite was not as it should be, nothing was changed */
  UPDATE_FAILED,
} UpdateResult;

/* In what state the name may be when it is registered */
enum
{
  STATE_OURS,
  STATE_FREE,
  STATE_SAME,
  STATE_ANY,
};

static GString *
begin (const NameOptions *options)
{
  GString *script = g_string_new (NULL);

  if (options->server != NULL)
    g_string_append_printf (script, "server %s %u\n", options->server, options->port);
  if (options->zone != NULL)
    g_string_append_printf (script, "zone %s\n", options->zone);
  return script;
}

/* RFC 2136: the server answers so when a prerequisite is not met. */
static gboolean
is_unlike (const char *printed)
{
  static const char *const answers[] = { "NXRRSET", "YXRRSET", "NXDOMAIN", "YXDOMAIN" };

  for (gsize i = 0; i < G_N_ELEMENTS (answers); i++)
    if (strstr (printed, answers[i]) != NULL)
      return TRUE;
  return FALSE;
}

static void
set_update_error (GError            **error,
                  const NameOptions  *options,
                  const char         *text)
{
  if (strstr (text, "REFUSED") != NULL || strstr (text, "NOTAUTH") != NULL || strstr (text, "BADKEY") != NULL || strstr (text, "BADSIG") != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                 _("the DNS server refused the update of '%s' from this node (%s); check KeyFile or Keytab, and the server's update-policy"), options->name, text);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot update '%s' in DNS: %s"), options->name, text);
}

/* Has nsupdate(1) carry out @script as one transaction. */
static UpdateResult
send_update (ClusterResource    *resource,
             const NameOptions  *options,
             GString            *script,
             guint               timeout_ms,
             GCancellable       *cancellable,
             GError            **error)
{
  g_autofree char *limit = g_strdup_printf ("%u", MAX (timeout_ms / 1000, 1));
  g_autofree char *keytab = options->keytab != NULL ? g_strconcat ("KRB5_CLIENT_KTNAME=", options->keytab, NULL) : NULL;
  const char *environment[] = { keytab, "KRB5CCNAME=MEMORY:cluster", NULL };
  const char *argv[8] = { "nsupdate", "-t", limit };
  ClusterRun run = { .argv = argv, .resource = resource, .accepts_any_status = TRUE, .cancellable = cancellable };
  g_auto(ClusterRunResult) result = { 0 };

  if (options->is_gss)
    argv[3] = "-g";
  else if (options->key_file != NULL)
    {
      argv[3] = "-k";
      argv[4] = options->key_file;
    }
  if (keytab != NULL)
    run.environment = environment;
  g_string_append (script, "send\n");
  run.input = script->str;
  if (!cluster_run (&run, timeout_ms + PATIENCE_MS, &result, error))
    {
      if (result.has_started)
        g_prefix_error (error, _("cannot update '%s' in DNS: "), options->name);
      return UPDATE_FAILED;
    }
  if (result.status == 0)
    return UPDATE_DONE;
  if (is_unlike (result.errors))
    return UPDATE_UNLIKE;
  set_update_error (error, options, result.reason);
  return UPDATE_FAILED;
}

static void
require_mark (GString           *script,
              ClusterResource   *resource,
              const NameOptions *options)
{
  g_string_append_printf (script, "prereq yxrrset %s.%s. IN TXT \"%s%s\"\n", MARK_LABEL, options->name, MARK_TEXT, cluster_resource_get_id (resource));
}

static void
require_nothing (GString           *script,
                 const NameOptions *options)
{
  static const char *const types[] = { "A", "AAAA", "CNAME" };

  for (gsize i = 0; i < G_N_ELEMENTS (types); i++)
    g_string_append_printf (script, "prereq nxrrset %s. IN %s\n", options->name, types[i]);
}

/* Exactly the addresses that it should have, and no mark of another resource */
static void
require_same (GString           *script,
              const NameOptions *options)
{
  gboolean has[2] = { FALSE, FALSE };

  for (guint i = 0; options->addresses[i] != NULL; i++)
    {
      gboolean is_ipv6 = name_options_is_ipv6 (options->addresses[i]);

      g_string_append_printf (script, "prereq yxrrset %s. IN %s %s\n", options->name, is_ipv6 ? "AAAA" : "A", options->addresses[i]);
      has[is_ipv6] = TRUE;
    }
  for (guint i = 0; i < 2; i++)
    if (!has[i])
      g_string_append_printf (script, "prereq nxrrset %s. IN %s\n", options->name, i == 1 ? "AAAA" : "A");
  g_string_append_printf (script, "prereq nxrrset %s.%s. IN TXT\n", MARK_LABEL, options->name);
}

static void
delete_all (GString           *script,
            const NameOptions *options)
{
  g_string_append_printf (script, "update delete %s. IN A\nupdate delete %s. IN AAAA\nupdate delete %s.%s. IN TXT\n", options->name, options->name,
                          MARK_LABEL, options->name);
}

static void
add_all (GString           *script,
         ClusterResource   *resource,
         const NameOptions *options)
{
  for (guint i = 0; options->addresses[i] != NULL; i++)
    g_string_append_printf (script, "update add %s. %u IN %s %s\n", options->name, options->ttl,
                            name_options_is_ipv6 (options->addresses[i]) ? "AAAA" : "A", options->addresses[i]);
  g_string_append_printf (script, "update add %s.%s. %u IN TXT \"%s%s\"\n", MARK_LABEL, options->name, options->ttl, MARK_TEXT,
                          cluster_resource_get_id (resource));
}

static void
set_conflict_error (GError            **error,
                    const NameOptions  *options,
                    GCancellable       *cancellable)
{
  g_auto(GStrv) addresses = name_query_addresses (options, cancellable, NULL);
  g_autofree char *text = addresses != NULL && *addresses != NULL ? g_strjoinv (", ", addresses) : g_strdup (_("another target"));

  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT,
               _("'%s' already resolves to %s and is not marked as owned by this resource; remove it from DNS or choose a different name"), options->name,
               text);
}

/**
 * name_update_register:
 * @resource: a resource that comes online
 * @options: its properties
 * @error: %CLUSTER_ERROR_CONFLICT: the name is somebody else's; %CLUSTER_ERROR_NOT_AUTHORIZED: the server refuses; %CLUSTER_ERROR_FAILED
 *
 * Has the name lead to its addresses and nowhere else. Each attempt is one transaction of the server with what it requires, so that two who want the
 * same name cannot both get it.
 *
 * Returns: whether it does
 */
gboolean
name_update_register (ClusterResource    *resource,
                      const NameOptions  *options,
                      GError            **error)
{
  GCancellable *cancellable = cluster_resource_get_cancellable (resource);
  UpdateResult result = UPDATE_UNLIKE;

  /* It is ours; or nobody's; or just as we want it but without a mark, put there by hand. */
  for (guint state = options->is_checked ? STATE_OURS : STATE_ANY; state <= STATE_ANY && result == UPDATE_UNLIKE; state++)
    {
      g_autoptr(GString) script = begin (options);

      if (state == STATE_ANY && options->is_checked)
        break;
      if (state == STATE_OURS)
        require_mark (script, resource, options);
      else if (state == STATE_FREE)
        require_nothing (script, options);
      else if (state == STATE_SAME)
        require_same (script, options);
      delete_all (script, options);
      add_all (script, resource, options);
      result = send_update (resource, options, script, options->timeout_ms, cancellable, error);
    }
  if (result == UPDATE_UNLIKE)
    set_conflict_error (error, options, cancellable);
  return result == UPDATE_DONE;
}

/**
 * name_update_remove:
 * @resource: a resource
 * @options: its properties
 * @timeout_ms: how long it may take
 * @cancellable: (nullable): ends it early
 * @error: as of name_update_register()
 *
 * Removes the name from DNS if it is this resource's.
 *
 * Returns: whether it is not there any more, or not this resource's
 */
gboolean
name_update_remove (ClusterResource    *resource,
                    const NameOptions  *options,
                    guint               timeout_ms,
                    GCancellable       *cancellable,
                    GError            **error)
{
  g_autoptr(GString) script = begin (options);

  require_mark (script, resource, options);
  delete_all (script, options);
  return send_update (resource, options, script, timeout_ms, cancellable, error) != UPDATE_FAILED;
}
