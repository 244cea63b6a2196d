/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cli-object.h"

G_BEGIN_DECLS

/*
 * The contract on the bus as this program was built with it: introspection/ is compiled in, so that types of arguments and properties and
 * their descriptions are written down once.
 */
GDBusInterfaceInfo  *cli_contract_get_interface (const CliKind *kind);
GDBusMethodInfo     *cli_contract_get_method    (const CliKind *kind,
                                                 const char    *method);
GDBusPropertyInfo   *cli_contract_find_property (const CliKind *kind,
                                                 const char    *name);
char                *cli_contract_get_doc       (const CliKind *kind,
                                                 const char    *property);
gboolean             cli_contract_is_settable   (const GDBusPropertyInfo *property);
gboolean             cli_contract_names_match   (const char    *property,
                                                 const char    *written);

G_END_DECLS
