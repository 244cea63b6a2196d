/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <libsoup/soup.h>

G_BEGIN_DECLS

/* libsoup is loaded only for a webhook. Its package brings parts of a desktop, so a node may do without it. */

#define CS_ALERT_SOUP_FUNCTIONS(F)                                                                                     \
  F (auth_manager_get_type)                                                                                            \
  F (date_time_new_from_http_string)                                                                                   \
  F (message_add_flags)                                                                                                \
  F (message_disable_feature)                                                                                          \
  F (message_get_request_headers)                                                                                      \
  F (message_get_response_headers)                                                                                     \
  F (message_get_status)                                                                                               \
  F (message_get_uri)                                                                                                  \
  F (message_headers_get_one)                                                                                          \
  F (message_headers_replace)                                                                                          \
  F (message_new)                                                                                                      \
  F (message_set_request_body_from_bytes)                                                                              \
  F (session_new_with_options)                                                                                         \
  F (session_send_async)                                                                                               \
  F (session_send_finish)                                                                                              \
  F (status_get_phrase)

typedef struct
{
#define DECLARE(name) typeof (soup_##name) *(name);
  CS_ALERT_SOUP_FUNCTIONS (DECLARE)
#undef DECLARE
} CsAlertSoup;

gboolean cs_alert_soup_load (CsAlertSoup *self, GError **error);

G_END_DECLS
