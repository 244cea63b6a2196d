/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <grp.h>
#include <pwd.h>
#include <signal.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "service-context.h"
#include "service-unit.h"

#define TIMEOUT_MS 20000

static char *
dup_setting (const ServiceMember *unit, const char *name)
{
  g_autoptr (GVariant) value = service_unit_get_own (unit->name, unit->path, name, "s", NULL);

  return value != NULL ? g_variant_dup_string (value, NULL) : NULL;
}

static void
assign (ServiceContext *self, const char *line, gboolean is_quoted)
{
  g_auto (GStrv) sides = g_strsplit (line, "=", 2);
  g_autofree char *plain = NULL;

  if (g_strv_length (sides) != 2 || strchr ("#;", *g_strstrip (sides[0])) != NULL)
    return;
  plain = is_quoted ? g_shell_unquote (g_strstrip (sides[1]), NULL) : NULL;
  self->environment = g_environ_setenv (self->environment, sides[0], plain != NULL ? plain : sides[1], TRUE);
}

static void
read_environment (ServiceContext *self, const ServiceMember *unit)
{
  g_autoptr (GVariant) values = service_unit_get_own (unit->name, unit->path, "Environment", "as", NULL);
  g_autoptr (GVariant) files = service_unit_get_own (unit->name, unit->path, "EnvironmentFiles", "a(sb)", NULL);
  g_autofree const char **entries = values != NULL ? g_variant_get_strv (values, NULL) : NULL;

  assign (self, "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", FALSE);
  for (guint i = 0; entries != NULL && entries[i] != NULL; i++)
    assign (self, entries[i], FALSE);
  for (gsize i = 0; files != NULL && i < g_variant_n_children (files); i++)
    {
      g_autofree char *path = NULL, *text = NULL;
      g_auto (GStrv) lines = NULL;

      g_variant_get_child (files, i, "(sb)", &path, NULL);
      lines = g_strsplit (g_file_get_contents (path, &text, NULL, NULL) ? text : "", "\n", -1);
      for (guint j = 0; lines[j] != NULL; j++)
        assign (self, lines[j], TRUE);
    }
}

static void
read_user (ServiceContext *self, const ServiceMember *unit)
{
  g_autofree char *user = dup_setting (unit, "User"), *group = dup_setting (unit, "Group");
  struct passwd account, *found = NULL;
  struct group entry, *found_group = NULL;
  char buffer[4096], group_buffer[4096];
  guint64 uid = 0;

  if (user == NULL)
    return;
  if (*user == '\0' || g_ascii_string_to_unsigned (user, 10, 0, G_MAXINT32, &uid, NULL))
    getpwuid_r ((uid_t) uid, &account, buffer, sizeof buffer, &found);
  else
    getpwnam_r (user, &account, buffer, sizeof buffer, &found);
  if (found == NULL)
    return;
  if (group != NULL && *group != '\0')
    getgrnam_r (group, &entry, group_buffer, sizeof group_buffer, &found_group);
  self->uid = account.pw_uid;
  self->gid = found_group != NULL ? entry.gr_gid : account.pw_gid;
  self->n_groups = G_N_ELEMENTS (self->groups);
  self->is_user_known = getgrouplist (account.pw_name, self->gid, self->groups, &self->n_groups) >= 0;
  self->environment = g_environ_setenv (self->environment, "HOME", account.pw_dir, FALSE);
}

/* NOT_FOUND is for the engine's answer that an object does not exist. */
static int
classify (const ClusterRunResult *result)
{
  if (!result->has_started)
    return CLUSTER_ERROR_FAILED;
  if (result->exit_code < 0 || result->exit_code == 128 + SIGKILL)
    return CLUSTER_ERROR_TIMED_OUT;
  if (g_regex_match_simple ("no such (image|object|container)|not known", result->errors, G_REGEX_CASELESS, 0))
    return CLUSTER_ERROR_NOT_FOUND;
  return CLUSTER_ERROR_FAILED;
}

void
service_context_init (ServiceContext *self, const ServiceMember *unit)
{
  g_autofree char *setting = dup_setting (unit, "WorkingDirectory");
  const char *directory = setting != NULL ? setting + (*setting == '!') : "";

  *self = (ServiceContext){ 0 };
  read_environment (self, unit);
  read_user (self, unit);
  if (*directory == '~' && self->is_user_known)
    directory = g_environ_getenv (self->environment, "HOME");
  self->directory = g_strdup (*directory == '/' ? directory : "/");
}

void
service_context_clear (ServiceContext *self)
{
  g_clear_pointer (&self->directory, g_free);
  g_clear_pointer (&self->environment, g_strfreev);
}

/* Returns: (nullable): the output of @argv, if that succeeds. Blocks for at most 20 seconds. */
char *
service_context_ask (const ServiceContext *self, const char *const *argv, GError **error)
{
  g_autoptr (GArray) groups = g_array_new (FALSE, FALSE, sizeof (gid_t));
  const ClusterProcessUser identity = { .is_switched = TRUE, .uid = self->uid, .gid = self->gid, .groups = groups };
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) command = NULL;
  /* Rootless Podman leaves a daemon. The output can quote a secret from the environment. */
  ClusterRun run = { .name = argv[0],
                     .starts_daemon = TRUE,
                     .environment = (const char *const *) self->environment,
                     .identity = &identity,
                     .quote = CLUSTER_RUN_QUOTE_NOTHING };
  g_auto (ClusterRunResult) result = { 0 };
  g_autoptr (GError) problem = NULL;

  if (!self->is_user_known)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                   _ ("cannot run '%s', because the user of the unit is not known on this node"), argv[0]);
      return NULL;
    }
  g_array_append_vals (groups, self->groups, (guint) self->n_groups);
  /* The directory may be on a disk that hangs, so it is entered within the time limit. */
  g_strv_builder_add_many (builder, "/usr/bin/env", "--chdir", self->directory != NULL ? self->directory : "/", "--",
                           NULL);
  g_strv_builder_addv (builder, (const char **) argv);
  command = g_strv_builder_end (builder);
  run.argv = (const char *const *) command;
  if (cluster_run (&run, TIMEOUT_MS, &result, &problem))
    return g_steal_pointer (&result.output);
  g_set_error_literal (error, CLUSTER_ERROR, classify (&result), problem->message);
  return NULL;
}
