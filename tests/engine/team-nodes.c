/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-freeze.h"
#include "team.h"

/* What becomes of machines, their services and the net between them. */

static void
view_cb (Team     *self,
         TeamNode *node,
         gpointer  data)
{
  if (node->engine != NULL)
    cs_engine_set_membership (node->engine, data, &self->now);
}

static CsMember *
member_of (Team     *self,
           TeamNode *node)
{
  CsMember *member = cs_member_new (node->id);

  member->incarnation = node->incarnation;
  member->boot_id = g_strdup_printf ("boot-%s-%u", node->name, node->boots);
  member->version = g_strdup ("0");
  member->level = 1;
  member->generation = node->generation;
  member->can_host = node->engine == NULL || !cs_engine_is_shutting_down (node->engine);
  member->can_probe = self->has_probes;
  member->is_synced = node->has_met && !node->is_behind && (self->log == NULL || node->applied >= self->log->len || node->stall_until_us > self->now.steady_us);
  member->has_device = member->has_device_vote = self->device_wait_ms != 0;
  member->clock_us = node->ahead_us != 0 ? self->now.wall_us + node->ahead_us - self->now.steady_us : 0;
  member->types = g_strdupv (node->types);
  return member;
}

/* Whoever led goes on as long as it is there; else the first that is takes over, having applied everything. */
static void
choose_leader (Team *self)
{
  if (self->leader != 0 && team_is_there (&self->nodes[self->leader - 1]) && team_has_quorum (self, &self->nodes[self->leader - 1]))
    return;
  self->leader = 0;
  for (guint i = 0; i < self->n_nodes && self->leader == 0; i++)
    if (team_is_there (&self->nodes[i]) && team_has_quorum (self, &self->nodes[i]))
      self->leader = i + 1;
  if (self->leader == 0)
    return;
  self->leads_since_us = self->now.steady_us;
  self->nodes[self->leader - 1].stall_until_us = 0;
  team_apply (&self->nodes[self->leader - 1]);
}

static CsMembership *
membership_of (Team     *self,
               TeamNode *node)
{
  CsMembership *membership = cs_membership_new ();

  membership->has_quorum = team_has_quorum (self, node);
  membership->leads = membership->has_quorum && self->leader == node->number;
  membership->leader = membership->has_quorum && self->leader != 0 ? g_strdup (self->nodes[self->leader - 1].id) : NULL;
  for (guint i = 0; i < self->n_nodes; i++)
    if ((&self->nodes[i] == node && !node->has_left_ring) || (node->is_connected && team_is_there (&self->nodes[i])))
      g_ptr_array_add (membership->members, member_of (self, &self->nodes[i]));
    else if (membership->leads)
      cs_membership_add_silent (membership, self->nodes[i].id, self->nodes[i].lease_from_us);
  for (guint i = 0; i < self->n_nodes; i++)
    if (self->nodes[i].has_left_ring)
      g_ptr_array_add (membership->left_ring, g_strdup (self->nodes[i].id));
  for (guint i = 0; i < self->n_nodes; i++)
    if (self->hears_machines && self->nodes[i].is_on && (node->is_connected ? self->nodes[i].is_connected : &self->nodes[i] == node && !node->has_left_ring))
      g_ptr_array_add (membership->machines, g_strdup (self->nodes[i].id));
  membership->leads_since_us = membership->leads ? self->leads_since_us : 0;
  membership->has_votes = TRUE;
  membership->device_wait_ms = self->device_wait_ms;
  membership->detection_ms = self->detection_ms;
  membership->generation = node->generation;
  membership->is_unplugged = node->is_unplugged;
  membership->was_wedged = node->was_wedged;
  for (guint i = 0; i < self->n_nodes; i++)
    if (self->nodes[i].has_vote)
      cs_membership_add_voter (membership, self->nodes[i].number, self->nodes[i].weight);
  membership->has_witness = self->has_witness;
  for (guint i = 0; i < membership->members->len; i++)
    {
      CsMember *member = membership->members->pdata[i];

      member->lacks_witness = g_ascii_strtoull (member->node, NULL, 10) == self->lacks_witness;
    }
  if (self->has_witness)
    g_ptr_array_add (membership->voters, g_strdup (CS_MEMBERSHIP_WITNESS));
  return membership;
}

/* Everybody is told who is there. */
void
team_view (Team *self)
{
  choose_leader (self);
  for (guint i = 0; i < self->n_nodes; i++)
    self->nodes[i].has_met |= self->nodes[i].engine != NULL && team_has_quorum (self, &self->nodes[i]);
  for (guint i = 0; i < self->n_nodes; i++)
    if (self->nodes[i].engine != NULL)
      team_later (self, 0, &self->nodes[i], view_cb, membership_of (self, &self->nodes[i]), (GDestroyNotify) cs_membership_free);
}

/* A round of heartbeats: whoever is with the majority gets its lease, and what others learn of each other is brought up to date. */
void
team_beat (Team *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      TeamNode *node = &self->nodes[i];

      if (!team_is_there (node) || !team_has_quorum (self, node))
        continue;
      node->lease_from_us = self->now.steady_us;
      node->has_vote = TRUE;
      node->lease_us = self->now.steady_us + TEAM_LEASE_MS * 1000;
      cs_engine_set_lease (node->engine, node->lease_from_us, self->has_leases ? node->lease_us : G_MAXINT64, self->log == NULL || node->applied == self->log->len, &self->now);
    }
  team_view (self);
}

static void
beat_cb (Team     *self,
         TeamNode *node,
         gpointer  data)
{
  team_beat (self);
  team_later (self, TEAM_HEARTBEAT_MS, NULL, beat_cb, NULL, NULL);
}

static gboolean
copy_key (const char *key,
          GVariant   *value,
          guint64     revision,
          gpointer    user_data)
{
  cs_tree_set (user_data, key, value, revision);
  return TRUE;
}

static void
begin_tree (Team   *self,
            CsTree *tree)
{
  cs_tree_set (tree, "/cluster/Name", g_variant_new_string ("test"), 1);
  cs_tree_set (tree, "/cluster/OnLeaseLost", g_variant_new_string ("terminate"), 1);
  cs_tree_set (tree, "/cluster/OnStopFailure", g_variant_new_string ("block"), 1);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      g_autofree char *key = g_strdup_printf ("/nodes/%s/Name", self->nodes[i].id);

      cs_tree_set (tree, key, g_variant_new_string (self->nodes[i].name), 1);
    }
}

/* On a model whose tree is filled. */
void
team_start_engine (TeamNode *node,
                   guint64   revision)
{
  Team *self = node->team;
  g_autoptr(GVariant) type = g_variant_ref_sink (g_variant_new_parsed ("{'Name': <'app'>, 'DisplayName': <'App'>, 'Module': <'/app.so'>, 'CanProbe': <%b>, 'CanPromote': <true>}", self->has_probes));
  g_autoptr(CsMembership) nobody = cs_membership_new ();
  CsLoop loop;

  node->engine = cs_engine_new (node->model);
  node->is_settled = FALSE;
  if (self->has_reviews)
    cs_engine_enable_reviews (node->engine);
  cs_engine_set_membership (node->engine, nobody, &self->now);
  cs_model_load (node->model, revision);
  cs_model_describe_type (node->model, type);
  for (guint i = 0; i < self->types->len; i++)
    cs_model_describe_type (node->model, self->types->pdata[i]);
  if (self->has_guests)
    team_guest_describe_types (node);
  if (self->host == NULL)
    cs_engine_set_lease (node->engine, node->lease_from_us, node->lease_us, FALSE, &self->now);
  node->watchdog = self->watchdog;
  node->watchdog_ms = self->watchdog_ms;
  if (node->deadlines != NULL)
    cs_freeze_inherit (node->engine, node->deadlines);
  loop = team_get_loop (node);
  cs_loop_start (&loop, &self->now);
}

/* The service starts with what its database has, and goes on from there. */
void
team_start_service (Team  *self,
                    guint  number)
{
  TeamNode *node = &self->nodes[number - 1];
  g_autoptr(CsModel) old = g_steal_pointer (&node->model);

  g_assert_true (node->is_on && node->engine == NULL);
  team_note (self, "the service of %s starts", node->name);
  node->incarnation++;
  node->has_exited = node->has_met = FALSE;
  node->model = cs_model_new (node->id);
  if (old != NULL)
    cs_tree_visit (cs_model_get_tree (old), "", copy_key, cs_model_get_tree (node->model));
  else
    begin_tree (self, cs_model_get_tree (node->model));
  team_start_engine (node, node->applied + 1);
  if (!node->attaches_late)
    team_attach (node);
  team_view (self);
  team_flush (node);
  team_apply (node);
  team_view (self);
}

static void
lease_ends_cb (Team     *self,
               TeamNode *node,
               gpointer  data)
{
  if (node->engine == NULL && self->now.steady_us >= node->lease_us && self->watchdog_ms == 0)
    g_hash_table_remove_all (node->monitors); /* they end by themselves when their service does not come back in time */
}

/* The service dies; its monitors stay for as long as its lease runs. */
void
team_kill_service (Team  *self,
                   guint  number)
{
  TeamNode *node = &self->nodes[number - 1];

  team_note (self, "the service of %s ends", node->name);
  g_clear_pointer (&node->engine, cs_engine_free);
  if (node->lease_us != G_MAXINT64)
    team_later (self, node->lease_us > self->now.steady_us ? (node->lease_us - self->now.steady_us) / 1000 + 1 : 0, node, lease_ends_cb, NULL, NULL);
  team_view (self);
}

void
team_power_off (Team  *self,
                guint  number)
{
  TeamNode *node = &self->nodes[number - 1];

  team_note (self, "%s loses power", node->name);
  g_clear_pointer (&node->engine, cs_engine_free);
  g_hash_table_remove_all (node->monitors);
  g_hash_table_remove_all (node->strays);
  g_clear_pointer (&node->deadlines, g_variant_unref);
  node->is_on = node->is_frozen = node->is_reboot_asked = node->is_restart_asked = FALSE;
  node->freezes += node->freezes % 2;
  node->lease_us = 0;
  node->fed_until_us = G_MAXINT64;
  team_view (self);
}

void
team_power_on (Team  *self,
               guint  number)
{
  TeamNode *node = &self->nodes[number - 1];

  team_note (self, "%s is switched on", node->name);
  node->is_on = TRUE;
  node->has_left_ring = FALSE;
  node->fed_until_us = G_MAXINT64;
  node->boots++;
  team_start_service (self, number);
}

void
team_disconnect (Team  *self,
                 guint  number)
{
  team_note (self, "%s is cut off", self->nodes[number - 1].name);
  self->nodes[number - 1].is_connected = FALSE;
  team_view (self);
}

/* As when its Corosync is stopped, or started anew; team_reconnect() ends it. */
void
team_leave_ring (Team  *self,
                 guint  number)
{
  self->nodes[number - 1].has_left_ring = TRUE;
  team_disconnect (self, number);
}

void
team_reconnect (Team  *self,
                guint  number)
{
  team_note (self, "%s is back", self->nodes[number - 1].name);
  self->nodes[number - 1].has_left_ring = FALSE;
  self->nodes[number - 1].is_connected = TRUE;
  team_apply (&self->nodes[number - 1]);
  team_view (self);
}

/* Installs a resource type on every node. */
void
team_add_type (Team       *self,
               const char *description)
{
  GVariant *type = g_variant_ref_sink (g_variant_new_parsed (description));

  g_ptr_array_add (self->types, type);
  for (guint i = 0; i < self->n_nodes; i++)
    if (self->nodes[i].model != NULL)
      cs_model_describe_type (self->nodes[i].model, type);
}

void
team_start_all (Team *self)
{
  team_start_some (self, self->n_nodes);
}

void
team_start_some (Team *self, guint count)
{
  for (guint i = 0; i < count; i++)
    team_power_on (self, i + 1);
  team_later (self, 0, NULL, beat_cb, NULL, NULL);
  team_run (self, 1000);
}

/* Stops the service as systemctl does, so its resources keep running. */
void
team_stop_service (Team *self, guint number)
{
  TeamNode *node = &self->nodes[number - 1];
  CsAction leave = { 0 };

  cs_freeze_withdraw (node->engine);
  while (cs_freeze_is_withdrawing (node->engine))
    team_run (self, 10);
  g_assert (!cs_freeze_needs_service (node->engine));
  leave.transaction = cs_engine_take_leave (node->engine, &self->now);
  g_assert (leave.transaction != NULL);
  team_commit (node, &leave);
  team_run (self, 100);
  team_kill_service (self, number);
}
