/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-undo-summary.h"
#include "cs-database-calls-private.h"
#include "cs-runtime.h"

/* Cluster.Undo: the name of an undo in the history, and the confirmation that a client asks for. */

#define MAX_EARLIER 256

/* The summary of the change that an undo or a redo was about. */
static const char *
skip_prefix (const char *summary)
{
  cluster_undo_summary_read (summary, &summary);
  return summary;
}

static char *
summarize (CsRequest *request, const char *undone)
{
  g_autoptr (GVariant) earlier = g_variant_lookup_value (request->options, "earlier", G_VARIANT_TYPE ("at"));
  guint n_more = earlier != NULL ? g_variant_n_children (earlier) : 0;
  const char *change;
  gboolean is_redo = cluster_undo_summary_read (undone, &change) == CLUSTER_SUMMARY_OF_UNDO;
  GString *text = g_string_new (is_redo ? CLUSTER_REDONE : CLUSTER_UNDONE);
  guint64 revision;

  g_variant_get_child (request->parameters, 0, "t", &revision);
  if (*undone == '\0')
    g_string_append_printf (text, "revision %" G_GUINT64_FORMAT, revision);
  g_string_append (text, change);
  if (n_more > 0)
    g_string_append_printf (
      text, g_dngettext (GETTEXT_PACKAGE, ", and %u more change", ", and %u more changes", n_more), n_more);
  return g_string_free (text, FALSE);
}

/* Whether @change is about @property of an object in @folder. */
static gboolean
is_about (const CsChange *change, const char *folder, const char *property)
{
  const char *end = g_str_has_prefix (change->key, folder) ? strchr (change->key + strlen (folder), '/') : NULL;

  return end != NULL && g_str_equal (end + 1, property);
}

static gboolean
sets (const CsChange *change, const char *printed)
{
  g_autofree char *text = change->kind == CS_CHANGE_SET ? g_variant_print (change->value, FALSE) : NULL;

  return g_strcmp0 (text, printed) == 0;
}

/* Returns: (nullable): a warning, if @change takes the last fence device from a node */
static char *
describe_lost_fencing (const CsChange *change, CsTree *tree)
{
  g_autofree char *name_key = NULL;
  GVariant *name;

  if (!is_about (change, "/nodes/", "FenceLevels") || (change->kind == CS_CHANGE_SET && !sets (change, "[]")))
    return NULL;
  name_key = g_strdup_printf ("%.*s/Name", (int) (strrchr (change->key, '/') - change->key), change->key);
  name = cs_tree_lookup (tree, name_key, NULL);
  if (name == NULL || !g_variant_is_of_type (name, G_VARIANT_TYPE_STRING))
    return NULL;
  return g_strdup_printf (_ ("Node “%s” will have no fence device"), g_variant_get_string (name, NULL));
}

/* Adds the warnings and `confirmation` to the plan. An undo needs what the direct command with the same effect needs.
 */
static void
assess (CsRequest *request, CsTransaction *undo, CsTree *tree, const char *undone)
{
  g_autoptr (GPtrArray) warnings = g_ptr_array_new_with_free_func (g_free);
  gboolean needs_name = g_str_has_prefix (undone, "Restore /"), needs_yes = g_str_has_prefix (undone, "Import");
  gboolean deletes_group = FALSE, deletes_resource = FALSE;
  guint n_deleted_keys = 0;
  const char *need;

  for (guint i = 0; i < undo->changes->len; i++)
    {
      const CsChange *change = undo->changes->pdata[i];
      char *warning = describe_lost_fencing (change, tree);

      if (warning != NULL)
        g_ptr_array_add (warnings, warning);
      needs_name |= g_str_equal (change->key, "/cluster/FencingPolicy") && sets (change, "'none'");
      needs_yes |= is_about (change, "/nodes/", "Stopped") && sets (change, "true");
      if (change->kind != CS_CHANGE_DELETE)
        continue;
      deletes_group |= is_about (change, "/groups/", "Name");
      deletes_resource |= is_about (change, "/resources/", "Name");
      n_deleted_keys += g_str_has_prefix (change->key, "/applications/");
    }
  needs_yes |= (deletes_group && deletes_resource) || n_deleted_keys > 1;
  need = needs_name ? "name" : needs_yes ? "yes" : warnings->len > 0 ? "ask" : "none";
  cs_request_add_result (request, "warnings",
                         g_variant_new_strv ((const char *const *) warnings->pdata, warnings->len));
  cs_request_add_result (request, "confirmation", g_variant_new_string (need));
}

/* A drain is runtime state, which an undo keeps. It ends with the pause of its node, as it does when the node resumes.
 */
static void
end_drains (CsTransaction *undo, CsTree *tree)
{
  for (guint i = undo->changes->len; i-- > 0;)
    {
      const CsChange *change = undo->changes->pdata[i];
      g_autofree char *key = NULL;

      if (!is_about (change, "/nodes/", "Paused") || sets (change, "true"))
        continue;
      key = g_strdup_printf ("%.*s/Drain", (int) (strrchr (change->key, '/') - change->key), change->key);
      if (cs_tree_lookup (tree, key, NULL) != NULL)
        cs_transaction_delete (undo, key);
    }
}

static void
undo_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  CsDatabaseCall *call = user_data;
  CsTree *tree = cs_database_get_tree (CS_DATABASE (source));
  g_autoptr (GError) error = NULL;
  CsTransaction *undo = cs_database_undo_finish (CS_DATABASE (source), result, &error);

  if (undo == NULL)
    cs_request_return_error (call->request, error);
  else
    {
      g_autofree char *undone = g_steal_pointer (&undo->summary);

      cs_runtime_keep (undo, tree);
      end_drains (undo, tree);
      call->summary = summarize (call->request, undone);
      cs_request_add_result (call->request, "summary", g_variant_new_string (call->summary));
      if (call->request->plan)
        assess (call->request, undo, tree, skip_prefix (undone));
      cs_database_calls_finish (call->calls, call->request, undo, call->summary, TRUE);
    }
  cs_database_call_free (call);
}

static gboolean
is_ascending (GVariant *earlier, guint64 last)
{
  gsize count;
  const guint64 *revisions = g_variant_get_fixed_array (earlier, &count, sizeof (guint64));

  for (gsize i = 0; i < count; i++)
    if (revisions[i] >= (i + 1 < count ? revisions[i + 1] : last))
      return FALSE;
  return TRUE;
}

void
cs_database_calls_undo (CsDatabaseCalls *self, CsRequest *request)
{
  g_autoptr (GVariant) earlier = g_variant_lookup_value (request->options, "earlier", G_VARIANT_TYPE ("at"));
  guint64 revision;

  if (cs_database_calls_is_known (self, request))
    return;
  g_variant_get_child (request->parameters, 0, "t", &revision);
  if (earlier != NULL && (g_variant_n_children (earlier) > MAX_EARLIER || !is_ascending (earlier, revision)))
    cs_request_return_new_error (
      request, CLUSTER_ERROR_INVALID_ARGUMENT,
      _ ("The option “earlier” takes at most %d revisions in ascending order, all before the revision to undo"),
      MAX_EARLIER);
  else
    cs_database_undo_async (self->database, revision, earlier, undo_cb, cs_database_call_new (self, request));
}
