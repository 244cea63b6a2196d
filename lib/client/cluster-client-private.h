/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"
#include "cluster-database.h"
#include "cluster-endpoint.h"
#include "cluster-fault.h"
#include "cluster-job.h"
#include "cluster-link.h"
#include "cluster-pulse.h"
#include "cluster-record.h"
#include "cluster-remote.h"
#include "cluster-store.h"

G_BEGIN_DECLS

/* A call that takes time answers with a job, so this is long. */
#define CLUSTER_CALL_TIMEOUT_MS (60 * 1000)
/* When polkit may ask somebody for a password. */
#define CLUSTER_INTERACTIVE_TIMEOUT_MS (10 * 60 * 1000)

struct _ClusterClient
{
  GObject parent_instance;

  char *address;                 /* (owned) (nullable): of the bus, when the client makes the connection */
  GDBusConnection *connection;   /* (owned) (nullable): while it is not there yet */
  ClusterRemote *remote;         /* (owned) (nullable): when the cluster is on other machines */
  gboolean owns_connection;
  gboolean require_service;
  gboolean is_interactive;
  gboolean is_connected;
  ClusterLink *link;             /* (owned) (nullable) */
  ClusterPulse *pulse;           /* (owned) (nullable): over ssh */
  char *host;                    /* (owned) (nullable): the one of @remote that it talks to */
  gboolean can_ask;              /* likewise */
  ClusterStore *store;           /* (owned) */
  ClusterRecord *record;         /* (owned) (nullable): when it shows another time than now */
};

void        cluster_client_async_initable_init (gpointer          iface,
                                                gpointer          data);
void        cluster_client_initable_init       (gpointer          iface,
                                                gpointer          data);
void        cluster_client_set_connected       (ClusterClient    *self,
                                                gboolean          is_connected);
void        cluster_client_tell_ready          (ClusterClient    *self);
void        cluster_client_learn_addresses     (ClusterClient    *self);
void        cluster_client_take_event          (ClusterClient    *self,
                                                GVariant         *event);

const char *cluster_client_peek_owner      (ClusterClient        *self);

void        cluster_client_invoke_async    (ClusterClient        *self,
                                            const char           *path,
                                            const char           *interface,
                                            const char           *method,
                                            GVariant             *parameters,
                                            const GVariantType   *reply_type,
                                            GCancellable         *cancellable,
                                            GAsyncReadyCallback   callback,
                                            gpointer              user_data);
GVariant   *cluster_client_invoke_finish   (ClusterClient        *self,
                                            GAsyncResult         *result,
                                            ClusterCallKind       kind,
                                            GError              **error);
GVariant   *cluster_client_invoke_sync     (ClusterClient        *self,
                                            const char           *path,
                                            const char           *interface,
                                            const char           *method,
                                            GVariant             *parameters,
                                            const GVariantType   *reply_type,
                                            ClusterCallKind       kind,
                                            GCancellable         *cancellable,
                                            GError              **error);

void        cluster_job_take_end           (ClusterJob           *job,
                                            GVariant             *parameters);
void        cluster_database_take_change   (ClusterDatabase      *database,
                                            guint64               revision,
                                            const char * const   *keys);

void        cluster_client_object_added    (ClusterClient        *self,
                                            ClusterObject        *object);
void        cluster_client_object_removed  (ClusterClient        *self,
                                            ClusterObject        *object);
void        cluster_client_object_changed  (ClusterClient        *self,
                                            ClusterObject        *object,
                                            char                **names);

G_END_DECLS
