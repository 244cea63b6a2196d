/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-past-states.h"

/*
 * The cluster as it was. StateAt gives the configuration, and who owned what; what ran is in the events. An object was in the state in which the last event
 * before left it; without one, in that which the next event found; without either, in that of now.
 */

#define NONE G_MAXUINT

typedef struct
{
  AdminStory *story;
  guint n_then;          /* moments up to then */
  guint *last;           /* (owned): by number of the object, its last event that says a state, or NONE */
  guint *next;           /* (owned): the first after then */
  guint *given;          /* (owned): of a group: when it got its owner */
  GHashTable *numbers;   /* (owned): path, which the story owns → number */
  GHashTable *owners;    /* (owned): path of a group → (owned) path of the node */
  GHashTable *clones;    /* (owned): paths of the groups that are clones */
  GHashTable *counts;    /* (owned): path of a group → (owned) Counts */
  guint n_votes;         /* of the nodes that were up */
  guint most_votes;      /* of one of them */
  guint n_all_votes;
} Past;

/* Of a group. */
typedef struct
{
  guint n, n_online, n_offline, n_failed, n_unknown;
} Counts;

static guint *
new_indexes (guint n)
{
  guint *indexes = g_new (guint, n);

  for (guint i = 0; i < n; i++)
    indexes[i] = NONE;
  return indexes;
}

static void
past_init (Past       *self,
           AdminStory *story,
           gint64      time_us)
{
  guint n = admin_story_get_n_texts (story);

  self->story = story;
  self->n_votes = self->most_votes = self->n_all_votes = 0;
  self->n_then = admin_story_find_after (story, time_us);
  self->last = new_indexes (n);
  self->next = new_indexes (n);
  self->given = new_indexes (n);
  self->numbers = g_hash_table_new (g_str_hash, g_str_equal);
  self->owners = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->clones = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->counts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  for (guint i = 1; i < n; i++)
    g_hash_table_insert (self->numbers, (gpointer) admin_story_get_text (story, i), GUINT_TO_POINTER (i));
  for (guint i = 0; i < admin_story_get_length (story); i++)
    {
      const AdminMoment *moment = admin_story_get (story, i);

      if (i < self->n_then && moment->owner != 0)
        self->given[moment->object] = i;
      if (i < self->n_then && moment->what->after != NULL)
        self->last[moment->object] = i;
      if (i >= self->n_then && moment->what->before != NULL && self->next[moment->object] == NONE)
        self->next[moment->object] = i;
    }
}

static void
past_clear (Past *self)
{
  g_free (self->last);
  g_free (self->next);
  g_free (self->given);
  g_hash_table_unref (self->numbers);
  g_hash_table_unref (self->owners);
  g_hash_table_unref (self->clones);
  g_hash_table_unref (self->counts);
}

static guint
look_up (Past        *self,
         const guint *indexes,
         const char  *path)
{
  guint number = GPOINTER_TO_UINT (g_hash_table_lookup (self->numbers, path));

  return number != 0 ? indexes[number] : NONE;
}

static const char *
state_now (Past       *self,
           const char *path)
{
  ClusterObject *object = cluster_client_get_object (admin_story_get_client (self->story), path);
  g_autoptr(GVariant) state = object != NULL ? cluster_object_get_value (object, "State") : NULL;

  return state != NULL && g_variant_is_of_type (state, G_VARIANT_TYPE_STRING) ? g_intern_string (g_variant_get_string (state, NULL)) : "unknown";
}

static const char *
state_then (Past       *self,
            const char *path)
{
  guint last = look_up (self, self->last, path), next = look_up (self, self->next, path);

  if (last != NONE)
    return admin_story_get (self->story, last)->what->after;
  /* A new resource is offline until its first event, also if that is a failure to start. */
  if (g_str_has_prefix (path, "/org/cluster/resource/") && next != NONE && admin_story_get_creation (self->story, path) != G_MININT64)
    return "offline";
  return next != NONE ? admin_story_get (self->story, next)->what->before : state_now (self, path);
}

/* Nobody reports what ended with its node. */
static const char *
state_of_resource (Past       *self,
                   const char *path,
                   const char *group)
{
  const char *state = state_then (self, path), *owner = g_hash_table_lookup (self->owners, group);
  guint last = look_up (self, self->last, path), given = look_up (self, self->given, group);
  guint ended = owner != NULL ? look_up (self, self->last, owner) : NONE;
  const char *end = ended != NONE ? admin_story_get (self->story, ended)->what->after : "up";

  /* The instances of a clone keep running when its primary changes or is lost. */
  if (!g_str_equal (state, "online") || g_hash_table_contains (self->clones, group))
    return state;
  if (ended != NONE && (last == NONE || last < ended) && (g_str_equal (end, "down") || g_str_equal (end, "unclean")))
    return g_str_equal (end, "down") ? "offline" : "unknown";
  return given != NONE && last != NONE && last < given ? "offline" : state;
}

/**
 * admin_past_states_derive:
 * @n_resources: resources of a group
 * @n_online: those that are online, and so on
 * @n_offline: …
 * @n_failed: …
 * @n_unknown: …
 *
 * Returns: (transfer none): the state of the group, as the service derives it; of an empty one `offline`
 */
const char *
admin_past_states_derive (guint n_resources,
                         guint n_online,
                         guint n_offline,
                         guint n_failed,
                         guint n_unknown)
{
  if (n_failed > 0)
    return "failed";
  if (n_online + n_offline + n_unknown < n_resources)
    return "pending";
  if (n_unknown > 0)
    return "unknown";
  if (n_online == n_resources && n_resources > 0)
    return "online";
  return n_offline == n_resources ? "offline" : "partial";
}

static void
count (Past       *self,
       const char *group,
       const char *state)
{
  Counts *counts = g_hash_table_lookup (self->counts, group);

  if (counts == NULL)
    {
      counts = g_new0 (Counts, 1);
      g_hash_table_insert (self->counts, g_strdup (group), counts);
    }
  counts->n++;
  counts->n_online += g_str_equal (state, "online");
  counts->n_offline += g_str_equal (state, "offline");
  counts->n_failed += g_str_equal (state, "failed");
  counts->n_unknown += g_str_equal (state, "unknown");
}

static const char *
state_of_group (Past       *self,
                const char *path,
                GVariant   *properties)
{
  const Counts *counts = g_hash_table_lookup (self->counts, path);
  gboolean is_wanted = FALSE;

  if (counts != NULL)
    return admin_past_states_derive (counts->n, counts->n_online, counts->n_offline, counts->n_failed, counts->n_unknown);
  g_variant_lookup (properties, "PersistentState", "b", &is_wanted);
  return is_wanted ? "online" : "offline";
}

/* ---- the answer ---- */

static GVariant *
add_state (GVariant   *properties,
           const char *state)
{
  GVariantDict dict;

  g_variant_dict_init (&dict, properties);
  g_variant_dict_insert (&dict, "State", "s", state);
  return g_variant_dict_end (&dict);
}

static const char *
find_state (Past       *self,
            const char *path,
            const char *interface,
            GVariant   *properties)
{
  const char *group = "";

  if (g_str_equal (interface, "org.cluster.Node") || g_str_has_prefix (interface, "org.cluster.Network"))
    return state_then (self, path);
  if (g_str_equal (interface, "org.cluster.Group"))
    return state_of_group (self, path, properties);
  if (!g_str_equal (interface, "org.cluster.Resource"))
    return NULL;
  g_variant_lookup (properties, "Group", "&o", &group);
  return state_of_resource (self, path, group);
}

static void
count_votes (Past       *self,
             const char *path,
             GVariant   *properties)
{
  const char *state = state_then (self, path);
  guint32 votes = 0;

  g_variant_lookup (properties, "Votes", "u", &votes);
  self->n_all_votes += votes;
  if (g_str_equal (state, "up") || g_str_equal (state, "paused") || g_str_equal (state, "stopped"))
    {
      self->n_votes += votes;
      self->most_votes = MAX (self->most_votes, votes);
    }
}

/* What is needed of all objects before the first can be told. */
static void
look_at (Past     *self,
         GVariant *objects,
         gboolean  is_for_groups)
{
  GVariantIter iter, interfaces;
  const char *path, *interface, *other = NULL;
  GVariant *all, *properties;
  gboolean is_clone;

  g_variant_iter_init (&iter, objects);
  while (g_variant_iter_loop (&iter, "{&o@a{sa{sv}}}", &path, &all))
    {
      g_variant_iter_init (&interfaces, all);
      while (g_variant_iter_loop (&interfaces, "{&s@a{sv}}", &interface, &properties))
        if (!is_for_groups && g_variant_lookup (properties, "Clone", "b", &is_clone) && is_clone)
          g_hash_table_add (self->clones, g_strdup (path));
        else if (!is_for_groups && g_str_equal (interface, "org.cluster.Group") && g_variant_lookup (properties, "OwnerNode", "&o", &other))
          g_hash_table_insert (self->owners, g_strdup (path), g_strdup (other));
        else if (!is_for_groups && g_str_equal (interface, "org.cluster.Node"))
          count_votes (self, path, properties);
        else if (is_for_groups && g_str_equal (interface, "org.cluster.Resource") && g_variant_lookup (properties, "Group", "&o", &other))
          count (self, other, find_state (self, path, interface, properties));
    }
}

/* More than half was a majority. With less, a witness may have made one: nothing is said then. */
static void
add_quorum (Past            *self,
            GVariantBuilder *interfaces)
{
  guint n_needed = self->n_all_votes / 2 + 1;
  GVariantDict dict;

  if (self->n_votes < n_needed)
    return;
  g_variant_dict_init (&dict, NULL);
  g_variant_dict_insert (&dict, "Quorate", "b", TRUE);
  g_variant_dict_insert (&dict, "Votes", "u", self->n_votes);
  g_variant_dict_insert (&dict, "ExpectedVotes", "u", self->n_all_votes);
  g_variant_dict_insert (&dict, "NeededVotes", "u", n_needed);
  g_variant_dict_insert (&dict, "SurvivesNext", "b", self->n_votes - self->most_votes >= n_needed);
  g_variant_builder_add (interfaces, "{s@a{sv}}", "org.cluster.Quorum", g_variant_dict_end (&dict));
}

static gboolean
is_empty (GVariant *value)
{
  return value == NULL || (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) && *g_variant_get_string (value, NULL) == '\0');
}

/* Its module is that of today, and says the rest. */
static GVariant *
complete_type (Past       *self,
               const char *path,
               GVariant   *properties)
{
  ClusterObject *type = cluster_client_get_object (admin_story_get_client (self->story), path);
  g_autoptr(GVariant) now = type != NULL ? cluster_object_get_values (type) : NULL;
  GVariantDict dict;
  GVariantIter iter;
  const char *name;
  GVariant *value;

  g_variant_dict_init (&dict, properties);
  if (now != NULL)
    g_variant_iter_init (&iter, now);
  while (now != NULL && g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    {
      g_autoptr(GVariant) then = g_variant_lookup_value (properties, name, NULL);

      if (is_empty (then))
        g_variant_dict_insert_value (&dict, name, value);
    }
  return g_variant_dict_end (&dict);
}

static GVariant *
complete_object (Past       *self,
                 const char *path,
                 GVariant   *interfaces)
{
  GVariantBuilder builder;
  GVariantIter iter;
  const char *interface;
  GVariant *properties;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{sa{sv}}"));
  g_variant_iter_init (&iter, interfaces);
  while (g_variant_iter_loop (&iter, "{&s@a{sv}}", &interface, &properties))
    {
      const char *state = find_state (self, path, interface, properties);

      if (g_str_equal (interface, "org.cluster.ResourceType"))
        g_variant_builder_add (&builder, "{s@a{sv}}", interface, complete_type (self, path, properties));
      else
        g_variant_builder_add (&builder, "{s@a{sv}}", interface, state != NULL ? add_state (properties, state) : properties);
      if (g_str_equal (interface, "org.cluster.Cluster"))
        add_quorum (self, &builder);
    }
  return g_variant_builder_end (&builder);
}

/**
 * admin_past_states_complete:
 * @objects: an `a{oa{sa{sv}}}`, as StateAt answered
 * @story: what happened; it should reach further back than then
 * @time_us: what time that was, in microseconds UTC
 *
 * Returns: (transfer full): the same with the states of nodes, groups and resources
 */
GVariant *
admin_past_states_complete (GVariant   *objects,
                     AdminStory *story,
                     gint64      time_us)
{
  GVariantBuilder builder;
  GVariantIter iter;
  const char *path;
  GVariant *interfaces;
  Past past;

  past_init (&past, story, time_us);
  look_at (&past, objects, FALSE);
  look_at (&past, objects, TRUE);
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{oa{sa{sv}}}"));
  g_variant_iter_init (&iter, objects);
  while (g_variant_iter_loop (&iter, "{&o@a{sa{sv}}}", &path, &interfaces))
    g_variant_builder_add (&builder, "{o@a{sa{sv}}}", path, complete_object (&past, path, interfaces));
  past_clear (&past);
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}
