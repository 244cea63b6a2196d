#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Alerts and metrics of the real service, with the real cluster-alert and a web server on the loopback interface."""
import base64
import email
import email.policy
import http.server
import json
import os
import queue
import shlex
import subprocess
import threading
import time
import unittest

from real_service import BUILD, LIMIT_S, PLACE, ServiceCase, run, start_service, stop_service

ODD = 'a "b" \\ <!here> $(id) ü\nBcc: x@example.org\n.\n'


class Hook(http.server.BaseHTTPRequestHandler):
    """Answers with the status that the test has chosen, and keeps what it accepts."""

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        status = self.server.status
        if self.path == "/guarded" and self.headers["Authorization"] != "Basic " + base64.b64encode(b"u:p").decode():
            status = 401
        if status == 200:
            self.server.received.put({**body, "path": self.path})
        self.send_response(status)
        self.send_header("Location", "/elsewhere")
        self.send_header("WWW-Authenticate", 'Basic realm="test"')
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *arguments):
        pass


def wait_until(condition):
    end = time.monotonic() + LIMIT_S / 5
    while not condition():
        assert time.monotonic() < end, "timed out"
        time.sleep(0.05)


def write_script(name, text):
    path = PLACE / name
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)
    return path


class Alerts(ServiceCase):
    @classmethod
    def setUpClass(cls):
        sendmail = write_script("sendmail",
                                f'echo "$*" >{PLACE}/arguments; cat >{PLACE}/new; mv {PLACE}/new {PLACE}/mail')
        socket = subprocess.Popen(["systemd-socket-activate", "--accept", "--inetd",
                                   f"--listen={PLACE}/run-alert.socket",
                                   "--setenv=ASAN_OPTIONS", "--setenv=LSAN_OPTIONS",
                                   BUILD / "service/alerts/cluster-alert", f"--sendmail={sendmail}"],
                                  env={**os.environ, "SYSTEMD_LOG_LEVEL": "warning"})
        cls.addClassCleanup(socket.wait)
        cls.addClassCleanup(socket.terminate)
        wait_until((PLACE / "run-alert.socket").exists)
        super().setUpClass()

    def setUp(self):
        self.server = http.server.HTTPServer(("127.0.0.1", 0), Hook)
        self.server.status, self.server.received = 200, queue.Queue()
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(self.server.server_close)
        self.addCleanup(self.server.shutdown)
        self.origin = f"http://127.0.0.1:{self.server.server_port}"
        self.check("group create web")

    def create_hook(self):
        self.check("alert create chat --webhook=- --severity=notice --kind=hold,release",
                   given=f"{self.origin}/t0ken\n".encode())

    def receive(self):
        return self.server.received.get(timeout=LIMIT_S / 5)

    def test_events_are_filtered_and_delivered_once_in_order(self):
        self.check("group hold web")
        self.create_hook()
        for line in ("group release web", "maintenance on", "maintenance off", "group hold web"):
            self.check(line)
        first, second = self.receive(), self.receive()
        self.assertEqual([first[name] for name in ("kind", "cluster", "object", "name", "node", "path")],
                         ["release", "Finance", "group", "web", "A", "/t0ken"])
        self.assertEqual(second["kind"], "hold")
        self.check("alert set chat Enabled=no")
        self.check("group hold web")
        self.check("alert set chat Enabled=yes")
        self.check("group release web")
        self.assertEqual(self.receive()["kind"], "release")

    def test_undelivered_events_outlast_an_outage_and_a_restart(self):
        self.create_hook()
        self.server.status = 503
        self.check("group hold web")
        self.check("group release web")
        wait_until(lambda: self.get("alert/chat", "State") == "failed")
        self.assertIn("HTTP status 503", self.check("status"))
        self.assertIn("HTTP status 503", run("validate")[1])
        stop_service(self.service)
        type(self).service = start_service()
        self.server.status = 200
        self.assertEqual([self.receive()["kind"], self.receive()["kind"]], ["hold", "release"])
        wait_until(lambda: self.get("alert/chat", "State") == "ready")

    def test_a_webhook_is_never_shown(self):
        self.create_hook()
        self.check("alert set chat Environment=api_token=t0ken,site=east")
        self.check("alert test chat")
        for line in ("alert show chat", "alert list -o wide --json", "status --json", "config export",
                     "config log --json", "config export --format=2", "config commands",
                     "database list / -r --values", "events", "undo --plan"):
            self.assertNotIn("t0ken", self.check(line), line)
        self.assertEqual(self.get("alert/chat", "Target"), self.origin)
        self.assertEqual(self.receive()["kind"], "alert-test")
        for text in (self.export(), self.check("config export")):
            self.assertIn("nothing to change", self.apply(text))
        self.check("alert delete chat")
        self.check("undo --yes")
        self.check("alert test chat")
        self.assertEqual(self.receive()["path"], "/t0ken")

    def test_a_webhook_authenticates_and_follows_no_redirect(self):
        self.check(f"alert create chat --webhook={self.origin.replace('//', '//u:p@')}/guarded")
        self.check("alert test chat")
        self.server.status = 302
        self.assertIn("HTTP status 302", self.check("alert test chat", 1))

    def test_text_stays_text(self):
        name = ODD.replace("\n", " ").strip()
        program = write_script("program",
                               f"env -0 >{PLACE}/variables; cat >{PLACE}/new.json; mv {PLACE}/new.json {PLACE}/json")
        (PLACE / "mail").unlink(missing_ok=True)
        self.check(f"group rename web {shlex.quote(name)}")
        self.check(f"alert create run --program={program} --severity=info --kind=hold Recipient={shlex.quote(ODD)} "
                   "TimestampFormat=%%N-%03N-%Y Environment=site=east,CRM_alert_kind=mine")
        self.check("alert create ops --mail=ops@example.org --severity=info --kind=hold")
        self.check(f"group hold {shlex.quote(name)}")
        wait_until(lambda: (PLACE / "json").exists() and (PLACE / "mail").exists())
        variables = dict(item.split("=", 1) for item in (PLACE / "variables").read_text().split("\0") if item)
        self.assertEqual([variables[key] for key in ("CLUSTER_EVENT_NAME", "CRM_alert_kind", "site")],
                         [name, "cluster", "east"])
        self.assertEqual(variables["CRM_alert_recipient"].strip(), name)
        self.assertRegex(variables["CRM_alert_timestamp"], rf"^%N-{variables['CRM_alert_timestamp_usec'][:3]}-\d{{4}}$")
        document = json.loads((PLACE / "json").read_text())
        self.assertEqual(document["name"], name)
        self.assertNotIn("<", document["text"])
        mail = email.message_from_bytes((PLACE / "mail").read_bytes(), policy=email.policy.default)
        self.assertEqual((mail["To"], mail["Bcc"], mail.defects), ("ops@example.org", None, []))
        self.assertIn(f"[Finance] notice: group {name}: ", mail["Subject"])
        self.assertIn(name, mail.get_content())
        self.assertEqual((PLACE / "arguments").read_text(), "-i -- ops@example.org\n")

    def test_failures_of_a_program_name_their_cause(self):
        program = write_script("failing", 'echo "bad password $db_password" >&2; exit 3')
        self.check(f"alert create run --program={program} Environment=db_password=hunter2")
        self.assertIn("exited with status 3: bad password ***", self.check("alert test run", 1))
        program.chmod(0o777)
        self.assertIn("writable by other users", self.check("alert test run", 1))
        program.unlink()
        self.assertIn("No such file", self.check("alert test run", 1))
        write_script("failing", "sleep 600")
        self.check("alert set run Timeout=1s")
        self.assertIn("timed out after 1 s", self.check("alert test run", 1))
        wait_until(lambda: subprocess.run(["pgrep", "-r", "R,S", "-x", "sleep"], capture_output=True).returncode == 1)

    def test_bad_settings_are_refused(self):
        for options, words in [("", "Exactly one"), ("--mail=a --program=/b", "Exactly one"),
                               ("--program=b", "absolute"),
                               ("--webhook=file:///etc/passwd", "http://"), ("--mail=-oQ/tmp", "one plain address"),
                               ("--mail='a, b'", "one plain address"), ("--mail='|/bin/sh'", "one plain address"),
                               ("--mail=a --severity=loud", "Severity"), ("--mail=a --kind=failovr", "failover"),
                               ("--mail=a 'Environment=a b=c'", "Environment"),
                               (f"--mail=a Description={'x' * 40000}", "32 KiB")]:
            code, _, errors = run(f"alert create bad {options}")
            self.assertNotEqual(code, 0, options)
            self.assertIn(words, errors)
        self.assertRegex(self.apply(self.export() + "\n[alert bad]\nProgram = b\n", code=2), r"[Ll]ine \d+.*absolute")
        self.apply(self.export() + "\n[alert ops]\nMail = root\nKinds = node, failover\nTimeout = 5s\n")
        self.assertIn("Exactly one", self.check("alert set ops Mail=", 2))
        self.check("alert set ops Mail= Program=/bin/true")
        self.assertIn("[alert ops]\nProgram = /bin/true\nKinds = node, failover\nTimeout = 5s\n", self.export())

    def test_maintenance_mode_outlasts_apply_and_restore(self):
        backup = self.check("database backup").strip()
        text = self.export()
        self.check("maintenance on --reason=repair")
        self.assertEqual(self.export(), text)
        self.apply(text)
        self.check(f"database restore {backup} --yes --confirm=Finance")
        self.assertIn("MAINTENANCE MODE “repair”", self.check("status"))
        self.check("maintenance off")
        self.assertNotIn("MAINTENANCE", self.check("status"))

    def test_metrics(self):
        self.check("""group rename web 'w"e\\b'""")
        self.check("""resource create app --group='w"e\\b' --type=generic-application 'CommandLine=/bin/sleep 601'""")
        self.check("online app")
        self.check("resource fail app --yes")
        wait_until(lambda: 'cluster_restart_duration_seconds_count{cluster="Finance",resource="app"} 1\n'
                   in self.check("metrics"))
        self.check(f"metrics {PLACE}/cluster.prom")
        text = (PLACE / "cluster.prom").read_text()
        for line in ("cluster_up 1", 'cluster_restarts_total{cluster="Finance",resource="app"} 1',
                     'cluster_failovers_total{cluster="Finance",group="w\\"e\\\\b"} 0'):
            self.assertIn(f"\n{line}\n", text)
        subprocess.run(["promtool", "check", "metrics"], input=text.encode(), check=True)
        self.assertEqual(json.loads(self.check("metrics --json"))["items"][0],
                         {"name": "cluster_up", "labels": {}, "value": 1})
        self.check("offline app")
        stop_service(self.service)
        self.check(f"metrics {PLACE}/cluster.prom", 9)
        type(self).service = start_service()
        self.assertTrue((PLACE / "cluster.prom").read_text().endswith("\ncluster_up 0\n"))


if __name__ == "__main__":
    unittest.main()
