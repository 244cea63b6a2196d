/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/*
 * clusterd and cluster-probe exchange serialized GVariants over a SOCK_SEQPACKET socket.
 *
 * clusterd sends a table whenever it changes, and at least every CS_PROBE_PORT_INTERVAL_MS: the CLOCK_BOOTTIME in
 * microseconds until which the table is valid, and a CsProbePortEntry for each port. cluster-probe
 * replies with an error message for each port that it cannot open, in a variant so that no message is empty.
 */
#define CS_PROBE_PORT_ENTRIES_TYPE "a(qby)"
#define CS_PROBE_PORT_TABLE_TYPE "(x" CS_PROBE_PORT_ENTRIES_TYPE ")"
#define CS_PROBE_PORT_REPLY_TYPE "as"
#define CS_PROBE_PORT_INTERVAL_MS 1000
#define CS_PROBE_PORT_MESSAGE_MAX 65536

/* cluster-probe keeps running during an upgrade. Release 0.4 has the type (qb), in which @replica is padding. */
typedef struct
{
  guint16 port;
  guint8 serves;  /* on this node, and as the primary if the object can be one */
  guint8 replica; /* 0, or CS_PROBE_REPLICA with the other bits below */
} CsProbePortEntry;

#define CS_PROBE_REPLICA 0x80
#define CS_PROBE_SYNCHRONOUS 0x40
#define CS_PROBE_LAG_MASK 0x3f

/* Returns 0 for no lag, or else one more than the exponent of the least power of two that is at least @bytes. */
static inline guint8
cs_probe_port_encode_lag (guint64 bytes)
{
  guint8 code = bytes != 0;

  while (code != 0 && code < CS_PROBE_LAG_MASK && G_GUINT64_CONSTANT (1) << (code - 1) < bytes)
    code++;
  return code;
}

/* Returns the greatest lag in bytes that @replica can stand for. */
static inline guint64
cs_probe_port_decode_lag (guint8 replica)
{
  return G_GUINT64_CONSTANT (1) << (replica & CS_PROBE_LAG_MASK) >> 1;
}
