/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * CLUSTER_ERROR:
 *
 * The error domain for all cluster errors. Each code has a D-Bus error name, `org.cluster.Error.NAME`. GDBus
 * converts in both directions.
 */
#define CLUSTER_ERROR (cluster_error_quark ())

/**
 * ClusterError:
 * @CLUSTER_ERROR_NOT_FOUND: no object has this name or ID
 * @CLUSTER_ERROR_EXISTS: an object with this name already exists
 * @CLUSTER_ERROR_INVALID_ARGUMENT: an argument, property or option is unknown or out of range
 * @CLUSTER_ERROR_INVALID_STATE: the operation is not possible in the object's current state
 * @CLUSTER_ERROR_INVALID_NAME: the name is empty, too long or contains control characters
 * @CLUSTER_ERROR_NOT_AUTHORIZED: polkit denied the request
 * @CLUSTER_ERROR_NO_QUORUM: this node does not have quorum
 * @CLUSTER_ERROR_NOT_POSSIBLE_OWNER: the node is not a possible owner of the group or resource
 * @CLUSTER_ERROR_DEPENDENCY_CYCLE: the dependency would create a cycle, which the message lists
 * @CLUSTER_ERROR_DEPENDENCY_MISSING: the dependency does not exist
 * @CLUSTER_ERROR_DEPENDENT_EXISTS: other resources depend on the resource
 * @CLUSTER_ERROR_DIFFERENT_GROUP: both resources must be in the same group
 * @CLUSTER_ERROR_NOT_EMPTY: the group or resource type still has resources
 * @CLUSTER_ERROR_CORE_OBJECT: the object belongs to the cluster itself
 * @CLUSTER_ERROR_CONFLICT: a condition or `expect-revision` failed; nothing was changed
 * @CLUSTER_ERROR_BUSY: too many operations are in progress; try again
 * @CLUSTER_ERROR_TIMED_OUT: the operation timed out
 * @CLUSTER_ERROR_IN_DOUBT: the call timed out before the outcome was known; use GetRequest to find out
 * @CLUSTER_ERROR_NOT_COMMITTED: the change was definitely not made
 * @CLUSTER_ERROR_RESYNC: the log no longer goes back that far; read everything again
 * @CLUSTER_ERROR_WOULD_LOSE_QUORUM: refused because quorum would be lost
 * @CLUSTER_ERROR_NODE_DOWN: the node is not up
 * @CLUSTER_ERROR_MODULE_FAILED: a resource module could not be loaded, crashed, hung or returned an error
 * @CLUSTER_ERROR_STORAGE_FULL: the disk of the cluster database is full
 * @CLUSTER_ERROR_INCOMPATIBLE: the versions are incompatible
 * @CLUSTER_ERROR_CONFIRMATION_NEEDED: the option `confirm` must be set to the cluster name
 * @CLUSTER_ERROR_UNSUPPORTED: this version does not support the operation
 * @CLUSTER_ERROR_NOT_READY: the service is starting, or the object is not ready yet
 * @CLUSTER_ERROR_FAILED: any other error; see the message
 */
typedef enum
{
  CLUSTER_ERROR_NOT_FOUND,
  CLUSTER_ERROR_EXISTS,
  CLUSTER_ERROR_INVALID_ARGUMENT,
  CLUSTER_ERROR_INVALID_STATE,
  CLUSTER_ERROR_INVALID_NAME,
  CLUSTER_ERROR_NOT_AUTHORIZED,
  CLUSTER_ERROR_NO_QUORUM,
  CLUSTER_ERROR_NOT_POSSIBLE_OWNER,
  CLUSTER_ERROR_DEPENDENCY_CYCLE,
  CLUSTER_ERROR_DEPENDENCY_MISSING,
  CLUSTER_ERROR_DEPENDENT_EXISTS,
  CLUSTER_ERROR_DIFFERENT_GROUP,
  CLUSTER_ERROR_NOT_EMPTY,
  CLUSTER_ERROR_CORE_OBJECT,
  CLUSTER_ERROR_CONFLICT,
  CLUSTER_ERROR_BUSY,
  CLUSTER_ERROR_TIMED_OUT,
  CLUSTER_ERROR_IN_DOUBT,
  CLUSTER_ERROR_NOT_COMMITTED,
  CLUSTER_ERROR_RESYNC,
  CLUSTER_ERROR_WOULD_LOSE_QUORUM,
  CLUSTER_ERROR_NODE_DOWN,
  CLUSTER_ERROR_MODULE_FAILED,
  CLUSTER_ERROR_STORAGE_FULL,
  CLUSTER_ERROR_INCOMPATIBLE,
  CLUSTER_ERROR_CONFIRMATION_NEEDED,
  CLUSTER_ERROR_UNSUPPORTED,
  CLUSTER_ERROR_NOT_READY,
  CLUSTER_ERROR_FAILED,
} ClusterError;

GQuark      cluster_error_quark    (void);
const char *cluster_error_get_name (ClusterError code);

G_END_DECLS
