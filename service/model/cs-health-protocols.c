/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-health-protocols.h"

#define RPC_LAST_FRAGMENT 0x80000000U
#define RPC_ID 0x636c7573U
#define RPC_PROGRAM_NFS 100003
#define RPC_PROG_MISMATCH 2
#define SMB_HEADER_SIZE 64
#define SMB_STATUS_NOT_SUPPORTED 0xc00000bbU
#define POSTGRESQL_PROTOCOL_3 0x00030000

static void
append_big_endian (GString *bytes, guint32 number)
{
  guint32 swapped = GUINT32_TO_BE (number);

  g_string_append_len (bytes, (const char *) &swapped, sizeof swapped);
}

static guint32
read_big_endian (const GString *bytes, gsize offset)
{
  guint32 number;

  memcpy (&number, bytes->str + offset, sizeof number);
  return GUINT32_FROM_BE (number);
}

static CsHealthAnswer
reject (const char *protocol, char **message)
{
  *message = g_strdup_printf (_ ("the reply is not %s"), protocol);
  return CS_ANSWER_MISSED;
}

/* The NULL procedure without credentials (RFC 5531, section 9). One of the threads that serve files answers it. */
void
cs_health_ask_nfs (const CsHealthUrl *url, GString *request)
{
  static const guint32 call[] = { RPC_ID, 0, 2, RPC_PROGRAM_NFS, 4, 0, 0, 0, 0, 0 };

  append_big_endian (request, RPC_LAST_FRAGMENT | sizeof call);
  for (guint i = 0; i < G_N_ELEMENTS (call); i++)
    append_big_endian (request, call[i]);
}

/* After the record mark come the ID, REPLY, MSG_ACCEPTED, an empty verifier and the status. A server without NFS 4
 * passes too. */
CsHealthAnswer
cs_health_judge_nfs (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message)
{
  guint32 status;

  if (reply->len < 28)
    return CS_ANSWER_PENDING;
  if (read_big_endian (reply, 4) != RPC_ID || read_big_endian (reply, 8) != 1 || read_big_endian (reply, 12) != 0)
    return reject ("NFS", message);
  status = read_big_endian (reply, 24);
  if (status == 0 || status == RPC_PROG_MISMATCH)
    return CS_ANSWER_PASSED;
  *message = g_strdup_printf ("RPC %u", status);
  return CS_ANSWER_MISSED;
}

/* A StartupMessage. The server does not log a client that leaves when it is asked for a password. */
void
cs_health_ask_postgresql (const CsHealthUrl *url, GString *request)
{
  static const char parameters[] = "user\0postgres\0database\0postgres\0application_name\0cluster-health-check\0";

  append_big_endian (request, 8 + sizeof parameters);
  append_big_endian (request, POSTGRESQL_PROTOCOL_3);
  g_string_append_len (request, parameters, sizeof parameters);
}

/* Returns: the field @kind of the complete ErrorResponse in @reply, or an empty text */
static const char *
find_error_field (const GString *reply, char kind)
{
  for (gsize i = 5; i < reply->len && reply->str[i] != '\0'; i += strlen (reply->str + i) + 1)
    if (reply->str[i] == kind)
      return reply->str + i + 1;
  return "";
}

CsHealthAnswer
cs_health_judge_postgresql (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message)
{
  const char *state;

  if (reply->len < 5)
    return CS_ANSWER_PENDING;
  if (reply->str[0] == 'R' && reply->str[1] == '\0')
    return CS_ANSWER_PASSED;
  if (reply->str[0] != 'E')
    return reject ("PostgreSQL", message);
  /* A server that cannot fork sends only a text. */
  if (reply->str[1] != '\0')
    {
      *message = g_utf8_make_valid (reply->str + 1, (gssize) strcspn (reply->str + 1, "\n"));
      return CS_ANSWER_MISSED;
    }
  if (reply->len <= read_big_endian (reply, 1))
    return CS_ANSWER_PENDING;
  state = find_error_field (reply, 'C');
  /* A server that rejects this user or database works. */
  if (g_str_has_prefix (state, "28") || g_str_equal (state, "3D000"))
    return CS_ANSWER_PASSED;
  *message = g_utf8_make_valid (find_error_field (reply, 'M'), -1);
  /* A restart would begin crash recovery again, or disconnect the clients of a server that is only full. */
  return g_str_equal (state, "57P03") || g_str_equal (state, "53300") ? CS_ANSWER_UNKNOWN : CS_ANSWER_MISSED;
}

void
cs_health_ask_redis (const CsHealthUrl *url, GString *request)
{
  g_string_append (request, "PING\r\n");
}

CsHealthAnswer
cs_health_judge_redis (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message)
{
  const char *line = reply->str;

  if (memchr (line, '\n', reply->len) == NULL)
    return CS_ANSWER_PENDING;
  if (g_str_has_prefix (line, "+PONG") || g_str_has_prefix (line, "-NOAUTH") || g_str_has_prefix (line, "-NOPERM"))
    return CS_ANSWER_PASSED;
  if (*line != '-')
    return reject ("Redis", message);
  *message = g_utf8_make_valid (line + 1, (gssize) strcspn (line + 1, "\r\n"));
  if (g_str_has_prefix (line, "-BUSY") || g_str_has_prefix (line, "-ERR max number of clients"))
    return CS_ANSWER_CLOSED;
  return g_str_has_prefix (line, "-LOADING") ? CS_ANSWER_UNKNOWN : CS_ANSWER_MISSED;
}

/* An SMB2 NEGOTIATE for the dialects 2.0.2 to 3.0.2 ([MS-SMB2], sections 2.2.1.2 and 2.2.3). */
void
cs_health_ask_smb (const CsHealthUrl *url, GString *request)
{
  static const guint8 header[SMB_HEADER_SIZE] = { 0xfe, 'S', 'M', 'B', SMB_HEADER_SIZE, [14] = 1 /* credit */ };
  static const guint8 negotiate[] = {
    36, 0, 4 /* dialects */, 0, 1 /* signing is enabled */, [36] = 2, 2, 0x10, 2, 0, 3, 2, 3
  };

  append_big_endian (request, sizeof header + sizeof negotiate);
  g_string_append_len (request, (const char *) header, sizeof header);
  g_string_append_len (request, (const char *) negotiate, sizeof negotiate);
}

/* A server that insists on SMB 3.1.1 passes too. */
CsHealthAnswer
cs_health_judge_smb (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message)
{
  guint32 status;

  if (reply->len < 16)
    return CS_ANSWER_PENDING;
  if (memcmp (reply->str + 4, "\xfeSMB", 4) != 0)
    return reject ("SMB", message);
  status = GUINT32_SWAP_LE_BE (read_big_endian (reply, 12));
  if (status == 0 || status == SMB_STATUS_NOT_SUPPORTED)
    return CS_ANSWER_PASSED;
  *message = g_strdup_printf ("NTSTATUS 0x%08x", status);
  return CS_ANSWER_MISSED;
}

/* The kernel completes a connection for a hung server too. Only the server itself can greet the client, or close its
 * side. */
CsHealthAnswer
cs_health_judge_socket (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message)
{
  return CS_ANSWER_PASSED;
}

/* FTP, SMTP and NNTP greet with a code of three digits. 4xx is a temporary refusal, and 5xx is a permanent one.
 * Source: RFC 5321, section 4.2.1. */
CsHealthAnswer
cs_health_judge_greeting (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message)
{
  gsize digits = strspn (reply->str, "0123456789");

  if (digits == reply->len && digits <= 3 && !is_end)
    return CS_ANSWER_PENDING;
  if (digits != 3 || strchr (" -\r\n", reply->str[3]) == NULL || (reply->str[0] != '4' && reply->str[0] != '5'))
    return CS_ANSWER_PASSED;
  *message = g_strdup_printf (_ ("the server greets with the error %.3s"), reply->str);
  return reply->str[0] == '4' ? CS_ANSWER_CLOSED : CS_ANSWER_MISSED;
}
