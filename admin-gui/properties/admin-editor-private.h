/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-editor.h"
#include "admin-request.h"

G_BEGIN_DECLS

struct _AdminEditor
{
  GObject parent_instance;

  AdminConnection *connection;  /* (owned) */
  ClusterClient *client;        /* (owned) (nullable): whose objects were read last */
  AdminForm *form;              /* (owned) */
  GHashTable *nodes;            /* (owned): path of each node by its name */
  GArray *revisions;            /* (owned): what the last changes made */
  AdminRequest *inverse;        /* (owned) (nullable): what takes them back */
  GHashTable *unchecked;        /* (owned): properties that the service has not been asked about yet */
  GCancellable *cancellable;    /* (owned): of what is asked in passing */
  char *rival;                  /* (owned) (nullable) */
  char *parent;                 /* (owned) (nullable): path of what makes the object, which is not there yet */
  char *type;                   /* (owned) (nullable): resource type of that object */
  char *agent;                  /* (owned) (nullable): fence agent of that object */
  char *request_id;             /* (owned) (nullable): with which it is made, while nobody knows whether it was */
  gboolean is_gone;
  gboolean is_busy;
  guint check_id;
};

void           admin_editor_follow      (AdminEditor *self);
void           admin_editor_take_defaults (AdminEditor         *self,
                                           ClusterResourceType *type);
ClusterObject *admin_editor_find_object (AdminEditor *self,
                                         const char  *path);
void           admin_editor_set_busy    (AdminEditor *self,
                                         gboolean     is_busy);
void           admin_editor_check       (AdminEditor   *self,
                                         AdminProperty *property);
void           admin_editor_try_async   (ClusterObject       *object,
                                         const char          *method,
                                         GVariant            *arguments,
                                         GCancellable        *cancellable,
                                         GAsyncReadyCallback  callback,
                                         gpointer             user_data);
GVariant      *admin_editor_build_creation (AdminEditor  *self,
                                            GPtrArray    *changes,
                                            const char   *name,
                                            const char  **method);

G_END_DECLS
