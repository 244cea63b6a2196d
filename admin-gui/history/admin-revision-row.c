/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-difference.h"
#include "admin-revision-row.h"
#include "admin-value.h"

/* Of what one change did, so many objects are shown. */
#define MAX_OBJECTS 10

/**
 * AdminRevisionRow:
 *
 * A change of the configuration in a list: what, why, when and who; while it is open, what is different since, object by object.
 */
struct _AdminRevisionRow
{
  GtkBox parent_instance;

  GListModel *revisions;     /* (owned): all that are known, newest first */
  AdminRevision *revision;   /* (owned) (nullable) */
  GtkWidget *summary;
  GtkWidget *reason;
  GtkWidget *origin;
  GtkWidget *details;
  gboolean is_open;
};

G_DEFINE_FINAL_TYPE (AdminRevisionRow, admin_revision_row, GTK_TYPE_BOX)

static void
admin_revision_row_dispose (GObject *object)
{
  AdminRevisionRow *self = ADMIN_REVISION_ROW (object);

  g_clear_object (&self->revision);
  g_clear_object (&self->revisions);
  G_OBJECT_CLASS (admin_revision_row_parent_class)->dispose (object);
}

static void
admin_revision_row_class_init (AdminRevisionRowClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_revision_row_dispose;
}

static GtkWidget *
add_line (GtkWidget  *box,
          const char *text,
          const char *style)
{
  GtkWidget *label = gtk_label_new (text);

  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  if (style != NULL)
    gtk_widget_add_css_class (label, style);
  gtk_box_append (GTK_BOX (box), label);
  return label;
}

static void
admin_revision_row_init (AdminRevisionRow *self)
{
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  gtk_box_set_spacing (GTK_BOX (self), 3);
  gtk_widget_add_css_class (GTK_WIDGET (self), "admin-event");
  self->summary = add_line (GTK_WIDGET (self), NULL, NULL);
  self->reason = add_line (GTK_WIDGET (self), NULL, "caption");
  self->origin = add_line (GTK_WIDGET (self), NULL, "dim-label");
  gtk_widget_add_css_class (self->origin, "caption");
  self->details = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
  gtk_widget_add_css_class (self->details, "admin-changes");
  gtk_box_append (GTK_BOX (self), self->details);
}

/**
 * admin_revision_row_new:
 * @revisions: (element-type AdminRevision): all that are known, newest first: a later one may keep another from being undone
 *
 * Returns: (transfer floating): an empty row
 */
GtkWidget *
admin_revision_row_new (GListModel *revisions)
{
  AdminRevisionRow *self = g_object_new (ADMIN_TYPE_REVISION_ROW, NULL);

  self->revisions = g_object_ref (revisions);
  return GTK_WIDGET (self);
}

/* Whoever thinks of undoing it has to know. */
static void
add_later (AdminRevisionRow *self,
           GString          *spoken)
{
  g_autoptr(AdminRevision) later = admin_revision_find_later (self->revision, self->revisions);
  g_autofree char *text = NULL;
  char number[24];

  if (later == NULL)
    return;
  g_snprintf (number, sizeof number, "%" G_GUINT64_FORMAT, admin_revision_get_number (later));
  /* Translators: the number of a revision, and what it did */
  text = g_strdup_printf (_("Revision %s depends on this change: %s. Undo that revision first."), number, admin_revision_get_summary (later));
  add_line (self->details, text, "warning");
  g_string_append_printf (spoken, ", %s", text);
}

static void
fill_details (AdminRevisionRow *self,
              GString          *spoken)
{
  GPtrArray *changes = admin_revision_get_changes (self->revision);

  for (guint i = 0; i < changes->len && i < MAX_OBJECTS; i++)
    {
      add_line (self->details, admin_difference_get_title (changes->pdata[i]), "caption-heading");
      add_line (self->details, admin_difference_get_text (changes->pdata[i]), NULL);
      g_string_append_printf (spoken, ", %s, %s", admin_difference_get_title (changes->pdata[i]), admin_difference_get_text (changes->pdata[i]));
    }
  if (changes->len > MAX_OBJECTS)
    {
      guint n_more = changes->len - MAX_OBJECTS;
      g_autofree char *text = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "and %u more object", "and %u more objects", n_more), n_more);

      add_line (self->details, text, "dim-label");
    }
  add_later (self, spoken);
}

static void
update (AdminRevisionRow *self)
{
  g_autoptr(GString) spoken = g_string_new (gtk_label_get_text (GTK_LABEL (self->summary)));
  GtkWidget *child;

  while ((child = gtk_widget_get_first_child (self->details)) != NULL)
    gtk_box_remove (GTK_BOX (self->details), child);
  if (gtk_widget_get_visible (self->reason))
    g_string_append_printf (spoken, ", %s", gtk_label_get_text (GTK_LABEL (self->reason)));
  g_string_append_printf (spoken, ", %s", gtk_label_get_text (GTK_LABEL (self->origin)));
  if (self->is_open && self->revision != NULL)
    fill_details (self, spoken);
  gtk_widget_set_visible (self->details, gtk_widget_get_first_child (self->details) != NULL);
  admin_accessible_set_row_name (GTK_WIDGET (self), spoken->str);
}

/**
 * admin_revision_row_set_revision:
 * @self: a row
 * @revision: (nullable): what it shows from now on
 */
void
admin_revision_row_set_revision (AdminRevisionRow *self,
                                 AdminRevision    *revision)
{
  g_autofree char *origin = revision != NULL ? admin_revision_dup_origin (revision) : g_strdup ("");
  const char *reason = revision != NULL ? admin_revision_get_reason (revision) : "";
  g_autofree char *quoted = admin_value_flatten (g_strdup_printf ("“%s”", reason));

  g_set_object (&self->revision, revision);
  gtk_label_set_text (GTK_LABEL (self->summary), revision != NULL ? admin_revision_get_summary (revision) : "");
  gtk_label_set_text (GTK_LABEL (self->reason), quoted);
  gtk_widget_set_visible (self->reason, *reason != '\0');
  gtk_label_set_text (GTK_LABEL (self->origin), origin);
  update (self);
}

/**
 * admin_revision_row_set_open:
 * @self: a row
 * @is_open: whether it tells what is different, too
 */
void
admin_revision_row_set_open (AdminRevisionRow *self,
                             gboolean          is_open)
{
  if (self->is_open == is_open)
    return;
  self->is_open = is_open;
  update (self);
}
