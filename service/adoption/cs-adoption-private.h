/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-volume-record.h"
#include "cs-adoption.h"
#include "cs-phrase.h"
#include "cs-round.h"
#include "cs-volumes.h"

G_BEGIN_DECLS

#define CS_ADOPTION_UNIT_TYPE "generic-service"
#define CS_ADOPTION_ADDRESS_TYPE "ip-address"
/* How long an errand waits for the cluster. */
#define CS_ADOPTION_WAIT_S 45

/* Iterates over the strings or the dictionaries that @key of @dictionary lists. */
#define CS_EACH_TEXT(item, self, dictionary, key)                                                                      \
  for (const char **item = cs_adoption_get_texts (self, dictionary, key); *item != NULL; item++)
#define CS_EACH_ENTRY(item, self, dictionary, key)                                                                     \
  for (GVariant **item = cs_adoption_get_entries (self, dictionary, key); *item != NULL; item++)

typedef struct _CsAdoption CsAdoption;
typedef void (*CsAdoptionStage) (CsAdoption *self);

/* Returns NULL when the object with @id is as wanted, or else what is wrong with it. */
typedef const char *(*CsErrandTest) (CsAdoption *self, const char *id);

/* One method call, or one wait. */
typedef struct _CsErrand
{
  CsAdoption *adoption;
  CsObjectKind kind;
  const char *name;   /* of the object, which need not exist yet */
  const char *method; /* NULL for a wait */
  GVariant *arguments;
  GVariant *options;
  const char *node; /* (nullable): the name of the node that is asked */
  CsErrandTest test;
  guint patience_s;          /* it is repeated for so long while it fails */
  guint until_s;             /* if not 0, its option `until` is so long after the call */
  struct _CsErrand *reverts; /* (nullable): its argument is the revision that this one has made */
  gboolean is_barrier;       /* if it fails, nothing more is undone */
  const char *failure;       /* (nullable): precedes its error */
  struct _CsErrand *undo;    /* (nullable): runs if this or a later errand fails */
  GVariant *output;          /* (nullable): a{sv}, the last value of the answer */
  GError *error;
} CsErrand;

typedef struct
{
  const char *name;
  const char *path;
  CsErrand **units;     /* the inspection of each unit */
  CsErrand **addresses; /* the check of each address */
  CsErrand *facts;
  CsErrand *space;    /* the check for a new volume */
  GVariant *changes;  /* (nullable): a(sb), the files that a copy changes, and whether each is wanted */
  GVariant *reversal; /* the same to undo it */
  CsErrand *new_files;
  CsErrand *old_files;
  GVariant *accounts; /* (nullable): the changes of cs-accounts.h that precede the copy */
  CsErrand *passwords;
} CsAdoptionNode;

/* A new replicated volume. */
typedef struct
{
  const char *type;
  const char *resource;   /* its name; NULL if there is no volume */
  GVariant *properties;   /* the private ones */
  const char **owners;    /* the nodes that the caller has named */
  guint port;             /* as the module foresees it; 0: unknown */
  gboolean exists;        /* the group has it, and the properties name only the directories to add */
  gboolean is_kept;       /* it has the data of a deleted group already */
  gboolean is_unfenced;   /* the group fails over without fencing */
  gboolean may_overlap;   /* and does not wait until the old servers are frozen */
  gboolean needs_fencing; /* it cannot opt in to a failover without fencing */
} CsAdoptionVolume;

/* One call of Adopt, AdoptGuests, ListCandidates or CreateApplication. All that it points to lives as long as it does.
 */
struct _CsAdoption
{
  CsAdoptionHost host;
  CsRequest *request;
  CsModel *model;
  CsAdoptionNode *nodes; /* this node and the others that can host groups; later the two of a volume, source first */
  guint n_nodes;

  const char *group;
  guint n_units;
  GVariant **units;  /* their inspections on this node */
  GVariant **checks; /* the properties of their health checks */
  CsErrand **choices;
  GPtrArray *addresses; /* the private properties of each */
  GPtrArray *mounts;    /* those of an inspection that move with the group */
  gboolean stays;       /* with its local data, so it never fails over */
  guint destination;    /* the node of the group that the units follow */
  GVariant *declarations;
  CsErrand *rehearsal;
  CsAdoptionVolume volume;
  CsErrand **durability; /* (nullable): the plan of each storage; NULL ends the list */
  const char **servers;  /* (nullable): the names of the resources, if a template has chosen them */

  GPtrArray *steps; /* the parts of the plan, as GVariant */
  GPtrArray *warnings;
  GPtrArray *lacks;
  GPtrArray *refusals;
  GVariant *findings; /* (nullable): a{sv}, the rest of the plan */

  GQueue script; /* CsErrand */
  GQueue undoing;
  gint64 since_us;
  GString *failure; /* (nullable): the script has failed, and is being undone */
  gboolean has_remains;

  /*< private >*/
  GPtrArray *memory;
  GPtrArray *values;
  GPtrArray *errands;
  CsRound *round; /* the errands of the present stage */
  CsAdoptionStage next;
  guint delay_id;
};

/* cs-adoption.c */
CsAdoption *cs_adoption_new (const CsAdoptionHost *host, CsRequest *request);
gpointer cs_adoption_keep (CsAdoption *self, gpointer memory);
GVariant *cs_adoption_hold (CsAdoption *self, GVariant *value);
const char *cs_adoption_format (CsAdoption *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
const char *cs_adoption_get_text (GVariant *dictionary, const char *key);
gboolean cs_adoption_get_flag (GVariant *dictionary, const char *key);
const char **cs_adoption_get_texts (CsAdoption *self, GVariant *dictionary, const char *key);
GVariant **cs_adoption_get_entries (CsAdoption *self, GVariant *dictionary, const char *key);
CsErrand *
cs_errand_new (CsAdoption *self, CsObjectKind kind, const char *name, const char *method, GVariant *arguments);
CsErrand *cs_errand_new_control (CsAdoption *self, guint node, const char *type, const char *verb, GVariant *input);
CsErrand *cs_errand_new_step (CsAdoption *self, guint node, const char *step, GVariant *input);
CsErrand *cs_errand_send (CsErrand *errand);
void cs_adoption_then (CsAdoption *self, guint delay_ms, CsAdoptionStage next);
gboolean cs_adoption_fail_if_unanswered (CsAdoption *self);

/* cs-adoption-plan.c */
void cs_adoption_add_step (CsAdoption *self, const char *verb, const char *name, guint node);
void cs_adoption_warn (CsAdoption *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
void cs_adoption_refuse (CsAdoption *self, const char *option, const char *format, ...) G_GNUC_PRINTF (3, 4);
void cs_adoption_add_lack (CsAdoption *self, guint node, const char *message, const char *command);
gboolean cs_adoption_end_with_plan (CsAdoption *self);
void cs_adoption_succeed (CsAdoption *self);

/* cs-adoption-script.c */
CsErrand *cs_adoption_queue (CsAdoption *self, CsErrand *errand);
CsErrand *cs_adoption_queue_undo (CsAdoption *self, CsErrand *errand);
void cs_adoption_queue_creation (CsAdoption *self, const char *group, GVariant *arguments);
void cs_adoption_queue_start (CsAdoption *self, const char *group);
CsErrand *cs_errand_new_creation (CsAdoption *self, GVariant *arguments, gboolean is_plan);
CsErrand *cs_errand_new_systemctl (CsAdoption *self, guint node, const char *verb, const char **units);
CsErrand *cs_errand_new_deletion (CsAdoption *self, const char *group, const char *option);
CsErrand *cs_errand_new_wait (CsAdoption *self, CsObjectKind kind, const char *name, CsErrandTest test);
const char *cs_adoption_test_online (CsAdoption *self, const char *id);
void cs_adoption_run_script (CsAdoption *self);

/* cs-adoption-group.c */
void cs_adoption_append (CsAdoption *self,
                         GVariantDict *properties,
                         const char *name,
                         const char *prefix,
                         const char *entry);
gboolean cs_adoption_can_freeze (CsAdoption *self, const char *type, GVariant *properties);
const char *cs_adoption_get_unit (CsAdoption *self, guint unit);
const char *cs_adoption_get_stem (CsAdoption *self, guint unit);
const char *cs_adoption_name_service (CsAdoption *self, guint unit);
const char *cs_adoption_name_numbered (CsAdoption *self, const char *word, guint index);
gboolean cs_adoption_moves_files (CsAdoption *self);
gboolean cs_adoption_is_shared (CsAdoption *self, const char *directory);
GVariant *cs_adoption_declare (CsAdoption *self);
GVariant *cs_adoption_build_group (CsAdoption *self);

/* cs-adoption-refusals.c */
const char *cs_adoption_find_manager (CsAdoption *self, GVariant *unit, guint64 before_revision);
void cs_adoption_judge_units (CsAdoption *self);
void cs_adoption_queue_claim (CsAdoption *self);

/* cs-adoption-remains.c */
const char *cs_adoption_get_mark (CsAdoption *self);
void cs_adoption_unmark (CsAdoption *self);
gboolean cs_adoption_is_clean (CsAdoption *self, CsAdoptionStage again);
gboolean cs_adoption_was_interrupted (CsAdoption *self);

/* cs-adoption-data.c */
void cs_adoption_judge_data (CsAdoption *self);
void cs_adoption_judge_local_data (CsAdoption *self);

/* cs-adoption-durability.c */
void cs_adoption_ask_durability (CsAdoption *self);
gboolean cs_adoption_is_carried (CsAdoption *self, const char *directory);
void cs_adoption_judge_durability (CsAdoption *self);

/* cs-adoption-addresses.c */
gboolean cs_adoption_read_addresses (CsAdoption *self);
gboolean cs_adoption_has_address (CsAdoption *self, guint address);
void cs_adoption_judge_addresses (CsAdoption *self);
void cs_adoption_judge_copy (CsAdoption *self, guint node);

/* cs-adoption-standby.c */
void cs_adoption_judge_standby (CsAdoption *self, guint node);
void cs_adoption_queue_accounts (CsAdoption *self, guint node);

/* cs-adoption-takeover.c */
void cs_adoption_queue_takeover (CsAdoption *self);
void cs_adoption_queue_rest (CsAdoption *self);
void cs_adoption_queue_volume (CsAdoption *self, GVariant *arguments);

/* cs-adoption-units.c */
void cs_adoption_survey_node (CsAdoption *self, guint index);

/* cs-adoption-volume.c */
const char *cs_adoption_find_volume_type (CsModel *model);
ClusterVolumeRecord *cs_adoption_read_record (CsAdoption *self);
const char *cs_adoption_join_directories (CsAdoption *self);
void cs_adoption_set_volume (CsAdoption *self, const char *resource, GVariant *properties, const char **owners);
void cs_adoption_check_space (CsAdoption *self);
gboolean cs_adoption_place_volume (CsAdoption *self, const char *source);
void cs_adoption_judge_volume (CsAdoption *self);
GVariant *cs_adoption_build_volume (CsAdoption *self, GVariant *common, const char *dependencies);

/* cs-adoption-import.c */
void cs_adoption_queue_volume_creation (CsAdoption *self, GVariant *arguments);
void cs_adoption_queue_new_volume (CsAdoption *self);
void cs_adoption_queue_barrier (CsAdoption *self, CsErrandTest test);
void cs_adoption_queue_retreat (CsAdoption *self, CsErrand *stop);
const char *cs_adoption_test_offline (CsAdoption *self, const char *id);
void cs_adoption_queue_first_pass (CsAdoption *self, const char *group);
void cs_adoption_add_import_steps (CsAdoption *self);
void cs_adoption_queue_import (CsAdoption *self);
void cs_adoption_queue_arrival (CsAdoption *self);
void cs_adoption_queue_serving (CsAdoption *self);

G_END_DECLS
