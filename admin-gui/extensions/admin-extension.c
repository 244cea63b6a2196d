/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gmodule.h>
#include <glib/gi18n-lib.h>

#include "admin-extension-path.h"
#include "admin-extension-private.h"
#include "admin-extension-table.h"

/**
 * AdminExtension:
 *
 * A vendor's module for one resource type. It is loaded when somebody opens a resource of the type, and stays until the program ends.
 */
G_DEFINE_FINAL_TYPE (AdminExtension, admin_extension, G_TYPE_OBJECT)

static void
admin_extension_finalize (GObject *object)
{
  AdminExtension *self = ADMIN_EXTENSION (object);

  g_free (self->name);
  g_free (self->problem);
  g_clear_pointer (&self->table, admin_extension_table_free);
  G_OBJECT_CLASS (admin_extension_parent_class)->finalize (object);
}

static void
admin_extension_class_init (AdminExtensionClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_extension_finalize;
}

static void
admin_extension_init (AdminExtension *self)
{
}

/* Why it was left off, as long as it is. */
static void
read_state (AdminExtension *self)
{
  g_autofree char *asked = admin_extension_record_dup_crash (self->record);

  g_clear_pointer (&self->problem, g_free);
  if (asked != NULL)
    self->problem = g_strdup_printf (_("Cluster Administrator crashed while using this extension. The last call was "
                                       "“%s”. The extension is disabled until you enable it again. Report the crash to "
                                       "its vendor."), asked);
  else if (admin_extension_record_is_off (self->record))
    self->problem = g_strdup (_("Disabled"));
}

/**
 * admin_extension_new:
 * @name: name of a resource type, as admin_extension_path_make() takes it
 *
 * Returns: (transfer full): its extension, not loaded yet
 */
AdminExtension *
admin_extension_new (const char *name)
{
  AdminExtension *self = g_object_new (ADMIN_TYPE_EXTENSION, NULL);

  self->name = g_strdup (name);
  self->record = admin_extension_record_new (name);
  read_state (self);
  return self;
}

static const ClusterAdminExtensionTable *
ask_module (AdminExtension  *self,
            const char      *path,
            GError         **error)
{
  GModule *module = g_module_open (path, G_MODULE_BIND_LOCAL);
  ClusterAdminExtensionStartup startup;

  if (module == NULL)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, g_module_error ());
      return NULL;
    }
  /* Types that it registered cannot be taken back. */
  g_module_make_resident (module);
  if (g_module_symbol (module, CLUSTER_ADMIN_EXTENSION_STARTUP_SYMBOL, (gpointer *) &startup))
    return startup (self->name, CLUSTER_ADMIN_EXTENSION_ABI, CLUSTER_ADMIN_EXTENSION_ABI, error);
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, _("“%s” is not an extension: the function %s is missing."), path, CLUSTER_ADMIN_EXTENSION_STARTUP_SYMBOL);
  return NULL;
}

/**
 * admin_extension_load:
 * @self: an extension
 *
 * Loads it when it is not loaded, and nothing speaks against it: admin_extension_get_problem().
 *
 * Returns: whether it can be asked
 */
gboolean
admin_extension_load (AdminExtension *self)
{
  g_autofree char *path = admin_extension_path_make (self->name), *real = NULL;
  g_autoptr(GError) error = NULL;
  const ClusterAdminExtensionTable *table = NULL;
  AdminExtensionRecord *before;

  if (self->table != NULL || self->problem != NULL)
    return self->problem == NULL;
  real = admin_extension_path_check (path, &error);
  if (real != NULL)
    {
      before = admin_extension_record_enter (self->record, "startup");
      table = ask_module (self, real, &error);
      admin_extension_record_leave (self->record, before);
    }
  if (table != NULL)
    self->table = admin_extension_table_import (table, self->name, &error);
  if (self->table == NULL)
    self->problem = g_strdup (error != NULL ? error->message : _("The extension failed to load and gave no reason."));
  return self->table != NULL;
}

/**
 * admin_extension_get_name:
 * @self: an extension
 *
 * Returns: (transfer none): the resource type it is for
 */
const char *
admin_extension_get_name (AdminExtension *self)
{
  return self->name;
}

/**
 * admin_extension_get_title:
 * @self: an extension
 *
 * Returns: (transfer none): what people call it; its name while it is not loaded
 */
const char *
admin_extension_get_title (AdminExtension *self)
{
  return self->table != NULL ? self->table->title : self->name;
}

/**
 * admin_extension_get_version:
 * @self: an extension
 *
 * Returns: (transfer none) (nullable): its version; %NULL: it is not loaded
 */
const char *
admin_extension_get_version (AdminExtension *self)
{
  return self->table != NULL ? self->table->version : NULL;
}

/**
 * admin_extension_get_problem:
 * @self: an extension
 *
 * Returns: (transfer none) (nullable): a sentence about why it is not used
 */
const char *
admin_extension_get_problem (AdminExtension *self)
{
  return self->problem;
}

/**
 * admin_extension_is_on:
 * @self: an extension
 *
 * Returns: whether it is to be used, if it can be
 */
gboolean
admin_extension_is_on (AdminExtension *self)
{
  return !admin_extension_record_is_off (self->record);
}

/**
 * admin_extension_set_on:
 * @self: an extension
 * @is_on: whether it is to be used
 *
 * Counts for what is opened from now on. A problem is looked for anew.
 */
void
admin_extension_set_on (AdminExtension *self,
                        gboolean        is_on)
{
  admin_extension_record_set_off (self->record, !is_on);
  read_state (self);
}

/**
 * admin_extension_take_news:
 * @self: an extension
 *
 * Returns: whether it crashed when the program ran last, and nobody was told yet
 */
gboolean
admin_extension_take_news (AdminExtension *self)
{
  return admin_extension_record_take_news (self->record);
}
