/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-request.h"
#include "cs-tree.h"

/* Keeps the cost of a change with thousands of doubtful values linear. */
#define WARNINGS_MAX 100

static void
read_options (CsRequest *self)
{
  g_variant_lookup (self->options, "plan", "b", &self->plan);
  g_variant_lookup (self->options, "expect-revision", "t", &self->expect_revision);
  g_variant_lookup (self->options, "request-id", "s", &self->request_id);
  g_variant_lookup (self->options, "reason", "s", &self->reason);
  g_variant_lookup (self->options, "timeout-ms", "u", &self->timeout_ms);
  g_variant_lookup (self->options, "confirm", "s", &self->confirm);
}

/**
 * cs_request_new:
 * @kind: kind of the object called
 * @object_id: its id
 * @interface: interface
 * @method: method
 * @parameters: arguments without the options; a floating reference is taken over
 * @options: (nullable): `a{sv}`, checked already; a floating reference is taken over
 * @answer: told the outcome, once
 * @user_data: for @answer
 *
 * The caller fills in who asks, @new_id and @time_us. The common options are taken out of @options.
 *
 * Returns: (transfer full): a request
 */
CsRequest *
cs_request_new (CsObjectKind     kind,
                const char      *object_id,
                const char      *interface,
                const char      *method,
                GVariant        *parameters,
                GVariant        *options,
                CsRequestAnswer  answer,
                gpointer         user_data)
{
  CsRequest *self = g_new0 (CsRequest, 1);

  g_ref_count_init (&self->references);
  self->kind = kind;
  self->object_id = g_strdup (object_id);
  self->interface = g_strdup (interface);
  self->method = g_strdup (method);
  self->parameters = g_variant_ref_sink (parameters);
  self->options = g_variant_ref_sink (options != NULL ? options : g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0));
  if (g_variant_n_children (self->options) > 0)
    read_options (self);
  self->answer = answer;
  self->user_data = user_data;
  return self;
}

/**
 * cs_request_ref:
 * @self: a request
 *
 * Returns: (transfer full): @self
 */
CsRequest *
cs_request_ref (CsRequest *self)
{
  g_ref_count_inc (&self->references);
  return self;
}

static void
request_finish (CsRequest    *self,
                GVariant     *result,
                const GError *error)
{
  g_autoptr(GVariant) owned = result != NULL ? g_variant_ref_sink (result) : NULL;

  g_return_if_fail (!self->answered);
  self->answered = TRUE;
  if (self->answer != NULL)
    self->answer (self, owned, error, self->user_data);
}

/**
 * cs_request_unref:
 * @self: (transfer full): a request
 *
 * Drops a reference.
 */
void
cs_request_unref (CsRequest *self)
{
  g_autoptr(GError) error = NULL;

  if (!g_ref_count_dec (&self->references))
    return;
  if (!self->answered)
    {
      error = g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("The call %s.%s ended without a reply. For details, run: journalctl -u clusterd"), self->interface, self->method);
      request_finish (self, NULL, error);
    }
  g_free (self->object_id);
  g_free (self->interface);
  g_free (self->method);
  g_variant_unref (self->parameters);
  g_variant_unref (self->options);
  g_free (self->request_id);
  g_free (self->reason);
  g_free (self->confirm);
  g_free (self->caller);
  g_free (self->author);
  g_free (self->new_id);
  g_clear_pointer (&self->result, g_variant_unref);
  g_clear_pointer (&self->lines, cs_tree_free);
  g_free (self);
}

/**
 * cs_request_return:
 * @self: a request not yet answered
 * @result: (nullable): the method's out arguments, a tuple; a floating reference is taken over
 *
 * Answers.
 */
void
cs_request_return (CsRequest *self,
                   GVariant  *result)
{
  g_autoptr(GVariant) owned = result != NULL ? g_variant_ref_sink (result) : NULL;
  __typeof__ (self->review) review = self->review;

  self->review = NULL;
  if (review != NULL && owned != NULL)
    review (self, owned, self->review_data);
  else
    request_finish (self, owned, NULL);
}

/**
 * cs_request_add_result:
 * @self: a request for a changing method
 * @name: a key of its result
 * @value: the value; a floating reference is taken over
 *
 * Sets an entry that cs_request_return_changed() will add to the result.
 */
void
cs_request_add_result (CsRequest  *self,
                       const char *name,
                       GVariant   *value)
{
  g_autoptr(GVariantDict) result = g_variant_dict_new (self->result);

  g_variant_dict_insert_value (result, name, value);
  g_clear_pointer (&self->result, g_variant_unref);
  self->result = g_variant_ref_sink (g_variant_dict_end (result));
}

/* Adds to the result `warnings`. A request may be examined several times, so a known @warning is not repeated. */
void
cs_request_add_warning (CsRequest  *self,
                        const char *warning)
{
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  g_auto(GStrv) earlier = NULL, all = NULL;

  if (self->result != NULL && g_variant_lookup (self->result, "warnings", "^as", &earlier))
    g_strv_builder_addv (builder, (const char **) earlier);
  if (earlier != NULL && (g_strv_length (earlier) >= WARNINGS_MAX || g_strv_contains ((const char *const *) earlier, warning)))
    return;
  g_strv_builder_add (builder, warning);
  all = g_strv_builder_end (builder);
  cs_request_add_result (self, "warnings", g_variant_new_strv ((const char *const *) all, -1));
}

/**
 * cs_request_return_changed:
 * @self: a request for a changing method
 * @job_path: (nullable): the job, %NULL: nothing is left to do
 * @revision: of the change, 0: nothing was changed
 * @object_path: (nullable): what was made
 *
 * Answers `(o job, a{sv} result)`. Of one that is only planned, it says that nothing would happen.
 */
void
cs_request_return_changed (CsRequest  *self,
                           const char *job_path,
                           guint64     revision,
                           const char *object_path)
{
  GVariantBuilder result;

  g_variant_builder_init (&result, G_VARIANT_TYPE_VARDICT);
  for (gsize i = 0; self->result != NULL && i < g_variant_n_children (self->result); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (self->result, i);

      g_variant_builder_add_value (&result, entry);
    }
  if (revision != 0)
    g_variant_builder_add (&result, "{sv}", "revision", g_variant_new_uint64 (revision));
  if (object_path != NULL)
    g_variant_builder_add (&result, "{sv}", "object", g_variant_new_object_path (object_path));
  if (self->plan)
    g_variant_builder_add (&result, "{sv}", "plan", g_variant_new_parsed ("{'steps': <@a(sossu) []>}"));
  cs_request_return (self, g_variant_new ("(oa{sv})", job_path != NULL ? job_path : "/", &result));
}

/**
 * cs_request_return_error:
 * @self: a request not yet answered
 * @error: why not
 *
 * Refuses.
 */
void
cs_request_return_error (CsRequest    *self,
                         const GError *error)
{
  request_finish (self, NULL, error);
}

/**
 * cs_request_return_new_error:
 * @self: a request not yet answered
 * @code: a #ClusterError
 * @format: what, why and what to do
 * @...: for @format
 *
 * Refuses.
 */
void
cs_request_return_new_error (CsRequest  *self,
                             int         code,
                             const char *format,
                             ...)
{
  g_autoptr(GError) error = NULL;
  va_list arguments;

  va_start (arguments, format);
  error = g_error_new_valist (CLUSTER_ERROR, code, format, arguments);
  va_end (arguments);
  request_finish (self, NULL, error);
}

/**
 * cs_request_require:
 * @self: a request not yet answered
 * @rights: #CsRight flags
 *
 * Returns: whether the caller is known to have @rights. If not, @self is answered; the bus then asks polkit and makes the request again
 */
gboolean
cs_request_require (CsRequest *self,
                    guint      rights)
{
  self->needed = rights & self->unchecked;
  if (self->needed == 0)
    return TRUE;
  cs_request_return_new_error (self, CLUSTER_ERROR_NOT_AUTHORIZED, _("The caller is not authorized for this change"));
  return FALSE;
}

static gboolean
note_first_line (const char *key,
                 GVariant   *value,
                 guint64     line,
                 gpointer    user_data)
{
  guint64 *first = user_data;

  *first = *first == 0 ? line : MIN (*first, line);
  return TRUE;
}

/* The line of @key or, if the file lacks it, the first line of its section. 0: neither is there. */
static guint
find_line (CsTree     *lines,
           const char *key)
{
  g_autofree char *section = g_strndup (key, strrchr (key, '/') - key + 1);
  guint64 line = 0;

  if (cs_tree_lookup (lines, key, &line) == NULL)
    cs_tree_visit (lines, section, note_first_line, &line);
  return (guint) line;
}

/**
 * cs_request_refuse_key:
 * @self: a request not yet answered
 * @key: (nullable): the database key that @error is about
 * @error: the cause
 *
 * Refuses a change. For an import, the message names the line of @key.
 */
void
cs_request_refuse_key (CsRequest    *self,
                       const char   *key,
                       const GError *error)
{
  guint line = self->lines != NULL && key != NULL ? find_line (self->lines, key) : 0;

  if (line != 0)
    cs_request_return_new_error (self, error->code, _("Line %u of the configuration: %s. Nothing was changed"), line, error->message);
  else if (key != NULL && g_str_equal (self->method, "Restore") && error->code == CLUSTER_ERROR_INVALID_ARGUMENT)
    cs_request_return_new_error (self, error->code, _("The backup is invalid at %s: %s. Nothing was changed. To leave invalid values out, add --skip-invalid"),
                                 key, error->message);
  else if (key != NULL && g_str_equal (self->method, "Undo") && error->code == CLUSTER_ERROR_INVALID_ARGUMENT)
    cs_request_return_new_error (self, error->code, _("The undo would make %s invalid: %s. Nothing was changed"), key, error->message);
  else
    cs_request_return_error (self, error);
}
