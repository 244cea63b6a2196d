/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-reply.h"
#include "ocf-action.h"
#include "ocf-catalog.h"
#include "ocf-control.h"
#include "ocf-drbd.h"
#include "ocf-lvm.h"
#include "ocf-meta.h"
#include "ocf-promotable.h"

#define VALIDATE_LIMIT_MS 20000

static void
add_choice (GVariantBuilder *choices,
            const char      *value,
            const char      *description)
{
  g_variant_builder_open (choices, G_VARIANT_TYPE_VARDICT);
  g_variant_builder_add (choices, "{sv}", "value", g_variant_new_string (value));
  g_variant_builder_add (choices, "{sv}", "description", g_variant_new_string (description != NULL ? description : ""));
  g_variant_builder_close (choices);
}

static OcfIdentity *
read_identity (GVariant  *input,
               GError   **error)
{
  const char *agent = NULL;

  g_variant_lookup (input, "Agent", "&s", &agent);
  return ocf_identity_parse (agent, error);
}

static OcfMetadata *
read_metadata (GVariant  *input,
               GError   **error)
{
  g_autoptr(OcfIdentity) identity = read_identity (input, error);

  return identity != NULL ? ocf_catalog_get (identity, error) : NULL;
}

/* Only what is known already is described: asking each of a hundred agents takes seconds. */
static void
add_agents (GVariantBuilder *choices)
{
  g_autoptr(GPtrArray) identities = ocf_identity_list ();

  for (guint i = 0; i < identities->len; i++)
    {
      const OcfIdentity *identity = g_ptr_array_index (identities, i);
      g_autoptr(OcfMetadata) metadata = ocf_catalog_peek (identity);

      add_choice (choices, identity->text, metadata != NULL ? metadata->shortdesc : NULL);
    }
}

static void
add_parameters (GVariantBuilder   *choices,
                const OcfMetadata *metadata)
{
  for (guint i = 0; i < metadata->parameters->len; i++)
    {
      const OcfParameter *parameter = g_ptr_array_index (metadata->parameters, i);

      if (!parameter->is_deprecated)
        add_choice (choices, parameter->name, parameter->shortdesc);
    }
}

/* Input: `property` s, `Agent` or `Parameters` (then also Agent). Output: `choices` aa{sv} of `value` and `description` */
static ClusterResourceResult
list_choices (GVariant  *input,
              GVariant **output,
              GError   **error)
{
  g_auto(GVariantBuilder) choices = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  const char *property = "Agent";

  g_variant_lookup (input, "property", "&s", &property);
  if (g_str_equal (property, "Agent"))
    add_agents (&choices);
  else if (g_str_equal (property, "Parameters"))
    {
      g_autoptr(OcfMetadata) metadata = read_metadata (input, error);

      if (metadata == NULL)
        return CLUSTER_RESOURCE_FAILED;
      add_parameters (&choices, metadata);
    }
  else
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("no choices are available for '%.64s', only for Agent and Parameters"),
                   property);
      return CLUSTER_RESOURCE_FAILED;
    }
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'choices': <%*>}", g_variant_builder_end (&choices)));
  return CLUSTER_RESOURCE_DONE;
}

/* The parameters in the form of a type's property table, in which an empty `av` means that there is no default */
static GVariant *
build_table (const OcfMetadata *metadata)
{
  g_auto(GVariantBuilder) table = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(ssvxxssus)"));

  for (guint i = 0; i < metadata->parameters->len; i++)
    {
      const OcfParameter *parameter = g_ptr_array_index (metadata->parameters, i);
      GVariant *fallback = parameter->fallback != NULL ? g_variant_new_string (parameter->fallback) : g_variant_new_array (G_VARIANT_TYPE_VARIANT, NULL, 0);
      guint flags = CLUSTER_PROPERTY_RESTART | (parameter->is_required ? CLUSTER_PROPERTY_REQUIRED : 0);
      const char *choices = parameter->choices != NULL ? parameter->choices : "";

      g_variant_builder_add (&table, "(ssvxxssus)", parameter->name, "s", fallback, (gint64) 0, (gint64) 0, choices, "", flags,
                             parameter->shortdesc != NULL ? parameter->shortdesc : "");
    }
  return g_variant_builder_end (&table);
}

static GVariant *
build_descriptions (const OcfMetadata *metadata)
{
  g_auto(GVariantBuilder) texts = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));

  for (guint i = 0; i < metadata->parameters->len; i++)
    {
      const OcfParameter *parameter = g_ptr_array_index (metadata->parameters, i);

      if (parameter->longdesc != NULL)
        g_variant_builder_add (&texts, "{ss}", parameter->name, parameter->longdesc);
    }
  return g_variant_builder_end (&texts);
}

static GVariant *
build_actions (const OcfMetadata *metadata)
{
  g_auto(GVariantBuilder) actions = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(suuu)"));

  for (guint i = 0; i < metadata->actions->len; i++)
    {
      const OcfAction *action = g_ptr_array_index (metadata->actions, i);

      g_variant_builder_add (&actions, "(suuu)", action->name, action->timeout_ms, action->interval_ms, action->depth);
    }
  return g_variant_builder_end (&actions);
}

/* Input: Agent. Output: `shortdesc` s, `longdesc` s, `version` s, `properties` a(ssvxxssus), `descriptions` a{ss} (the long ones),
 * `actions` a(suuu): name, milliseconds it may take, milliseconds between two, depth */
static ClusterResourceResult
describe (GVariant  *input,
          GVariant **output,
          GError   **error)
{
  g_autoptr(OcfMetadata) metadata = read_metadata (input, error);
  GVariantDict answer;

  if (metadata == NULL)
    return CLUSTER_RESOURCE_FAILED;
  g_variant_dict_init (&answer, NULL);
  g_variant_dict_insert (&answer, "shortdesc", "s", metadata->shortdesc != NULL ? metadata->shortdesc : "");
  g_variant_dict_insert (&answer, "longdesc", "s", metadata->longdesc != NULL ? metadata->longdesc : "");
  g_variant_dict_insert (&answer, "version", "s", metadata->version != NULL ? metadata->version : "");
  g_variant_dict_insert_value (&answer, "properties", build_table (metadata));
  g_variant_dict_insert_value (&answer, "descriptions", build_descriptions (metadata));
  g_variant_dict_insert_value (&answer, "actions", build_actions (metadata));
  *output = g_variant_ref_sink (g_variant_dict_end (&answer));
  return CLUSTER_RESOURCE_DONE;
}

static gboolean
has_choice (const OcfParameter *parameter,
            const char         *value)
{
  g_auto(GStrv) choices = g_strsplit (parameter->choices, "|", -1);

  return g_strv_contains ((const char *const *) choices, value);
}

/* As ocf_is_true() and its opposite read them */
static gboolean
is_boolean (const char *value)
{
  static const char *const words[] = { "yes", "no", "true", "false", "1", "0", "on", "off", "ja", "nein", NULL };
  g_autofree char *lower = g_ascii_strdown (value, -1);

  return g_strv_contains (words, lower);
}

static void
check_value (GVariantBuilder    *problems,
             const OcfParameter *parameter,
             const char         *value)
{
  if (parameter->choices != NULL && !has_choice (parameter, value))
    cluster_reply_add_problem (problems, "Parameters", _("parameter '%s' is '%.64s'; it must be one of %s"), parameter->name, value, parameter->choices);
  else if (g_strcmp0 (parameter->type, "boolean") == 0 && !is_boolean (value))
    cluster_reply_add_problem (problems, "Parameters", _("parameter '%s' is '%.64s'; it must be true or false"), parameter->name, value);
  else if (g_strcmp0 (parameter->type, "integer") == 0 && !g_ascii_string_to_signed (value, 10, G_MININT64, G_MAXINT64, NULL, NULL))
    cluster_reply_add_problem (problems, "Parameters", _("parameter '%s' is '%.64s'; it must be an integer"), parameter->name, value);
}

static void
check_parameters (GVariantBuilder   *problems,
                  const OcfMetadata *metadata,
                  GVariant          *parameters)
{
  GVariantIter iter;
  const char *name;
  const char *value;

  for (guint i = 0; i < metadata->parameters->len; i++)
    {
      const OcfParameter *parameter = g_ptr_array_index (metadata->parameters, i);

      if (parameter->is_required && (parameters == NULL || !g_variant_lookup (parameters, parameter->name, "&s", &value)))
        cluster_reply_add_problem (problems, "Parameters", _("parameter '%s' is required: %s"), parameter->name,
                parameter->shortdesc != NULL ? parameter->shortdesc : "");
    }
  if (parameters == NULL)
    return;
  g_variant_iter_init (&iter, parameters);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &value))
    {
      const OcfParameter *parameter = ocf_metadata_find_parameter (metadata, name);

      if (parameter != NULL)
        check_value (problems, parameter, value);
      /* Agents read some that they do not describe, all of the library's among them. */
      else if (!g_str_equal (name, "trace_ra") && !g_str_equal (name, "trace_file") && !g_str_has_prefix (name, "OCF_CHECK_LEVEL"))
        cluster_reply_add_problem (problems, "Parameters", _("the agent has no parameter '%s'"), name);
    }
}

/* The agent's own opinion */
static void
ask_agent (GVariantBuilder   *problems,
           const OcfIdentity *identity,
           GVariant          *parameters,
           char             **meta,
           guint              depth)
{
  const OcfCall call = {
    .identity = identity,
    .action = "validate-all",
    .instance = "validate",
    .parameters = parameters,
    .meta = meta,
    .timeout_ms = VALIDATE_LIMIT_MS,
    .depth = depth,
  };
  g_auto(ClusterRunResult) result = { 0 };
  g_autofree char *reason = NULL;
  g_autoptr(GError) error = NULL;

  if (!ocf_catalog_execute (&call, &result, &error))
    {
      cluster_reply_add_problem (problems, "Agent", "%s", error->message);
      return;
    }
  if (result.exit_code == OCF_SUCCESS || result.exit_code == OCF_ERR_UNIMPLEMENTED)
    return;
  reason = ocf_action_get_reason (result.errors);
  cluster_reply_add_problem (problems, "Parameters", _("the agent's validation failed: %s%s%s"), ocf_action_describe ((OcfExit) result.exit_code), *reason != '\0' ? ": " : "", reason);
}

/* A caller that knows the resource's group says whether the resource can be promoted there. */
static gboolean
check_group (GVariant           *input,
             const OcfIdentity  *identity,
             const OcfMetadata  *metadata,
             GVariant           *parameters,
             GError            **error)
{
  gboolean is_promotable = TRUE;

  g_variant_lookup (input, "promotable", "b", &is_promotable);
  return is_promotable || ocf_promotable_check (identity, metadata, parameters, error);
}

/* Returns the node's LVM system ID, if the resource uses one. */
static char *
find_storage_problems (GVariantBuilder   *problems,
                       const OcfIdentity *identity,
                       GVariant          *input)
{
  g_autoptr(GVariant) parameters = g_variant_lookup_value (input, "Parameters", G_VARIANT_TYPE ("a{ss}"));
  g_autofree char *absence = ocf_identity_describe_absence (identity);
  OcfStorageCheck check = { .parameters = parameters, .problems = problems };

  g_variant_lookup (input, "may-be-absent", "b", &check.may_be_absent);
  g_variant_lookup (input, "disk-count", "u", &check.n_disks);
  if (!g_file_test (identity->path, G_FILE_TEST_EXISTS))
    ocf_storage_report (&check, TRUE, "%s", absence);
  else if (g_str_equal (identity->text, "ocf:heartbeat:LVM-activate"))
    ocf_lvm_check (&check);
  else if (g_str_equal (identity->text, "ocf:linbit:drbd"))
    ocf_drbd_check (&check);
  return check.system_id;
}

/* Input: Agent, Parameters, and optionally `may-be-absent` b and `disk-count` u. Output: `problems` aa{sv}, and `system-id` s, which may be empty */
static ClusterResourceResult
check_storage (GVariant  *input,
               GVariant **output,
               GError   **error)
{
  g_auto(GVariantBuilder) problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(OcfIdentity) identity = read_identity (input, error);
  g_autofree char *system_id = NULL;

  if (identity == NULL)
    return CLUSTER_RESOURCE_FAILED;
  system_id = find_storage_problems (&problems, identity, input);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%*>, 'system-id': <%s>}", g_variant_builder_end (&problems), system_id != NULL ? system_id : ""));
  return CLUSTER_RESOURCE_DONE;
}

static void
find_problems (GVariantBuilder *problems,
               GVariant        *input,
               gboolean         is_local)
{
  g_autoptr(GVariant) parameters = g_variant_lookup_value (input, "Parameters", G_VARIANT_TYPE ("a{ss}"));
  g_autoptr(GError) error = NULL;
  g_autoptr(OcfIdentity) identity = read_identity (input, &error);
  g_autoptr(OcfMetadata) metadata = identity != NULL ? ocf_catalog_get (identity, &error) : NULL;
  g_auto(GStrv) meta = NULL;
  const OcfClone clone = { .max_instances = 2, .max_primaries = 1, .notify = TRUE };

  if (metadata == NULL || !check_group (input, identity, metadata, parameters, &error))
    {
      cluster_reply_add_problem (problems, "Agent", "%s", error->message);
      return;
    }
  if (!ocf_environment_check_parameters (parameters, &error))
    {
      cluster_reply_add_problem (problems, "Parameters", "%s", error->message);
      return;
    }
  if (is_local && g_str_equal (identity->type, "storage-mon"))
    cluster_reply_add_problem (problems, "Agent", _("agent '%s' reports only to Pacemaker, so a disk failure does not cause a failover; use a physical-disk resource"), identity->text);
  if (is_local && (g_str_equal (identity->type, "rabbitmq-server-ha") || g_str_has_prefix (identity->type, "azure-events")))
    cluster_reply_add_problem (problems, "Agent", _("agent '%s' works only with Pacemaker's own tools"), identity->text);
  check_parameters (problems, metadata, parameters);
  if (is_local && !identity->is_lsb)
    g_free (find_storage_problems (problems, identity, input));
  /* Promotable agents validate their clone too. Every one of them accepts this one. */
  if (!ocf_promotable_check (identity, metadata, parameters, NULL))
    meta = ocf_meta_build_settings (&clone, metadata);
  if (ocf_metadata_find_action (metadata, "validate-all") != NULL)
    ask_agent (problems, identity, parameters, meta, is_local ? 10 : 0);
}

/* Input: Agent, Parameters, and optionally `promotable` b. Output: `problems` aa{sv} */
static ClusterResourceResult
validate (GVariant  *input,
          GVariant **output,
          gboolean   is_local)
{
  g_auto(GVariantBuilder) problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  find_problems (&problems, input, is_local);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%*>}", g_variant_builder_end (&problems)));
  return CLUSTER_RESOURCE_DONE;
}

/* As validate, but without `validate-all`, so that the answer is the same on every node. Metadata is read only if `promotable` is given. */
static ClusterResourceResult
validate_syntax (GVariant  *input,
                 GVariant **output)
{
  g_auto(GVariantBuilder) problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GVariant) parameters = g_variant_lookup_value (input, "Parameters", G_VARIANT_TYPE ("a{ss}"));
  g_autoptr(GError) agent_error = NULL, parameter_error = NULL;
  g_autoptr(OcfIdentity) identity = read_identity (input, &agent_error);
  g_autoptr(OcfMetadata) metadata = NULL;

  if (identity != NULL && g_variant_lookup (input, "promotable", "b", NULL))
    metadata = ocf_catalog_get_since (identity, 0, NULL);
  if (identity == NULL || (metadata != NULL && !check_group (input, identity, metadata, parameters, &agent_error)))
    cluster_reply_add_problem (&problems, "Agent", "%s", agent_error->message);
  if (!ocf_environment_check_parameters (parameters, &parameter_error))
    cluster_reply_add_problem (&problems, "Parameters", "%s", parameter_error->message);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%*>}", g_variant_builder_end (&problems)));
  return CLUSTER_RESOURCE_DONE;
}

/**
 * ocf_control_run:
 * @verb: `choices`, `describe`, `validate`, `validate-syntax`, `check` or `check-storage`
 * @input: see each
 * @output: (out): see each
 * @error: what is wrong with @input
 *
 * Answers for the type. Waits for agents, each within its limit.
 *
 * Returns: as `resource_type_control` does
 */
ClusterResourceResult
ocf_control_run (const char  *verb,
                 GVariant    *input,
                 GVariant   **output,
                 GError     **error)
{
  if (g_str_equal (verb, "choices"))
    return list_choices (input, output, error);
  if (g_str_equal (verb, "describe"))
    return describe (input, output, error);
  if (g_str_equal (verb, "validate") || g_str_equal (verb, "check"))
    return validate (input, output, g_str_equal (verb, "check"));
  if (g_str_equal (verb, "validate-syntax"))
    return validate_syntax (input, output);
  if (g_str_equal (verb, "check-storage"))
    return check_storage (input, output, error);
  return CLUSTER_RESOURCE_UNKNOWN_VERB;
}
