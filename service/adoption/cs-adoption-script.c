/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-adoption-private.h"
#include "cs-clone.h"

/* Runs the changes of an adoption one after another. After a failure, it undoes them in reverse order. */

#define REPEAT_MS 200
/* For a module that answers `unfinished` */
#define ASK_AGAIN_MS 1000

CsErrand *
cs_adoption_queue (CsAdoption *self, CsErrand *errand)
{
  g_queue_push_tail (&self->script, errand);
  return errand;
}

/* @errand runs only if one that is queued later fails. */
CsErrand *
cs_adoption_queue_undo (CsAdoption *self, CsErrand *errand)
{
  cs_adoption_queue (self, cs_errand_new (self, CS_OBJECT_CLUSTER, "", NULL, NULL))->undo = errand;
  return errand;
}

CsErrand *
cs_errand_new_creation (CsAdoption *self, GVariant *arguments, gboolean is_plan)
{
  CsErrand *errand = cs_errand_new (self, CS_OBJECT_CLUSTER, "", "CreateApplication", arguments);

  errand->options =
    cs_adoption_hold (self, g_variant_new_parsed ("{'plan': <%b>, %s: <true>}", is_plan, CS_VOLUME_PLACED));
  return errand;
}

CsErrand *
cs_errand_new_systemctl (CsAdoption *self, guint node, const char *verb, const char **units)
{
  return cs_errand_new_step (self, node, "systemctl",
                             g_variant_new_parsed ("{'verb': <%s>, 'units': <%^as>}", verb, units));
}

/* A deletion is refused while a resource is still starting or stopping, so it is repeated. */
CsErrand *
cs_errand_new_deletion (CsAdoption *self, const char *group, const char *option)
{
  CsErrand *errand = cs_errand_new (self, CS_OBJECT_GROUP, group, "Delete", NULL);

  errand->options = cs_adoption_hold (self, g_variant_new_parsed ("{%s: <true>, 'as-before': <true>}", option));
  errand->patience_s = CS_ADOPTION_WAIT_S;
  return errand;
}

CsErrand *
cs_errand_new_wait (CsAdoption *self, CsObjectKind kind, const char *name, CsErrandTest test)
{
  CsErrand *errand = cs_errand_new (self, kind, name, NULL, NULL);

  errand->test = test;
  errand->patience_s = CS_ADOPTION_WAIT_S;
  return errand;
}

/* For a group. Of a clone, only this node's instance counts, because the plan has named what the others lack. */
const char *
cs_adoption_test_online (CsAdoption *self, const char *id)
{
  const CsGroup *group = cs_model_get_group (self->model, id);

  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource =
        cs_resource_get_part_on (group->resources->pdata[i], cs_model_get_local_node_id (self->model));

      if (resource->state != CS_RESOURCE_ONLINE)
        return cs_adoption_format (self, _ ("“%s” did not come online: %s"), cs_resource_get_name (resource),
                                   resource->reason != NULL && *resource->reason != '\0'
                                     ? resource->reason
                                     : cs_resource_state_to_string (resource->state));
    }
  return NULL;
}

/* A creation that fails is not undone, because the name may then be another group's. */
void
cs_adoption_queue_creation (CsAdoption *self, const char *group, GVariant *arguments)
{
  cs_adoption_queue (self, cs_errand_new_creation (self, arguments, FALSE));
  cs_adoption_queue_undo (self, cs_errand_new_deletion (self, group, "destroy"));
}

void
cs_adoption_queue_start (CsAdoption *self, const char *group)
{
  cs_adoption_queue (self, cs_errand_new (self, CS_OBJECT_GROUP, group, "Online", NULL));
  cs_adoption_queue (self, cs_errand_new_wait (self, CS_OBJECT_GROUP, group, cs_adoption_test_online));
}

static GQueue *
get_queue (CsAdoption *self)
{
  return self->failure != NULL ? &self->undoing : &self->script;
}

static void
note_failure (CsAdoption *self, const CsErrand *errand)
{
  self->has_remains = self->failure != NULL;
  if (self->has_remains)
    g_string_append_printf (self->failure, ". %s: ", _ ("A change could not be undone"));
  else
    self->failure = g_string_new (NULL);
  if (errand->failure != NULL || errand->node != NULL)
    g_string_append_printf (self->failure, "%s: ", errand->failure != NULL ? errand->failure : errand->node);
  g_string_append (self->failure, errand->error->message);
}

static void judge_errand (CsAdoption *self);

static void
send_errand (CsAdoption *self)
{
  cs_errand_send (g_queue_peek_head (get_queue (self)));
  cs_adoption_then (self, 0, judge_errand);
}

static void
judge_errand (CsAdoption *self)
{
  CsErrand *errand = g_queue_peek_head (get_queue (self));
  gboolean is_gone = g_error_matches (errand->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) && errand->node == NULL;
  gboolean has_failed = errand->error != NULL && !(is_gone && self->failure != NULL);

  if (has_failed && g_get_monotonic_time () - self->since_us < errand->patience_s * G_TIME_SPAN_SECOND)
    {
      cs_adoption_then (self, REPEAT_MS, send_errand);
      return;
    }
  if (errand->error == NULL && errand->output != NULL && cs_adoption_get_flag (errand->output, "unfinished"))
    {
      cs_adoption_then (self, ASK_AGAIN_MS, send_errand);
      return;
    }
  g_queue_pop_head (get_queue (self));
  if (errand->undo != NULL)
    g_queue_push_head (&self->undoing, errand->undo);
  if (has_failed)
    note_failure (self, errand);
  if (has_failed && errand->is_barrier)
    g_queue_clear (&self->undoing);
  cs_adoption_run_script (self);
}

/* The result of an adoption should have the problems of its group. */
static void
review_group (CsAdoption *self)
{
  g_autofree char *id = self->group != NULL ? cs_model_find (self->model, CS_OBJECT_GROUP, self->group) : NULL;

  if (id != NULL && cs_group_is_desired (cs_model_get_group (self->model, id)))
    {
      CsErrand *errand = cs_errand_new (self, CS_OBJECT_CLUSTER, "", "Validate", NULL);

      errand->options =
        cs_adoption_hold (self, g_variant_new_parsed ("{'object': <%o>}", cs_model_get_group (self->model, id)->path));
      cs_errand_send (errand);
    }
  cs_adoption_then (self, 0, cs_adoption_unmark);
}

void
cs_adoption_run_script (CsAdoption *self)
{
  self->since_us = g_get_monotonic_time ();
  if (!g_queue_is_empty (get_queue (self)))
    send_errand (self);
  else if (self->failure == NULL)
    review_group (self);
  else if (self->request->kind == CS_OBJECT_GROUP)
    cs_request_return_new_error (
      self->request, CLUSTER_ERROR_MODULE_FAILED,
      self->has_remains ? _ ("The import failed. %s") : _ ("The import failed and was undone. %s"), self->failure->str);
  else
    cs_request_return_new_error (self->request, CLUSTER_ERROR_MODULE_FAILED,
                                 self->has_remains ? _ ("The adoption failed. %s")
                                                   : _ ("The adoption failed and was undone. %s"),
                                 self->failure->str);
}
