/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-volume-record.h"
#include "cs-adoption-private.h"
#include "cs-adoption-source.h"
#include "cs-attributes.h"
#include "cs-level.h"
#include "cs-traits.h"
#include "cs-volumes.h"

/* Chooses and checks the two nodes of a new replicated volume. Nothing here changes anything. */

static gboolean
is_template (CsAdoption *self)
{
  return self->servers != NULL;
}

/* Returns NULL if the node has been removed meanwhile. */
static CsNode *
get_node (CsAdoption *self, guint index)
{
  g_autofree char *id = cs_model_find (self->model, CS_OBJECT_NODE, self->nodes[index].name);

  return id != NULL ? cs_model_get_node (self->model, id) : NULL;
}

static gboolean
is_available (CsAdoption *self, guint index)
{
  CsNode *node = get_node (self, index);

  return node != NULL && cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST)
         && !cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED)
         && !cs_properties_get_boolean (&node->properties, CS_NODE_STOPPED);
}

static void
set_property (CsAdoption *self, const char *name, GVariant *value)
{
  g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (self->volume.properties);

  g_variant_dict_insert_value (&properties, name, value);
  self->volume.properties = cs_adoption_hold (self, g_variant_dict_end (&properties));
}

/* Returns an empty string if the node uses its pool file. */
static const char *
get_pool (CsAdoption *self, guint index)
{
  CsNode *node = get_node (self, index);
  const char *pool = node != NULL ? cs_attributes_get (self->model, node->id, CLUSTER_VOLUME_POOL) : NULL;

  return pool != NULL ? pool : "";
}

static gboolean
lacks_size (CsAdoption *self)
{
  const char *size = cs_adoption_get_text (self->volume.properties, "Size");

  return *size == '\0' || g_str_equal (size, CLUSTER_VOLUME_AUTOMATIC_SIZE);
}

/* Returns a figure from the latest check of a node, or 0. */
static guint64
get_bytes (CsAdoption *self, guint index, const char *key)
{
  guint64 bytes = 0;

  g_variant_lookup (self->nodes[index].space->output, key, "t", &bytes);
  return bytes;
}

/* Returns NULL if this node has no module for volumes. */
const char *
cs_adoption_find_volume_type (CsModel *model)
{
  g_autoptr (GPtrArray) types = cs_model_list (model, CS_OBJECT_RESOURCE_TYPE);

  for (guint i = 0; i < types->len; i++)
    {
      const CsResourceType *type = types->pdata[i];

      if (type->traits != NULL && g_strcmp0 (g_hash_table_lookup (type->traits, CS_TRAIT_IMPORTS_DATA), "true") == 0)
        return g_intern_string (type->name);
    }
  return NULL;
}

/* Returns: (transfer full): the record that the volume's module keeps, which may be empty */
ClusterVolumeRecord *
cs_adoption_read_record (CsAdoption *self)
{
  g_autofree char *name =
    g_strconcat (CLUSTER_VOLUME_RECORD_PREFIX, cs_adoption_get_text (self->volume.properties, "VolumeName"), NULL);

  return cluster_volume_record_new (cs_attributes_lookup (self->model, "", name).value);
}

const char *
cs_adoption_join_directories (CsAdoption *self)
{
  return cs_adoption_keep (
    self, g_strjoinv (", ", (char **) cs_adoption_get_texts (self, self->volume.properties, "Directories")));
}

/* A directory inside another one is on the volume anyway. */
static void
reduce_directories (CsAdoption *self)
{
  const char **all = cs_adoption_get_texts (self, self->volume.properties, "Directories");
  GVariantBuilder tops = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  for (guint i = 0; all[i] != NULL; i++)
    if (*all[i] == '/')
      all[i] = cs_adoption_keep (self, g_canonicalize_filename (all[i], "/"));
  for (guint i = 0; all[i] != NULL; i++)
    {
      gboolean is_covered = FALSE;

      for (guint j = 0; all[j] != NULL; j++)
        is_covered |= g_str_equal (all[i], all[j]) ? j < i : g_str_has_prefix (all[i], CS_FORMAT ("%s/", all[j]));
      if (!is_covered)
        g_variant_builder_add (&tops, "s", all[i]);
    }
  set_property (self, "Directories", g_variant_builder_end (&tops));
}

static void
refuse_overlap (CsAdoption *self, CsResource *other)
{
  GVariant *name = g_hash_table_lookup (other->private_properties, "VolumeName");
  g_autoptr (GVariant) own_name = g_variant_lookup_value (self->volume.properties, "VolumeName", NULL);
  g_auto (GStrv) theirs = cs_volume_dup_directories (other);

  if (name != NULL && own_name != NULL && g_variant_equal (name, own_name))
    cs_adoption_refuse (self, "group", _ ("“%s” already uses a volume of this name. Choose another name for the group"),
                        cs_resource_get_name (other));
  for (guint i = 0; theirs[i] != NULL; i++)
    CS_EACH_TEXT (ours, self, self->volume.properties, "Directories")
      for (guint j = 0; j < self->n_nodes; j++)
        if (get_node (self, j) != NULL && cs_resource_allows_owner (other, get_node (self, j)->id)
            && (g_str_has_prefix (CS_FORMAT ("%s/", *ours), CS_FORMAT ("%s/", theirs[i]))
                || g_str_has_prefix (theirs[i], CS_FORMAT ("%s/", *ours))))
          cs_adoption_refuse (self, "data", _ ("%s is already on the volume “%s”. Choose other directories"), theirs[i],
                              cs_resource_get_name (other));
}

/* The arguments must live as long as @self. */
void
cs_adoption_set_volume (CsAdoption *self, const char *resource, GVariant *properties, const char **owners)
{
  g_autoptr (ClusterVolumeRecord) record = NULL;

  self->volume = (CsAdoptionVolume){ cs_adoption_find_volume_type (self->model), resource, properties, owners };
  if (self->volume.type == NULL)
    cs_adoption_refuse (self, "data", "%s", _ ("No module on this node provides replicated volumes"));
  record = cs_adoption_read_record (self);
  self->volume.is_kept = record->is_ready;
  if (self->volume.is_kept)
    {
      self->volume.owners = cs_adoption_keep (self, g_new0 (const char *, 3));
      self->volume.owners[0] = cs_adoption_keep (self, g_strdup (record->copies[0].node));
      self->volume.owners[1] = cs_adoption_keep (self, g_strdup (record->copies[1].node));
    }
  reduce_directories (self);
  if (*cs_adoption_join_directories (self) == '\0')
    cs_adoption_refuse (self, "data", _ ("No directory is known for the volume. Name one with %s"),
                        is_template (self) ? "--set=directory=DIRECTORY" : "--data=DIRECTORY");
  if (self->n_nodes < 2)
    cs_adoption_refuse (self, "data", "%s", _ ("A replicated volume needs two nodes that can host groups. Add a node"));
}

/* Returns a floating a{ss}. A module cannot read attributes in a verb of its type. */
static GVariant *
list_attributes (CsAdoption *self)
{
  const CsResourceType *type = cs_model_get_type_by_name (self->model, self->volume.type);
  const char *prefix =
    type != NULL && type->traits != NULL ? g_hash_table_lookup (type->traits, CS_TRAIT_ATTRIBUTE_PREFIX) : NULL;
  g_autoptr (GPtrArray) names = cs_attributes_list_names (self->model, "");
  GVariantBuilder attributes = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));

  for (guint i = 0; prefix != NULL && i < names->len; i++)
    {
      const char *name = names->pdata[i], *value = cs_attributes_lookup (self->model, "", name).value;

      if (value != NULL && g_str_has_prefix (name, prefix))
        g_variant_builder_add (&attributes, "{ss}", name, value);
    }
  return g_variant_builder_end (&attributes);
}

/* Returns the address at which node @index replicates, or an empty string. @answer is from its first check. */
static const char *
find_address (CsAdoption *self, guint index, GVariant *answer)
{
  CsNode *node = get_node (self, index);
  g_autofree const char **addresses = NULL;

  if (node == NULL || *cs_adoption_get_text (self->volume.properties, "Network") != '\0')
    return cs_adoption_get_text (answer, "address");
  addresses = cs_properties_get_strv (&node->properties, CS_NODE_ADDRESSES);
  return addresses[0] != NULL ? addresses[0] : "";
}

/* @peer is NULL in the first check. In the second, it is the first answer of the volume's other node. */
static void
check_node (CsAdoption *self, guint index, GVariant *peer)
{
  g_auto (GVariantDict) input = G_VARIANT_DICT_INIT (self->volume.properties);
  g_autoptr (GVariant) accounts = peer != NULL && index == 1 ? g_variant_lookup_value (peer, "owners", NULL) : NULL;
  guint sector_size;

  if (lacks_size (self))
    g_variant_dict_remove (&input, "Size");
  if (peer != NULL && index == 1 && g_variant_lookup (peer, "sector-bytes", "u", &sector_size))
    g_variant_dict_insert (&input, "sector-bytes", "u", sector_size);
  if (accounts != NULL)
    g_variant_dict_insert_value (&input, "owners", accounts);
  g_variant_dict_insert (&input, "pool", "s", get_pool (self, index));
  g_variant_dict_insert (&input, "node", "s", self->nodes[index].name);
  g_variant_dict_insert (&input, "is-kept", "b", self->volume.is_kept);
  g_variant_dict_insert (&input, "is-source", "b", peer != NULL && index == 0 && !self->volume.is_kept);
  g_variant_dict_insert (&input, "peer", "s", peer != NULL ? find_address (self, 1 - index, peer) : "");
  g_variant_dict_insert (
    &input, "is-encrypted", "b",
    cs_level_is_reached (self->model, CS_LEVEL_7)
      && cs_properties_get_boolean (cs_model_get_cluster (self->model), CS_CLUSTER_ENCRYPT_REPLICATION));
  g_variant_dict_insert_value (&input, "attributes", list_attributes (self));
  if (self->volume.port != 0)
    g_variant_dict_insert (&input, "port", "u", self->volume.port);
  self->nodes[index].space = cs_errand_send (
    cs_errand_new_control (self, index, self->volume.type, "check-create", g_variant_dict_end (&input)));
}

/* Asks all nodes what data they have, whether they have the units, and whether they could hold a copy. */
void
cs_adoption_check_space (CsAdoption *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      check_node (self, i, NULL);
      if (self->nodes[i].units != NULL)
        continue;
      self->nodes[i].units = cs_adoption_keep (self, g_new0 (CsErrand *, self->n_units));
      for (guint j = 0; j < self->n_units; j++)
        self->nodes[i].units[j] = cs_errand_send (cs_errand_new_control (
          self, i, CS_ADOPTION_UNIT_TYPE, "inspect",
          g_variant_new_parsed ("{'ServiceName': <%s>}", cs_adoption_get_text (self->units[j], "unit"))));
    }
}

static void
move_node (CsAdoption *self, const char *name, guint place)
{
  for (guint i = place; i < self->n_nodes; i++)
    if (g_str_equal (self->nodes[i].name, name) && is_available (self, i))
      {
        CsAdoptionNode node = self->nodes[i];

        self->nodes[i] = self->nodes[place];
        self->nodes[place] = node;
        return;
      }
  cs_adoption_refuse (self, "node", _ ("“%s” cannot hold a copy: it is not a node, is paused, or has CanHost=no"),
                      name);
}

/* A node without problems comes first, then one that names a pool, one that has the units, and the one with the most
 * space. */
static guint64
rank_node (CsAdoption *self, guint index)
{
  const CsAdoptionNode *node = &self->nodes[index];
  guint64 rank = is_available (self, index) ? 8 : 0;

  rank += cs_adoption_get_entries (self, node->space->output, "problems")[0] == NULL ? 4 : 0;
  rank += *get_pool (self, index) != '\0' ? 2 : 0;
  rank +=
    self->n_units > 0 && g_str_equal (cs_adoption_get_text (node->units[0]->output, "load-state"), "loaded") ? 1 : 0;
  return rank << 60 | get_bytes (self, index, "free-bytes") >> 4;
}

static const char *
choose_second (CsAdoption *self)
{
  const char *named = NULL;
  guint best = 1, n_named = 0;

  for (const char **owner = self->volume.owners; *owner != NULL; owner++)
    if (!g_str_equal (*owner, self->nodes[0].name))
      {
        named = *owner;
        n_named++;
      }
  if (self->volume.owners[0] != NULL && n_named != 1)
    cs_adoption_refuse (self, "second-node", _ ("Node “%s” has the first copy. Name one other node for the second"),
                        self->nodes[0].name);
  for (guint i = 2; i < self->n_nodes; i++)
    if (rank_node (self, i) > rank_node (self, best))
      best = i;
  return named != NULL ? named : self->nodes[best].name;
}

/* A kept volume has its size already. A node of release 0.5 reports only data-bytes. */
static void
choose_size (CsAdoption *self)
{
  g_autoptr (ClusterVolumeRecord) record = cs_adoption_read_record (self);
  guint64 kept = MAX (record->copies[0].size_bytes, record->copies[1].size_bytes);
  guint64 data = MAX (get_bytes (self, 0, "space-bytes"), get_bytes (self, 0, "data-bytes"));
  guint64 room = MIN (get_bytes (self, 0, "free-bytes"), get_bytes (self, 1, "free-bytes"));
  guint64 size = self->volume.is_kept && kept != 0 ? kept : cs_adoption_choose_size (data, room);

  set_property (self, "Size", g_variant_new_take_string (cs_adoption_format_size (size)));
}

/* Leaves only @source and a second node in the adoption, and checks the pair. Returns FALSE if it has answered the
 * request with a refusal, which may be an earlier one. */
gboolean
cs_adoption_place_volume (CsAdoption *self, const char *source)
{
  GVariant *first_answer;

  if (self->refusals->len == 0)
    move_node (self, source, 0);
  if (self->refusals->len == 0)
    move_node (self, choose_second (self), 1);
  if (self->refusals->len > 0)
    {
      g_ptr_array_set_size (self->steps, 0);
      return !cs_adoption_end_with_plan (self);
    }
  /* The source chooses the port. A node of release 0.5 does not name it, but this node does. */
  for (guint i = 0; i < self->n_nodes && self->volume.port == 0; i++)
    g_variant_lookup (self->nodes[i].space->output, "port", "u", &self->volume.port);
  self->n_nodes = 2;
  if (lacks_size (self))
    choose_size (self);
  set_property (self, "Source", g_variant_new_string (source));
  first_answer = self->nodes[0].space->output;
  check_node (self, 0, self->nodes[1].space->output);
  check_node (self, 1, first_answer);
  return TRUE;
}

static void
judge_failover (CsAdoption *self)
{
  gboolean is_protected = TRUE;

  for (guint i = 0; i < self->n_nodes; i++)
    is_protected &= get_node (self, i) != NULL && get_node (self, i)->is_protected;
  if (self->volume.is_unfenced)
    cs_adoption_add_step (self, self->volume.may_overlap ? "unfenced" : "frozen", self->group, 1);
  if (is_protected)
    return;
  if (!cs_engine_survives_next (self->host.engine))
    cs_adoption_refuse (
      self, "data", "%s",
      _ ("One node alone would have no quorum, so even the loss of the standby would stop all writes. "
         "Add a witness or a third node, or set up fencing"));
  else if (!self->volume.is_unfenced && self->volume.needs_fencing)
    cs_adoption_warn (
      self, "%s",
      _ ("The nodes cannot be fenced, so the group does not fail over when its node is lost. Set up fencing"));
  else if (!self->volume.is_unfenced)
    cs_adoption_warn (
      self,
      _ ("The nodes cannot be fenced, so the group does not fail over when its node is lost. Set up fencing, "
         "or add %s. No synced write is lost then, but for some seconds an isolated node can serve old "
         "data, accept writes that it does not sync, and contact other systems"),
      is_template (self) ? "--set=without-fencing=yes" : "--harmless-copies");
}

/* Such a service would lose its files or sockets, and every move would end it. */
static void
refuse_other_services (CsAdoption *self, const CsAdoptionNode *node)
{
  g_autoptr (GHashTable) known = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < self->n_units; i++)
    CS_EACH_TEXT (member, self, node->units[i]->output, "family")
      g_hash_table_add (known, (char *) *member);
  CS_EACH_ENTRY (service, self, node->space->output, "services")
    if (self->n_units > 0 && g_hash_table_add (known, (char *) cs_adoption_get_text (*service, "unit")))
      cs_adoption_refuse (self, "data",
                          _ ("%s also uses %s on node “%s”. Adopt it with this group, stop it, or move its files and "
                             "sockets elsewhere"),
                          cs_adoption_get_text (*service, "unit"), cs_adoption_get_text (*service, "directory"),
                          node->name);
}

/* Judges the answers to cs_adoption_place_volume(). */
void
cs_adoption_judge_volume (CsAdoption *self)
{
  const CsResourceType *type = cs_model_get_type_by_name (self->model, self->volume.type);
  const char *name = cs_adoption_get_text (self->volume.properties, "VolumeName");

  for (guint i = 0; type != NULL && i < type->resources->len; i++)
    if (!self->volume.exists || !g_str_equal (cs_resource_get_name (type->resources->pdata[i]), self->volume.resource))
      refuse_overlap (self, type->resources->pdata[i]);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      const char *reservation = cs_adoption_get_text (self->nodes[i].space->output, "reservation");

      if (*reservation != '\0')
        cs_adoption_add_step (self, "reserve", reservation, i);
      CS_EACH_ENTRY (problem, self, self->nodes[i].space->output, "problems")
        cs_adoption_refuse (self, "data", _ ("Node “%s” cannot hold the volume: %s"), self->nodes[i].name,
                            cs_adoption_get_text (*problem, "message"));
      refuse_other_services (self, &self->nodes[i]);
      for (guint j = 0; j < self->n_units && self->volume.is_kept; j++)
        if (cs_adoption_get_flag (self->nodes[i].units[j]->output, "running"))
          cs_adoption_refuse (
            self, "group",
            _ ("The kept volume “%s” would hide the data of %s, which runs on node “%s”. Choose another "
               "name for the group. To use the kept data, stop the unit and create the group from a template"),
            name, cs_adoption_get_unit (self, j), self->nodes[i].name);
    }
  if (cs_adoption_is_shared (self, "/home"))
    cs_adoption_warn (self, "%s",
                      _ ("/home moves with the group. The standby then lacks its users' files, and a move ends their "
                         "sessions. To replicate less, name each directory with --data, and add --data=none"));
  if (!self->volume.exists)
    judge_failover (self);
}

/* Returns the floating entry for CreateApplication. @common may be NULL. */
GVariant *
cs_adoption_build_volume (CsAdoption *self, GVariant *common, const char *dependencies)
{
  g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (common);

  g_variant_dict_insert_value (&properties, "PossibleOwners",
                               g_variant_new_parsed ("[%s, %s]", self->nodes[0].name, self->nodes[1].name));
  return g_variant_new ("(sss@a{sv}@a{sv})", self->volume.resource, self->volume.type, dependencies,
                        g_variant_dict_end (&properties), self->volume.properties);
}
