/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cli-contract.h"
#include "cli-line.h"
#include "cli-nouns.h"

static char *
parse (const char *line,
       gboolean    is_terminal)
{
  CliContext context = { cli_options_new (), cli_nouns };
  CliCommand command = { 0 };
  g_auto(GStrv) words = NULL;
  g_autofree char *name = NULL, *joined = NULL;
  char *parsed = NULL;

  context.out.is_terminal = is_terminal;
  words = *line != '\0' ? g_strsplit (line, " ", -1) : g_new0 (char *, 1);
  if (cli_line_parse (&context, words, &command, NULL))
    {
      name = cli_verb_get_name (command.verb);
      joined = g_strjoinv (" ", command.words);
      parsed = g_strdup_printf ("%s|%s", name, joined);
      g_strfreev (command.words);
    }
  cli_context_clear (&context);
  return parsed;
}

START_TEST (lines_are_understood)
{
  static const struct { const char *line; gboolean is_terminal; const char *parsed; } cases[] = {
    { "", FALSE, "status|" }, { "group", FALSE, "group list|" }, { "quorum", FALSE,
                                                                   "quorum show|" }, { "group move SQL C", FALSE,
                                                                                       "group move|SQL C" },
    { "online SQL", FALSE, "online|SQL" }, { "online group SQL", FALSE, "online|group/SQL" }, { "online group", FALSE,
                                                                                                "online|group" },
    { "pause node B", FALSE, "pause|node/B" }, { "pause A B", FALSE, "pause|A B" }, { "move group SQL C", FALSE,
                                                                                      "move|group/SQL C" },
    { "gr mo SQL", TRUE, "group move|SQL" }, { "onl SQL", TRUE, "online|SQL" }, { "gr mo SQL", FALSE,
                                                                                  NULL }, { "n list", TRUE, NULL },
    { "group move", FALSE, NULL }, { "group move a b c", FALSE, NULL }, { "frobnicate", FALSE,
                                                                          NULL }, { "group frobnicate", FALSE, NULL },
    { "status x", FALSE, NULL }, { "re x", TRUE, NULL },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *parsed = parse (cases[i].line, cases[i].is_terminal);

      ck_assert_msg (g_strcmp0 (parsed, cases[i].parsed) == 0, "%s: %s", cases[i].line, parsed != NULL
                     ? parsed : "refused");
    }
}
END_TEST

/* The kinds of objects an argument names, and the method a verb calls, are those of the contract. */
START_TEST (the_table_fits_the_contract)
{
  for (const CliNoun *noun = cli_nouns; noun->verbs != NULL; noun++)
    for (const CliVerb *verb = noun->verbs; verb->name != NULL; verb++)
      {
        g_auto(GStrv) call = verb->call != NULL ? g_strsplit (verb->call, ".", 2) : NULL;
        const CliKind *kind = cluster_kinds;

        ck_assert_msg (g_strcmp0 (verb->noun, noun->name) == 0, "%s stands in the wrong chapter", verb->name);
        ck_assert_msg (verb->run != NULL || verb->call != NULL, "%s does nothing", verb->name);
        for (const CliArgument *argument = verb->arguments; argument->form != CLI_ARGUMENT_NONE; argument++)
          ck_assert (argument->label != NULL);
        if (call == NULL || call[1] == NULL)
          continue;
        while (kind->noun != NULL && !g_str_equal (kind->name, call[0]))
          kind++;
        ck_assert_msg (kind->noun != NULL && cli_contract_get_method (kind, call[1]) != NULL, "there is no %s",
                       verb->call);
      }
}
END_TEST

/* Every method of the contract has a verb, but for those that a verb uses without being named after it. */
START_TEST (every_method_has_a_verb)
{
  static const char *const reading[] = {
    "Cluster.Find", "Cluster.GetObjects", "Cluster.GetCompressedObjects", "Cluster.CreateApplication", "Cluster.ResetProperties", "Cluster.SetPrivateProperties", "Cluster.Plan", "Cluster.Explain", "Cluster.Validate", "Cluster.Export",
    "Cluster.Events", "Cluster.History", "Cluster.ListBackups", "Cluster.StateAt", "Cluster.CheckAccess", "Quorum.WhatIfDown", "Setup.Check", "Node.ReadLog", "Group.Plan",
    "Cluster.ListFenceAgents", "Cluster.DescribeFenceAgent", "Cluster.GetStatistics", "Cluster.GetOutages", "Cluster.GetProblems", "Cluster.ListAttributes", "Cluster.SetMaintenance", "Group.SetMaintenance",
    "Cluster.Apply", "Resource.CanDependOn", "Resource.Compare", "Resource.ResolveCheckpoint", "Resource.ReadLog", "Resource.ValidatePrivateProperties", "Job.Cancel", "Database.Get", "Database.GetMany", "Database.List",
    "Database.ChangesSince", "Database.GetRequest", "Database.Snapshot", "Database.Flush", "Resource.ReportDemands",
    "Cluster.CancelSequence", "Node.CheckReadiness", "Node.DrillFence", "Node.ReadUpdateLog", "Cluster.SetAddresses", "Cluster.AdoptGuests", "Cluster.ListCandidates", NULL,
  };
  static const char *const of_many[] = { "ResetProperties", "SetPrivateProperties", "Explain", "Control", "GetUsage", NULL };

  for (const CliKind *kind = cluster_kinds; kind->noun != NULL; kind++)
    for (guint i = 0; cli_contract_get_interface (kind)->methods != NULL
         && cli_contract_get_interface (kind)->methods[i] != NULL; i++)
      {
        const char *method = cli_contract_get_interface (kind)->methods[i]->name;
        g_autofree char *call = g_strconcat (kind->name, ".", method, NULL);
        gboolean found = g_strv_contains (reading, call) || g_strv_contains (of_many, method);

        for (const CliNoun *noun = cli_nouns; noun->verbs != NULL; noun++)
          for (const CliVerb *verb = noun->verbs; verb->name != NULL; verb++)
            found |= g_strcmp0 (verb->call, call) == 0;
        ck_assert_msg (found, "no verb calls %s", call);
      }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("cli-line");
  TCase *tcase = tcase_create ("line");
  SRunner *runner;
  int failed;

  tcase_add_test (tcase, lines_are_understood);
  tcase_add_test (tcase, the_table_fits_the_contract);
  tcase_add_test (tcase, every_method_has_a_verb);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
