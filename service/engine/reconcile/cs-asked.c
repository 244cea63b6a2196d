/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-asked.h"
#include "cs-decide.h"
#include "cs-dependencies.h"
#include "cs-engine-state.h"
#include "cs-failure.h"
#include "cs-hearing.h"
#include "cs-instances.h"
#include "cs-local-state.h"
#include "cs-migration.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-recovery-state.h"
#include "cs-remains.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-timers.h"

/* What operators ask to be done at once. */

void
cs_asked_add (CsEngine      *self,
              CsTransaction *change,
              CsObjectKind   kind,
              const char    *id,
              const char    *what)
{
  cs_engine_set (change, kind, id, "Asked", g_variant_new ("(st)", what, (guint64) self->now.wall_us));
}

/* An entry that this service applies late, while it catches up, was for the one before it. */
static gboolean
is_meant (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  return here != NULL && cs_node_is_admitted (here);
}

/* Also of another node's resource: what was heard of it is about to change. */
static void
begin_afresh (CsEngine   *self,
              CsResource *resource)
{
  if (is_meant (self) && cs_ownership_is_mine (self, resource->group))
    cs_failure_forget (self, resource);
  else
    {
      cs_run_set_asked (resource, CS_ASK_SUSPEND, FALSE);
      cs_recovery_note_remote (resource, CS_RECOVERY_IDLE, CS_EVIDENCE_NONE, 0);
      cs_retry_reset (self, resource);
      cs_hearing_ask_anew (self, resource);
    }
}

/* An instance at which an earlier restart has halted, because it runs but is sick, keeps its turn and restarts again. */
static void
queue_restart (CsEngine *self, CsResource *instance)
{
  CsInstanceRun *run = cs_instances_get_run (self, instance);
  const CsResourceRun *own = cs_engine_resource_run (instance);

  run->restart_due = cs_model_get_revision (self->model);
  if (run->is_restarting && instance->state == CS_RESOURCE_ONLINE && own->times_online > run->restart_count)
    {
      run->restart_count = own->times_online;
      cs_run_set_asked (instance, CS_ASK_RESTART, TRUE);
    }
}

static void
begin_restart (CsEngine   *self,
               CsResource *resource)
{
  begin_afresh (self, resource);
  if (cs_instances_is_local (self, resource) && is_meant (self))
    queue_restart (self, resource);
  else if (cs_instances_is_local (self, resource))
    cs_instances_get_run (self, resource)->restarted = cs_model_get_revision (self->model);
  else if (is_meant (self) && cs_ownership_is_mine (self, resource->group) && !resource->is_role)
    cs_run_set_asked (resource, CS_ASK_RESTART, resource->state == CS_RESOURCE_ONLINE || resource->state == CS_RESOURCE_ONLINE_PENDING);
}

/* The other instances skip their turn, unless they still owe an earlier restart. */
static void
begin_restart_on (CsEngine *self, CsResource *resource, const char *node)
{
  CsInstanceRun *run;

  if (!cs_instances_is_local (self, resource))
    return;
  run = cs_instances_get_run (self, resource);
  if (run->restart_due != 0 || (is_meant (self) && g_str_equal (resource->group->node, node)))
    run->restart_due = cs_model_get_revision (self->model);
  else
    run->restarted = cs_model_get_revision (self->model);
  cs_engine_mark_group (self, resource->group);
}

/* In a clone, only one instance fails: that of the primary, or else the first. */
static gboolean
is_spared (CsResource *resource)
{
  CsGroup *clone = resource->group->clone;
  const char *node = clone != NULL ? cs_group_get_shown_owner (clone) : "";

  for (guint i = 0; clone != NULL && i < clone->instances->len && *node == '\0'; i++)
    node = cs_group_get_owner (clone->instances->pdata[i]);
  return clone != NULL && (resource->is_role || !g_str_equal (node, cs_group_get_owner (resource->group)));
}

static void
begin_failure (CsEngine   *self,
               CsResource *resource)
{
  if (!is_meant (self) || !cs_ownership_is_mine (self, resource->group) || resource->state != CS_RESOURCE_ONLINE || is_spared (resource))
    return;
  cs_run_set_asked (resource, CS_ASK_FAILURE, TRUE);
  cs_local_state_terminate (self, resource, _("simulating a failure"));
}

/* Leaves the resource as it is; what was starting is ended. */
void
cs_asked_cancel (CsEngine   *self,
                 CsResource *resource,
                 const char *why)
{
  if (cs_migration_controls (self, resource)) /* a guest that resumes is not starting */
    return;
  cs_run_set_asked (resource, CS_ASK_SUSPEND, TRUE);
  if (resource->state == CS_RESOURCE_ONLINE_PENDING)
    cs_local_state_terminate (self, resource, why);
  cs_engine_mark_group (self, resource->group);
}

static void
cancel (CsEngine   *self,
        CsResource *resource)
{
  CsResourceState wanted = cs_decide_wants (self, resource) ? CS_RESOURCE_ONLINE : CS_RESOURCE_OFFLINE;

  if (is_meant (self) && cs_ownership_is_mine (self, resource->group) && resource->state != wanted)
    cs_asked_cancel (self, resource, _("canceled"));
}

static void
of_group (CsEngine   *self,
          CsGroup    *group,
          const char *what)
{
  if (g_str_equal (what, CS_ASKED_CANCEL))
    {
      for (guint i = 0; i < group->resources->len; i++)
        cancel (self, group->resources->pdata[i]);
      return;
    }
  cs_ownership_end_cold_hold (group);
  cs_engine_group_run (group)->asked_us = self->now.steady_us;
  cs_timers_clear (self->timers, CS_TIMER_START, group->id);
  for (guint i = 0; i < group->resources->len; i++)
    begin_afresh (self, group->resources->pdata[i]);
}

static void
of_resource (CsEngine   *self,
             CsResource *resource,
             const char *what)
{
  g_autoptr(GPtrArray) all = g_ptr_array_new ();

  if (resource->group == NULL)
    return;
  if (g_str_equal (what, CS_ASKED_CANCEL))
    cancel (self, resource);
  else if (g_str_equal (what, CS_ASKED_RESTART))
    begin_restart (self, resource);
  else if (g_str_has_prefix (what, CS_ASKED_RESTART_ON))
    begin_restart_on (self, resource, what + strlen (CS_ASKED_RESTART_ON));
  else if (g_str_equal (what, CS_ASKED_FAIL))
    begin_failure (self, resource);
  else if (g_str_equal (what, CS_ASKED_GONE) && is_meant (self))
    cs_remains_confirm (self, resource);
  else if (!g_str_equal (what, CS_ASKED_RESET) || !cs_recovery_is_at (resource, CS_RECOVERY_KEPT))
    begin_afresh (self, resource);
  else if (is_meant (self) && cs_ownership_is_mine (self, resource->group))
    cs_failure_clear_count (self, resource); /* a new recovery would stop it before its check has seen the repair */
  if (!g_str_equal (what, CS_ASKED_AFRESH))
    return;
  cs_dependencies_collect (self, resource, CS_COLLECT_PROVIDERS, all);
  for (guint i = 0; i < all->len; i++)
    begin_afresh (self, all->pdata[i]);
  cs_ownership_end_cold_hold (resource->group);
}

/* The key was applied. */
void
cs_asked_applied (CsEngine     *self,
                  CsObjectKind  kind,
                  const char   *id,
                  GVariant     *value)
{
  CsGroup *group = kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, id) : NULL;
  CsResource *resource = kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, id) : NULL;
  const char *what;

  if (!g_variant_is_of_type (value, G_VARIANT_TYPE ("(st)")))
    return;
  g_variant_get (value, "(&st)", &what, NULL);
  if (group != NULL)
    of_group (self, group, what);
  else if (resource != NULL)
    of_resource (self, resource, what);
  else if (kind == CS_OBJECT_CLUSTER && g_str_equal (what, CS_ASKED_SHUTDOWN) && is_meant (self))
    cs_shutdown_begin_with_all (self);
}
