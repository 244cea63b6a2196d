/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * CLUSTER_ERROR:
 *
 * Error domain of the whole cluster. Each code has one name on the bus, `org.cluster.Error.NAME`; GDBus maps both ways.
 */
#define CLUSTER_ERROR (cluster_error_quark ())

/**
 * ClusterError:
 * @CLUSTER_ERROR_NOT_FOUND: no object has that name or id
 * @CLUSTER_ERROR_EXISTS: the name is taken
 * @CLUSTER_ERROR_INVALID_ARGUMENT: an argument, property or option is unknown or out of range
 * @CLUSTER_ERROR_INVALID_STATE: not possible in the state the object is in
 * @CLUSTER_ERROR_INVALID_NAME: the name is empty, too long or holds control characters
 * @CLUSTER_ERROR_NOT_AUTHORIZED: polkit says no
 * @CLUSTER_ERROR_NO_QUORUM: this node is not in contact with a majority of the voters
 * @CLUSTER_ERROR_NOT_POSSIBLE_OWNER: the node may not own the group or resource
 * @CLUSTER_ERROR_DEPENDENCY_CYCLE: the dependency would close a circle; the message names the path
 * @CLUSTER_ERROR_DEPENDENCY_MISSING: there is no such dependency
 * @CLUSTER_ERROR_DEPENDENT_EXISTS: other resources depend on the resource
 * @CLUSTER_ERROR_DIFFERENT_GROUP: both resources must be in one group
 * @CLUSTER_ERROR_NOT_EMPTY: the group still holds resources, the type still has resources
 * @CLUSTER_ERROR_CORE_OBJECT: the object belongs to the cluster itself
 * @CLUSTER_ERROR_CONFLICT: a condition or `expect-revision` failed; nothing was changed
 * @CLUSTER_ERROR_BUSY: too much work is under way; try again
 * @CLUSTER_ERROR_TIMED_OUT: the time limit passed
 * @CLUSTER_ERROR_IN_DOUBT: the time limit passed before the outcome was known; ask with GetRequest
 * @CLUSTER_ERROR_NOT_COMMITTED: certainly not done
 * @CLUSTER_ERROR_RESYNC: older than the log goes back; read everything again
 * @CLUSTER_ERROR_WOULD_LOSE_QUORUM: refused because quorum would be lost
 * @CLUSTER_ERROR_NODE_DOWN: the node is not up
 * @CLUSTER_ERROR_MODULE_FAILED: a resource module could not be loaded, crashed, hung or answered with an error
 * @CLUSTER_ERROR_STORAGE_FULL: the disk of the cluster database is full
 * @CLUSTER_ERROR_INCOMPATIBLE: versions do not fit
 * @CLUSTER_ERROR_CONFIRMATION_NEEDED: the option `confirm` must repeat the cluster's name
 * @CLUSTER_ERROR_UNSUPPORTED: not part of this version
 * @CLUSTER_ERROR_NOT_READY: the service is starting, or the object is not ready yet
 * @CLUSTER_ERROR_FAILED: anything else; the message says what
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
