/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-finding.h"

/**
 * AdminFinding:
 *
 * One line of a validation report. It never changes, and needs no cluster to be shown: the object may be gone by then.
 */
struct _AdminFinding
{
  GObject parent_instance;

  const AdminState *state;   /* how bad it is */
  char *path;                /* (owned) */
  char *what;                /* (owned) */
  char *why;                 /* (owned) */
  char *advice;              /* (owned) */
  AdminNews news;
};

G_DEFINE_FINAL_TYPE (AdminFinding, admin_finding, G_TYPE_OBJECT)

static void
admin_finding_finalize (GObject *object)
{
  AdminFinding *self = ADMIN_FINDING (object);

  g_free (self->path);
  g_free (self->what);
  g_free (self->why);
  g_free (self->advice);
  G_OBJECT_CLASS (admin_finding_parent_class)->finalize (object);
}

static void
admin_finding_class_init (AdminFindingClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_finding_finalize;
}

static void
admin_finding_init (AdminFinding *self)
{
}

/**
 * admin_finding_new:
 * @severity: `passed`, `info`, `warning` or `error`
 * @path: of the object it is about
 * @what: what was found
 * @why: where, or by what it was seen; may be empty
 * @advice: what to do; may be empty
 *
 * Returns: (transfer full): a finding
 */
AdminFinding *
admin_finding_new (const char *severity,
                   const char *path,
                   const char *what,
                   const char *why,
                   const char *advice)
{
  AdminFinding *self = g_object_new (ADMIN_TYPE_FINDING, NULL);

  self->state = admin_state_find (severity);
  self->path = g_strdup (path);
  self->what = g_strdup (what);
  self->why = g_strdup (why);
  self->advice = g_strdup (advice);
  return self;
}

/**
 * admin_finding_new_from_variant:
 * @variant: `a{sv}`, as the service tells a finding, or as admin_finding_to_variant() made it
 *
 * Returns: (transfer full): a finding; what is missing is empty
 */
AdminFinding *
admin_finding_new_from_variant (GVariant *variant)
{
  const char *severity = "info", *path = "/", *what = "", *why = "", *advice = "";

  g_variant_lookup (variant, "severity", "&s", &severity);
  g_variant_lookup (variant, "object", "&o", &path);
  g_variant_lookup (variant, "what", "&s", &what);
  g_variant_lookup (variant, "why", "&s", &why);
  g_variant_lookup (variant, "advice", "&s", &advice);
  return admin_finding_new (severity, path, what, why, advice);
}

/**
 * admin_finding_to_variant:
 * @self: a finding
 *
 * Returns: (transfer floating): `a{sv}`, to be kept
 */
GVariant *
admin_finding_to_variant (AdminFinding *self)
{
  return g_variant_new_parsed ("{'severity': <%s>, 'object': <%o>, 'what': <%s>, 'why': <%s>, 'advice': <%s>}",
                               self->state->name, self->path, self->what, self->why, self->advice);
}

/**
 * admin_finding_copy:
 * @self: a finding
 * @news: how it compares with the last report
 *
 * Returns: (transfer full): the same, compared
 */
AdminFinding *
admin_finding_copy (AdminFinding *self,
                    AdminNews     news)
{
  AdminFinding *copy = admin_finding_new (self->state->name, self->path, self->what, self->why, self->advice);

  copy->news = news;
  return copy;
}

/**
 * admin_finding_get_state:
 * @self: a finding
 *
 * Returns: (transfer none): shape, word and colour of how bad it is
 */
const AdminState *
admin_finding_get_state (AdminFinding *self)
{
  return self->state;
}

/* Whether it reports a check that found nothing. These are neither stored nor compared with the last report. */
gboolean
admin_finding_is_passed (AdminFinding *self)
{
  return g_str_equal (self->state->name, "passed");
}

/**
 * admin_finding_get_topic:
 * @self: a finding
 *
 * Returns: what it is about
 */
AdminTopic
admin_finding_get_topic (AdminFinding *self)
{
  static const struct
  {
    const char *folder;
    AdminTopic topic;
  } folders[] = {
    { "/org/cluster/node/", ADMIN_TOPIC_NODES },
    { "/org/cluster/fence_device/", ADMIN_TOPIC_FENCING },
    { "/org/cluster/network/", ADMIN_TOPIC_NETWORKS },
    { "/org/cluster/network_interface/", ADMIN_TOPIC_NETWORKS },
    { "/org/cluster/group/", ADMIN_TOPIC_GROUPS },
    { "/org/cluster/resource/", ADMIN_TOPIC_RESOURCES },
    { "/org/cluster/resource_type/", ADMIN_TOPIC_RESOURCES },
  };

  if (admin_finding_is_passed (self))
    return ADMIN_TOPIC_PASSED;
  for (guint i = 0; i < G_N_ELEMENTS (folders); i++)
    if (g_str_has_prefix (self->path, folders[i].folder))
      return folders[i].topic;
  return ADMIN_TOPIC_CLUSTER;
}

/**
 * admin_finding_get_path:
 * @self: a finding
 *
 * Returns: (transfer none): of the object it is about
 */
const char *
admin_finding_get_path (AdminFinding *self)
{
  return self->path;
}

/**
 * admin_finding_get_what:
 * @self: a finding
 *
 * Returns: (transfer none): what was found
 */
const char *
admin_finding_get_what (AdminFinding *self)
{
  return self->what;
}

/**
 * admin_finding_get_why:
 * @self: a finding
 *
 * Returns: (transfer none): where, or by what it was seen; may be empty
 */
const char *
admin_finding_get_why (AdminFinding *self)
{
  return self->why;
}

/**
 * admin_finding_get_advice:
 * @self: a finding
 *
 * Returns: (transfer none): what to do; may be empty
 */
const char *
admin_finding_get_advice (AdminFinding *self)
{
  return self->advice;
}

/**
 * admin_finding_get_news:
 * @self: a finding
 *
 * Returns: how it compares with the last report
 */
AdminNews
admin_finding_get_news (AdminFinding *self)
{
  return self->news;
}

/**
 * admin_finding_get_news_word:
 * @self: a finding
 *
 * Returns: (transfer none): the same as a word; empty when there is nothing to say
 */
const char *
admin_finding_get_news_word (AdminFinding *self)
{
  /* Translators: of a line in a report: it was not in the last one */
  return self->news == ADMIN_NEWS_NEW ? C_("finding", "New") : self->news == ADMIN_NEWS_GONE ? C_("finding", "Resolved") : "";
}

/**
 * admin_finding_is_same:
 * @self: a finding
 * @other: another one
 *
 * Returns: whether they say the same of the same object, wherever it was seen
 */
gboolean
admin_finding_is_same (AdminFinding *self,
                       AdminFinding *other)
{
  return self->state == other->state && g_str_equal (self->path, other->path) && g_str_equal (self->what, other->what);
}

/**
 * admin_finding_compare:
 * @self: a finding
 * @other: another one
 *
 * Returns: below, at or above 0, for a list with the worst of each topic first
 */
int
admin_finding_compare (AdminFinding *self,
                       AdminFinding *other)
{
  int difference = (int) admin_finding_get_topic (self) - (int) admin_finding_get_topic (other);

  if (difference == 0)
    difference = (int) (self->news == ADMIN_NEWS_GONE) - (int) (other->news == ADMIN_NEWS_GONE);
  if (difference == 0)
    difference = (int) other->state->severity - (int) self->state->severity;
  return difference != 0 ? difference : g_strcmp0 (self->what, other->what);
}

/**
 * admin_topic_get_title:
 * @topic: a topic
 *
 * Returns: (transfer none): what stands above its findings
 */
const char *
admin_topic_get_title (AdminTopic topic)
{
  static const char *const titles[ADMIN_N_TOPICS] = {
    [ADMIN_TOPIC_CLUSTER] = N_("Cluster and Quorum"), [ADMIN_TOPIC_NODES] = N_("Nodes"), [ADMIN_TOPIC_FENCING] = N_("Fencing"),
    [ADMIN_TOPIC_NETWORKS] = N_("Networks"), [ADMIN_TOPIC_GROUPS] = N_("Groups"), [ADMIN_TOPIC_RESOURCES] = N_("Resources"),
    [ADMIN_TOPIC_PASSED] = N_("Passed Checks"),
  };

  return _(titles[topic]);
}
