/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-health-schemes.h"

G_BEGIN_DECLS

/* A late answer is no miss. After this time the server is poked, and it is suspect if that takes as long again. */
#define CS_HEALTH_POKE_MS 750

/* The target of a health check that needs no process. It is reference-counted, and never changes. */
struct CsHealthUrl
{
  const CsHealthScheme *scheme;
  char *host; /* a name or an IP address without brackets; NULL for a Unix socket */
  guint16 port;
  gboolean has_default_host; /* the text had none */
  char *path;                /* with the query, encoded; or of the Unix socket */
  char *server_name;         /* the option host, or else @host */
  char *authority;           /* for the Host header */
  char *shown;               /* for messages; without the query, which may hold a token */
  GArray *statuses;          /* guint: the first and the last of each range that passes */
  guint redirects_left;      /* 0 if the option status is given */
  gboolean is_redirected;    /* it is the target of a redirect */
};

gboolean cs_health_is_url (const char *check);
CsHealthUrl *cs_health_url_parse (const char *text, const char *default_host, GError **error);
CsHealthUrl *cs_health_url_parse_at (const char *text, const char *address, GError **error);
CsHealthUrl *cs_health_url_follow (const CsHealthUrl *self, const char *location);
char *cs_health_url_rewrite (const char *text, const char *scheme, guint16 port);
CsHealthUrl *cs_health_url_ref (CsHealthUrl *self);
void cs_health_url_unref (CsHealthUrl *self);
gboolean cs_health_url_accepts_status (const CsHealthUrl *self, guint status);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsHealthUrl, cs_health_url_unref)

G_END_DECLS
