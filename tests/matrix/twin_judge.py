# SPDX-License-Identifier: GPL-2.0-or-later
"""The verdict of the twin test: whether an application fared worse in the cluster than on a plain server."""
import dataclasses
import enum
import itertools
from collections.abc import Iterable

from matrix_clients import Attempt

PAUSE_S = 3  # a shorter time between two answers is no outage
MARGIN_S = 10  # by how much the cluster's outage may be longer: a request's timeout and a start, on a busy host


class Criterion(enum.Enum):
    RESULT = "The script fails, or its result is undone."
    SURVIVAL = "A process or a connection is ended that survives on the twin."
    CLIENTS = "Clients are without service for longer, or reach something that the twin refuses."
    NOISE = "The twin's clients noticed nothing, and yet an alert is sent or a problem remains."


@dataclasses.dataclass
class Outcome:
    """What became of one application during an event, in the cluster or on the twin."""

    began: float = 0
    ended: float = 0
    attempts: list[Attempt] = dataclasses.field(default_factory=list)
    closed: tuple[float, float] = (0, 0)  # when the script had closed the application to its clients
    failures: list[str] = dataclasses.field(default_factory=list)  # of the script and of the test of its result
    lost: set[str] = dataclasses.field(default_factory=set)  # processes and connections
    noise: list[str] = dataclasses.field(default_factory=list)  # alerts, and problems that remain

    @property
    def served(self) -> list[float]:
        return [attempt.ended for attempt in self.attempts if not attempt.error]

    @property
    def outage_s(self) -> float:
        """The sum of all outages. Each counts from the end of a client's usual pause."""
        return sum(max(0, later - earlier - PAUSE_S)
                   for earlier, later in itertools.pairwise([self.began, *self.served, self.ended]))

    @property
    def was_noticed(self) -> bool:
        return any(attempt.error for attempt in self.attempts)

    @property
    def was_reached(self) -> bool:
        return any(self.closed[0] < when < self.closed[1] for when in self.served)


@dataclasses.dataclass(frozen=True)
class Difference:
    """Criteria that some cells cannot meet, because safety comes first."""

    events: tuple[str, ...]
    criteria: tuple[Criterion, ...]
    reason: str
    templates: tuple[str, ...] = ()  # all, if empty

    def covers(self, template: str, event: str) -> bool:
        return event in self.events and (template in self.templates or not self.templates)


def check_twin(twin: Outcome, is_noticed: bool) -> str:
    """Why the twin is no measure for the cluster, or nothing."""
    if twin.failures:
        return f"the script fails on the twin: {twin.failures[0]}"
    if twin.was_reached or (is_noticed and not twin.was_noticed):
        return "the event did not keep the twin's clients out"
    if not twin.attempts or twin.attempts[-1].error:
        return "the twin does not serve after the event"
    return ""


def compare(cluster: Outcome, twin: Outcome) -> dict[Criterion, str]:
    """The harm that the cluster did."""
    harm = {}
    if cluster.failures:
        harm[Criterion.RESULT] = cluster.failures[0]
    if lost := cluster.lost - twin.lost:
        harm[Criterion.SURVIVAL] = f"it ended {' and '.join(sorted(lost))}"
    if cluster.was_reached:
        harm[Criterion.CLIENTS] = "clients were served while the twin refused them"
    elif cluster.outage_s > twin.outage_s + MARGIN_S:
        harm[Criterion.CLIENTS] = f"the outage took {cluster.outage_s:.0f} s, and {twin.outage_s:.0f} s on the twin"
    if cluster.noise and not twin.was_noticed:
        harm[Criterion.NOISE] = " / ".join(dict.fromkeys(cluster.noise))
    return harm


def decide(harm: dict[Criterion, str], differences: Iterable[Difference]) -> tuple[str, str]:
    """The cell's result and its reason. The first difference that names a criterion excuses it."""
    excuses = {criterion: difference for difference in reversed(list(differences)) for criterion in difference.criteria}
    reasons = [f"{criterion.name.lower()}: {text}"
               + (f" (safety: {excuse.reason})" if (excuse := excuses.get(criterion)) else "")
               for criterion, text in harm.items()]
    if set(harm) - set(excuses):
        return "FAILED", "; ".join(reasons)
    return "safety" if harm else "passed", "; ".join(reasons)
