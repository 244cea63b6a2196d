/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-kind.h"

G_BEGIN_DECLS

typedef ClusterKindInfo CliKind;

/**
 * CliObject:
 * @path: its path on the bus
 * @kind: its kind
 * @properties: a{sv}, the properties of its interface
 * @sort_key: (nullable): its place in lists, made when it is first needed
 *
 * An object of the cluster as the service last told it.
 */
typedef struct
{
  char *path;
  const CliKind *kind;
  GVariant *properties;
  char *sort_key;
} CliObject;

CliObject  *cli_object_new            (const char      *path,
                                       const CliKind   *kind,
                                       GVariant        *properties);
gpointer    cli_object_ref            (gpointer         self);
void        cli_object_unref          (gpointer         self);
void        cli_object_update         (CliObject       *self,
                                       GVariant        *changed,
                                       gboolean         is_complete);
GVariant   *cli_object_get            (const CliObject *self,
                                       const char      *property);
const char *cli_object_get_string     (const CliObject *self,
                                       const char      *property);
gboolean    cli_object_get_boolean    (const CliObject *self,
                                       const char      *property);
guint64     cli_object_get_number     (const CliObject *self,
                                       const char      *property);
const char *cli_object_get_name       (const CliObject *self);
const char *cli_object_get_id         (const CliObject *self);
char       *cli_object_get_reference  (const CliObject *self);
int         cli_object_compare        (CliObject       *a,
                                       CliObject       *b);

G_END_DECLS
