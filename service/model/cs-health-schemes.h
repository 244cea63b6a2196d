/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

typedef struct CsHealthUrl CsHealthUrl;

typedef enum
{
  CS_ANSWER_PENDING, /* more bytes are needed */
  CS_ANSWER_PASSED,
  CS_ANSWER_UNKNOWN, /* the check could not be run */
  CS_ANSWER_MISSED,  /* with an error. The following are misses too */
  CS_ANSWER_CLOSED,  /* the server says that it is unavailable for a while */
  CS_ANSWER_REFUSED, /* nothing listens */
  CS_ANSWER_TIMED_OUT,
} CsHealthAnswer;

typedef enum
{
  CS_SCHEME_TLS = 1 << 0,
  CS_SCHEME_HALF_CLOSE = 1 << 1, /* the client shuts down its side after the request */
  CS_SCHEME_DRAIN = 1 << 2, /* the client reads the rest of the reply, so that the server logs no aborted request */
  CS_SCHEME_HTTP = 1 << 3,  /* the URL may have a path and options */
  CS_SCHEME_UNIX = 1 << 4,  /* SCHEME:///PATH names a Unix socket */
  CS_SCHEME_UDP = 1 << 5,
  CS_SCHEME_DNS_NAME = 1 << 6, /* the URL may have a domain name as its path */
  CS_SCHEME_LOCAL = 1 << 7,    /* there is no reply, and only the server's own node sees that the request was read */
} CsSchemeFlags;

/* A protocol of health checks. The functions only make and read bytes; cs-health-request.c does the I/O. */
typedef struct
{
  const char *name;
  guint16 port; /* 0: the URL must have one */
  CsSchemeFlags flags;
  /* (nullable): appends the request */
  void (*ask) (const CsHealthUrl *url, GString *request);
  /* Judges all bytes that have arrived, and may set @message. @is_end: no more will come, and "pending" is a miss.
   * NULL: a connection is enough, and the server never sees it. */
  CsHealthAnswer (*judge) (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message);
  /* (nullable): appends a request that a proxy answers by itself. It tells a slow back end from a hung server. */
  void (*poke) (const CsHealthUrl *url, GString *request);
  /* (nullable): changes an unanswered datagram before it is sent again */
  void (*rephrase) (GString *request);
} CsHealthScheme;

const CsHealthScheme *cs_health_scheme_find (const char *name);
char *cs_health_schemes_dup_names (void);
CsHealthUrl *cs_health_schemes_find_redirect (const CsHealthUrl *url, const GString *reply);

G_END_DECLS
