/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/*
 * clusterd and cluster-probe exchange serialized GVariants over a SOCK_SEQPACKET socket.
 *
 * clusterd sends a table whenever it changes, and at least every CS_PROBE_PORT_INTERVAL_MS: the CLOCK_BOOTTIME in
 * microseconds until which the table is valid, and for each port whether its object serves on this node. cluster-probe
 * replies with an error message for each port that it cannot open, in a variant so that no message is empty.
 */
#define CS_PROBE_PORT_TABLE_TYPE "(xa(qb))"
#define CS_PROBE_PORT_REPLY_TYPE "as"
#define CS_PROBE_PORT_INTERVAL_MS 1000
#define CS_PROBE_PORT_MESSAGE_MAX 65536
