/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

#include "cs-guest-list.h"
#include "cs-maintenance.h"
#include "cs-saved-state.h"

#define BATCH_MS 20

struct _CsGuestList
{
  CsModel *model;
  char *path;
  char *text; /* (nullable): last given to the writer */
  GThreadPool *writer;
  int has_failed; /* (atomic) */
  guint timeout_id;
};

static void
write_cb (gpointer data, gpointer user_data)
{
  CsGuestList *self = user_data;
  g_autofree char *text = data;
  g_autoptr (GError) error = NULL;

  if (*text == '\0')
    g_unlink (self->path);
  else if (!g_file_set_contents_full (self->path, text, -1,
                                      G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0640, &error)
           && !g_atomic_int_get (&self->has_failed))
    g_message (_ ("Cannot update the list of guests for libvirt: %s"), error->message);
  g_atomic_int_set (&self->has_failed, error != NULL);
}

/* In maintenance mode, a guest may be started by hand on its owner, if that node has its newest state. */
static gboolean
is_released (CsModel *model, CsResource *resource, GVariant *state)
{
  const char *local = cs_model_get_local_node_id (model), *node;

  return cs_resource_is_maintained (resource) && g_str_equal (cs_group_get_owner (resource->group), local)
         && g_variant_lookup (state, "node", "&s", &node)
         && g_strcmp0 (node, cs_model_get_name (model, CS_OBJECT_NODE, local)) == 0;
}

/* The hook keeps other guests away from the writable disks of a guest whose desired state is online. */
static void
append_disks (GString *text, CsResource *resource, GVariant *state)
{
  const char *own = cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE);
  gboolean is_desired =
    g_str_equal (own, "group") ? cs_group_is_desired (resource->group) : g_str_equal (own, "online");
  g_autofree const char **disks = NULL;

  if (!is_desired || !g_variant_lookup (state, "disks", "^a&s", &disks))
    return;
  for (guint i = 0; disks[i] != NULL; i++)
    if (strchr (disks[i], '\n') == NULL)
      g_string_append_printf (text, "disk %s %s\n", resource->id, disks[i]);
}

static GPtrArray *
get_guests (CsGuestList *self)
{
  CsResourceType *type = cs_model_get_type_by_name (self->model, CS_GUEST_TYPE);

  return type != NULL && type->resources->len > 0 ? type->resources : NULL;
}

static gboolean
update_cb (gpointer user_data)
{
  CsGuestList *self = user_data;
  GPtrArray *guests = get_guests (self);
  g_autoptr (GString) text = g_string_new (NULL);

  self->timeout_id = 0;
  for (guint i = 0; guests != NULL && i < guests->len; i++)
    {
      CsResource *defined = guests->pdata[i];
      /* With the primary of a clone, the module has the ID of that part, and admits starts under it. */
      CsResource *resource = defined->parts->len == 1 ? defined->parts->pdata[0] : defined;
      GVariant *state = cs_saved_state_look_up (self->model, defined->id, NULL);
      const char *uuid = cs_saved_state_get_guest (state);

      if (uuid == NULL || resource->group == NULL || is_released (self->model, resource, state))
        continue;
      g_string_append_printf (text, "%s %s %s\n", uuid, resource->id, cs_group_get_name (resource->group));
      append_disks (text, resource, state);
    }
  if (g_strcmp0 (text->str, self->text) != 0 || g_atomic_int_get (&self->has_failed))
    {
      g_free (self->text);
      self->text = g_strdup (text->str);
      g_thread_pool_push (self->writer, g_strdup (text->str), NULL);
    }
  return G_SOURCE_REMOVE;
}

CsGuestList *
cs_guest_list_new (CsModel *model, const char *state_dir)
{
  CsGuestList *self = g_new0 (CsGuestList, 1);

  self->model = g_object_ref (model);
  self->path = g_build_filename (state_dir, "guests", NULL);
  self->text = g_file_test (self->path, G_FILE_TEST_EXISTS) ? NULL : g_strdup ("");
  self->writer = g_thread_pool_new (write_cb, self, 1, FALSE, NULL);
  cs_guest_list_update (self);
  return self;
}

void
cs_guest_list_free (CsGuestList *self)
{
  g_clear_handle_id (&self->timeout_id, g_source_remove);
  g_thread_pool_free (self->writer, FALSE, TRUE);
  g_object_unref (self->model);
  g_free (self->path);
  g_free (self->text);
  g_free (self);
}

/* To be called after every change of the model. */
void
cs_guest_list_update (CsGuestList *self)
{
  GPtrArray *guests = get_guests (self);

  /* A long list takes longer to build, so it is built less often. */
  if (self->timeout_id == 0 && (guests != NULL || g_strcmp0 (self->text, "") != 0))
    self->timeout_id = g_timeout_add (BATCH_MS + (guests != NULL ? guests->len / 4 : 0), update_cb, self);
}
