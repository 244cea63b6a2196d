/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "service-member.h"

/* The user, directory and environment of a service, for commands that must see what the service sees. */
typedef struct
{
  char *directory;
  char **environment;
  gboolean is_user_known;
  uid_t uid;
  gid_t gid;
  gid_t groups[64];
  int n_groups;
} ServiceContext;

void service_context_init (ServiceContext *self, const ServiceMember *unit);
void service_context_clear (ServiceContext *self);
char *service_context_ask (const ServiceContext *self, const char *const *argv, GError **error);
