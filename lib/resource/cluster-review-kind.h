/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The items of a review: kind, name and text. */
#define CLUSTER_REVIEW_TYPE "a(yss)"

/* Names of a pending change, with which a module asks the cluster to restart its instance after a package upgrade. */
#define CLUSTER_REVIEW_UPGRADED "upgraded"
#define CLUSTER_REVIEW_UPGRADING "upgrading" /* the package manager is still running */
/* The name of a pending change that a reload applies. */
#define CLUSTER_REVIEW_RELOADABLE "reloadable"
/* The names of a remedy, which say what it remedies. */
#define CLUSTER_REVIEW_FOR_OBSTACLE "obstacle"
#define CLUSTER_REVIEW_FOR_WARNING "warning"

/* The numbers are sent between nodes, so new values go at the end. A receiver ignores those that it does not know. */
typedef enum
{
  CLUSTER_REVIEW_OBSTACLE,
  CLUSTER_REVIEW_WARNING,
  CLUSTER_REVIEW_ADVICE,
  CLUSTER_REVIEW_PENDING,
  CLUSTER_REVIEW_FACT,     /* the text is the value of the name */
  CLUSTER_REVIEW_IDENTITY, /* the name is the value; the text is shown if another node has it too */
  CLUSTER_REVIEW_DISK,     /* the name identifies a disk that the resource writes to; the text is its path */
  CLUSTER_REVIEW_COPY,     /* the text describes a stray copy */
  CLUSTER_REVIEW_OLD_CODE, /* the resource runs in a monitor that was started before an upgrade */
  CLUSTER_REVIEW_FILE,     /* the name is that of a file's fact; the text is a note about it, see cs-drift.h */
  CLUSTER_REVIEW_CHECK,    /* a property of the health check that was chosen, and its value; not sent between nodes */
  CLUSTER_REVIEW_REMEDY,   /* the name is CLUSTER_REVIEW_FOR_OBSTACLE or _WARNING; the text is a printed a{sv} */
} ClusterReviewKind;
