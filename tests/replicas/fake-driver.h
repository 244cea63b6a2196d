/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* A driver for the servers of fake-database.h. Each member does what that of postgresql_driver does to a real one. */

#include "replica-server.h"

extern const ReplicaDriver fake_driver;
