/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-report-html.h"

/* A report as one file that any browser shows and prints, in the language of the program. Colour never says anything alone. */

static const char style[] =
  ":root{color-scheme:light dark}"
  "body{font:16px/1.5 system-ui,sans-serif;max-width:50em;margin:2em auto;padding:0 1em}"
  "h1{font-size:1.6em;margin-bottom:0}h2{font-size:1.2em;margin:1.6em 0 .4em;border-bottom:1px solid #8888}"
  "ul{list-style:none;padding:0}li{margin:.8em 0;padding-inline-start:.8em;border-inline-start:4px solid #888;break-inside:avoid}"
  "li.error{border-color:#c01c28}li.warning{border-color:#e5a50a}li.passed{border-color:#26a269}li.gone p{text-decoration:line-through}"
  "p{margin:.1em 0;white-space:pre-line;overflow-wrap:anywhere}.what{font-weight:bold}.tag{font-size:.8em;border:1px solid;border-radius:.4em;padding:0 .4em;margin-inline-end:.5em}"
  "@page{margin:18mm}@media print{body{font-size:10pt;max-width:none;margin:0;padding:0}h2{break-after:avoid}}";

/* As de-CH for de_CH.UTF-8 */
static char *
get_language (void)
{
  const char *name = g_get_language_names ()[0];
  char *language = g_strndup (name, strcspn (name, ".@"));

  if (g_str_equal (language, "C") || g_str_equal (language, "POSIX"))
    {
      g_free (language);
      return g_strdup ("en");
    }
  return g_strdelimit (language, "_", '-');
}

/* Nothing that a cluster says is ever markup here. */
static void
add (GString    *html,
     const char *format,
     ...)
{
  g_autofree char *part = NULL;
  va_list arguments;

  va_start (arguments, format);
  part = g_markup_vprintf_escaped (format, arguments);
  va_end (arguments);
  g_string_append (html, part);
}

static void
add_finding (GString      *html,
             AdminFinding *finding)
{
  const AdminState *state = admin_finding_get_state (finding);
  const char *news = admin_finding_get_news_word (finding);

  add (html, "<li class=\"%s%s\"><p class=\"what\"><span class=\"tag\">%s</span>", state->name, admin_finding_get_news (finding) == ADMIN_NEWS_GONE ? " gone" : "",
       admin_state_get_word (state));
  if (*news != '\0')
    add (html, "<span class=\"tag\">%s</span>", news);
  add (html, "%s</p>", admin_finding_get_what (finding));
  if (*admin_finding_get_why (finding) != '\0')
    add (html, "<p>%s</p>", admin_finding_get_why (finding));
  if (*admin_finding_get_advice (finding) != '\0')
    add (html, "<p>%s</p>", admin_finding_get_advice (finding));
  g_string_append (html, "</li>\n");
}

static void
add_findings (GString    *html,
              GListModel *findings)
{
  AdminTopic topic = ADMIN_N_TOPICS;

  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    {
      g_autoptr(AdminFinding) finding = g_list_model_get_item (findings, i);

      if (admin_finding_get_topic (finding) != topic)
        {
          g_string_append (html, topic != ADMIN_N_TOPICS ? "</ul>\n" : "");
          topic = admin_finding_get_topic (finding);
          add (html, "<h2>%s</h2>\n<ul>\n", admin_topic_get_title (topic));
        }
      add_finding (html, finding);
    }
  g_string_append (html, topic != ADMIN_N_TOPICS ? "</ul>\n" : "");
}

/**
 * admin_report_html_new:
 * @report: a report
 * @is_right_to_left: whether the language of the program is written so
 *
 * Returns: (transfer full): an HTML document that needs no other file
 */
char *
admin_report_html_new (AdminReport *report,
                       gboolean     is_right_to_left)
{
  GString *html = g_string_new ("<!DOCTYPE html>\n");
  g_autofree char *language = get_language (), *time = admin_report_dup_time (report);
  g_autofree char *summary = admin_report_dup_summary (report), *comparison = admin_report_dup_comparison (report);
  g_autofree char *title = g_strdup_printf (_("Validation of “%s”"), admin_report_get_cluster (report));

  add (html, "<html lang=\"%s\" dir=\"%s\">\n<head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\"><title>%s</title>\n", language,
       is_right_to_left ? "rtl" : "ltr", title);
  g_string_append_printf (html, "<style>%s</style></head>\n<body>\n", style);
  add (html, "<h1>%s</h1>\n<p>%s</p>\n<p>%s</p>\n", title, time, summary);
  if (comparison != NULL)
    add (html, "<p>%s</p>\n", comparison);
  if (!admin_report_get_is_finished (report))
    add (html, "<p>%s</p>\n", _("The validation is incomplete."));
  add_findings (html, admin_report_get_findings (report));
  g_string_append (html, "</body>\n</html>\n");
  return g_string_free (html, FALSE);
}
