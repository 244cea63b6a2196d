/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/*
 * How inspections and cluster-observer talk. Both files of a resource have the same name, and hold a serialized
 * GVariant. An inspection renews its request in every review.
 */
#define SERVICE_OBSERVER_UNIT "cluster-observer.service"
#define SERVICE_OBSERVER_FOLDER "/run/cluster-observer"

/* The units to observe, and the mount points that move with their group. */
#define SERVICE_OBSERVER_REQUESTS "requests"
#define SERVICE_OBSERVER_REQUEST_TYPE "(asas)"

/* The paths that the units have read, and those that they have written. A directory ends with a slash. */
#define SERVICE_OBSERVER_RECORDS "records"
#define SERVICE_OBSERVER_RECORD_TYPE "(asas)"
