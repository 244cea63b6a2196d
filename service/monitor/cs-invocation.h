/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gunixfdlist.h>

#include "cs-channel.h"

G_BEGIN_DECLS

/* A method call that has arrived on a #CsChannel. Each of the return functions frees it. */
typedef struct CsInvocation CsInvocation;

CsInvocation *cs_invocation_accept (CsChannel *channel, GDBusMessage *call);
CsChannel *cs_invocation_get_channel (CsInvocation *self);
const char *cs_invocation_get_method (CsInvocation *self);
GVariant *cs_invocation_get_parameters (CsInvocation *self);
void cs_invocation_return (CsInvocation *self, GVariant *result);
void cs_invocation_return_with_descriptors (CsInvocation *self, GVariant *result, GUnixFDList *descriptors);
void cs_invocation_return_error (CsInvocation *self, const GError *error);
void cs_invocation_return_unknown (CsInvocation *self);

G_END_DECLS
