/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

/* Returns the message of a primary that has data which no other node can get, or NULL. Only a failure takes the role
 * from such a primary. @group may be any group: the role and the instance on its node have the same answer. */
const char *cs_group_find_unreplicated_data (CsGroup *group);
