/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <gmodule.h>
#include <stdint.h>
#include <sys/stat.h>

#include "cluster-error.h"
#include "cs-module.h"
#include "cs-type-description.h"
#include "cs-type-table.h"

struct _CsModule
{
  char *path;                 /* (owned) */
  GStrv types;                /* (owned) */
  GHashTable *tables;         /* (owned): type → ClusterResourceTable of the module */
  GHashTable *problems;       /* (owned): type → why it is not served */
  GVariant *description;      /* (owned) */
  char *problem;              /* (owned) (nullable): of the module as a whole */
  char *program;              /* (owned) (nullable): the path of this monitor */
  char *stamp;                /* (owned) (nullable): of the program and the module when the monitor started */
  void (*loaded) (gpointer user_data);
  gpointer user_data;
};

/* Reinstalling the same package keeps the size and the time of its files. Returns %NULL while a file is missing. */
static char *
read_stamp (CsModule *self)
{
  struct stat program, module;

  if (self->program == NULL || stat (self->program, &program) != 0 || stat (self->path, &module) != 0)
    return NULL;
  return g_strdup_printf ("%jd %jd %jd %jd", (intmax_t) program.st_size, (intmax_t) program.st_mtime, (intmax_t) module.st_size, (intmax_t) module.st_mtime);
}

static void
ask_type (CsModule               *self,
          CsCall                 *call,
          ClusterResourceStartup  startup,
          const char             *type)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterResourceTable) table = NULL;
  const ClusterResourceTable *offered;

  cs_call_enter (call, CLUSTER_RESOURCE_STARTUP_SYMBOL);
  offered = startup (type, CLUSTER_RESOURCE_ABI, CLUSTER_RESOURCE_ABI, &error);
  /* Still inside: what the table points at may be as wrong as the module likes. */
  if (offered != NULL)
    table = cs_type_table_import (offered, type, &error);
  else if (error == NULL)
    g_set_error (&error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("module '%s' does not provide type '%s' and gave no reason"), self->path, type);
  if (table != NULL && cs_type_table_check (table, type, &error))
    g_hash_table_insert (self->tables, g_strdup (type), g_steal_pointer (&table));
  else
    g_hash_table_insert (self->problems, g_strdup (type), g_strdup (error->message));
  cs_call_leave (call);
}

static void
describe (CsModule *self,
          CsCall   *call)
{
  GVariantBuilder builder;

  cs_call_enter (call, CLUSTER_RESOURCE_STARTUP_SYMBOL);
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; self->types[i] != NULL; i++)
    {
      const ClusterResourceTable *table = g_hash_table_lookup (self->tables, self->types[i]);

      if (table != NULL)
        g_variant_builder_add_value (&builder, cs_type_description_from_table (table));
      else
        g_variant_builder_add_value (&builder, cs_type_description_new_problem (self->types[i], g_hash_table_lookup (self->problems, self->types[i])));
    }
  self->description = g_variant_ref_sink (g_variant_builder_end (&builder));
  cs_call_leave (call);
}

static void
load_run (CsCall *call)
{
  CsModule *self = call->user_data;
  GModule *module;
  gpointer startup = NULL;

  cs_call_enter (call, "load");
  module = g_module_open (self->path, G_MODULE_BIND_LOCAL);
  if (module != NULL && g_module_symbol (module, CLUSTER_RESOURCE_STARTUP_SYMBOL, &startup) && startup != NULL)
    g_module_make_resident (module);
  else
    self->problem = g_strdup_printf (_("cannot load the module: %s"), g_module_error ());
  cs_call_leave (call);
  for (guint i = 0; self->problem == NULL && self->types[i] != NULL; i++)
    ask_type (self, call, (ClusterResourceStartup) startup, self->types[i]);
  if (self->problem == NULL)
    describe (self, call);
}

static void
loaded_cb (CsCall   *call,
           gpointer  user_data)
{
  CsModule *self = user_data;

  if (self->description == NULL)
    self->description = g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE_VARDICT, NULL, 0));
  self->loaded (self->user_data);
}

/**
 * cs_module_new:
 * @descriptor: what to load
 *
 * Returns: (transfer full): the module, not loaded; lives as long as the process
 */
CsModule *
cs_module_new (const CsTypeDescriptor *descriptor)
{
  CsModule *self = g_new0 (CsModule, 1);

  self->path = g_strdup (descriptor->module);
  self->program = g_file_read_link ("/proc/self/exe", NULL);
  self->stamp = read_stamp (self);
  self->types = g_strdupv (descriptor->types);
  self->tables = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) cs_type_table_free);
  self->problems = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  return self;
}

/**
 * cs_module_load:
 * @self: a module that was not loaded
 * @calls: the worker threads: what a module does when it is loaded may hang as well
 * @loaded: called in the main loop, also when it could not be loaded
 * @user_data: for @loaded
 *
 * Loads it and asks it for each of its types.
 */
void
cs_module_load (CsModule    *self,
                CsCallPool  *calls,
                void       (*loaded) (gpointer user_data),
                gpointer     user_data)
{
  self->loaded = loaded;
  self->user_data = user_data;
  cs_call_pool_run (calls, cs_call_new (load_run, loaded_cb, self));
}

/**
 * cs_module_get_table:
 * @self: a loaded module
 * @type: a type
 * @error: %CLUSTER_ERROR_MODULE_FAILED: why it is not served
 *
 * Returns: (transfer none): its entry points
 */
const ClusterResourceTable *
cs_module_get_table (CsModule    *self,
                     const char  *type,
                     GError     **error)
{
  const ClusterResourceTable *table = g_hash_table_lookup (self->tables, type);
  const char *problem = g_hash_table_lookup (self->problems, type);

  if (table == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("resource type '%s' cannot be used on this node: %s"), type,
                 self->problem != NULL ? self->problem : problem != NULL ? problem : _("its module does not provide it"));
  return table;
}

/**
 * cs_module_get_description:
 * @self: a module
 *
 * Returns: (transfer none) (nullable): `aa{sv}`, one a type; %NULL until it is loaded
 */
GVariant *
cs_module_get_description (CsModule *self)
{
  return self->description;
}

/**
 * cs_module_get_problem:
 * @self: a loaded module
 *
 * Returns: (transfer none): why it cannot be used at all; empty when it can
 */
const char *
cs_module_get_problem (CsModule *self)
{
  return self->problem != NULL ? self->problem : "";
}

/* Returns: whether another version of the monitor or the module has been installed since the monitor started */
gboolean
cs_module_is_replaced (CsModule *self)
{
  g_autofree char *stamp = read_stamp (self);

  return self->stamp != NULL && stamp != NULL && !g_str_equal (stamp, self->stamp);
}
