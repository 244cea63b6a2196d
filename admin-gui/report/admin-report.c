/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-report.h"

/**
 * AdminReport:
 *
 * What a validation of a cluster found, compared with the last one. Findings may come at any time until it is finished.
 */
struct _AdminReport
{
  GObject parent_instance;

  char *cluster;           /* (owned): its name */
  char *id;                /* (owned): of the cluster, for life */
  gint64 time_us;
  AdminReport *last;       /* (owned) (nullable) */
  gboolean is_finished;
  GListStore *findings;    /* (owned) (element-type AdminFinding) */
  GHashTable *known;       /* (owned): what they say → AdminFinding */
};

G_DEFINE_FINAL_TYPE (AdminReport, admin_report, G_TYPE_OBJECT)

static void
admin_report_finalize (GObject *object)
{
  AdminReport *self = ADMIN_REPORT (object);

  g_free (self->cluster);
  g_free (self->id);
  g_clear_object (&self->last);
  g_object_unref (self->findings);
  g_hash_table_unref (self->known);
  G_OBJECT_CLASS (admin_report_parent_class)->finalize (object);
}

static void
admin_report_class_init (AdminReportClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_report_finalize;
}

/* As admin_finding_is_same() compares. */
static guint
hash_finding (gconstpointer data)
{
  AdminFinding *finding = (AdminFinding *) data;

  return g_str_hash (admin_finding_get_path (finding)) ^ g_str_hash (admin_finding_get_what (finding));
}

static gboolean
equal_findings (gconstpointer a,
                gconstpointer b)
{
  return admin_finding_is_same ((AdminFinding *) a, (AdminFinding *) b);
}

static void
admin_report_init (AdminReport *self)
{
  self->findings = g_list_store_new (ADMIN_TYPE_FINDING);
  self->known = g_hash_table_new_full (hash_finding, equal_findings, g_object_unref, NULL);
}

/**
 * admin_report_new:
 * @cluster: its name
 * @id: of the cluster
 * @time_us: when it was begun, microseconds UTC
 * @last: (nullable): the report before, to compare with
 *
 * Returns: (transfer full): a report without findings
 */
AdminReport *
admin_report_new (const char  *cluster,
                  const char  *id,
                  gint64       time_us,
                  AdminReport *last)
{
  AdminReport *self = g_object_new (ADMIN_TYPE_REPORT, NULL);

  self->cluster = g_strdup (cluster);
  self->id = g_strdup (id);
  self->time_us = time_us;
  g_set_object (&self->last, last);
  return self;
}

/**
 * admin_report_new_from_variant:
 * @variant: `a{sv}`, what admin_report_to_variant() made
 *
 * Returns: (transfer full): the report, finished
 */
AdminReport *
admin_report_new_from_variant (GVariant *variant)
{
  g_autoptr(GVariant) findings = g_variant_lookup_value (variant, "findings", G_VARIANT_TYPE ("aa{sv}"));
  const char *cluster = "", *id = "";
  gint64 time_us = 0;
  AdminReport *self;

  g_variant_lookup (variant, "cluster", "&s", &cluster);
  g_variant_lookup (variant, "id", "&s", &id);
  g_variant_lookup (variant, "time", "x", &time_us);
  self = admin_report_new (cluster, id, time_us, NULL);
  for (gsize i = 0; findings != NULL && i < g_variant_n_children (findings); i++)
    {
      g_autoptr(GVariant) child = g_variant_get_child_value (findings, i);
      g_autoptr(AdminFinding) finding = admin_finding_new_from_variant (child);

      admin_report_add (self, finding);
    }
  self->is_finished = TRUE;
  return self;
}

/**
 * admin_report_to_variant:
 * @self: a report
 *
 * Returns: (transfer floating): `a{sv}`, to be kept; what was gone is not in it
 */
GVariant *
admin_report_to_variant (AdminReport *self)
{
  GVariantBuilder findings;

  g_variant_builder_init (&findings, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < g_list_model_get_n_items (G_LIST_MODEL (self->findings)); i++)
    {
      g_autoptr(AdminFinding) finding = g_list_model_get_item (G_LIST_MODEL (self->findings), i);

      if (admin_finding_get_news (finding) != ADMIN_NEWS_GONE && !admin_finding_is_passed (finding))
        g_variant_builder_add_value (&findings, admin_finding_to_variant (finding));
    }
  return g_variant_new_parsed ("{'cluster': <%s>, 'id': <%s>, 'time': <%x>, 'findings': <%*>}", self->cluster, self->id, self->time_us, g_variant_builder_end (&findings));
}

static int
compare_cb (gconstpointer a,
            gconstpointer b,
            gpointer      user_data)
{
  return admin_finding_compare ((AdminFinding *) a, (AdminFinding *) b);
}

static void
insert (AdminReport  *self,
        AdminFinding *owned)
{
  g_list_store_insert_sorted (self->findings, owned, compare_cb, NULL);
  g_hash_table_add (self->known, owned);
}

static int
compare_lines (gconstpointer a,
               gconstpointer b)
{
  return g_utf8_collate (*(const char *const *) a, *(const char *const *) b);
}

/* What several nodes say is one finding, which names them all, in whatever order they answered. (transfer full) */
static AdminFinding *
join (AdminFinding *one,
      AdminFinding *other)
{
  g_auto(GStrv) lines = g_strsplit (admin_finding_get_why (one), "\n", -1);
  g_autoptr(GPtrArray) all = g_ptr_array_new ();
  const char *more = admin_finding_get_why (other);
  g_autofree char *both = NULL;

  for (guint i = 0; lines[i] != NULL; i++)
    g_ptr_array_add (all, lines[i]);
  if (*more != '\0' && !g_strv_contains ((const char *const *) lines, more))
    g_ptr_array_add (all, (gpointer) more);
  g_ptr_array_sort (all, compare_lines);
  g_ptr_array_add (all, NULL);
  both = g_strjoinv ("\n", (char **) all->pdata);

  return admin_finding_new (admin_finding_get_state (one)->name, admin_finding_get_path (one), admin_finding_get_what (one), both, admin_finding_get_advice (one));
}

/**
 * admin_report_add:
 * @self: a report that is not finished
 * @finding: what was found
 *
 * Puts it in its place.
 */
void
admin_report_add (AdminReport  *self,
                  AdminFinding *finding)
{
  AdminFinding *same = g_hash_table_lookup (self->known, finding);
  AdminNews news = self->last == NULL || admin_finding_is_passed (finding) ? ADMIN_NEWS_NONE
                   : g_hash_table_contains (self->last->known, finding) ? ADMIN_NEWS_SAME : ADMIN_NEWS_NEW;
  g_autoptr(AdminFinding) joined = same != NULL ? join (same, finding) : g_object_ref (finding);
  guint position;

  if (same != NULL && g_list_store_find (self->findings, same, &position))
    {
      g_hash_table_remove (self->known, same);
      g_list_store_remove (self->findings, position);
    }
  insert (self, admin_finding_copy (joined, news));
}

/**
 * admin_report_finish:
 * @self: a report
 *
 * All has been looked at: what the last report had and this one has not is gone.
 */
void
admin_report_finish (AdminReport *self)
{
  for (guint i = 0; self->last != NULL && i < g_list_model_get_n_items (G_LIST_MODEL (self->last->findings)); i++)
    {
      g_autoptr(AdminFinding) finding = g_list_model_get_item (G_LIST_MODEL (self->last->findings), i);

      if (!g_hash_table_contains (self->known, finding))
        insert (self, admin_finding_copy (finding, ADMIN_NEWS_GONE));
    }
  self->is_finished = TRUE;
}

/**
 * admin_report_get_cluster:
 * @self: a report
 *
 * Returns: (transfer none): name of the cluster
 */
const char *
admin_report_get_cluster (AdminReport *self)
{
  return self->cluster;
}

/**
 * admin_report_get_id:
 * @self: a report
 *
 * Returns: (transfer none): what the cluster is known by, whatever it is called
 */
const char *
admin_report_get_id (AdminReport *self)
{
  return self->id;
}

/**
 * admin_report_get_time:
 * @self: a report
 *
 * Returns: when it was begun, microseconds UTC
 */
gint64
admin_report_get_time (AdminReport *self)
{
  return self->time_us;
}

/**
 * admin_report_get_is_finished:
 * @self: a report
 *
 * Returns: whether all was looked at
 */
gboolean
admin_report_get_is_finished (AdminReport *self)
{
  return self->is_finished;
}

/**
 * admin_report_get_findings:
 * @self: a report
 *
 * Returns: (transfer none) (element-type AdminFinding): live, by topic, and the worst first
 */
GListModel *
admin_report_get_findings (AdminReport *self)
{
  return G_LIST_MODEL (self->findings);
}

/**
 * admin_report_dup_time:
 * @self: a report
 *
 * Returns: (transfer full): when it was begun, as people here write it
 */
char *
admin_report_dup_time (AdminReport *self)
{
  g_autoptr(GDateTime) time = g_date_time_new_from_unix_local (self->time_us / G_USEC_PER_SEC);

  return time != NULL ? g_date_time_format (time, "%x %X") : g_strdup ("");
}

static guint
count (AdminReport   *self,
       AdminSeverity  severity,
       AdminNews      news)
{
  guint n = 0;

  for (guint i = 0; i < g_list_model_get_n_items (G_LIST_MODEL (self->findings)); i++)
    {
      g_autoptr(AdminFinding) finding = g_list_model_get_item (G_LIST_MODEL (self->findings), i);
      AdminNews is = admin_finding_get_news (finding);

      n += news != ADMIN_NEWS_NONE ? is == news : is != ADMIN_NEWS_GONE && admin_finding_get_state (finding)->severity == severity;
    }
  return n;
}

/**
 * admin_report_dup_summary:
 * @self: a report
 *
 * Returns: (transfer full): how many errors and warnings there are, in a line
 */
char *
admin_report_dup_summary (AdminReport *self)
{
  guint n_errors = count (self, ADMIN_SEVERITY_ERROR, ADMIN_NEWS_NONE), n_warnings = count (self, ADMIN_SEVERITY_WARNING, ADMIN_NEWS_NONE);
  g_autofree char *errors = g_strdup_printf (ngettext ("%u error", "%u errors", n_errors), n_errors);
  g_autofree char *warnings = g_strdup_printf (ngettext ("%u warning", "%u warnings", n_warnings), n_warnings);

  if (n_errors == 0 && n_warnings > 0)
    return g_steal_pointer (&warnings);
  if (n_warnings == 0 && n_errors > 0)
    return g_steal_pointer (&errors);
  if (n_errors + n_warnings == 0)
    return g_strdup (self->is_finished ? _("No errors or warnings") : _("No problems found so far"));
  /* Translators: errors and warnings, as “2 errors, 1 warning” */
  return g_strdup_printf (_("%s, %s"), errors, warnings);
}

/**
 * admin_report_dup_comparison:
 * @self: a report
 *
 * Returns: (transfer full) (nullable): what changed since the last one, in a line; %NULL when there was none
 */
char *
admin_report_dup_comparison (AdminReport *self)
{
  g_autofree char *time = self->last != NULL ? admin_report_dup_time (self->last) : NULL;

  if (time == NULL)
    return NULL;
  /* Translators: %s is date and time of the last report, then follows how many lines are new, the same, and gone */
  return g_strdup_printf (_("Since %s: %u new, %u unchanged, %u resolved"), time, count (self, ADMIN_SEVERITY_NONE, ADMIN_NEWS_NEW),
                          count (self, ADMIN_SEVERITY_NONE, ADMIN_NEWS_SAME), count (self, ADMIN_SEVERITY_NONE, ADMIN_NEWS_GONE));
}
