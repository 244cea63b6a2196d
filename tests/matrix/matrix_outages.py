# SPDX-License-Identifier: GPL-2.0-or-later
"""Compares the cluster's record of outages with what a client saw. All times are on the monotonic clock."""
import datetime
import itertools
import time
from typing import Any, NamedTuple

from matrix_clients import TIMEOUT_S, Attempt


class Outage(NamedTuple):
    """An entry of cluster outages."""

    start: float
    end: float
    kind: str
    cause: str


class Loss(NamedTuple):
    """How long a client was without service. Its requests are only samples, so they give two bounds."""

    least_s: float
    most_s: float
    count: int  # of outages in which a request failed


def read_outages(items: list[dict[str, Any]], began: float, ended: float) -> list[Outage]:
    """Returns the parts of the entries between two times. The lab's machines have the clock of the host."""
    def convert(text: str) -> float:
        return datetime.datetime.fromisoformat(text).timestamp() - time.time() + time.monotonic()
    outages = [Outage(max(began, convert(item["start"])),
                      min(ended, convert(item["end"])) if item.get("end") else ended, item["kind"], item["cause"])
               for item in items]
    return sorted(outage for outage in outages if outage.start < outage.end and outage.kind != "unknown")


def measure_loss(attempts: list[Attempt], began: float, ended: float, is_slow: bool = False) -> Loss:
    """An outage lasts at least from its first failed request to the start of its last, and at most from the start of
    the previous request to the next answer. If the server is only slow, a request that times out proves nothing."""
    least_s, gaps, pauses = 0.0, [], [0.0]
    answers = [-1, *(index for index, attempt in enumerate(attempts) if not attempt.error), len(attempts)]
    for before, after in itertools.pairwise(answers):
        gap_s = (attempts[after].ended if after < len(attempts) else ended) \
            - (max(began, attempts[before].ended - attempts[before].took_s) if before >= 0 else began)
        failed = attempts[before + 1:after]
        (gaps if failed else pauses).append(gap_s)
        if proofs := [attempt for attempt in failed if not is_slow or attempt.took_s < TIMEOUT_S]:
            least_s += max(0, proofs[-1].ended - proofs[-1].took_s - proofs[0].ended)
    # A short outage may only delay a request, or fall between two.
    return Loss(least_s, sum(gaps) + max(pauses), len(gaps))


def compare(outages: list[Outage], loss: Loss, kind: str, interval_s: float, delay_s: float) -> str:
    """Why the record disagrees with the client, or nothing.

    Each outage may be off by one check interval, or all by a fifth. A node notes a change only when it gets the
    processor, so the longest time that it took to answer the test (delay_s) is added.
    """
    def allow(length_s: float) -> float:
        return max(interval_s * max(1, loss.count), length_s / 5) + delay_s
    total_s = sum(outage.end - outage.start for outage in outages)
    wrong_s = sum(outage.end - outage.start for outage in outages if outage.kind != kind)
    if not loss.least_s - allow(loss.least_s) <= total_s <= loss.most_s + allow(loss.most_s):
        return f"the client lost {loss.least_s:.1f} to {loss.most_s:.1f} s, but {total_s:.1f} s are recorded"
    if wrong_s > total_s / 2 or wrong_s > allow(total_s):
        return f"the outage was {kind}, but {wrong_s:.1f} of the recorded {total_s:.1f} s are not"
    return ""
