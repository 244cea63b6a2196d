/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-accounts.h"
#include "cs-drift.h"

/* Decides which users and groups a sync or an adoption creates. An account that exists keeps its ID. */

/* The accounts of one node. The tables hold the entries of CS_ACCOUNTS_TYPE. */
typedef struct
{
  GHashTable *by_name[2];
  GHashTable *by_id[2];
  GVariant *groups;
} Side;

enum
{
  USERS,
  GROUPS
};

typedef struct
{
  CsAccountPlan *plan;
  Side source;
  Side target;
  const char *node;
  GVariant *accepted;
  GHashTable *creatable; /* the set of the groups that the plan creates */
} Planner;

static const char *
get_name (GVariant *entry)
{
  const char *name;

  g_variant_get_child (entry, 0, "&s", &name);
  return name;
}

static guint
get_id (GVariant *entry)
{
  guint id;

  g_variant_get_child (entry, 1, "u", &id);
  return id;
}

static void
side_init (Side *self, GVariant *accounts)
{
  /* Serializing it later would invalidate the names. */
  g_variant_get_data (accounts);
  self->groups = g_variant_get_child_value (accounts, GROUPS);
  for (guint kind = USERS; kind <= GROUPS; kind++)
    {
      g_autoptr (GVariant) entries = g_variant_get_child_value (accounts, kind);

      self->by_name[kind] = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) g_variant_unref);
      self->by_id[kind] = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_variant_unref);
      /* The first entry counts, as for getpwnam(). */
      for (gsize i = g_variant_n_children (entries); i > 0; i--)
        {
          GVariant *entry = g_variant_get_child_value (entries, i - 1);

          g_hash_table_replace (self->by_name[kind], (gpointer) get_name (entry), entry);
          g_hash_table_replace (self->by_id[kind], GUINT_TO_POINTER (get_id (entry)), g_variant_ref (entry));
        }
    }
}

static void
side_clear (Side *self)
{
  for (guint kind = USERS; kind <= GROUPS; kind++)
    {
      g_hash_table_unref (self->by_name[kind]);
      g_hash_table_unref (self->by_id[kind]);
    }
  g_variant_unref (self->groups);
}

static gboolean
has_member (GVariant *group, const char *user)
{
  g_autofree const char **members = NULL;

  if (group != NULL)
    g_variant_get_child (group, 2, "^a&s", &members);
  return members != NULL && g_strv_contains (members, user);
}

static void
add_change (Planner *self, GVariant *change)
{
  g_ptr_array_add (self->plan->changes, g_variant_ref_sink (change));
}

/* Returns whether the target has no other account with the ID of the source's @entry. */
static gboolean
check_id (Planner *self, guint kind, GVariant *entry)
{
  GVariant *other = g_hash_table_lookup (self->target.by_id[kind], GUINT_TO_POINTER (get_id (entry)));
  g_autofree char *word = other != NULL ? g_shell_quote (get_name (other)) : NULL;

  if (other == NULL)
    return TRUE;
  g_ptr_array_add (
    self->plan->conflicts,
    g_strdup_printf (
      kind == USERS
        ? _ (
            "User %s cannot be created on %s, because user %s has UID %u there. Give that user a free ID (usermod --uid ID %s), "
            "correct the owner of its files, and try again. If no files move between the nodes, you can instead create the user there with any ID")
        : _ (
            "User group %s cannot be created on %s, because group %s has GID %u there. Give that group a free ID (groupmod --gid ID %s), "
            "correct the group of its files, and try again. If no files move between the nodes, you can instead create the group there with any ID"),
      get_name (entry), self->node, get_name (other), get_id (entry), word));
  return FALSE;
}

/* Returns whether the target will have the source's @group. */
static gboolean
plan_group (Planner *self, GVariant *group)
{
  const char *name = get_name (group);
  g_autofree char *fact = g_strconcat (CS_FACT_GROUP, name, NULL);

  if (g_hash_table_contains (self->target.by_name[GROUPS], name) || g_hash_table_contains (self->creatable, name))
    return TRUE;
  if (!g_hash_table_add (self->plan->subjects, g_steal_pointer (&fact)) || !check_id (self, GROUPS, group))
    return FALSE;
  g_hash_table_add (self->creatable, (gpointer) name);
  add_change (self,
              g_variant_new (CS_ACCOUNT_CHANGE_TYPE, CS_ACCOUNT_CREATE_GROUP, name, get_id (group), "", "", "", ""));
  return TRUE;
}

static void
plan_memberships (Planner *self, const char *user)
{
  for (gsize i = 0; i < g_variant_n_children (self->source.groups); i++)
    {
      g_autoptr (GVariant) group = g_variant_get_child_value (self->source.groups, i);
      g_autofree char *fact = NULL;

      if (!has_member (group, user)
          || has_member (g_hash_table_lookup (self->target.by_name[GROUPS], get_name (group)), user))
        continue;
      fact = g_strconcat (CS_FACT_GROUP, get_name (group), NULL);
      if (cs_drift_is_accepted (self->accepted, fact))
        continue;
      g_hash_table_add (self->plan->subjects, g_strconcat (CS_FACT_USER, user, NULL));
      if (plan_group (self, group))
        add_change (
          self, g_variant_new (CS_ACCOUNT_CHANGE_TYPE, CS_ACCOUNT_ADD_MEMBER, user, 0, get_name (group), "", "", ""));
    }
}

static void
plan_user (Planner *self, GVariant *user)
{
  const char *name, *comment, *home, *shell;
  g_autofree char *number = NULL;
  GVariant *group;
  guint uid, gid;

  g_variant_get (user, "(&suu&s&s&s)", &name, &uid, &gid, &comment, &home, &shell);
  group = g_hash_table_lookup (self->source.by_id[GROUPS], GUINT_TO_POINTER (gid));
  number = g_strdup_printf ("%u", gid);
  g_hash_table_add (self->plan->subjects, g_strconcat (CS_FACT_USER, name, NULL));
  if (!check_id (self, USERS, user) || (group != NULL && !plan_group (self, group)))
    return;
  add_change (self, g_variant_new (CS_ACCOUNT_CHANGE_TYPE, CS_ACCOUNT_CREATE_USER, name, uid,
                                   group != NULL ? get_name (group) : number, comment, home, shell));
  g_ptr_array_add (self->plan->users, g_strdup (name));
  plan_memberships (self, name);
}

/* A user that exists joins groups only if the @facts of the source compare them. */
static void
plan_account (Planner *self, const char *fact, GHashTable *facts)
{
  guint kind = g_str_has_prefix (fact, CS_FACT_USER) ? USERS : GROUPS;
  const char *name = strchr (fact, ':') != NULL ? strchr (fact, ':') + 1 : "", *ids = g_hash_table_lookup (facts, fact);
  GVariant *entry = g_hash_table_lookup (self->source.by_name[kind], name);

  if (entry == NULL || cs_drift_is_accepted (self->accepted, fact))
    return;
  if (kind == GROUPS)
    plan_group (self, entry);
  else if (!g_hash_table_contains (self->target.by_name[USERS], name))
    plan_user (self, entry);
  else if (ids != NULL && strchr (ids, '+') != NULL)
    plan_memberships (self, name);
}

/* @source and @target are the answers of two nodes to the step "list", and @node is the name of the second. @accepted
 * (nullable) is AcceptedDifferences. The plan is empty if either answer has no accounts. */
CsAccountPlan *
cs_account_plan_new (GVariant *source, GVariant *target, const char *node, GVariant *accepted)
{
  g_autoptr (GVariant) ours = g_variant_lookup_value (source, "accounts", G_VARIANT_TYPE (CS_ACCOUNTS_TYPE));
  g_autoptr (GVariant) theirs = g_variant_lookup_value (target, "accounts", G_VARIANT_TYPE (CS_ACCOUNTS_TYPE));
  g_autoptr (GVariant) facts = g_variant_lookup_value (source, "facts", G_VARIANT_TYPE ("a{ss}"));
  g_autoptr (GHashTable) creatable = g_hash_table_new (g_str_hash, g_str_equal), values = NULL;
  Planner planner = { .plan = g_new (CsAccountPlan, 1), .node = node, .accepted = accepted, .creatable = creatable };
  g_autofree const char **needed = NULL;

  *planner.plan = (CsAccountPlan){ g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref),
                                   g_ptr_array_new_with_free_func (g_free), g_ptr_array_new_with_free_func (g_free),
                                   g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL) };
  if (ours == NULL || theirs == NULL || facts == NULL)
    return planner.plan;
  side_init (&planner.source, ours);
  side_init (&planner.target, theirs);
  values = cs_drift_index (facts);
  g_variant_get_child (ours, 2, "^a&s", &needed);
  for (guint i = 0; needed[i] != NULL; i++)
    plan_account (&planner, needed[i], values);
  side_clear (&planner.source);
  side_clear (&planner.target);
  return planner.plan;
}

void
cs_account_plan_free (CsAccountPlan *self)
{
  g_ptr_array_unref (self->changes);
  g_ptr_array_unref (self->users);
  g_ptr_array_unref (self->conflicts);
  g_hash_table_unref (self->subjects);
  g_free (self);
}

/* Returns a floating array of CS_ACCOUNT_CHANGE_TYPE. */
GVariant *
cs_account_plan_list_changes (const CsAccountPlan *self)
{
  return g_variant_new_array (G_VARIANT_TYPE (CS_ACCOUNT_CHANGE_TYPE), (GVariant **) self->changes->pdata,
                              self->changes->len);
}

/* Returns the name for the step @action of a plan. */
char *
cs_account_change_describe (GVariant *change, const char **action)
{
  const char *name, *group;
  guint id;

  g_variant_get (change, "(&s&su&s&s&s&s)", action, &name, &id, &group, NULL, NULL, NULL);
  if (g_str_equal (*action, CS_ACCOUNT_ADD_MEMBER))
    return g_strdup_printf (_ ("%s to the user group %s"), name, group);
  return g_strdup_printf ("%s (%s %u)", name, g_str_equal (*action, CS_ACCOUNT_CREATE_USER) ? "UID" : "GID", id);
}
