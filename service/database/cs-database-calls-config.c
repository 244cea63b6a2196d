/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-text-file.h"
#include "cs-config-read.h"
#include "cs-config-syntax.h"
#include "cs-config-write.h"
#include "cs-database-calls-private.h"
#include "cs-key.h"
#include "cs-migrate.h"
#include "cs-runtime.h"
#include "cs-secret.h"

/* Chooses between the formats of configuration files for Export and Import. */

#define LATEST_FORMAT 3
/* Enough for any configuration within the limits of cs-limits.h. */
#define SECTIONS_MAX 30000
#define SETTINGS_MAX 330000
#define COMMAS_MAX 500000 /* bounds the items of lists */

/* The configuration as it would be after a file is applied. */
typedef struct
{
  CsDatabaseCalls *calls;
  CsTree *tree;
  gboolean shows_private;
} Proposal;

static CsTransaction *
read_sections (CsDatabaseCalls *self,
               CsTree *tree,
               CsRequest *request,
               const char *text,
               gboolean is_merge,
               GError **error)
{
  g_autoptr (GPtrArray) warnings = g_ptr_array_new_with_free_func (g_free);
  CsConfigSource source = { self->model, tree, cs_database_calls_is_exported, self };
  CsConfigImport import = { is_merge, request->new_id != NULL ? request->new_id : "", NULL, warnings };
  CsTransaction *change;

  if (strlen (text) > CS_TEXT_MAX)
    {
      cs_config_syntax_refuse (error, _ ("The configuration is longer than %d bytes. Nothing was changed"),
                               CS_TEXT_MAX);
      return NULL;
    }
  import.lines = request->lines = cs_tree_new ();
  change = cs_config_read (&source, text, &import, error);
  if (warnings->len > 0)
    cs_request_add_result (request, "warnings",
                           g_variant_new_strv ((const char *const *) warnings->pdata, warnings->len));
  return change;
}

/* Refuses a long file before it is parsed. */
static gboolean
check_length (const char *text, GError **error)
{
  guint n_sections = 0, n_settings = 0, n_commas = 0;

  for (const char *line = text; *(line += strspn (line, " \t\r\n")) != '\0'; line = strchrnul (line, '\n'))
    {
      n_sections += *line == '[';
      n_settings += strchr ("[#;", *line) == NULL;
    }
  for (const char *c = text; *c != '\0'; c++)
    n_commas += *c == ',';
  if (n_sections <= SECTIONS_MAX && n_settings <= SETTINGS_MAX && n_commas <= COMMAS_MAX)
    return TRUE;
  return cs_config_syntax_refuse (
    error, _ ("The configuration has more than %d sections, %d settings or %d commas. Nothing was changed"),
    SECTIONS_MAX, SETTINGS_MAX, COMMAS_MAX);
}

static CsTransaction *
read_text (CsDatabaseCalls *self, CsTree *tree, CsRequest *request, const char *written, GError **error)
{
  g_autofree char *text = cluster_text_decode (written, strlen (written), error);
  gboolean is_merge = FALSE;
  CsTransaction *change;

  if (text == NULL || !check_length (text, error))
    return NULL;
  g_variant_lookup (request->options, "merge", "b", &is_merge);
  g_clear_pointer (&request->lines, cs_tree_free);
  if (cluster_text_get_format (text) > LATEST_FORMAT)
    {
      cs_config_syntax_refuse (
        error, _ ("The configuration has format %u, and this release reads formats 1 to 3. Nothing was changed"),
        cluster_text_get_format (text));
      return NULL;
    }
  if (cluster_text_get_format (text) >= 2 && self->model != NULL)
    change = read_sections (self, tree, request, text, is_merge, error);
  else
    change =
      cs_text_import (tree, self->model, text, is_merge, cs_database_calls_is_exported, self, &request->lines, error);
  if (change != NULL && self->model != NULL)
    cs_migrate_change (self->model, tree, change);
  if (change != NULL)
    cs_runtime_keep (change, tree);
  return change;
}

/* The model does not know the resources that the file would create, so their types are asked directly. */
static gboolean
is_proposal_exported (const char *key, gpointer user_data)
{
  Proposal *proposal = user_data;
  CsModel *model = proposal->calls->model;
  g_autofree char *type_key = NULL;
  GVariant *type;
  CsKey parts;

  if (model == NULL || !cs_key_parse (key, &parts) || parts.kind != CS_OBJECT_RESOURCE || !parts.is_private
      || cs_tree_lookup (cs_database_get_tree (proposal->calls->database), key, NULL) != NULL)
    return cs_database_calls_is_exported (key, proposal->calls);
  type_key = cs_key_sibling (key, &parts, "Type");
  type = cs_tree_lookup (proposal->tree, type_key, NULL);
  return type != NULL && g_variant_is_of_type (type, G_VARIANT_TYPE_STRING)
         && !cs_resource_type_is_secret (cs_model_get_type_by_name (model, g_variant_get_string (type, NULL)),
                                         parts.property);
}

static char *
write_text (const CsConfigSource *source, guint format, const char *scope)
{
  return format >= 2 ? cs_config_write (source, format, scope)
                     : cs_text_export (source->tree, scope, source->shows_private, source->exported, source->user_data);
}

static gboolean
copy_masked (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Proposal *proposal = user_data;
  g_autoptr (GVariant) shown =
    cs_secret_show_in_export (cs_database_get_tree (proposal->calls->database), key, value, proposal->shows_private);

  if (shown == NULL || !cs_database_calls_is_visible (proposal->calls, key))
    cs_tree_set (proposal->tree, key, g_variant_new_string (CS_SECRET_PLACEHOLDER), revision);
  else
    cs_tree_set (proposal->tree, key, shown, revision);
  return TRUE;
}

static gboolean
shows_private (CsRequest *request)
{
  gboolean is_redacted = FALSE;

  g_variant_lookup (request->options, "redacted", "b", &is_redacted);
  return !is_redacted && ((request->denied | request->unchecked) & CS_RIGHT_CONFIGURE) == 0;
}

/* The caller may only view, and the file could remove the marks of secrets. So it is applied to a copy that has no
 * secrets. */
static char *
write_proposal (CsDatabaseCalls *self, CsRequest *request, const char *text, guint format, GError **error)
{
  g_autoptr (CsTree) copy = cs_tree_new ();
  Proposal proposal = { self, copy, shows_private (request) };
  CsConfigSource source = { self->model, copy, is_proposal_exported, &proposal, proposal.shows_private };
  g_autoptr (CsTransaction) change = NULL;

  cs_tree_visit (cs_database_get_tree (self->database), "", copy_masked, &proposal);
  change = read_text (self, copy, request, text, error);
  if (change == NULL)
    return NULL;
  cs_applied_free (cs_transaction_apply (change, copy, 0, 0));
  return write_text (&source, format, NULL);
}

/* Returns the transaction that applies a file of any format, and notes the lines of its keys in @request. */
CsTransaction *
cs_database_calls_read_text (CsDatabaseCalls *self, CsRequest *request, const char *written, GError **error)
{
  return read_text (self, cs_database_get_tree (self->database), request, written, error);
}

/* Returns the export that the options `format` and `proposed` of @request ask for. @scope: (nullable): the key of one
 * object */
char *
cs_database_calls_write_text (CsDatabaseCalls *self, CsRequest *request, const char *scope, GError **error)
{
  CsConfigSource source = { self->model, cs_database_get_tree (self->database), cs_database_calls_is_exported, self,
                            shows_private (request) };
  const char *proposed = NULL;
  guint format = 1;

  g_variant_lookup (request->options, "format", "u", &format);
  if (format != 1 && (format == 0 || format > LATEST_FORMAT || self->model == NULL))
    {
      cs_config_syntax_refuse (error, _ ("This release writes formats 1 to 3, not format %u"), format);
      return NULL;
    }
  if (!g_variant_lookup (request->options, "proposed", "&s", &proposed))
    return write_text (&source, format, scope);
  if (scope == NULL)
    return write_proposal (self, request, proposed, format, error);
  cs_config_syntax_refuse (error, _ ("The options “object” and “proposed” cannot be combined"));
  return NULL;
}
