/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "service-survey.h"

G_BEGIN_DECLS

/* The parts of an inspection, in the order in which they must run. All of them block. */

/* service-inspect-packages.c */
void service_inspect_package (ServiceSurvey *survey, const char *path, gboolean is_unit_file);

/* service-inspect-configuration.c */
void service_inspect_configuration (ServiceSurvey *survey);

/* service-inspect-test.c */
char *service_inspect_find_test (const char *unit, GVariant *settings);

/* service-inspect-processes.c */
void service_inspect_processes (ServiceSurvey *survey);

/* service-inspect-sockets.c */
void service_inspect_sockets (ServiceSurvey *survey, GVariantDict *result);

/* service-inspect-data.c */
void service_inspect_add_data (ServiceSurvey *survey, const char *path);
void service_inspect_add_open_file (ServiceSurvey *survey, const char *path);
void service_inspect_data (ServiceSurvey *survey);
void service_inspect_add_code (ServiceSurvey *survey, const char *path);
gboolean service_inspect_is_data (ServiceSurvey *survey, const char *path);
GVariant *service_inspect_rate_data (ServiceSurvey *survey);
GVariant *service_inspect_list_content (ServiceSurvey *survey);

/* service-inspect-observer.c */
GVariant *service_inspect_ask_observer (ServiceSurvey *survey, const char *id, char **path);

/* service-inspect-links.c */
char *service_inspect_dup_target (ServiceSurvey *survey, const char *path);
void service_inspect_start_path (ServiceSurvey *survey, const char *path, gboolean is_code);
void service_inspect_links (ServiceSurvey *survey);

/* service-inspect-learned.c */
void service_inspect_recall_data (ServiceSurvey *survey, GVariant *lessons, GVariant *record);
GVariant *service_inspect_list_news (ServiceSurvey *survey, GVariant *lessons, GVariant *record);
GPtrArray *service_inspect_recall_files (ServiceSurvey *survey, GVariant *lessons);
GVariant *service_inspect_measure_bulk (ServiceSurvey *survey, GVariant *lessons);

/* service-inspect-mounts.c */
void service_inspect_skip_remote_mounts (ServiceSurvey *survey);
gboolean service_inspect_is_on_own_disk (ServiceSurvey *survey, const char *path);
GVariant *service_inspect_list_mounts (ServiceSurvey *survey);
char *service_inspect_resolve (ServiceSurvey *survey, const char *path);

/* service-inspect-role.c */
const char *service_inspect_why_essential (ServiceSurvey *survey);
void service_inspect_relations (ServiceSurvey *survey, GVariantDict *result);

G_END_DECLS
