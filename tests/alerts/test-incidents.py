#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Incidents follow their problems, in a real Alertmanager and a simulated PagerDuty on the loopback interface."""
import http.server
import json
import os
import socket
import subprocess
import threading
import time
import unittest
import urllib.request
from typing import Any, Callable

from real_service import BUILD, LIMIT_S, PLACE, ServiceCase, run, start_service, stop_service

PROBLEM = "group-down:web"


class PagerDuty(http.server.HTTPServer):
    """Keeps incidents by the rules of the Events API v2."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Events)
        self.incidents: dict[tuple[str, str], dict[str, str]] = {}
        self.unreachable_keys: set[str] = set()

    def take(self, event: dict[str, Any]) -> int:
        key, action = (event["routing_key"], event["dedup_key"]), event["event_action"]
        if key[0] in self.unreachable_keys:
            return 503
        if action == "trigger":
            self.incidents.setdefault(key, {"problem": event["payload"]["custom_details"]["problem"],
                                            "state": "triggered"})
        elif action == "resolve":
            self.incidents.pop(key, None)
        elif action == "acknowledge" and key in self.incidents:
            self.incidents[key]["state"] = "acknowledged"
        return 202

    def list_open(self) -> list[str]:
        return sorted(f"{key[0]} {incident['state']}" for key, incident in self.incidents.copy().items()
                      if incident["problem"] == PROBLEM)


class Events(http.server.BaseHTTPRequestHandler):
    server: PagerDuty

    def do_POST(self) -> None:
        self.send_response(self.server.take(json.loads(self.rfile.read(int(self.headers["Content-Length"])))))
        self.end_headers()

    def log_message(self, *arguments: Any) -> None:
        pass


def wait_for(read: Callable[[], object], expected: object) -> None:
    end = time.monotonic() + LIMIT_S / 3
    while (found := read()) != expected:
        assert time.monotonic() < end, f"timed out with {found} instead of {expected}"
        time.sleep(0.1)


class Incidents(ServiceCase):
    def start(self, *command: object) -> "subprocess.Popen[bytes]":
        process = subprocess.Popen([str(word) for word in command], env={**os.environ, "SYSTEMD_LOG_LEVEL": "warning"})
        self.addCleanup(process.wait)
        self.addCleanup(process.terminate)
        return process

    def start_alertmanager(self) -> None:
        (PLACE / "manager.yml").write_text("{route: {receiver: nobody}, receivers: [{name: nobody}]}")
        self.manager = self.start("prometheus-alertmanager", f"--config.file={PLACE}/manager.yml",
                                  f"--storage.path={PLACE}/manager", f"--web.listen-address={self.address}",
                                  "--cluster.listen-address=", "--log.level=error")

    def list_firing(self) -> list[str] | None:
        """The severities of the active alerts for PROBLEM, or None if Alertmanager does not listen."""
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            with opener.open(f"http://{self.address}/api/v2/alerts", timeout=LIMIT_S) as answer:
                return [alert["labels"]["severity"] for alert in json.load(answer)
                        if alert["labels"].get("problem") == PROBLEM]
        except OSError:
            return None

    def setUp(self) -> None:
        self.start("systemd-socket-activate", "--accept", "--inetd", f"--listen={PLACE}/run-alert.socket",
                   "--setenv=ASAN_OPTIONS", "--setenv=LSAN_OPTIONS", BUILD / "service/alerts/cluster-alert")
        wait_for((PLACE / "run-alert.socket").exists, True)
        self.pager = PagerDuty()
        threading.Thread(target=self.pager.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(self.pager.server_close)
        self.addCleanup(self.pager.shutdown)
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.address = f"127.0.0.1:{free.getsockname()[1]}"
        self.start_alertmanager()
        wait_for(self.list_firing, [])

    def expect(self, paged: list[str], firing: list[str]) -> None:
        wait_for(self.pager.list_open, paged)
        wait_for(self.list_firing, firing)

    def set_both(self, setting: str) -> None:
        self.check(f"alert set pager {setting}")
        self.check(f"alert set manager {setting}")

    def restart_service(self) -> None:
        stop_service(self.service)
        type(self).service = start_service()

    def test_incidents_follow_their_problem_and_their_alert(self) -> None:
        self.check("group create web")
        self.check("resource create app --group=web --type=generic-application CommandLine=/bin/false "
                   "RestartAction=none")
        run("online web")
        wait_for(lambda: "problem-raised" in self.check("events"), True)
        self.check(f"alert create manager --webhook=http://{self.address}/api/v2/alerts Format=alertmanager")
        self.check(f"alert create pager --webhook=http://127.0.0.1:{self.pager.server_port}/ Format=pagerduty "
                   "RoutingKey=0ldk3y")
        self.expect(["0ldk3y triggered"], ["critical"])

        self.check(f"acknowledge {PROBLEM} --reason=repair")
        self.expect(["0ldk3y acknowledged"], [])
        self.restart_service()
        self.check(f"unacknowledge {PROBLEM}")
        self.expect(["0ldk3y triggered"], ["critical"])

        for setting, back in ("Enabled=no", "Enabled=yes"), ("Kinds=failover", "Kinds="):
            self.set_both(setting)
            self.expect([], [])
            self.set_both(back)
            self.expect(["0ldk3y triggered"], ["critical"])

        self.check(f"alert set manager Webhook=http://{self.address}/api/v2/alerts?same")
        self.pager.unreachable_keys = {"0ldk3y"}
        self.check("alert set pager RoutingKey=n3wk3y")
        self.expect(["0ldk3y triggered", "n3wk3y triggered"], ["critical"])
        for line in "database list / -r --values", "config log --json", "config export", "events":
            self.assertNotRegex(self.check(line), "k3y", line)
        self.restart_service()
        self.pager.unreachable_keys = set()
        self.expect(["n3wk3y triggered"], ["critical"])

        self.manager.terminate()
        self.manager.wait()
        self.start_alertmanager()
        self.expect(["n3wk3y triggered"], ["critical"])

        self.pager.unreachable_keys = {"n3wk3y"}
        self.check(f"acknowledge {PROBLEM} --reason=repair")
        wait_for(lambda: self.get("alert/pager", "State"), "failed")
        self.pager.unreachable_keys = set()
        self.expect(["n3wk3y acknowledged"], [])
        wait_for(lambda: self.get("alert/pager", "State"), "ready")
        self.check(f"unacknowledge {PROBLEM}")
        self.expect(["n3wk3y triggered"], ["critical"])

        self.pager.unreachable_keys = {"n3wk3y"}
        self.check("alert delete pager")
        self.check("alert delete manager")
        self.restart_service()
        self.pager.unreachable_keys = set()
        self.expect([], [])
        wait_for(lambda: "incidents" in run("database list /deliveries -r")[1], False)
        self.check("offline web")


if __name__ == "__main__":
    unittest.main()
