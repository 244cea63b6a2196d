/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-adoption-private.h"
#include "cs-monitor-wire.h"

/* The stages of Cluster.Adopt, from the last to the first, and Cluster.ListCandidates. */

#define UNITS_MAX 16

static CsErrand **
new_errands (CsAdoption *self, guint count)
{
  return cs_adoption_keep (self, g_new0 (CsErrand *, count));
}

static GVariant *
describe_unit (CsAdoption *self, guint index)
{
  static const char *const keys[] = { "unit",  "description", "listeners", "packages",       "configuration",
                                      "users", "data",        "cron-jobs", "local-cron-jobs" };
  g_auto (GVariantDict) unit = G_VARIANT_DICT_INIT (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      g_autoptr (GVariant) value = g_variant_lookup_value (self->units[index], keys[i], NULL);

      /* The cron jobs of a clone run on every node. */
      if (value != NULL
          && !(g_str_has_suffix (keys[i], "cron-jobs") && cs_adoption_get_flag (self->request->options, "clone")))
        g_variant_dict_insert_value (&unit, keys[i], value);
    }
  g_variant_dict_insert (&unit, "resource", "s", cs_adoption_name_service (self, index));
  g_variant_dict_insert (&unit, "check", "s", cs_adoption_get_text (self->checks[index], "HealthCheck"));
  return g_variant_dict_end (&unit);
}

static gboolean
lacks_fencing (CsAdoption *self)
{
  CsNode *node = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  return self->n_nodes > 1 && node != NULL && !node->is_protected && !self->stays
         && !cs_adoption_get_flag (self->request->options, "clone")
         && !cs_adoption_get_flag (self->request->options, "harmless-copies");
}

static void
conclude (CsAdoption *self)
{
  g_auto (GVariantBuilder) units = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  if (cs_adoption_fail_if_unanswered (self))
    return;
  for (guint i = 1; i < self->n_nodes; i++)
    cs_adoption_judge_copy (self, i);
  if (self->rehearsal->error != NULL && self->refusals->len == 0)
    cs_adoption_refuse (self, "group", "%s", self->rehearsal->error->message);
  if (self->volume.resource != NULL)
    cs_adoption_judge_volume (self);
  else if (self->n_nodes == 2 && cs_adoption_get_flag (self->request->options, "harmless-copies")
           && !cs_adoption_get_flag (self->request->options, "clone") && !cs_engine_survives_next (self->host.engine))
    cs_adoption_warn (
      self, "%s",
      _ (
        "One of two nodes has no quorum, so the group cannot fail over yet. Add a witness or a third node, or use --clone"));
  if (lacks_fencing (self) && self->volume.resource == NULL)
    cs_adoption_warn (
      self, "%s",
      self->mounts->len > 0
        ? _ ("This node cannot be fenced, so the group does not fail over safely when the node is lost. Set up fencing")
        : _ (
            "This node cannot be fenced, so the group does not fail over safely when the node is lost. Set up fencing or, "
            "if two copies may run at once, add --harmless-copies"));
  for (guint i = 0; i < self->n_units; i++)
    g_variant_builder_add_value (&units, describe_unit (self, i));
  self->findings = cs_adoption_hold (
    self, g_variant_new_parsed ("{'group': <%s>, 'node': <%s>, 'units': %v, 'may-be-harmless': <%b>}", self->group,
                                self->nodes[0].name, g_variant_builder_end (&units),
                                lacks_fencing (self) && self->mounts->len == 0 && !self->volume.is_unfenced));
  cs_adoption_queue_takeover (self);
  if (!cs_adoption_end_with_plan (self))
    cs_adoption_run_script (self);
}

/* Reads the files of @node that @changes wants. */
static CsErrand *
read_files (CsAdoption *self, guint node, GVariant *changes)
{
  GVariantBuilder paths = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  const char *path;
  gboolean is_wanted;
  GVariantIter iter;

  for (g_variant_iter_init (&iter, changes); g_variant_iter_next (&iter, "(&sb)", &path, &is_wanted);)
    if (is_wanted)
      g_variant_builder_add (&paths, "s", path);
  return cs_errand_send (
    cs_errand_new_step (self, node, "read", g_variant_new_parsed ("{'paths': %v}", g_variant_builder_end (&paths))));
}

static void
take_checks (CsAdoption *self)
{
  const char *given = cs_adoption_get_text (self->request->options, "check");

  self->checks = cs_adoption_keep (self, g_new0 (GVariant *, self->n_units));
  for (guint i = 0; i < self->n_units; i++)
    {
      const char *unit = cs_adoption_get_unit (self, i), *found;

      if (self->choices[i] == NULL)
        {
          self->checks[i] = cs_adoption_hold (
            self, g_str_equal (given, "none")
                    ? g_variant_new ("a{sv}", NULL)
                    : g_variant_new_parsed ("{'HealthCheck': <%s>, 'HealthCheckIntervalMs': <@u 5000>}", given));
          continue;
        }
      self->checks[i] = self->choices[i]->output;
      found = cs_adoption_get_text (self->checks[i], "HealthCheck");
      if ((*found == '\0' || g_str_has_prefix (found, "tcp:")) && !g_str_has_suffix (unit, ".timer"))
        cs_adoption_warn (
          self, _ ("No request was found that %s answers, so a hang is not noticed. Name one with --check"), unit);
    }
}

static void
judge_nodes (CsAdoption *self)
{
  const char *warning;

  if (cs_adoption_fail_if_unanswered (self))
    return;
  take_checks (self);
  cs_adoption_judge_durability (self);
  if (self->mounts->len > 0)
    cs_adoption_judge_local_data (self);
  cs_adoption_judge_addresses (self);
  if (g_variant_lookup (self->nodes[0].facts->output, "warning", "&s", &warning))
    cs_adoption_warn (self, "%s", warning);
  for (guint i = 1; i < self->n_nodes; i++)
    {
      CsAdoptionNode *node = &self->nodes[i];

      cs_adoption_judge_standby (self, i);
      if (node->changes == NULL)
        continue;
      node->new_files = read_files (self, 0, node->changes);
      node->old_files = read_files (self, i, node->reversal);
    }
  self->rehearsal = cs_errand_send (cs_errand_new_creation (self, cs_adoption_build_group (self), TRUE));
  cs_adoption_then (self, 0, conclude);
}

static CsErrand *
inspect_standby (CsAdoption *self, guint node, guint unit)
{
  GVariantBuilder expected = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  CS_EACH_TEXT (path, self, self->units[unit], "content")
    if (!cs_adoption_is_shared (self, *path))
      g_variant_builder_add (&expected, "s", *path);
  for (guint i = 0; i < self->mounts->len; i++)
    if (g_str_has_prefix (cs_adoption_get_text (self->mounts->pdata[i], "device"), "/dev/"))
      g_variant_builder_add (&expected, "s", cs_adoption_get_text (self->mounts->pdata[i], "device"));
  return cs_errand_send (cs_errand_new_control (self, node, CS_ADOPTION_UNIT_TYPE, "inspect",
                                                g_variant_new_parsed ("{'ServiceName': <%s>, 'expected': %v}",
                                                                      cs_adoption_get_unit (self, unit),
                                                                      g_variant_builder_end (&expected))));
}

void
cs_adoption_survey_node (CsAdoption *self, guint index)
{
  CsAdoptionNode *node = &self->nodes[index];

  node->facts =
    cs_errand_send (cs_errand_new_step (self, index, "list", g_variant_new_parsed ("{'packaged': <true>}")));
  node->addresses = new_errands (self, self->addresses->len);
  for (guint i = 0; i < self->addresses->len; i++)
    node->addresses[i] = cs_errand_send (cs_errand_new_control (
      self, index, CS_ADOPTION_ADDRESS_TYPE, index == 0 ? "check" : "check-link", self->addresses->pdata[i]));
  if (index == 0)
    {
      cs_adoption_ask_durability (self);
      return;
    }
  node->units = new_errands (self, self->n_units);
  for (guint i = 0; i < self->n_units; i++)
    node->units[i] = inspect_standby (self, index, i);
}

static CsErrand *
ask_here (CsAdoption *self, const char *verb, const char *unit)
{
  g_autofree const char **addresses = g_new0 (const char *, self->addresses->len + 1);

  /* A server may be bound to an address that is not here yet. No request reaches it there. */
  for (guint i = 0, count = 0; i < self->addresses->len; i++)
    if (!g_str_equal (verb, CS_WIRE_CHOOSE_CHECK_VERB) || cs_adoption_has_address (self, i))
      addresses[count++] = cs_adoption_get_text (self->addresses->pdata[i], "Address");
  return cs_errand_send (cs_errand_new_control (
    self, 0, CS_ADOPTION_UNIT_TYPE, verb,
    g_variant_new_parsed ("{'ServiceName': <%s>, 'addresses': <%^as>, 'places': <%^as>}", unit, addresses,
                          cs_adoption_get_texts (self, self->request->options, "data"))));
}

/* The option `check` is the first unit's, except that "none" is for all. */
static void
choose_checks (CsAdoption *self)
{
  const char *given = cs_adoption_get_text (self->request->options, "check");

  self->choices = new_errands (self, self->n_units);
  for (guint i = *given != '\0' ? 1 : 0; i < self->n_units && !g_str_equal (given, "none"); i++)
    self->choices[i] = ask_here (self, CS_WIRE_CHOOSE_CHECK_VERB, cs_adoption_get_unit (self, i));
}

static void
survey (CsAdoption *self)
{
  if (cs_adoption_fail_if_unanswered (self)
      || (self->volume.resource != NULL && !cs_adoption_place_volume (self, self->nodes[0].name)))
    return;
  self->declarations = cs_adoption_declare (self);
  choose_checks (self);
  for (guint i = 0; i < self->n_nodes; i++)
    cs_adoption_survey_node (self, i);
  cs_adoption_then (self, 0, judge_nodes);
}

static void
resume (CsAdoption *self)
{
  self->findings = cs_adoption_hold (self, g_variant_new_parsed ("{'group': <%s>, 'node': <%s>, 'units': <@aa{sv} []>}",
                                                                 self->group, self->nodes[0].name));
  cs_adoption_add_step (self, "resume", self->group, 0);
  cs_adoption_queue_rest (self);
  if (!cs_adoption_end_with_plan (self))
    cs_adoption_run_script (self);
}

static void
judge_here (CsAdoption *self)
{
  if (cs_adoption_fail_if_unanswered (self))
    return;
  self->units = cs_adoption_keep (self, g_new0 (GVariant *, self->n_units));
  for (guint i = 0; i < self->n_units; i++)
    self->units[i] = self->nodes[0].units[i]->output;
  if (!g_variant_lookup (self->request->options, "group", "&s", &self->group))
    self->group = cs_adoption_get_stem (self, 0);
  if (cs_adoption_was_interrupted (self))
    {
      resume (self);
      return;
    }
  cs_adoption_judge_units (self);
  if (self->refusals->len > 0 && cs_adoption_end_with_plan (self))
    return;
  cs_adoption_add_step (self, "create", self->group, 0);
  cs_adoption_judge_data (self);
  if (self->volume.resource != NULL && self->refusals->len == 0)
    cs_adoption_check_space (self);
  cs_adoption_then (self, 0, survey);
}

/* A socket starts its service, but the service does not start its socket. */
static void
follow_sockets (CsAdoption *self)
{
  if (cs_adoption_fail_if_unanswered (self))
    return;
  for (guint i = 0; i < self->n_units; i++)
    {
      const char **sockets = cs_adoption_get_texts (self, self->nodes[0].units[i]->output, "sockets");

      if (sockets[0] != NULL && sockets[1] != NULL)
        cs_adoption_refuse (
          self, "units",
          _ ("%s has several sockets, such as %s, which would not start after a move. List them in its Requires="),
          cs_adoption_get_text (self->nodes[0].units[i]->output, "unit"), sockets[0]);
      else if (sockets[0] != NULL)
        self->nodes[0].units[i] = ask_here (self, "inspect", sockets[0]);
    }
  cs_adoption_then (self, 0, judge_here);
}

static void
inspect_here (CsAdoption *self)
{
  g_auto (GStrv) names = NULL;

  if (!cs_adoption_is_clean (self, inspect_here))
    return;
  g_variant_get (self->request->parameters, "(^as)", &names);
  self->n_units = g_strv_length (names);
  if (self->n_units == 0 || self->n_units > UNITS_MAX
      || g_strv_length ((char **) cs_adoption_get_texts (self, self->request->options, "addresses")) > UNITS_MAX)
    {
      cs_request_return_new_error (self->request, CLUSTER_ERROR_INVALID_ARGUMENT,
                                   _ ("An adoption takes 1 to %d units, and at most as many addresses"), UNITS_MAX);
      return;
    }
  if (!cs_adoption_read_addresses (self))
    return;
  self->nodes[0].units = new_errands (self, self->n_units);
  for (guint i = 0; i < self->n_units; i++)
    self->nodes[0].units[i] = ask_here (self, "inspect", names[i]);
  cs_adoption_then (self, 0, follow_sockets);
}

void
cs_adoption_adopt_units (const CsAdoptionHost *host, CsRequest *request)
{
  CsAdoption *self = cs_adoption_new (host, request);

  if (self != NULL)
    cs_adoption_then (self, 0, inspect_here);
}

static void
return_candidates (CsAdoption *self)
{
  g_auto (GVariantBuilder) candidates = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  if (cs_adoption_fail_if_unanswered (self))
    return;
  CS_EACH_ENTRY (candidate, self, self->nodes[0].facts->output, "candidates")
    if (cs_adoption_find_manager (self, *candidate, G_MAXUINT64) == NULL)
      g_variant_builder_add_value (&candidates, *candidate);
  cs_request_return (self->request, g_variant_new ("(aa{sv})", &candidates));
}

void
cs_adoption_list_candidates (const CsAdoptionHost *host, CsRequest *request)
{
  CsAdoption *self = cs_adoption_new (host, request);

  if (self == NULL)
    return;
  self->nodes[0].facts = cs_errand_send (
    cs_errand_new_control (self, 0, CS_ADOPTION_UNIT_TYPE, "candidates", g_variant_new ("a{sv}", NULL)));
  cs_adoption_then (self, 0, return_candidates);
}
