/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-message.h"
#include "cs-replica.h"
#include "cs-view.h"

G_BEGIN_DECLS

/*
 * What a database has to do with those of the other nodes. All of it as in cs-database.h: on its main context, and never waiting.
 *
 * Signals:
 * `send` (GPtrArray *messages): each a CsMessage, to be multicast to every member, this node too; in the order of the signals
 * `witness` (const CsWitnessOrder *order): something to be done with the witness; answered with cs_database_witness_answered()
 * `leader-changed` (): who leads, whether this node does and is open for work, whether a leader is heard of, may be otherwise now
 * `voters-changed` (): the voters, their votes or the level of the protocol may be others now
 * `lease-changed` (): the lease may be another one now
 * `replaced` (): the tree was replaced as a whole by that of other nodes; the revision went on without `applied`. All that was read from
 *   the tree is to be read anew
 * `notice` (const char *severity, const char *kind, const char *message): something for the record that is no entry of the log, as that
 *   entries which were never acknowledged were discarded; severity and kind as in cs-event.h
 */

void            cs_database_set_identity    (CsDatabase            *self,
                                             guint32                node,
                                             const char            *cluster,
                                             gboolean               may_found);
void            cs_database_set_timing      (CsDatabase            *self,
                                             const CsReplicaTiming *timing);
guint64         cs_database_get_incarnation (CsDatabase            *self);

/* the protocol between the nodes */
void            cs_database_set_understood  (CsDatabase            *self,
                                             guint                  level);
guint           cs_database_get_understood  (CsDatabase            *self);
guint           cs_database_get_level       (CsDatabase            *self);
gboolean        cs_database_is_unraised     (CsDatabase            *self);
gboolean        cs_database_is_exclusive    (CsDatabase            *self);
void            cs_database_raise_level     (CsDatabase            *self,
                                             guint                  level,
                                             guint                  timeout_ms,
                                             CsDatabaseDone         done,
                                             gpointer               user_data);

void            cs_database_view            (CsDatabase            *self,
                                             const CsView          *view);
void            cs_database_message         (CsDatabase            *self,
                                             const CsMessage       *message);

gboolean        cs_database_leads           (CsDatabase            *self);
guint32         cs_database_get_leader      (CsDatabase            *self);
guint32         cs_database_get_foremost    (CsDatabase            *self);
gboolean        cs_database_has_contact     (CsDatabase            *self);
gboolean        cs_database_is_synced       (CsDatabase            *self);
gboolean        cs_database_is_evicted      (CsDatabase            *self);
gint64          cs_database_get_lease       (CsDatabase            *self,
                                             guint64               *commit);
gint64          cs_database_get_lease_start (CsDatabase            *self);
guint64         cs_database_get_generation  (CsDatabase            *self);
gint64          cs_database_get_established (CsDatabase            *self);
gint64          cs_database_get_last_heard  (CsDatabase            *self,
                                             guint32                node);
const CsVoters *cs_database_get_voters      (CsDatabase            *self);
CsWitnessDoubt cs_database_get_witness_doubt (CsDatabase *self);
guint32 cs_database_get_rival (CsDatabase *self);
gboolean cs_database_has_slow_witness (CsDatabase *self);
void cs_database_hand_over (CsDatabase *self);
gboolean cs_database_is_handing_over (CsDatabase *self);
gboolean cs_database_lacks_witness (CsDatabase *self);
void            cs_database_witness_answered (CsDatabase           *self,
                                             GArray                *blocks);
CsWitnessState  cs_database_get_witness_state (CsDatabase          *self);

void            cs_database_resign          (CsDatabase            *self);
void            cs_database_survive         (CsDatabase            *self,
                                             const char            *basis,
                                             guint                  timeout_ms,
                                             CsDatabaseDone         done,
                                             gpointer               user_data);
void            cs_database_force           (CsDatabase            *self,
                                             guint                  timeout_ms,
                                             CsDatabaseDone         done,
                                             gpointer               user_data);

/* answers the revision that has everything in it that was done before the question */
void            cs_database_read_index      (CsDatabase            *self,
                                             guint                  timeout_ms,
                                             CsDatabaseDone         done,
                                             gpointer               user_data);

G_END_DECLS
