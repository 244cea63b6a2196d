/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-corosync-conf.h"

/* corosync.conf as text. */

#define MARK "# Written by cluster-setup from the cluster's own list of nodes."
#define NESTING_MAX 8
/* Turns of the token without a message before it rests; see README.md. */
#define IDLE_ROTATIONS 5

static void
add_node (GString            *text,
          CsCorosyncConfNode *node)
{
  g_string_append_printf (text, "  node {\n    nodeid: %" PRIu32 "\n    name: %s\n", node->id, node->name);
  if (node->votes != 1)
    g_string_append_printf (text, "    quorum_votes: %u\n", node->votes);
  for (guint i = 0; node->addresses[i] != NULL; i++)
    g_string_append_printf (text, "    ring%u_addr: %s\n", i, node->addresses[i]);
  g_string_append (text, "  }\n");
}

static void
add_detection (GString        *text,
               CsCorosyncConf *self)
{
  const CsDetectionTiming *timing = cs_detection_get_timing (self->detection);

  if (self->detection != CS_DETECTION_NORMAL)
    g_string_append_printf (text, "  " CS_COROSYNC_DETECTION_KEY ": %s\n", timing->name);
  if (timing->retransmits != 0)
    g_string_append_printf (text, "  token_retransmits_before_loss_const: %u\n", timing->retransmits);
}

static void
add_link (GString        *text,
          CsCorosyncConf *self,
          guint           link)
{
  const CsDetectionTiming *timing = cs_detection_get_timing (self->detection);
  gboolean has_pings = timing->ping_interval_ms != 0 && link < g_strv_length (((CsCorosyncConfNode *) self->nodes->pdata[0])->addresses);

  if (self->priorities[link] == 0 && !has_pings)
    return;
  g_string_append_printf (text, "  interface {\n    linknumber: %u\n", link);
  if (self->priorities[link] != 0)
    g_string_append_printf (text, "    knet_link_priority: %u\n", self->priorities[link]);
  if (has_pings)
    g_string_append_printf (text, "    knet_ping_interval: %u\n    knet_ping_timeout: %u\n    knet_pong_count: 1\n", timing->ping_interval_ms,
                            timing->ping_timeout_ms);
  g_string_append (text, "  }\n");
}

/**
 * cs_corosync_conf_to_text:
 * @self: a configuration
 * @error: it cannot be written, see cs_corosync_conf_check()
 *
 * Returns: (transfer full) (nullable): corosync.conf; the same configuration gives the same text
 */
char *
cs_corosync_conf_to_text (CsCorosyncConf  *self,
                          GError         **error)
{
  g_autoptr(GString) text = NULL;

  if (!cs_corosync_conf_check (self, error))
    return NULL;
  text = g_string_new (MARK "\n"
                            "# Manual changes are overwritten, except for the two token timeouts and the quorum device. “cluster node add” and “cluster node evict” update "
                            "this file on every node.\n"
                            "# A change of the cluster's setting Detection replaces the token timeouts.\n");
  g_string_append_printf (text, "totem {\n  version: 2\n  cluster_name: %s\n  transport: knet\n  crypto_cipher: aes256\n  crypto_hash: sha256\n  token: %u\n  token_coefficient: %u\n  seqno_unchanged_const: %u\n",
                          self->cluster_name, self->token_ms, self->token_coefficient_ms, IDLE_ROTATIONS);
  add_detection (text, self);
  for (guint i = 0; i < CS_COROSYNC_LINKS_MAX; i++)
    add_link (text, self, i);
  g_string_append (text, "}\n\n");
  g_string_append (text, "nodelist {\n");
  for (guint i = 0; i < self->nodes->len; i++)
    add_node (text, self->nodes->pdata[i]);
  g_string_append (text, "}\n\nquorum {\n  provider: corosync_votequorum\n");
  if (self->device != NULL)
    g_string_append_printf (text, "  device {\n%s  }\n", self->device);
  else if (self->is_two_node)
    g_string_append (text, "  two_node: 1\n  wait_for_all: 1\n");
  g_string_append (text, "}\n\nlogging {\n  to_logfile: no\n  to_syslog: yes\n}\n");
  return g_string_free (g_steal_pointer (&text), FALSE);
}

/* Reading. */

typedef struct
{
  CsCorosyncConf *conf;
  char *sections[NESTING_MAX];
  guint depth;
  CsCorosyncConfNode node; /* the one whose section is open */
  guint link;              /* whose section is open */
  GPtrArray *addresses;
  GString *device;         /* (nullable): lines of the section of a quorum device */
} Reader;

static gboolean
is_in (Reader     *reader,
       const char *outer,
       const char *inner)
{
  return reader->depth == (inner != NULL ? 2 : 1) && g_str_equal (reader->sections[0], outer) && (inner == NULL || g_str_equal (reader->sections[1], inner));
}

static void
begin_node (Reader *reader)
{
  g_clear_pointer (&reader->node.name, g_free);
  reader->node.id = 0;
  reader->node.votes = 1;
  g_ptr_array_set_size (reader->addresses, 0);
}

static void
end_node (Reader *reader)
{
  g_ptr_array_add (reader->addresses, NULL);
  cs_corosync_conf_add_node (reader->conf, reader->node.id, reader->node.name != NULL ? reader->node.name : "", reader->node.votes, (const char *const *) reader->addresses->pdata);
}

static guint
number_of (const char *value)
{
  guint64 number;

  return g_ascii_string_to_unsigned (value, 10, 0, G_MAXUINT32, &number, NULL) ? number : 0;
}

static void
read_node_value (Reader     *reader,
                 const char *key,
                 const char *value)
{
  if (g_str_equal (key, "nodeid"))
    reader->node.id = number_of (value);
  else if (g_str_equal (key, "quorum_votes"))
    reader->node.votes = number_of (value);
  else if (g_str_equal (key, "name"))
    {
      g_free (reader->node.name);
      reader->node.name = g_strdup (value);
    }
  else if (g_str_has_prefix (key, "ring") && g_str_has_suffix (key, "_addr"))
    g_ptr_array_add (reader->addresses, g_strdup (value));
}

static void
read_value (Reader     *reader,
            const char *key,
            const char *value)
{
  if (is_in (reader, "nodelist", "node"))
    read_node_value (reader, key, value);
  else if (is_in (reader, "totem", "interface") && g_str_equal (key, "linknumber"))
    reader->link = number_of (value);
  else if (is_in (reader, "totem", "interface") && g_str_equal (key, "knet_link_priority") && reader->link < CS_COROSYNC_LINKS_MAX)
    reader->conf->priorities[reader->link] = number_of (value);
  else if (is_in (reader, "totem", NULL) && g_str_equal (key, "cluster_name"))
    {
      g_free (reader->conf->cluster_name);
      reader->conf->cluster_name = g_strdup (value);
    }
  else if (is_in (reader, "totem", NULL) && g_str_equal (key, CS_COROSYNC_DETECTION_KEY))
    reader->conf->detection = cs_detection_from_string (value);
  else if (is_in (reader, "totem", NULL) && g_str_equal (key, "token"))
    reader->conf->token_ms = number_of (value);
  else if (is_in (reader, "totem", NULL) && g_str_equal (key, "token_coefficient"))
    reader->conf->token_coefficient_ms = number_of (value);
  else if (is_in (reader, "quorum", NULL) && g_str_equal (key, "two_node"))
    reader->conf->is_two_node = number_of (value) == 1;
}

static gboolean
is_in_device (Reader *reader)
{
  return reader->depth >= 2 && g_str_equal (reader->sections[0], "quorum") && g_str_equal (reader->sections[1], "device");
}

/* Whatever stands in that section is kept. */
static void
keep_line (Reader     *reader,
           const char *line)
{
  if (reader->device == NULL)
    reader->device = g_string_new (NULL);
  g_string_append_printf (reader->device, "%*s%s\n", (int) (2 * reader->depth - (*line == '}' ? 2 : 0)), "", line);
}

static gboolean
open_section (Reader *reader,
              char   *line)
{
  if (reader->depth == NESTING_MAX)
    return FALSE;
  *strchr (line, '{') = '\0';
  reader->sections[reader->depth++] = g_strdup (g_strstrip (line));
  if (is_in (reader, "nodelist", "node"))
    begin_node (reader);
  reader->link = 0;
  return TRUE;
}

static gboolean
close_section (Reader *reader)
{
  if (reader->depth == 0)
    return FALSE;
  if (is_in (reader, "nodelist", "node"))
    end_node (reader);
  g_clear_pointer (&reader->sections[--reader->depth], g_free);
  return TRUE;
}

static gboolean
read_line (Reader *reader,
           char   *line)
{
  char *colon;

  if (*line == '\0' || *line == '#')
    return TRUE;
  if (is_in_device (reader) && !(reader->depth == 2 && g_str_equal (line, "}")))
    keep_line (reader, line);
  if (g_str_has_suffix (line, "{"))
    return open_section (reader, line);
  if (g_str_equal (line, "}"))
    return close_section (reader);
  colon = strchr (line, ':');
  if (colon == NULL)
    return FALSE;
  *colon = '\0';
  read_value (reader, g_strstrip (line), g_strstrip (colon + 1));
  return TRUE;
}

/**
 * cs_corosync_conf_parse:
 * @text: a corosync.conf, whoever wrote it
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: Corosync could not read it either
 *
 * Reads what a #CsCorosyncConf holds, and passes over the rest. What was read need not pass cs_corosync_conf_check().
 *
 * Returns: (transfer full) (nullable): the configuration
 */
CsCorosyncConf *
cs_corosync_conf_parse (const char  *text,
                        GError     **error)
{
  g_autoptr(CsCorosyncConf) conf = cs_corosync_conf_new ("");
  g_autoptr(GPtrArray) addresses = g_ptr_array_new_with_free_func (g_free);
  g_auto(GStrv) lines = g_strsplit (text, "\n", -1);
  Reader reader = { .conf = conf, .addresses = addresses };
  gboolean is_sound = TRUE;
  guint line;

  conf->is_ours = g_str_has_prefix (text, MARK "\n");
  for (line = 0; is_sound && lines[line] != NULL; line++)
    is_sound = read_line (&reader, g_strstrip (lines[line]));
  if (is_sound && reader.depth > 0)
    is_sound = FALSE;
  while (reader.depth > 0)
    g_free (reader.sections[--reader.depth]);
  g_free (reader.node.name);
  conf->device = reader.device != NULL ? g_string_free (reader.device, FALSE) : NULL;
  if (is_sound)
    return g_steal_pointer (&conf);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Syntax error on line %u"), line);
  return NULL;
}
