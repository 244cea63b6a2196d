/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

#define OCF_ROOT "/usr/lib/ocf"

/**
 * OcfIdentity:
 * @text: `ocf:PROVIDER:TYPE` or `lsb:TYPE`
 * @provider: who wrote the agent
 * @type: its name
 * @path: the program
 * @is_lsb: it is an init script
 *
 * Which agent is meant.
 */
typedef struct
{
  char *text;
  char *provider;
  char *type;
  char *path;
  gboolean is_lsb;
} OcfIdentity;

OcfIdentity *ocf_identity_parse     (const char   *text,
                                     GError      **error);
GPtrArray   *ocf_identity_list      (void);
char        *ocf_identity_describe_absence (const OcfIdentity *identity);
void         ocf_identity_free      (OcfIdentity  *identity);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (OcfIdentity, ocf_identity_free)

G_END_DECLS
