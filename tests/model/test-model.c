/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>
#include <time.h>

#include "model-check.h"

typedef struct
{
  CsModel *model;
  GString *told; /* signals since the last look: +kind/id added, ~ changed, - removed */
  guint64 index;
} World;

static void
note_added (CsModel *model, guint kind, const char *id, World *world)
{
  g_string_append_printf (world->told, "+%s/%s ", cs_path_kind_to_string (kind), id);
}

static void
note_changed (CsModel *model, guint kind, const char *id, World *world)
{
  g_string_append_printf (world->told, "~%s/%s ", cs_path_kind_to_string (kind), id);
}

static void
note_removed (CsModel *model, guint kind, const char *id, World *world)
{
  g_string_append_printf (world->told, "-%s/%s ", cs_path_kind_to_string (kind), id);
}

static void
open_world (World *world)
{
  world->model = cs_model_new ("1");
  world->told = g_string_new (NULL);
  world->index = 0;
  g_signal_connect (world->model, "added", G_CALLBACK (note_added), world);
  g_signal_connect (world->model, "changed", G_CALLBACK (note_changed), world);
  g_signal_connect (world->model, "removed", G_CALLBACK (note_removed), world);
}

static void
close_world (World *world)
{
  g_object_unref (world->model);
  g_string_free (world->told, TRUE);
}

/* Applies `key=value` lines; a line `-key` deletes the key, `!key` all from it down. */
static void
apply (World      *world,
       const char *first,
       ...) G_GNUC_NULL_TERMINATED;

static void
apply (World      *world,
       const char *first,
       ...)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  g_autoptr(CsApplied) applied = NULL;
  va_list lines;

  va_start (lines, first);
  for (const char *line = first; line != NULL; line = va_arg (lines, const char *))
    {
      g_auto(GStrv) parts = g_strsplit (line, "=", 2);

      if (*line == '-')
        cs_transaction_delete (transaction, line + 1);
      else if (*line == '!')
        cs_transaction_delete_tree (transaction, line + 1);
      else
        cs_transaction_set (transaction, parts[0], g_str_equal (parts[1], "true") ? g_variant_new_boolean (TRUE) : g_variant_new_string (parts[1]));
    }
  va_end (lines);
  g_string_truncate (world->told, 0);
  applied = cs_transaction_apply (transaction, cs_model_get_tree (world->model), ++world->index, 0);
  cs_model_applied (world->model, applied);
}

static gboolean
was_told (World      *world,
          const char *what)
{
  g_autofree char *word = g_strconcat (what, " ", NULL);

  return strstr (world->told->str, word) != NULL;
}

static void
make_web (World *world)
{
  apply (world, "/cluster/Name=test", "/nodes/1/Name=n1", "/groups/g1/Name=web", "/groups/g1/Owner=1", "/resources/r1/Name=ip", "/resources/r1/Group=g1",
         "/resources/r1/Type=address", "/resources/r2/Name=server", "/resources/r2/Group=g1", "/resources/r2/Type=app",
         "/resources/r2/DependencyExpression=r1", "/resources/r2/private/Command=x", NULL);
}

START_TEST (objects_come_with_a_transaction)
{
  World world;
  CsGroup *group;
  CsResource *provider, *dependent;

  open_world (&world);
  make_web (&world);
  ck_assert (was_told (&world, "+group/g1") && was_told (&world, "+resource/r1") && was_told (&world, "+resource/r2") && was_told (&world, "+node/1"));
  group = cs_model_get_group (world.model, "g1");
  provider = cs_model_get_resource (world.model, "r1");
  dependent = cs_model_get_resource (world.model, "r2");
  ck_assert_uint_eq (group->resources->len, 2);
  ck_assert_ptr_eq (group->resources->pdata[0], provider);
  ck_assert_ptr_eq (provider->group, group);
  ck_assert_uint_eq (provider->dependents->len, 1);
  ck_assert_ptr_eq (provider->dependents->pdata[0], dependent);
  ck_assert_ptr_nonnull (g_hash_table_lookup (dependent->private_properties, "Command"));
  ck_assert (cs_model_get_node (world.model, "1")->is_local);
  ck_assert_uint_eq (group->revision, 1);
  ck_assert_uint_eq (cs_model_get_revision (world.model), 1);
  ck_assert_str_eq (cs_model_get_name (world.model, CS_OBJECT_CLUSTER, ""), "test");
  close_world (&world);
}
END_TEST

START_TEST (a_loaded_model_is_the_same)
{
  World world;
  g_autoptr(CsModel) again = cs_model_new ("1");
  CsTree *tree;

  open_world (&world);
  make_web (&world);
  tree = cs_model_get_tree (again);
  cs_tree_set (tree, "/groups/g1/Name", g_variant_new_string ("web"), 1);
  cs_tree_set (tree, "/resources/r2/Name", g_variant_new_string ("server"), 4);
  cs_tree_set (tree, "/resources/r2/Group", g_variant_new_string ("g1"), 1);
  cs_tree_set (tree, "/resources/r2/DependencyExpression", g_variant_new_string ("r1"), 1);
  cs_tree_set (tree, "/resources/r1/Name", g_variant_new_string ("ip"), 3);
  cs_tree_set (tree, "/resources/r1/Group", g_variant_new_string ("g1"), 1);
  cs_model_load (again, 17);
  ck_assert_uint_eq (cs_model_get_revision (again), 17);
  ck_assert_uint_eq (cs_model_get_resource (again, "r2")->revision, 4);
  ck_assert_uint_eq (cs_model_get_resource (again, "r1")->dependents->len, 1);
  ck_assert_uint_eq (cs_model_get_group (again, "g1")->resources->len, 2);
  close_world (&world);
}
END_TEST

START_TEST (names_are_found_renamed_and_swapped)
{
  World world;
  g_autofree char *first = NULL, *second = NULL, *by_id = NULL;

  open_world (&world);
  make_web (&world);
  apply (&world, "/resources/r1/Name=server", "/resources/r2/Name=ip", NULL);
  first = cs_model_find (world.model, CS_OBJECT_RESOURCE, "server");
  second = cs_model_find (world.model, CS_OBJECT_RESOURCE, "ip");
  by_id = cs_model_find (world.model, CS_OBJECT_RESOURCE, "r1");
  ck_assert_str_eq (first, "r1");
  ck_assert_str_eq (second, "r2");
  ck_assert_str_eq (by_id, "r1");
  ck_assert_ptr_null (cs_model_find (world.model, CS_OBJECT_GROUP, "ip"));
  apply (&world, "!/resources/r2", NULL);
  ck_assert_ptr_null (cs_model_find (world.model, CS_OBJECT_RESOURCE, "ip"));
  close_world (&world);
}
END_TEST

START_TEST (what_is_removed_comes_back)
{
  World world;

  open_world (&world);
  make_web (&world);
  apply (&world, "!/resources/r1", NULL);
  ck_assert (was_told (&world, "-resource/r1") && was_told (&world, "~group/g1"));
  ck_assert_ptr_null (cs_model_get_resource (world.model, "r1"));
  ck_assert_uint_eq (cs_model_get_group (world.model, "g1")->resources->len, 1);
  ck_assert_ptr_nonnull (cs_model_get_resource (world.model, "r2")->expression); /* dangling */
  apply (&world, "/resources/r1/Name=ip", "/resources/r1/Group=g1", NULL);
  ck_assert (was_told (&world, "+resource/r1"));
  ck_assert_uint_eq (cs_model_get_resource (world.model, "r1")->dependents->len, 1);
  ck_assert_uint_eq (cs_model_get_group (world.model, "g1")->resources->len, 2);
  close_world (&world);
}
END_TEST

START_TEST (a_group_that_comes_back_finds_its_resources)
{
  World world;

  open_world (&world);
  make_web (&world);
  apply (&world, "!/groups/g1", NULL);
  ck_assert_ptr_null (cs_model_get_resource (world.model, "r1")->group);
  apply (&world, "/groups/g1/Name=web", NULL);
  ck_assert_ptr_nonnull (cs_model_get_resource (world.model, "r1")->group);
  ck_assert_uint_eq (cs_model_get_group (world.model, "g1")->resources->len, 2);
  close_world (&world);
}
END_TEST

START_TEST (resources_change_groups)
{
  World world;

  open_world (&world);
  make_web (&world);
  apply (&world, "/groups/g2/Name=other", NULL);
  apply (&world, "/resources/r1/Group=g2", "/resources/r2/Group=g2", NULL);
  ck_assert (was_told (&world, "~group/g1") && was_told (&world, "~group/g2"));
  ck_assert_uint_eq (cs_model_get_group (world.model, "g1")->resources->len, 0);
  ck_assert_uint_eq (cs_model_get_group (world.model, "g2")->resources->len, 2);
  ck_assert_uint_eq (cs_model_get_resource (world.model, "r1")->dependents->len, 1);
  close_world (&world);
}
END_TEST

START_TEST (dependencies_change)
{
  World world;

  open_world (&world);
  make_web (&world);
  apply (&world, "/resources/r3/Name=disk", "/resources/r3/Group=g1", "/resources/r2/DependencyExpression=(r1 | r3)", NULL);
  ck_assert_uint_eq (cs_model_get_resource (world.model, "r3")->dependents->len, 1);
  ck_assert_uint_eq (cs_model_get_resource (world.model, "r1")->dependents->len, 1);
  apply (&world, "/resources/r2/DependencyExpression=r3", NULL);
  ck_assert (was_told (&world, "~resource/r1"));
  ck_assert_uint_eq (cs_model_get_resource (world.model, "r1")->dependents->len, 0);
  apply (&world, "/resources/r2/DependencyExpression=((rubbish", NULL);
  ck_assert_ptr_null (cs_model_get_resource (world.model, "r2")->expression);
  ck_assert_uint_eq (cs_model_get_resource (world.model, "r3")->dependents->len, 0);
  apply (&world, "-/resources/r2/DependencyExpression", "!/resources/r3", NULL);
  ck_assert_ptr_null (cs_model_get_resource (world.model, "r2")->expression);
  close_world (&world);
}
END_TEST

START_TEST (both_ends_of_a_dependency_go_at_once)
{
  World world;

  open_world (&world);
  make_web (&world);
  apply (&world, "!/resources/r1", "!/resources/r2", "!/groups/g1", NULL);
  ck_assert_ptr_null (cs_model_get_group (world.model, "g1"));
  make_web (&world);
  ck_assert_uint_eq (cs_model_get_resource (world.model, "r1")->dependents->len, 1);
  close_world (&world);
}
END_TEST

START_TEST (types_come_from_modules_and_from_the_tree)
{
  World world;
  g_autoptr(GVariant) description = g_variant_ref_sink (g_variant_new_parsed ("{'Name': <'app'>, 'DisplayName': <'App'>}"));
  g_autoptr(GVariant) nameless = g_variant_ref_sink (g_variant_new_parsed ("{'DisplayName': <'App'>}"));
  CsResourceType *type;

  open_world (&world);
  make_web (&world);
  ck_assert_ptr_null (cs_model_get_resource (world.model, "r2")->type);
  cs_model_describe_type (world.model, nameless);
  cs_model_describe_type (world.model, description);
  type = cs_model_get_type_by_name (world.model, "app");
  ck_assert_ptr_eq (cs_model_get_resource (world.model, "r2")->type, type);
  ck_assert_uint_eq (type->resources->len, 1);
  ck_assert (was_told (&world, "~resource/r2")); /* its private properties are no longer hidden */
  apply (&world, "/types/app/Description=text", NULL);
  ck_assert (was_told (&world, "~resource_type/app"));
  apply (&world, "!/types/app", NULL);
  ck_assert_ptr_eq (cs_model_get_type_by_name (world.model, "app"), type); /* its module is still there */
  apply (&world, "/types/address/Description=text", NULL);
  ck_assert_uint_eq (cs_model_get_type_by_name (world.model, "address")->resources->len, 1);
  apply (&world, "!/types/address", NULL);
  ck_assert_ptr_null (cs_model_get_type_by_name (world.model, "address"));
  ck_assert_ptr_null (cs_model_get_resource (world.model, "r1")->type);
  apply (&world, "!/resources/r2", NULL);
  ck_assert_uint_eq (type->resources->len, 0);
  close_world (&world);
}
END_TEST

START_TEST (jobs_are_listed_in_order)
{
  World world;
  g_autoptr(GPtrArray) jobs = NULL;

  open_world (&world);
  for (guint i = 1; i <= 12; i++)
    cs_model_add_job (world.model, cs_job_new (i, "online", "/org/cluster/group/g1", 0));
  jobs = cs_model_list (world.model, CS_OBJECT_JOB);
  ck_assert_uint_eq (jobs->len, 12);
  for (guint i = 0; i < jobs->len; i++)
    ck_assert_uint_eq (((CsJob *) jobs->pdata[i])->number, i + 1);
  cs_model_remove_job (world.model, "3");
  cs_model_remove_job (world.model, "3");
  ck_assert_ptr_null (cs_model_get_job (world.model, "3"));
  close_world (&world);
}
END_TEST

START_TEST (keys_of_nothing_are_left_alone)
{
  World world;

  open_world (&world);
  make_web (&world);
  apply (&world, "/groups/only=1", "/groups/nameless/Owner=1", "/applications/x/y=1", "/groups=1", NULL);
  ck_assert_ptr_null (cs_model_get_group (world.model, "nameless"));
  ck_assert_uint_eq (world.told->len, 0);
  close_world (&world);
}
END_TEST

/* Seconds of the processor for a model of so many resources */
static double
load_many (guint n_resources)
{
  g_autoptr(CsModel) model = cs_model_new ("1");
  clock_t begin;
  double seconds;

  cs_tree_set (cs_model_get_tree (model), "/groups/g1/Name", g_variant_new_string ("web"), 1);
  for (guint i = 0; i < n_resources; i++)
    {
      g_autofree char *name = g_strdup_printf ("/resources/%016x/Name", i), *group = g_strdup_printf ("/resources/%016x/Group", i);

      cs_tree_set (cs_model_get_tree (model), name, g_variant_new_take_string (g_strdup_printf ("r%u", i)), 1);
      cs_tree_set (cs_model_get_tree (model), group, g_variant_new_string ("g1"), 1);
    }
  begin = clock ();
  cs_model_load (model, 1);
  seconds = (clock () - begin) / (double) CLOCKS_PER_SEC;
  printf ("%u resources loaded in %.3f s of the processor\n", n_resources, seconds);
  ck_assert_uint_eq (cs_model_get_group (model, "g1")->resources->len, n_resources);
  return seconds;
}

/* Ten times as many take some 12 times as long, not a hundred times, however slow the machine is; it may be disturbed now and then. */
START_TEST (ten_thousand_resources_load_quickly)
{
  gboolean is_quick = FALSE;

  for (guint i = 0; i < 5 && !is_quick; i++)
    is_quick = load_many (10000) < 30 * load_many (1000);
  ck_assert (is_quick);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    objects_come_with_a_transaction, a_loaded_model_is_the_same, names_are_found_renamed_and_swapped, what_is_removed_comes_back,
    a_group_that_comes_back_finds_its_resources, resources_change_groups, dependencies_change, both_ends_of_a_dependency_go_at_once,
    types_come_from_modules_and_from_the_tree, jobs_are_listed_in_order, keys_of_nothing_are_left_alone, ten_thousand_resources_load_quickly,
  };

  return model_check_run ("model", tests, G_N_ELEMENTS (tests));
}
