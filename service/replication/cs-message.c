/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-checksum.h"
#include "cs-level.h"
#include "cs-message.h"

/*
 * The frame, little endian: magic, major (1 byte), level (1), type (2), length of the payload (4), cluster (8), incarnation (8),
 * epoch (8), sequence (8), from (4), to (4), checksum over the header with this field 0 and the payload (4); the payload.
 */
#define MAGIC "CLU1"
#define MAJOR 1
#define MAJOR_EXCLUSIVE 2 /* the same frame, which releases before 0.6 drop as incompatible */
#define OFFSET_MAJOR 4
#define OFFSET_LEVEL 5
#define OFFSET_TYPE 6
#define OFFSET_LENGTH 8
#define OFFSET_CLUSTER 12
#define OFFSET_INCARNATION 20
#define OFFSET_EPOCH 28
#define OFFSET_SEQUENCE 36
#define OFFSET_FROM 44
#define OFFSET_TO 48
#define OFFSET_CHECKSUM 52

typedef struct
{
  const char *name;
  const char *payload;
} TypeInfo;

static const TypeInfo infos[] = {
  [CS_MESSAGE_STATE] = { "state", "(uttttaytaytstsu)" },
  [CS_MESSAGE_PROPOSE] = { "propose", "(tttsu)" },
  [CS_MESSAGE_PROMISE] = { "promise", "(s)" },
  [CS_MESSAGE_REJECT] = { "reject", "(tttu)" },
  [CS_MESSAGE_APPEND] = { "append", "(ttayttsa(tustxayay))" },
  [CS_MESSAGE_ACK] = { "ack", "(tts)" },
  [CS_MESSAGE_NACK] = { "nack", "(uttt)" },
  [CS_MESSAGE_HEARTBEAT] = { "heartbeat", "(tttutba(ut)ts)" },
  [CS_MESSAGE_HEARTBEAT_ACK] = { "heartbeat-ack", "(ttstay)" },
  [CS_MESSAGE_REQUEST] = { "request", "(suayb)" },
  [CS_MESSAGE_REPLY] = { "reply", "(su)" },
  [CS_MESSAGE_PROBE] = { "probe", "(t)" },
  [CS_MESSAGE_READ] = { "read", "(t)" },
  [CS_MESSAGE_READ_INDEX] = { "read-index", "(tt)" },
  [CS_MESSAGE_SUSPECT] = { "suspect", "(u)" },
  [CS_MESSAGE_RESIGN] = { "resign", "(u)" },
  [CS_MESSAGE_SNAPSHOT_BEGIN] = { "snapshot-begin", "(tttaytt)" },
  [CS_MESSAGE_SNAPSHOT_CHUNK] = { "snapshot-chunk", "(tuay)" },
  [CS_MESSAGE_SNAPSHOT_ACK] = { "snapshot-ack", "(tu)" },
  [CS_MESSAGE_SNAPSHOT_END] = { "snapshot-end", "(t)" },
  [CS_MESSAGE_BEAT] = { "beat", "(sttb)" },
  [CS_MESSAGE_FORK] = { "fork", "(ttt)" },
  [CS_MESSAGE_STATUS] = { "status", "a{sv}" },
  [CS_MESSAGE_CALL] = { "call", "a{sv}" },
  [CS_MESSAGE_ANSWER] = { "answer", "a{sv}" },
  [CS_MESSAGE_FENCE_RUN] = { "fence-run", "a{sv}" },
  [CS_MESSAGE_FENCE_RESULT] = { "fence-result", "a{sv}" },
  [CS_MESSAGE_MEMBER] = { "member", "a{sv}" },
  [CS_MESSAGE_COPY] = { "copy", "s" },
};

/**
 * cs_message_type_to_string:
 * @type: a type
 *
 * Returns: (nullable): its name; %NULL: not known
 */
const char *
cs_message_type_to_string (CsMessageType type)
{
  return type < G_N_ELEMENTS (infos) ? infos[type].name : NULL;
}

/**
 * cs_message_type_get_payload:
 * @type: a type
 *
 * Returns: (nullable): the type of its payload; %NULL: not known
 */
const char *
cs_message_type_get_payload (CsMessageType type)
{
  return type < G_N_ELEMENTS (infos) ? infos[type].payload : NULL;
}

/**
 * cs_message_new:
 * @type: type
 * @from: this node
 * @to: for whom; 0: for all
 * @payload: of the type that goes with @type; a floating reference is taken over
 *
 * Returns: (transfer full): a message; the caller fills in the rest
 */
CsMessage *
cs_message_new (CsMessageType  type,
                guint32        from,
                guint32        to,
                GVariant      *payload)
{
  CsMessage *self = g_new0 (CsMessage, 1);

  g_atomic_ref_count_init (&self->references);
  self->type = type;
  self->level = CS_MESSAGE_LEVEL;
  self->from = from;
  self->to = to;
  self->payload = g_variant_ref_sink (payload);
  g_return_val_if_fail (g_variant_is_of_type (payload, G_VARIANT_TYPE (infos[type].payload)), self);
  return self;
}

/**
 * cs_message_ref:
 * @self: a message
 *
 * Returns: (transfer full): @self
 */
CsMessage *
cs_message_ref (CsMessage *self)
{
  g_atomic_ref_count_inc (&self->references);
  return self;
}

/**
 * cs_message_unref:
 * @self: (transfer full): a message
 *
 * Drops a reference.
 */
void
cs_message_unref (CsMessage *self)
{
  if (!g_atomic_ref_count_dec (&self->references))
    return;
  g_variant_unref (self->payload);
  g_free (self);
}

static void
put_16 (guint8  *at,
        guint16  number)
{
  number = GUINT16_TO_LE (number);
  memcpy (at, &number, sizeof number);
}

static void
put_32 (guint8  *at,
        guint32  number)
{
  number = GUINT32_TO_LE (number);
  memcpy (at, &number, sizeof number);
}

static void
put_64 (guint8  *at,
        guint64  number)
{
  number = GUINT64_TO_LE (number);
  memcpy (at, &number, sizeof number);
}

static guint16
get_16 (const guint8 *at)
{
  guint16 number;

  memcpy (&number, at, sizeof number);
  return GUINT16_FROM_LE (number);
}

static guint32
get_32 (const guint8 *at)
{
  guint32 number;

  memcpy (&number, at, sizeof number);
  return GUINT32_FROM_LE (number);
}

static guint64
get_64 (const guint8 *at)
{
  guint64 number;

  memcpy (&number, at, sizeof number);
  return GUINT64_FROM_LE (number);
}

static guint32
compute_checksum (const guint8 *frame,
                  gsize         size)
{
  guint8 header[CS_MESSAGE_HEADER_SIZE];
  guint32 checksum;

  memcpy (header, frame, sizeof header);
  put_32 (header + OFFSET_CHECKSUM, 0);
  checksum = cs_checksum_update (0, header, sizeof header);
  return cs_checksum_update (checksum, frame + sizeof header, size - sizeof header);
}

/**
 * cs_message_to_frame:
 * @self: a message
 * @cluster_tag: tells clusters apart
 *
 * Returns: (transfer full): its bytes
 */
GBytes *
cs_message_to_frame (const CsMessage *self,
                     guint64          cluster_tag)
{
  g_autoptr(GVariant) swapped = G_BYTE_ORDER == G_BIG_ENDIAN ? g_variant_byteswap (self->payload) : g_variant_ref (self->payload);
  gsize length = g_variant_get_size (swapped);
  gsize size = CS_MESSAGE_HEADER_SIZE + length;
  guint8 *frame = g_malloc0 (size);

  memcpy (frame, MAGIC, sizeof MAGIC - 1);
  frame[OFFSET_MAJOR] = self->is_exclusive ? MAJOR_EXCLUSIVE : MAJOR;
  frame[OFFSET_LEVEL] = self->level;
  put_16 (frame + OFFSET_TYPE, self->type);
  put_32 (frame + OFFSET_LENGTH, length);
  put_64 (frame + OFFSET_CLUSTER, cluster_tag);
  put_64 (frame + OFFSET_INCARNATION, self->incarnation);
  put_64 (frame + OFFSET_EPOCH, self->epoch);
  put_64 (frame + OFFSET_SEQUENCE, self->sequence);
  put_32 (frame + OFFSET_FROM, self->from);
  put_32 (frame + OFFSET_TO, self->to);
  g_variant_store (swapped, frame + CS_MESSAGE_HEADER_SIZE);
  put_32 (frame + OFFSET_CHECKSUM, compute_checksum (frame, size));
  return g_bytes_new_take (frame, size);
}

static gboolean
check_header (const guint8  *frame,
              gsize          size,
              guint64        cluster_tag,
              guint32        from,
              GError       **error)
{
  const char *what = NULL;
  int code = CLUSTER_ERROR_INVALID_ARGUMENT;

  if (size < CS_MESSAGE_HEADER_SIZE || memcmp (frame, MAGIC, strlen (MAGIC)) != 0)
    what = _("it is not a cluster service message; another program is using the same Corosync process group");
  else if (frame[OFFSET_MAJOR] != MAJOR && frame[OFFSET_MAJOR] != MAJOR_EXCLUSIVE)
    {
      code = CLUSTER_ERROR_INCOMPATIBLE;
      what = _("its version is incompatible; upgrade the older of the two nodes");
    }
  else if (size - CS_MESSAGE_HEADER_SIZE > CS_MESSAGE_PAYLOAD_MAX || get_32 (frame + OFFSET_LENGTH) != size - CS_MESSAGE_HEADER_SIZE)
    what = _("its length is invalid");
  else if (get_64 (frame + OFFSET_CLUSTER) != cluster_tag)
    what = _("it belongs to another cluster; give each cluster its own network or key");
  else if (get_32 (frame + OFFSET_FROM) != from)
    what = _("its sender ID does not match the node that sent it");
  else if (get_32 (frame + OFFSET_CHECKSUM) != compute_checksum (frame, size))
    what = _("its checksum is invalid; the network is corrupting data");
  else
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, code, _("Dropped a message from node %" PRIu32 ": %s"), from, what);
  return FALSE;
}

/**
 * cs_message_from_frame:
 * @frame: bytes as they came
 * @cluster_tag: of this cluster
 * @from: the node they came from, as the network says
 * @error: %CLUSTER_ERROR_UNSUPPORTED: of a type not known here, to be passed over; %CLUSTER_ERROR_INCOMPATIBLE: of another version;
 *   %CLUSTER_ERROR_INVALID_ARGUMENT: damaged, or of somebody else
 *
 * Returns: (transfer full): the message, or %NULL
 */
CsMessage *
cs_message_from_frame (GBytes   *frame,
                       guint64   cluster_tag,
                       guint32   from,
                       GError  **error)
{
  gsize size;
  const guint8 *data = g_bytes_get_data (frame, &size);
  g_autoptr(GBytes) bytes = NULL;
  g_autoptr(GVariant) payload = NULL;
  const char *type;
  CsMessage *self;

  if (!check_header (data, size, cluster_tag, from, error))
    return NULL;
  type = cs_message_type_get_payload (get_16 (data + OFFSET_TYPE));
  if (type == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _("A message from node %" PRIu32 " has type %u, which this version does not support"),
                   from, get_16 (data + OFFSET_TYPE));
      return NULL;
    }
  /* A copy, which is aligned. */
  bytes = g_bytes_new (data + CS_MESSAGE_HEADER_SIZE, size - CS_MESSAGE_HEADER_SIZE);
  payload = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE (type), bytes, FALSE));
  if (!g_variant_is_normal_form (payload))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("Dropped a message from node %" PRIu32 ": %s"), from, _("its content is invalid"));
      return NULL;
    }
  if (G_BYTE_ORDER == G_BIG_ENDIAN)
    {
      g_autoptr(GVariant) little = g_steal_pointer (&payload);

      payload = g_variant_byteswap (little);
    }
  self = cs_message_new (get_16 (data + OFFSET_TYPE), from, get_32 (data + OFFSET_TO), payload);
  self->level = data[OFFSET_LEVEL];
  self->is_exclusive = data[OFFSET_MAJOR] == MAJOR_EXCLUSIVE;
  self->incarnation = get_64 (data + OFFSET_INCARNATION);
  self->epoch = get_64 (data + OFFSET_EPOCH);
  self->sequence = get_64 (data + OFFSET_SEQUENCE);
  return self;
}

/* Whether a node that sends exclusive messages may hear @self. */
gboolean
cs_message_check_sender (const CsMessage  *self,
                         GError          **error)
{
  if (self->is_exclusive || self->level >= CS_LEVEL_7)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
               _("That node runs a release before 0.6, and the cluster is below protocol level %u, so the two nodes cannot "
                 "work together. Shut the cluster down, and upgrade all nodes"), CS_LEVEL_OLDEST);
  return FALSE;
}

/**
 * cs_message_frame_passes_by:
 * @frame: bytes as they came, not checked
 * @node: this node
 *
 * Every frame comes to every node, its sender included. Those with entries are many and large, and mostly for others.
 *
 * Returns: whether it has entries that are not for @node, so that it need not be read
 */
gboolean
cs_message_frame_passes_by (GBytes  *frame,
                            guint32  node)
{
  gsize size;
  const guint8 *data = g_bytes_get_data (frame, &size);
  guint type = size >= CS_MESSAGE_HEADER_SIZE ? get_16 (data + OFFSET_TYPE) : G_MAXUINT;
  guint32 to;

  if (type != CS_MESSAGE_REQUEST && type != CS_MESSAGE_APPEND && type != CS_MESSAGE_SNAPSHOT_CHUNK)
    return FALSE;
  to = get_32 (data + OFFSET_TO);
  return to != 0 ? to != node : get_32 (data + OFFSET_FROM) == node;
}
