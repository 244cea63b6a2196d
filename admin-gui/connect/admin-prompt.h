/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

G_BEGIN_DECLS

/*
 * cluster-askpass connects to the abstract socket that this variable names, and sends one packet: the kind of the
 * prompt and its text. The Administrator acknowledges it with one byte. It later sends the answer as a line, or nothing
 * if the user cancels.
 */
#define ADMIN_PROMPT_VARIABLE "CLUSTER_ASKPASS_SOCKET"
#define ADMIN_PROMPT_MAX 8192
#define ADMIN_PROMPT_SECRET 's'
#define ADMIN_PROMPT_YES 'y'

GSocket *admin_prompt_new_socket (void);
GSocketAddress *admin_prompt_new_address (const char *name);
gboolean admin_prompt_is_own_peer (GSocket *socket);

GtkWidget *admin_prompt_new (const char *question, gboolean wants_yes);
gboolean admin_prompt_is_dialog (GtkWindow *window);
const char *admin_prompt_get_answer (GtkWidget *dialog, const char *response);

G_END_DECLS
