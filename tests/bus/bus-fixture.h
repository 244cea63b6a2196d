/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-bus.h"
#include "fake-polkit.h"
#include "private-bus.h"

G_BEGIN_DECLS

#define GROUP_ID "00000000000000a1"
#define RESOURCE_ID "00000000000000b1"
#define GROUP_PATH "/org/cluster/group/" GROUP_ID
#define RESOURCE_PATH "/org/cluster/resource/" RESOURCE_ID
#define CLUSTER_PATH "/org/cluster/Cluster"
#define NODE_PATH "/org/cluster/node/1"

/**
 * FixtureMode:
 * @FIXTURE_ANSWER: the handler answers with empty values of the right types
 * @FIXTURE_HOLD: it keeps the request
 * @FIXTURE_DROP: it forgets the request
 * @FIXTURE_WRONG: it answers with a wrong type
 * @FIXTURE_FAIL: it answers with an error of another domain
 *
 * What the stand-in for the engine does with a request.
 */
typedef enum
{
  FIXTURE_ANSWER,
  FIXTURE_HOLD,
  FIXTURE_DROP,
  FIXTURE_WRONG,
  FIXTURE_FAIL,
} FixtureMode;

/**
 * BusFixture:
 * @required_rights: #CsRight flags that the handler demands
 * @last: (nullable): the last request that reached the handler
 * @held: requests kept
 * @n_requests: how many reached it
 *
 * A bus with the service's bus layer, a client and a stand-in for polkit, all in this process.
 */
typedef struct
{
  PrivateBus *daemon;
  GDBusConnection *service;
  GDBusConnection *client;
  GDBusConnection *authority;
  FakePolkit *polkit;
  CsModel *model;
  CsBus *bus;
  guint64 revision;

  FixtureMode mode;
  guint required_rights;
  CsRequest *last;
  GPtrArray *held;
  guint n_requests;
} BusFixture;

typedef gboolean (*BusFixtureCondition) (gpointer user_data);

BusFixture *bus_fixture_new      (void);
void        bus_fixture_free     (BusFixture *self);
void        bus_fixture_distrust (BusFixture *self);
void        bus_fixture_apply    (BusFixture *self, CsTransaction *transaction);
void        bus_fixture_set      (BusFixture *self, const char *key, GVariant *value);
gboolean    bus_fixture_wait     (BusFixtureCondition condition, gpointer user_data);
void        bus_fixture_settle   (BusFixture *self);
GVariant   *bus_fixture_call     (BusFixture *self, const char *path, const char *interface, const char *method,
                                  GVariant *parameters, GDBusCallFlags flags, GError **error);
GVariant   *bus_fixture_get_all  (BusFixture *self, const char *path, const char *interface, GError **error);

const GDBusInterfaceInfo *const *bus_fixture_list_interfaces (void);

G_END_DECLS
