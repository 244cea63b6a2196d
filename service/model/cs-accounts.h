/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* A node's local users (name, UID, GID, comment, home, shell), its local groups (name, GID, members), and those that a
 * resource needs, named like their facts: user:NAME and group:NAME. It has no passwords. */
#define CS_ACCOUNTS_TYPE "(a(suusss)a(suas)as)"

/* An action, a name, an ID, a group, and the comment, home and shell of a user. */
#define CS_ACCOUNT_CHANGE_TYPE "(ssussss)"
#define CS_ACCOUNT_CREATE_GROUP "create-user-group"
#define CS_ACCOUNT_CREATE_USER "create-user"
#define CS_ACCOUNT_ADD_MEMBER "add-member"

/* The password hash of each user, and the day on which the account expires or -1. */
#define CS_PASSWORDS_TYPE "a{s(sx)}"

/* What gives one node the accounts that it lacks. */
typedef struct
{
  GPtrArray *changes;   /* CS_ACCOUNT_CHANGE_TYPE, in their order */
  GPtrArray *users;     /* the names of the new users */
  GPtrArray *conflicts; /* a sentence for each account whose ID is taken */
  GHashTable *subjects; /* the set of the facts that these two are about */
} CsAccountPlan;

CsAccountPlan *cs_account_plan_new (GVariant *source, GVariant *target, const char *node, GVariant *accepted);
void cs_account_plan_free (CsAccountPlan *self);
GVariant *cs_account_plan_list_changes (const CsAccountPlan *self);
char *cs_account_change_describe (GVariant *change, const char **action);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsAccountPlan, cs_account_plan_free)

G_END_DECLS
