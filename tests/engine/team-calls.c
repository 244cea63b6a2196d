/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team.h"

/* Calls to any of the nodes, and short words for what tests look at. */

static void
note_answer (CsRequest    *request,
             GVariant     *result,
             const GError *error,
             gpointer      user_data)
{
  TeamCall *call = user_data;

  call->answers++;
  call->result = result != NULL ? g_variant_ref (result) : NULL;
  call->error = error != NULL ? g_error_copy (error) : NULL;
}

static const char *const interfaces[CS_N_OBJECT_KINDS] = {
  [CS_OBJECT_CLUSTER] = "org.cluster.Cluster", [CS_OBJECT_NODE] = "org.cluster.Node", [CS_OBJECT_GROUP] = "org.cluster.Group",
  [CS_OBJECT_RESOURCE] = "org.cluster.Resource", [CS_OBJECT_RESOURCE_TYPE] = "org.cluster.ResourceType", [CS_OBJECT_JOB] = "org.cluster.Job",
  [CS_OBJECT_FENCE_DEVICE] = "org.cluster.FenceDevice",
};

/* @object: `cluster`, `quorum`, or `kind:name-or-id`. */
TeamCall *
team_call (Team       *self,
           guint       number,
           const char *object,
           const char *method,
           GVariant   *arguments,
           const char *options)
{
  TeamNode *node = &self->nodes[number - 1];
  g_auto(GStrv) parts = g_strsplit (object, ":", 2);
  g_autofree char *id = NULL;
  g_autoptr(CsRequest) request = NULL;
  TeamCall *call = g_new0 (TeamCall, 1);
  CsObjectKind kind;

  gboolean is_quorum = g_str_equal (object, "quorum");

  g_assert_true (cs_path_kind_from_string (is_quorum ? "cluster" : parts[0], &kind));
  id = parts[1] != NULL ? cs_model_find (node->model, kind, parts[1]) : g_strdup ("");
  team_note (self, "%s is asked for %s %s", node->name, object, method);
  request = cs_request_new (kind, id != NULL ? id : parts[1], is_quorum ? "org.cluster.Quorum" : interfaces[kind], method, arguments != NULL ? arguments : g_variant_new ("()"),
                            options != NULL ? g_variant_new_parsed (options) : NULL, note_answer, call);
  request->new_id = g_strdup_printf ("%016" G_GINT64_MODIFIER "x", ++self->ids_made * G_GUINT64_CONSTANT (0x9e3779b97f4a7c15));
  request->author = g_strdup ("uid 0 (root)");
  request->time_us = self->now.wall_us;
  g_ptr_array_add (self->calls, call);
  g_assert_true (cs_engine_handles (node->engine, request));
  cs_engine_request (node->engine, request, &self->now);
  team_flush (node);
  return call;
}

/* Calls and waits for the answer. Returns the code of the error, or -1 and @result. */
int
team_do (Team       *self,
         guint       number,
         const char *object,
         const char *method,
         GVariant   *arguments,
         const char *options)
{
  TeamCall *call = team_call (self, number, object, method, arguments, options);

  while (call->answers == 0 && team_step (self, self->now.steady_us + 60 * G_USEC_PER_SEC))
    ;
  g_assert_cmpuint (call->answers, ==, 1);
  g_clear_pointer (&self->result, g_variant_unref);
  self->result = call->result != NULL ? g_variant_ref (call->result) : NULL;
  self->last_asked = number;
  return call->error != NULL ? call->error->code : -1;
}

const char *
team_last_error (Team *self)
{
  TeamCall *call = self->calls->pdata[self->calls->len - 1];

  return call->error != NULL ? call->error->message : "fine";
}

/* Makes a group with resources NAME-0, NAME-1, …, each depending on the one before, and has it applied everywhere. */
void
team_make (Team       *self,
           const char *group,
           guint       n_resources)
{
  g_autofree char *group_object = g_strconcat ("group:", group, NULL);
  guint number = self->leader;

  g_assert_cmpint (team_do (self, number, "cluster", "CreateGroup", g_variant_new_parsed ("(%s, @a{sv} {})", group), NULL), ==, -1);
  for (guint i = 0; i < n_resources; i++)
    {
      g_autofree char *name = g_strdup_printf ("%s-%u", group, i), *object = g_strconcat ("resource:", name, NULL);
      g_autofree char *before = i > 0 ? g_strdup_printf ("%s-%u", group, i - 1) : NULL;

      g_assert_cmpint (team_do (self, number, group_object, "CreateResource", g_variant_new_parsed ("(%s, 'app', @a{sv} {}, @a{sv} {})", name), NULL), ==, -1);
      if (before != NULL)
        g_assert_cmpint (team_do (self, number, object, "SetDependencyExpression", g_variant_new ("(s)", before), NULL), ==, -1);
    }
  team_run (self, 50);
}

CsGroup *
team_group (Team       *self,
            guint       number,
            const char *name)
{
  CsModel *model = self->nodes[number - 1].model;
  g_autofree char *id = cs_model_find (model, CS_OBJECT_GROUP, name);

  return id != NULL ? cs_model_get_group (model, id) : NULL;
}

CsResource *
team_resource (Team       *self,
               guint       number,
               const char *name)
{
  CsModel *model = self->nodes[number - 1].model;
  g_autofree char *id = cs_model_find (model, CS_OBJECT_RESOURCE, name);

  return id != NULL ? cs_model_get_resource (model, id) : NULL;
}

/* Name of the node that owns the group, by the log of the node that leads; "" for none. */
const char *
team_owner (Team       *self,
            const char *group)
{
  guint number = self->leader != 0 ? self->leader : 1;
  const char *owner = cs_group_get_owner (team_group (self, number, group));

  return *owner != '\0' ? cs_node_get_name (cs_model_get_node (self->nodes[number - 1].model, owner)) : "";
}

/* As that node shows it. */
const char *
team_state (Team       *self,
            guint       number,
            const char *resource)
{
  CsResource *found = team_resource (self, number, resource);

  return found != NULL ? cs_resource_state_to_string (found->state) : "none";
}

/* The job that the last team_do() answered with. */
CsJob *
team_job (Team *self)
{
  g_autofree char *id = NULL;
  const char *path;
  CsObjectKind kind;

  if (self->result == NULL)
    return NULL;
  g_variant_get_child (self->result, 0, "&o", &path);
  return cs_path_parse (path, &kind, &id) ? cs_model_get_job (self->nodes[self->last_asked - 1].model, id) : NULL;
}

/* Arguments of a method that takes a node; "": `/`. */
GVariant *
team_path (Team       *self,
           const char *node_name)
{
  g_autofree char *path = *node_name != '\0' ? cs_path_build (CS_OBJECT_NODE, node_name + 1) : g_strdup ("/");

  return g_variant_new ("(o)", path);
}

/* Whether something of the kind was recorded about the object of that name. */
gboolean
team_has_event (Team       *self,
                const char *kind,
                const char *name)
{
  for (guint i = 0; i < self->log->len; i++)
    {
      TeamEntry *entry = self->log->pdata[i];

      for (guint j = 0; j < entry->transaction->events->len; j++)
        {
          const char *one_kind = "", *one_name = "";

          g_variant_lookup (entry->transaction->events->pdata[j], "kind", "&s", &one_kind);
          g_variant_lookup (entry->transaction->events->pdata[j], "name", "&s", &one_name);
          if (g_str_equal (one_kind, kind) && g_str_equal (one_name, name))
            return TRUE;
        }
    }
  return FALSE;
}
