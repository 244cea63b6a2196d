/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Whether the clients of the applications notice an event: its input "clients", and that field of an alert. */
#define CS_CLIENTS_AFFECTED "affected"
#define CS_CLIENTS_UNAFFECTED "unaffected"
#define CS_CLIENTS_UNKNOWN "unknown"
