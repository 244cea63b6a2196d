/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Drivers for the servers of fake-data.h. Each member does what that of the real driver does to a real server. */

#include "replica-server.h"

extern const ReplicaDriver fake_postgresql;

/* For the kind of server that this run simulates. */
const ReplicaDriver *fake_driver_get (void);
