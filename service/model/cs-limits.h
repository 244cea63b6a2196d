/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The limits that clients can reach. docs/limits.md has the same table; change both together. */

#define CS_MIB (1024UL * 1024UL)

/* Stored data. The limits on one key and one value are in cs-tree.h, and those of properties in
 * cluster-property-table.h. */
#define CS_LIMIT_NAME_BYTES 255
#define CS_LIMIT_VALUE_DEPTH 32
#define CS_LIMIT_PRIVATE_BYTES (32 * 1024)
#define CS_LIMIT_RESOURCES 12000
#define CS_LIMIT_GROUPS 12000
#define CS_LIMIT_PROVIDERS 64
#define CS_LIMIT_CLONED_RESOURCES 1000
#define CS_LIMIT_FENCE_DEVICES 1000
#define CS_LIMIT_ALERTS 64
#define CS_LIMIT_RESOURCE_TYPES 1000
#define CS_LIMIT_CONFIGURATION_BYTES (12 * CS_MIB)
/* The list of all objects is the configuration plus the defaults and the state of each object. It must fit one reply.
 */
#define CS_LIMIT_LISTED_OBJECT_BYTES 1024
#define CS_LIMIT_LISTING_BYTES (24 * CS_MIB)
#define CS_LIMIT_LISTING_REPLY_BYTES (31 * CS_MIB)
#define CS_LIMIT_APPLICATION_BYTES (128 * CS_MIB)
#define CS_LIMIT_APPLICATION_KEYS 500000
