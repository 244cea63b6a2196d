/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "replica-server.h"

extern const ReplicaDriver postgresql_driver;
