/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

#include "calls-fixture.h"
#include "cluster-error.h"

Fixture fixture;
CsDatabaseCalls *calls;

typedef struct
{
  gboolean is_done;
  GVariant *result;
  GError *error;
} Answer;

static gboolean
is_visible (const char *key, gpointer user_data)
{
  return !g_str_has_suffix (key, "/Password");
}

void
setup (void)
{
  fixture_init (&fixture, NULL);
  fixture_must_open (&fixture);
  calls = cs_database_calls_new (fixture.database, "n1");
  cs_database_calls_set_visible (calls, is_visible, NULL);
  fixture_set (&fixture, "/cluster/Name", g_variant_new_string ("demo"));
}

void
teardown (void)
{
  cs_database_calls_free (calls);
  fixture_clear (&fixture);
}

static void
answer_cb (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  Answer *answer = user_data;

  g_assert_false (answer->is_done);
  answer->is_done = TRUE;
  answer->result = result != NULL ? g_variant_ref (result) : NULL;
  answer->error = error != NULL ? g_error_copy (error) : NULL;
}

static gboolean
tick_cb (gpointer user_data)
{
  return G_SOURCE_CONTINUE;
}

/* @parameters and @options are GVariant text. */
GVariant *
call (const char *interface, const char *method, const char *parameters, const char *options, GError **error)
{
  CsObjectKind kind = g_str_equal (interface, "Cluster") ? CS_OBJECT_CLUSTER : CS_OBJECT_DATABASE;
  g_autofree char *name = g_strconcat ("org.cluster.", interface, NULL);
  g_autoptr (GError) parse = NULL;
  g_autoptr (GVariant) tuple = g_variant_parse (NULL, parameters, NULL, NULL, &parse);
  g_autoptr (GVariant) dict =
    g_variant_parse (G_VARIANT_TYPE_VARDICT, options != NULL ? options : "{}", NULL, NULL, NULL);
  Answer answer = { 0 };
  CsRequest *request;
  guint timer;

  ck_assert_msg (tuple != NULL, "%s: %s", parameters, parse != NULL ? parse->message : "");
  request = cs_request_new (kind, "", name, method, tuple, dict, answer_cb, &answer);
  request->author = g_strdup ("uid 0 (root)");
  request->time_us = g_get_real_time ();
  cs_database_calls_dispatch (calls, request);
  cs_request_unref (request);
  timer = g_timeout_add (100, tick_cb, NULL);
  while (!answer.is_done)
    g_main_context_iteration (NULL, TRUE);
  g_source_remove (timer);
  ck_assert ((answer.result != NULL) != (answer.error != NULL));
  if (answer.error != NULL)
    g_propagate_error (error, answer.error);
  return answer.result;
}

char *
must (const char *interface, const char *method, const char *parameters, const char *options)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) result = call (interface, method, parameters, options, &error);

  ck_assert_msg (result != NULL, "%s: %s", method, error != NULL ? error->message : "");
  return g_variant_print (result, FALSE);
}

void
refused (const char *interface, const char *method, const char *parameters, const char *options, int code)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) result = call (interface, method, parameters, options, &error);

  ck_assert_msg (result == NULL, "%s %s was done", method, parameters);
  ck_assert_msg (g_error_matches (error, CLUSTER_ERROR, code), "%s: %s", method, error->message);
}
