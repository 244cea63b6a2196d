/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-accounts.h"
#include "cs-adoption-private.h"
#include "cs-drift.h"

/* What another node lacks to run the units, and which of its files and accounts a copy changes. */

/* The plan names so many files of a node, and counts the rest. */
#define NAMED_MAX 50

static const char *
fetch_command (CsAdoption *self, const char *path)
{
  return cs_adoption_format (self, "rsync -aRL %s:%s /", CS_WORD (self->nodes[0].name), CS_WORD (path));
}

/* Debian starts and enables a service when it is installed. */
static const char *
install_command (CsAdoption *self, const CsDifference *difference)
{
  const char *package = difference->name + strlen (CS_FACT_PACKAGE);
  const char *command = cs_adoption_format (self, "apt-get install %s=%s", package, difference->expected);

  for (guint i = 0; i < self->n_units && difference->found == NULL; i++)
    if (g_strv_contains (cs_adoption_get_texts (self, self->units[i], "packages"), package))
      CS_EACH_TEXT (unit, self, self->units[i], "enabled")
        command = cs_adoption_format (self, "%s && systemctl disable --now %s", command, CS_WORD (*unit));
  return command;
}

/* The fact is "UID 101 and GID 102", perhaps with "+103" for each further group. */
static const char *
user_command (CsAdoption *self, const CsDifference *difference)
{
  g_auto (GStrv) words = g_strsplit_set (difference->expected, " +", -1);
  const char *user = cs_adoption_format (self, "%s", CS_WORD (difference->name + strlen (CS_FACT_USER)));

  if (!cs_adoption_moves_files (self) || g_strv_length (words) < 5)
    return cs_adoption_format (self, "useradd --system %s", user);
  return cs_adoption_format (self,
                             difference->found == NULL ? "groupadd --gid %s %s && useradd --system --uid %s --gid %s %s"
                                                       : "groupmod --gid %s %s && usermod --uid %s --gid %s %s",
                             words[4], user, words[1], words[4], user);
}

static const char *
sync_command (CsAdoption *self, const char *name)
{
  guint unit = 0;

  for (guint i = self->n_units; i > 0; i--)
    {
      g_autoptr (GVariant) paths = g_variant_lookup_value (self->units[i - 1], "paths", G_VARIANT_TYPE_STRING_ARRAY);

      if (cs_drift_is_accepted (paths, name) || strstr (name, cs_adoption_get_unit (self, i - 1)) != NULL)
        unit = i - 1;
    }
  return cs_adoption_format (self, "cluster resource sync %s --from=%s",
                             CS_WORD (cs_adoption_name_service (self, unit)), CS_WORD (self->nodes[0].name));
}

static void
add_difference (CsAdoption *self, guint node, const CsDifference *difference, const char *command)
{
  g_autofree char *message = cs_drift_describe (difference, self->nodes[0].name, self->nodes[node].name);

  cs_adoption_add_lack (self, node, message, command);
}

/* Returns whether a package is missing altogether. */
static gboolean
judge_packages (CsAdoption *self, guint node, const GArray *differences)
{
  gboolean is_missing = FALSE;

  for (guint i = 0; i < differences->len; i++)
    {
      const CsDifference *difference = &g_array_index (differences, CsDifference, i);

      if (!g_str_has_prefix (difference->name, CS_FACT_PACKAGE) || difference->expected == NULL)
        continue;
      add_difference (self, node, difference, install_command (self, difference));
      is_missing |= difference->found == NULL;
    }
  return is_missing;
}

static void
plan_accounts (CsAdoption *self, guint node, const CsAccountPlan *plan)
{
  for (guint i = 0; i < plan->conflicts->len; i++)
    cs_adoption_refuse (self, "copy-configuration", "%s", (char *) plan->conflicts->pdata[i]);
  for (guint i = 0; i < plan->changes->len; i++)
    {
      const char *action;
      g_autofree char *name = cs_account_change_describe (plan->changes->pdata[i], &action);

      cs_adoption_add_step (self, action, name, node);
    }
  if (plan->changes->len == 0)
    return;
  self->nodes[node].accounts = cs_adoption_hold (self, cs_account_plan_list_changes (plan));
  self->nodes[node].passwords = cs_errand_send (cs_errand_new_step (
    self, 0, "read",
    g_variant_new_parsed ("{'users': %v}",
                          g_variant_new_strv ((const char *const *) plan->users->pdata, plan->users->len))));
}

/* Other IDs matter only for files that move between the nodes. */
static void
judge_users (CsAdoption *self, guint node, const GArray *differences, gboolean copies)
{
  g_autoptr (CsAccountPlan) plan =
    copies ? cs_account_plan_new (self->nodes[0].facts->output, self->nodes[node].facts->output, self->nodes[node].name,
                                  NULL)
           : NULL;

  if (plan != NULL)
    plan_accounts (self, node, plan);
  for (guint i = 0; i < differences->len; i++)
    {
      const CsDifference *difference = &g_array_index (differences, CsDifference, i);

      if (g_str_has_prefix (difference->name, CS_FACT_USER) && difference->expected != NULL
          && (difference->found == NULL || cs_adoption_moves_files (self))
          && (plan == NULL || !g_hash_table_contains (plan->subjects, difference->name)))
        add_difference (self, node, difference, user_command (self, difference));
    }
}

static void
add_file (CsAdoption *self, guint node, const CsDifference *difference, gboolean copies)
{
  if (copies)
    cs_adoption_add_step (self, difference->expected != NULL ? "copy" : "remove",
                          cs_drift_get_subject (difference->name), node);
  else
    add_difference (self, node, difference, sync_command (self, difference->name));
}

/* @files are the CsDifference items that a copy would end. */
static void
add_files (CsAdoption *self, guint node, const GPtrArray *files, gboolean copies)
{
  guint named = 0, more[2] = { 0 };
  const CsDifference *last = NULL;

  for (guint i = 0; i < files->len; i++)
    {
      last = files->pdata[i];
      if (!last->is_implied && named++ < NAMED_MAX)
        add_file (self, node, last, copies);
      else if (!last->is_implied)
        more[copies && last->expected == NULL]++;
    }
  for (guint i = 0; i < G_N_ELEMENTS (more); i++)
    if (more[i] > 0 && copies)
      cs_adoption_add_step (self, i == 0 ? "copy" : "remove",
                            cs_adoption_format (self, ngettext ("%u more file", "%u more files", more[i]), more[i]),
                            node);
    else if (more[i] > 0)
      cs_adoption_add_lack (
        self, node,
        cs_adoption_format (self, ngettext ("%u more file differs", "%u more files differ", more[i]), more[i]),
        sync_command (self, last->name));
}

/* Returns the a(sb) that gives a node the expected @files, or the found ones. */
static GVariant *
list_changes (CsAdoption *self, const GPtrArray *files, gboolean is_reversal)
{
  GVariantBuilder changes = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(sb)"));

  for (guint i = 0; i < files->len; i++)
    {
      const CsDifference *difference = files->pdata[i];

      g_variant_builder_add (&changes, "(sb)", cs_drift_get_subject (difference->name),
                             (is_reversal ? difference->found : difference->expected) != NULL);
    }
  return cs_adoption_hold (self, g_variant_builder_end (&changes));
}

/* A package's files outside /etc must match its programs, so they are never copied. */
static void
judge_files (CsAdoption *self, guint node, const GArray *differences, gboolean copies)
{
  const char **ours = cs_adoption_get_texts (self, self->nodes[0].facts->output, "packaged");
  const char **theirs = cs_adoption_get_texts (self, self->nodes[node].facts->output, "packaged");
  g_autoptr (GPtrArray) files = g_ptr_array_new ();

  for (guint i = 0; i < differences->len; i++)
    {
      CsDifference *difference = &g_array_index (differences, CsDifference, i);
      const char *path = cs_drift_get_subject (difference->name);

      if (g_str_has_prefix (difference->name, CS_FACT_MENTION))
        add_difference (self, node, difference, fetch_command (self, path));
      else if (!g_str_has_prefix (difference->name, CS_FACT_FILE))
        continue;
      else if (g_strv_contains (ours, path) || g_strv_contains (theirs, path))
        add_difference (self, node, difference, "");
      else
        g_ptr_array_add (files, difference);
    }
  add_files (self, node, files, copies);
  if (files->len == 0 || !copies)
    return;
  self->nodes[node].changes = list_changes (self, files, FALSE);
  self->nodes[node].reversal = list_changes (self, files, TRUE);
}

static void
require_all_files (CsAdoption *self, guint node, GVariant *facts)
{
  if (!cs_drift_has_all_files (facts))
    cs_adoption_refuse (
      self, "copy-configuration",
      _ ("The copy would be incomplete. %s: %s. Leave out --copy-configuration, and copy the files yourself"),
      self->nodes[node].name, cs_adoption_get_text (self->nodes[node].facts->output, "warning"));
}

/* Whether a mount of @unit's node has the same value of @key as @mount. */
static gboolean
has_mount (CsAdoption *self, GVariant *unit, GVariant *mount, const char *key)
{
  CS_EACH_ENTRY (other, self, unit, "mounts")
    if (g_str_equal (cs_adoption_get_text (*other, key), cs_adoption_get_text (mount, key)))
      return TRUE;
  return FALSE;
}

static void
judge_storage (CsAdoption *self, guint node, guint unit)
{
  GVariant *theirs = self->nodes[node].units[unit]->output;
  const char *name = self->nodes[node].name;

  CS_EACH_TEXT (path, self, theirs, "absent")
    if (g_str_has_prefix (*path, "/dev/"))
      cs_adoption_refuse (self, "data",
                          _ ("Node “%s” does not have the disk %s. Connect it there. For LVM or DRBD, use the "
                             "template “service”"),
                          name, *path);
    else
      cs_adoption_add_lack (self, node, CS_FORMAT (_ ("%s is missing on %s"), *path, name),
                            fetch_command (self, *path));
  CS_EACH_ENTRY (mount, self, self->units[unit], "mounts")
    {
      const char *path = cs_adoption_get_text (*mount, "path"), *device = cs_adoption_get_text (*mount, "device");
      gboolean is_remote = cs_adoption_get_flag (*mount, "remote"), moves = cs_adoption_is_shared (self, path);

      if (moves && has_mount (self, theirs, *mount, "device"))
        cs_adoption_refuse (self, "data", _ ("%s is also mounted on node “%s”. Unmount it there"), device, name);
      if (!moves && is_remote && cs_adoption_get_flag (*mount, "used") && !has_mount (self, theirs, *mount, "path"))
        cs_adoption_add_lack (self, node,
                              CS_FORMAT (_ ("%s is not mounted on %s. Add it to /etc/fstab there"), path, name),
                              CS_FORMAT ("mount --mkdir %s %s", CS_WORD (device), CS_WORD (path)));
    }
}

/* Files that are copied before their package is installed would make dpkg ask questions. */
static void
judge_facts (CsAdoption *self, guint node)
{
  g_autoptr (GVariant) ours = g_variant_lookup_value (self->nodes[0].facts->output, "facts", G_VARIANT_TYPE ("a{ss}"));
  g_autoptr (GVariant) theirs =
    g_variant_lookup_value (self->nodes[node].facts->output, "facts", G_VARIANT_TYPE ("a{ss}"));
  g_autoptr (GArray) differences = ours != NULL && theirs != NULL ? cs_drift_compare (ours, theirs, NULL) : NULL;
  gboolean copies = cs_adoption_get_flag (self->request->options, "copy-configuration");

  if (differences == NULL)
    return;
  if (copies)
    {
      require_all_files (self, 0, ours);
      require_all_files (self, node, theirs);
    }
  if (!judge_packages (self, node, differences))
    {
      judge_users (self, node, differences, copies);
      judge_files (self, node, differences, copies);
      return;
    }
  for (guint i = 0; i < self->n_units; i++)
    cs_adoption_add_lack (self, node, _ ("The configuration can be copied after the installation"),
                          sync_command (self, cs_adoption_get_unit (self, i)));
}

void
cs_adoption_judge_standby (CsAdoption *self, guint node)
{
  judge_facts (self, node);
  for (guint i = 0; i < self->n_units; i++)
    {
      const char *unit = cs_adoption_get_unit (self, i);

      if (g_str_equal (cs_adoption_get_text (self->nodes[node].units[i]->output, "load-state"), "masked"))
        cs_adoption_add_lack (self, node, CS_FORMAT (_ ("%s is masked on %s"), unit, self->nodes[node].name),
                              CS_FORMAT ("systemctl unmask %s", CS_WORD (unit)));
      judge_storage (self, node, i);
    }
  for (guint i = 0; i < self->addresses->len; i++)
    CS_EACH_ENTRY (problem, self, self->nodes[node].addresses[i]->output, "problems")
      cs_adoption_add_lack (self, node, cs_adoption_get_text (*problem, "message"), "");
}

void
cs_adoption_queue_accounts (CsAdoption *self, guint node)
{
  GVariant *changes = self->nodes[node].accounts;
  g_auto (GVariantDict) input = G_VARIANT_DICT_INIT (changes != NULL ? self->nodes[node].passwords->output : NULL);

  if (changes == NULL)
    return;
  g_variant_dict_insert_value (&input, "changes", changes);
  cs_adoption_queue (self, cs_errand_new_step (self, node, "accounts", g_variant_dict_end (&input)))->undo =
    cs_errand_new_step (self, node, "accounts", g_variant_new_parsed ("{'changes': %v, 'undo': <true>}", changes));
}
