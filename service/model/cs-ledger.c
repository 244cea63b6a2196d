/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-group-links.h"
#include "cs-ledger.h"
#include "cs-model-private.h"

typedef struct
{
  guint priority;
  guint depth;
} Standing;

static void
account_free (gpointer data)
{
  g_ptr_array_unref (((CsAccount *) data)->claims);
  g_clear_pointer (&((CsAccount *) data)->ranked, g_ptr_array_unref);
  g_free (data);
}

static void
add_names (GPtrArray *names, GVariant *list)
{
  const char *name;
  GVariantIter iter;

  g_variant_iter_init (&iter, list);
  while (names->len < CS_AMOUNT_NAMES_MAX && g_variant_iter_next (&iter, "{&s&s}", &name, NULL))
    if (!g_ptr_array_find_with_equal_func (names, name, g_str_equal, NULL))
      g_ptr_array_add (names, g_strdup (name));
}

static CsAccount *
open_account (CsLedger *self, CsNode *node)
{
  CsAccount *account = g_new0 (CsAccount, 1);

  account->node = node;
  account->index = self->accounts->len;
  account->claims = g_ptr_array_new ();
  g_ptr_array_add (self->accounts, account);
  g_hash_table_insert (self->index, node, account);
  return account;
}

/* Overcommitting CPUs is normal, so their detected number is no limit. */
static void
add_account (CsLedger *self, CsNode *node)
{
  CsAccount *account = open_account (self, node);

  for (guint i = 0; i < self->names->len; i++)
    {
      const char *name = self->names->pdata[i];
      gboolean is_cpu = g_str_equal (name, CS_AMOUNT_CPU), is_set;
      gint64 size = is_cpu || g_str_equal (name, CS_AMOUNT_MEMORY) ? CS_AMOUNT_UNLIMITED : 0, limit;

      cs_amount_lookup (cs_properties_get (&node->properties, CS_NODE_DETECTED_CAPACITY), name, &size);
      limit = is_cpu ? CS_AMOUNT_UNLIMITED : size;
      is_set = cs_amount_lookup (cs_properties_get (&node->properties, CS_NODE_CAPACITY), name, &limit);
      account->limit.of[i] = limit;
      account->size.of[i] = is_set && limit != CS_AMOUNT_UNLIMITED ? limit : size;
    }
}

static GVariant *
get_reported (const CsGroup *group, guint at)
{
  const CsResource *resource = group->resources->pdata[at];

  return cs_properties_get (resource->definition != NULL ? &resource->definition->properties : &resource->properties,
                            CS_RESOURCE_REPORTED_DEMANDS);
}

/* A configured demand replaces what the resources report. */
static gint64
get_demand (const CsGroup *group, const char *name)
{
  gint64 sum = 0, amount;

  if (cs_amount_lookup (cs_properties_get (&group->properties, CS_GROUP_DEMANDS), name, &amount)
      && amount != CS_AMOUNT_UNLIMITED)
    return amount;
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_amount_lookup (get_reported (group, i), name, &amount) && amount != CS_AMOUNT_UNLIMITED)
      sum += amount;
  return sum;
}

static gboolean
is_wanted (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      const CsResource *resource = group->resources->pdata[i];
      const char *own = cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE);

      if (g_str_equal (own, "group") ? cs_group_is_desired (group) : g_str_equal (own, "online"))
        return cs_properties_get_uint64 (&group->properties, CS_GROUP_COLD_HELD) != G_MAXUINT64;
    }
  return FALSE;
}

/* Stopping a provider stops its dependents, so it has their priority. @known maps groups to their Standing. */
static Standing
get_standing (CsModel *model, CsGroup *group, GHashTable *known)
{
  Standing own = { cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY), 0 };
  const GPtrArray *ids = cs_group_links_get_dependent_ids (model, group);
  Standing *standing = g_hash_table_lookup (known, group);

  if (standing != NULL || ids->len == 0)
    return standing != NULL ? *standing : own;
  standing = g_memdup2 (&own, sizeof own);
  g_hash_table_insert (known, group, standing);
  for (guint i = 0; i < ids->len; i++)
    {
      CsGroup *dependent = cs_model_get_group (model, ids->pdata[i]);
      const CsLink *link = dependent != NULL ? cs_group_links_find (model, dependent, group) : NULL;
      Standing its;

      if (dependent == NULL || !cs_group_is_desired (dependent) || (link != NULL && (link->flags & CS_LINK_OPTIONAL)))
        continue;
      its = get_standing (model, dependent, known);
      standing->priority = MAX (standing->priority, its.priority);
      standing->depth = MAX (standing->depth, its.depth + 1);
    }
  return *standing;
}

/* Returns the highest Priority among @group and the groups that need it. It works without demands too. */
guint
cs_ledger_get_priority (CsModel *model, CsGroup *group)
{
  g_autoptr (GHashTable) standings = g_hash_table_new_full (NULL, NULL, NULL, g_free);

  return get_standing (model, group, standings).priority;
}

static void
book (CsLedger *self, CsClaim *claim, CsAccount *account, gboolean stays)
{
  if (account == NULL)
    return;
  g_ptr_array_add (account->claims, claim);
  cs_ledger_add (self, &account->used, &claim->amounts, claim->is_counted);
  cs_ledger_add (self, &account->staying, &claim->amounts, claim->is_counted && stays);
}

static void
take_claim (CsLedger *self, CsClaim *claim)
{
  claim->is_counted = claim->is_wanted && !claim->is_waiting;
  self->lowest_priority = MIN (self->lowest_priority, claim->priority);
  g_ptr_array_add (self->claims, claim);
  g_hash_table_insert (self->index, claim->group, claim);
  book (self, claim, claim->owner, claim->target == NULL);
  book (self, claim, claim->target, TRUE);
}

/* Each instance of a clone has the clone's demands, and a primary role adds none. */
static void
add_claim (CsLedger *self, CsModel *model, CsGroup *group, GHashTable *standings)
{
  CsClaim draft = { .group = group,
                    .is_waiting = cs_properties_get_boolean (&group->properties, CS_GROUP_AWAITS_ROOM) };
  gboolean matters = draft.is_waiting;
  Standing standing;
  CsClaim *claim;

  for (guint i = 0; i < self->names->len && group->part != CS_PART_PRIMARY; i++)
    {
      draft.amounts.of[i] = get_demand (group, self->names->pdata[i]);
      matters |= draft.amounts.of[i] > 0;
    }
  if (!matters)
    return;
  claim = g_memdup2 (&draft, sizeof draft);
  claim->owner = cs_ledger_get_account (self, cs_model_get_node (model, cs_group_get_owner (group)));
  claim->target = cs_ledger_get_account (
    self, cs_model_get_node (model, cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO)));
  if (claim->target == claim->owner)
    claim->target = NULL;
  claim->is_wanted = is_wanted (group);
  standing = get_standing (model, group, standings);
  claim->priority = standing.priority;
  claim->depth = standing.depth;
  take_claim (self, claim);
}

static CsLedger *
ledger_new (GPtrArray *names)
{
  CsLedger *self = g_new0 (CsLedger, 1);

  self->names = names;
  self->accounts = g_ptr_array_new_with_free_func (account_free);
  self->claims = g_ptr_array_new_with_free_func (g_free);
  self->index = g_hash_table_new (NULL, NULL);
  self->lowest_priority = G_MAXUINT;
  return self;
}

static CsLedger *
build (CsModel *model)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (model, CS_OBJECT_GROUP);
  g_autoptr (GHashTable) standings = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  CsLedger *self = ledger_new (g_ptr_array_new_with_free_func (g_free));

  g_ptr_array_add (self->names, g_strdup (CS_AMOUNT_MEMORY));
  g_ptr_array_add (self->names, g_strdup (CS_AMOUNT_CPU));
  for (guint i = 0; i < nodes->len; i++)
    add_names (self->names, cs_properties_get (&((CsNode *) nodes->pdata[i])->properties, CS_NODE_CAPACITY));
  for (guint i = 0; i < nodes->len; i++)
    add_account (self, nodes->pdata[i]);
  for (guint i = 0; i < groups->len; i++)
    add_claim (self, model, groups->pdata[i], standings);
  return self;
}

/* Returns NULL if no group has demands. The result is valid until the model changes. */
const CsLedger *
cs_ledger_get (CsModel *model)
{
  if (!model->has_seen_demands)
    return NULL;
  if (model->ledger == NULL)
    model->ledger = build (model);
  return model->ledger->claims->len > 0 ? model->ledger : NULL;
}

/* Returns a copy of @ledger in which @amend has changed the owners and the flags of the claims. */
CsLedger *
cs_ledger_copy (const CsLedger *ledger, CsClaimFunc amend, gpointer user_data)
{
  CsLedger *self = ledger_new (g_ptr_array_ref (ledger->names));

  for (guint i = 0; i < ledger->accounts->len; i++)
    {
      const CsAccount *original = ledger->accounts->pdata[i];
      CsAccount *account = open_account (self, original->node);

      account->size = original->size;
      account->limit = original->limit;
    }
  for (guint i = 0; i < ledger->claims->len; i++)
    {
      CsClaim *claim = g_memdup2 (ledger->claims->pdata[i], sizeof *claim);

      claim->owner = claim->owner != NULL ? self->accounts->pdata[claim->owner->index] : NULL;
      claim->target = claim->target != NULL ? self->accounts->pdata[claim->target->index] : NULL;
      amend (claim, self, user_data);
      take_claim (self, claim);
    }
  return self;
}

void
cs_ledger_free (CsLedger *self)
{
  g_ptr_array_unref (self->names);
  g_ptr_array_unref (self->accounts);
  g_ptr_array_unref (self->claims);
  g_hash_table_unref (self->index);
  g_free (self);
}

/* Returns NULL if @self or @node is NULL. */
CsAccount *
cs_ledger_get_account (const CsLedger *self, const CsNode *node)
{
  return self != NULL ? g_hash_table_lookup (self->index, node) : NULL;
}

/* Returns NULL if @self is NULL, or @group has no demands. */
CsClaim *
cs_ledger_get_claim (const CsLedger *self, const CsGroup *group)
{
  return self != NULL ? g_hash_table_lookup (self->index, group) : NULL;
}

void
cs_ledger_add (const CsLedger *self, CsAmounts *sum, const CsAmounts *amounts, int factor)
{
  for (guint i = 0; i < self->names->len; i++)
    sum->of[i] += factor * amounts->of[i];
}

/* The larger claim comes first. Memory counts most. */
int
cs_claim_compare_sizes (const CsClaim *a, const CsClaim *b)
{
  for (guint i = 0; i < CS_AMOUNT_NAMES_MAX; i++)
    if (a->amounts.of[i] != b->amounts.of[i])
      return a->amounts.of[i] > b->amounts.of[i] ? -1 : 1;
  return strcmp (a->group->id, b->group->id);
}

/* Displacing the large groups first keeps the number of victims low. */
static int
compare_worth (gconstpointer first, gconstpointer second)
{
  const CsClaim *a = *(CsClaim *const *) first, *b = *(CsClaim *const *) second;

  if (a->priority != b->priority)
    return a->priority < b->priority ? -1 : 1;
  return a->depth != b->depth ? (int) a->depth - (int) b->depth : cs_claim_compare_sizes (a, b);
}

/* Returns the claims of @account in the order in which they give up their room. */
const GPtrArray *
cs_account_rank_claims (CsAccount *account)
{
  if (account->ranked == NULL)
    {
      account->ranked = g_ptr_array_copy (account->claims, NULL, NULL);
      g_ptr_array_sort (account->ranked, compare_worth);
    }
  return account->ranked;
}

/* Whether @name, which some group demands, is a capacity of the cluster. */
gboolean
cs_ledger_has_name (CsModel *model, const char *name)
{
  cs_ledger_get (model);
  return model->ledger != NULL && g_ptr_array_find_with_equal_func (model->ledger->names, name, g_str_equal, NULL);
}

/* Returns a number that grows whenever a committed entry may have changed the ledger. */
guint64
cs_ledger_get_generation (CsModel *model)
{
  return model->ledger_generation;
}

/* Returns a floating value for the property Node.Load. */
GVariant *
cs_ledger_render_load (CsModel *model, const CsNode *node)
{
  g_auto (GVariantBuilder) load = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{s(ttb)}"));
  const CsLedger *self = cs_ledger_get (model);
  const CsAccount *account = cs_ledger_get_account (self, node);

  for (guint i = 0; account != NULL && i < self->names->len; i++)
    if (account->size.of[i] != CS_AMOUNT_UNLIMITED && account->size.of[i] + account->used.of[i] > 0)
      g_variant_builder_add (&load, "{s(ttb)}", self->names->pdata[i], account->used.of[i], account->size.of[i],
                             account->limit.of[i] != CS_AMOUNT_UNLIMITED);
  return g_variant_builder_end (&load);
}

/* Returns a floating value for the property Group.EffectiveDemands. */
GVariant *
cs_ledger_render_demands (CsGroup *group)
{
  g_auto (GVariantBuilder) demands = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);

  add_names (names, cs_properties_get (&group->properties, CS_GROUP_DEMANDS));
  for (guint i = 0; i < group->resources->len; i++)
    add_names (names, get_reported (group, i));
  for (guint i = 0; i < names->len; i++)
    g_variant_builder_add (&demands, "{s@s}", names->pdata[i],
                           g_variant_new_printf ("%" G_GINT64_FORMAT, get_demand (group, names->pdata[i])));
  return g_variant_builder_end (&demands);
}

/* Discards the ledger if @touched concerns it, and adds the objects that show its figures. */
void
cs_model_expire_ledger (CsModel *self, CsTouched *touched)
{
  GHashTableIter iter;
  gpointer id;

  g_hash_table_iter_init (&iter, touched->ids[CS_OBJECT_GROUP]);
  while (!self->has_seen_demands && g_hash_table_iter_next (&iter, &id, NULL))
    {
      const CsGroup *group = cs_model_get_group (self, id);

      self->has_seen_demands = group != NULL
                               && (group->properties.values[CS_GROUP_DEMANDS] != NULL
                                   || group->properties.values[CS_GROUP_AWAITS_ROOM] != NULL);
    }
  g_hash_table_iter_init (&iter, touched->ids[CS_OBJECT_RESOURCE]);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      const CsResource *resource = cs_model_get_resource (self, id);

      if (resource == NULL || resource->properties.values[CS_RESOURCE_REPORTED_DEMANDS] == NULL)
        continue;
      self->has_seen_demands = TRUE;
      if (resource->group != NULL)
        cs_touched_note (touched, CS_OBJECT_GROUP, resource->group->id);
    }
  if (!self->has_seen_demands
      || g_hash_table_size (touched->ids[CS_OBJECT_NODE]) + g_hash_table_size (touched->ids[CS_OBJECT_GROUP])
             + g_hash_table_size (touched->notify[CS_OBJECT_GROUP])
             + g_hash_table_size (touched->ids[CS_OBJECT_RESOURCE])
           == 0)
    return;
  g_clear_pointer (&self->ledger, cs_ledger_free);
  self->ledger_generation += self->trial == NULL;
  g_hash_table_iter_init (&iter, self->nodes);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    cs_touched_note (touched, CS_OBJECT_NODE, id);
}
