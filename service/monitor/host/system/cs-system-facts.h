/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/* The facts about a resource's Packages and Users, with what is remembered between two reviews. Begin with zeros. */
typedef struct
{
  char *package_stamp;
  char *packages; /* (nullable): lines of "STATUS NAME VERSION"; NULL if they are unknown */
  char *samba_stamp;
  char *passdb; /* (nullable): the path of Samba's user database */
  char *passdb_stamp;
  char *samba_users; /* (nullable): lines of "NAME:…" */
} CsSystemFacts;

void cs_system_facts_clear (CsSystemFacts *self);
void cs_system_facts_stamp_packages (GString *stamp);
void cs_system_facts_add_packages (CsSystemFacts *self, ClusterResource *resource, GVariant *config, GTree *facts);
char **cs_system_facts_list_packaged (ClusterResource *resource, GVariant *facts);
gboolean cs_system_facts_implies_samba (GVariant *config);
void cs_system_facts_add_users (CsSystemFacts *self, ClusterResource *resource, GVariant *config, GTree *facts);

G_END_DECLS
