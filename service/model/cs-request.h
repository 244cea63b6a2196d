/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * CsObjectKind:
 *
 * The kinds of objects on the bus; see cs_kinds. The model loads them in this order, and networks follow from the nodes.
 */
typedef enum
{
  CS_OBJECT_CLUSTER,
  CS_OBJECT_DATABASE,
  CS_OBJECT_SETUP,
  CS_OBJECT_NODE,
  CS_OBJECT_GROUP,
  CS_OBJECT_RESOURCE,
  CS_OBJECT_RESOURCE_TYPE,
  CS_OBJECT_NETWORK,
  CS_OBJECT_NETWORK_INTERFACE,
  CS_OBJECT_FENCE_DEVICE,
  CS_OBJECT_JOB,
  CS_OBJECT_ALERT,
  CS_N_OBJECT_KINDS,
} CsObjectKind;

/**
 * CsRight:
 *
 * The polkit actions that a request can need beyond the one of its method.
 */
typedef enum
{
  CS_RIGHT_OPERATE = 1 << 0,
  CS_RIGHT_CONFIGURE = 1 << 1,
  CS_RIGHT_DATABASE = 1 << 2,
  CS_RIGHT_ADMINISTER = 1 << 3,
  CS_RIGHT_FORCE = 1 << 4,
} CsRight;

typedef struct _CsRequest CsRequest;
struct _CsOverlay;
struct _CsTree;

/**
 * CsRequestInspect:
 * @request: the request
 * @after: the tree as the request would leave it; valid only during this call
 * @user_data: as given
 *
 * Has resource modules and fence agents examine a change.
 *
 * Returns: %TRUE if there is nothing to examine; %FALSE if the request will be refused or dispatched again later
 */
typedef gboolean (*CsRequestInspect) (CsRequest *request, struct _CsOverlay *after, gpointer user_data);

/**
 * CsRequestAnswer:
 * @request: the request
 * @result: (nullable): the method's out arguments, a tuple
 * @error: (nullable): why not; one of the two is set
 * @user_data: as given
 *
 * Whoever made the request is told its outcome, exactly once.
 */
typedef void (*CsRequestAnswer) (CsRequest *request, GVariant *result, const GError *error, gpointer user_data);

/**
 * CsRequest:
 * @kind: kind of the object called
 * @object_id: its id ("" for cluster, database, setup)
 * @interface: `org.cluster.Group`, …
 * @method: `Online`, …
 * @parameters: the arguments without the options
 * @options: the options, checked for names and types
 * @plan: option `plan`
 * @expect_revision: option `expect-revision`, 0: not given
 * @request_id: (nullable): option `request-id`
 * @reason: (nullable): option `reason`
 * @timeout_ms: option `timeout-ms`, 0: not given
 * @confirm: (nullable): option `confirm`
 * @caller: unique name of the caller on the bus
 * @author: who that is, for the log
 * @uid: its uid
 * @new_id: a fresh random id (16 hexadecimal digits) for the object that may be made; the engine uses no other randomness
 * @time_us: when it arrived, microseconds UTC
 * @read_cpu_time: (nullable): the thread's processor time in microseconds, which bounds the work for this request
 * @unchecked: the #CsRight flags that the caller is not known to have
 * @denied: those of @unchecked that polkit has denied
 * @needed: set by cs_request_require(): rights to ask polkit for before the request is made again
 * @is_need_optional: the request is made again even if polkit denies @needed
 * @inspect: (nullable): cleared once the change has been examined
 * @inspect_data: for @inspect
 * @review: (nullable): gets the handler's result, and answers the request in its place
 * @review_data: for @review
 * @lines: (nullable) (owned): the keys of an imported file, with their line numbers as revisions
 * @result: (nullable) (owned): `a{sv}`, see cs_request_add_result()
 *
 * A call in flight. Reference counted. Answer it once with cs_request_return() or cs_request_return_error(); a request that is freed
 * without an answer is answered with %CLUSTER_ERROR_FAILED.
 */
struct _CsRequest
{
  CsObjectKind kind;
  char *object_id;
  char *interface;
  char *method;
  GVariant *parameters;
  GVariant *options;
  gboolean plan;
  guint64 expect_revision;
  char *request_id;
  char *reason;
  guint timeout_ms;
  char *confirm;
  char *caller;
  char *author;
  guint uid;
  char *new_id;
  gint64 time_us;
  gint64 (*read_cpu_time) (void);

  guint unchecked;
  guint denied;
  guint needed;
  gboolean is_need_optional;
  CsRequestInspect inspect;
  gpointer inspect_data;
  void (*review) (CsRequest *request, GVariant *result, gpointer user_data);
  gpointer review_data;
  struct _CsTree *lines;
  GVariant *result;

  /*< private >*/
  grefcount references;
  gboolean answered;
  const struct _CsCall *call; /* the engine's row for the method, once it is dispatched */
  guint repeats; /* how often it was begun anew because something came between */
  gboolean has_awaited_reviews;
  CsRequestAnswer answer;
  gpointer user_data;
};

CsRequest *cs_request_new            (CsObjectKind kind, const char *object_id, const char *interface, const char *method,
                                      GVariant *parameters, GVariant *options, CsRequestAnswer answer, gpointer user_data);
CsRequest *cs_request_ref            (CsRequest *self);
void       cs_request_unref          (CsRequest *self);
void       cs_request_return         (CsRequest *self, GVariant *result);
void       cs_request_add_result     (CsRequest *self, const char *name, GVariant *value);
void       cs_request_add_warning    (CsRequest *self, const char *warning);
void       cs_request_return_changed (CsRequest *self, const char *job_path, guint64 revision, const char *object_path);
void       cs_request_return_error   (CsRequest *self, const GError *error);
void       cs_request_return_new_error (CsRequest *self, int code, const char *format, ...) G_GNUC_PRINTF (3, 4);
gboolean   cs_request_require (CsRequest *self, guint rights);
void       cs_request_refuse_key (CsRequest *self, const char *key, const GError *error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsRequest, cs_request_unref)

G_END_DECLS
