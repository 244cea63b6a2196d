/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-agent-fields.h"
#include "cluster-plain-value.h"

/* The fields of a fence device whose agent has told its parameters. */

/* An agent has dozens. In sight are the required ones, and those that most agents take, in the words of this program. */
static void
adapt (AdminField *field,
       GPtrArray  *common)
{
  static const char *const former[][2] = { { "ipaddr", "ip" }, { "login", "username" }, { "passwd", "password" } };
  const char *name = field->name;

  for (guint i = 0; i < G_N_ELEMENTS (former); i++)
    if (g_str_equal (name, former[i][0]))
      name = former[i][1];
  for (guint i = 0; i < common->len; i++)
    {
      const AdminField *usual = common->pdata[i];

      if (usual->road != ADMIN_ROAD_PRIVATE || !g_str_equal (usual->name, name))
        continue;
      g_free (field->label);
      g_free (field->help);
      field->label = g_strdup (usual->label);
      field->help = g_strdup (usual->help);
      return;
    }
  if ((field->flags & ADMIN_FIELD_REQUIRED) == 0)
    field->flags |= ADMIN_FIELD_ADVANCED;
}

/* Agents list their parameters alphabetically. The usual ones keep the order of @common: address, user, password. */
static void
put_in_order (GPtrArray *fields,
              GPtrArray *common)
{
  for (guint i = common->len; i-- > 0;)
    for (guint j = 0; j < fields->len; j++)
      {
        const AdminField *usual = common->pdata[i], *field = fields->pdata[j];

        if (usual->road == ADMIN_ROAD_PRIVATE && g_str_equal (usual->label, field->label))
          g_ptr_array_insert (fields, 0, g_ptr_array_steal_index (fields, j));
      }
}

/**
 * admin_agent_fields_list:
 * @declared: `properties` as DescribeFenceAgent answers
 *
 * Returns: (transfer full) (element-type AdminField): all properties of a device with that agent
 */
GPtrArray *
admin_agent_fields_list (GVariant *declared)
{
  GPtrArray *fields = admin_field_list_declared (declared, _("Fence Agent")), *common = admin_field_list_common ("fence");

  for (guint i = 0; i < fields->len; i++)
    {
      AdminField *field = fields->pdata[i];

      field->flags |= ADMIN_FIELD_UNDECLARED;
      if (field->form == ADMIN_FIELD_DURATION)
        field->form = ADMIN_FIELD_NUMBER; /* agents take no unit, so the command takes none */
      if (field->flags & ADMIN_FIELD_REQUIRED)
        {
          g_free (field->placeholder);
          field->placeholder = g_strdup (_("required"));
        }
      adapt (field, common);
    }
  put_in_order (fields, common);
  for (guint i = common->len; i-- > 0;)
    if (((AdminField *) common->pdata[i])->road == ADMIN_ROAD_PRIVATE)
      g_ptr_array_remove_index (common, i);
  g_ptr_array_extend_and_steal (fields, common);
  return fields;
}

/**
 * admin_agent_fields_read:
 * @field: of a fence device
 * @value: (transfer full) (nullable): what the cluster has: switches and numbers may be text, as the agent gets them
 *
 * Returns: (transfer full) (nullable): the same in the type of @field, where it can be
 */
GVariant *
admin_agent_fields_read (const AdminField *field,
                         GVariant         *value)
{
  static const char *const yes[] = { "1", "yes", "on", "true", NULL }, *const no[] = { "0", "no", "off", "false", NULL };
  g_autoptr(GVariant) owned = value;
  g_autofree char *text = NULL;
  GVariant *typed;

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) || g_str_equal (field->type, "s"))
    return g_steal_pointer (&owned);
  text = g_ascii_strdown (g_variant_get_string (value, NULL), -1);
  if (field->form == ADMIN_FIELD_SWITCH && (g_strv_contains (yes, text) || g_strv_contains (no, text)))
    return g_variant_ref_sink (g_variant_new_boolean (g_strv_contains (yes, text)));
  typed = cluster_plain_value_parse_variant (field->type, text, NULL);
  return typed != NULL ? typed : g_steal_pointer (&owned);
}
