/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-offer.h"
#include "admin-toast.h"

/* Seconds for which Undo is offered. */
#define TOAST_S 8

/**
 * AdminOffer:
 *
 * The last word about something done: a toast that offers to take it back.
 */
struct _AdminOffer
{
  GObject parent_instance;

  AdwToastOverlay *toasts;       /* of the window */
  AdwToast *toast;               /* (nullable): while it is shown */
  AdminConnection *connection;   /* (owned) (nullable): where it was done */
  AdminRequest *request;         /* (owned) (nullable): what was done */
  AdminRequest *inverse;         /* (owned) (nullable): what takes it back */
};

static guint taken_signal;

G_DEFINE_FINAL_TYPE (AdminOffer, admin_offer, G_TYPE_OBJECT)

static void
admin_offer_dispose (GObject *object)
{
  AdminOffer *self = ADMIN_OFFER (object);

  g_clear_weak_pointer (&self->toast);
  g_clear_object (&self->connection);
  g_clear_object (&self->request);
  g_clear_object (&self->inverse);
  G_OBJECT_CLASS (admin_offer_parent_class)->dispose (object);
}

static void
admin_offer_class_init (AdminOfferClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_offer_dispose;

  /**
   * AdminOffer::taken:
   * @connection: the cluster
   * @request: what was done
   * @inverse: what takes it back
   *
   * Somebody wants that.
   */
  taken_signal = g_signal_new ("taken", ADMIN_TYPE_OFFER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 3, ADMIN_TYPE_CONNECTION, ADMIN_TYPE_REQUEST,
                               ADMIN_TYPE_REQUEST);
}

static void
admin_offer_init (AdminOffer *self)
{
}

/**
 * admin_offer_new:
 * @toasts: of a window
 *
 * Returns: (transfer full): nothing offered yet
 */
AdminOffer *
admin_offer_new (AdwToastOverlay *toasts)
{
  AdminOffer *self = g_object_new (ADMIN_TYPE_OFFER, NULL);

  self->toasts = toasts;
  return self;
}

/* A toast that is still sliding out must not undo what its successor announces, and a double click undoes only once. */
static void
clicked_cb (AdminOffer *self,
            AdwToast   *toast)
{
  g_autoptr(AdminConnection) connection = g_object_ref (self->connection);
  g_autoptr(AdminRequest) request = g_object_ref (self->request);
  g_autoptr(AdminRequest) inverse = toast == self->toast ? g_steal_pointer (&self->inverse) : NULL;

  if (inverse != NULL)
    g_signal_emit (self, taken_signal, 0, connection, request, inverse);
}

static void
dismissed_cb (AdminOffer *self,
              AdwToast   *toast)
{
  if (toast == self->toast)
    g_clear_weak_pointer (&self->toast);
}

static void
show (AdminOffer *self)
{
  AdwToast *toast = adw_toast_new ("");

  adw_toast_set_timeout (toast, TOAST_S);
  adw_toast_set_priority (toast, ADW_TOAST_PRIORITY_HIGH);
  g_signal_connect_object (toast, "button-clicked", G_CALLBACK (clicked_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (toast, "dismissed", G_CALLBACK (dismissed_cb), self, G_CONNECT_SWAPPED);
  g_set_weak_pointer (&self->toast, toast);
  admin_toast_show (self->toasts, toast);
}

/**
 * admin_offer_make:
 * @self: the offers of a window
 * @connection: the cluster
 * @request: what was done
 * @inverse: (nullable): what takes it back
 *
 * Tells what was done. Fresh news take the place of the last, which would keep them waiting.
 */
void
admin_offer_make (AdminOffer      *self,
                  AdminConnection *connection,
                  AdminRequest    *request,
                  AdminRequest    *inverse)
{
  g_autofree char *text = admin_request_dup_done (request);
  g_autofree char *escaped = g_markup_escape_text (text, -1);
  gboolean is_redo = inverse != NULL && g_str_equal (admin_request_get_action (inverse)->name, "redo");

  g_set_object (&self->connection, connection);
  g_set_object (&self->request, request);
  g_set_object (&self->inverse, inverse);
  if (self->toast != NULL)
    adw_toast_dismiss (self->toast);
  show (self);
  adw_toast_set_title (self->toast, escaped);
  adw_toast_set_button_label (self->toast, inverse == NULL ? NULL : is_redo ? _("Redo") : _("Undo"));
}
