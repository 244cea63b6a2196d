/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <json-glib/json-glib.h>

#include "service-context.h"

/* The Compose stack that a unit starts. Its containers run outside the unit. */
typedef struct
{
  ServiceContext context;
  const char *engine; /* docker or podman */
  char **command;     /* the words of the Compose command before `up` */
  char **selection;   /* the words after it, which may name services */
  char *directory;    /* of the project */
  char *project;      /* (nullable): its name, if the command gives one */
  GPtrArray *files;   /* the Compose files and .env */

  GError *error;         /* (nullable): why the containers could not be listed */
  GPtrArray *containers; /* JsonNode, from `inspect` */
  GArray *pids;          /* int: their main processes */
  GArray *ports;         /* guint16: the published TCP ports */
  GPtrArray *data;       /* the paths of the writable volumes and bind mounts */
} ServiceCompose;

ServiceCompose *service_compose_read (const ServiceMember *unit);
void service_compose_free (ServiceCompose *self);
char *service_compose_ask (const ServiceCompose *self, const char *const *argv, GError **error);
gboolean service_compose_is_selected (const ServiceCompose *stack, const char *service);
const char *service_compose_get_text (JsonNode *container, const char *path);
gint64 service_compose_get_number (JsonNode *container, const char *path);

#define SERVICE_COMPOSE_LABEL "Config/Labels/com.docker.compose."

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ServiceCompose, service_compose_free)
