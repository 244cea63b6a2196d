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
import socket
import subprocess
import threading
import time
import unittest
import urllib.request

from gi.repository import GLib
from real_service import BUILD, LIMIT_S, PLACE, ServiceCase, run, start_service, stop_service

ODD = 'a "b" \\ <!here> $(id) ü\nBcc: x@example.org\n.\n'
# A test passes every filter. This one keeps out the problems of earlier tests, which are resolved 10 s after they end.
TESTS_ONLY = "--severity=notice --kind=hold"


class Hook(http.server.BaseHTTPRequestHandler):
    """Answers with the status that the test has chosen, and keeps what it accepts."""

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        status = self.server.status
        self.server.attempts.append((self.path, time.monotonic()))
        if self.path in ("/429", "/500", "/502"):
            status = int(self.path[1:])
        if self.path == "/guarded" and self.headers["Authorization"] != "Basic " + base64.b64encode(b"u:p").decode():
            status = 401
        if status == 200:
            self.server.received.put({**body, "path": self.path, "headers": self.headers})
        self.send_response(status)
        self.send_header("Location", "/elsewhere")
        self.send_header("WWW-Authenticate", 'Basic realm="test"')
        if status == 429:
            self.send_header("Retry-After", "3")
        self.end_headers()
        if status == 400:
            self.wfile.write(f"no channel\nat {self.path} for {self.headers['X-Key']}".encode())

    def log_message(self, *arguments):
        pass


def wait_until(condition):
    end = time.monotonic() + LIMIT_S / 5
    while not condition():
        assert time.monotonic() < end, "timed out"
        time.sleep(0.05)


def list_firing(url):
    """The names of Alertmanager's active alerts, or None if it does not listen yet."""
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=LIMIT_S) as answer:
            return sorted(alert["labels"]["alertname"] for alert in json.load(answer))
    except OSError:
        return None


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
        helper = subprocess.Popen(["systemd-socket-activate", "--accept", "--inetd",
                                   f"--listen={PLACE}/run-alert.socket",
                                   "--setenv=ASAN_OPTIONS", "--setenv=LSAN_OPTIONS",
                                   BUILD / "service/alerts/cluster-alert", f"--sendmail={sendmail}"],
                                  env={**os.environ, "SYSTEMD_LOG_LEVEL": "warning"})
        cls.addClassCleanup(helper.wait)
        cls.addClassCleanup(helper.terminate)
        wait_until((PLACE / "run-alert.socket").exists)
        super().setUpClass()

    def setUp(self):
        self.server = http.server.HTTPServer(("127.0.0.1", 0), Hook)
        self.server.status, self.server.received, self.server.attempts = 200, queue.Queue(), []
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

    def test_only_a_webhook_needs_libsoup(self):
        (PLACE / "libsoup-3.0.so.0").touch()

        def deliver(target):
            request = GLib.Variant.parse(None, f"{{{target}, 'TimeoutMs': <@u 60000>, 'event': <@a{{sv}} {{}}>}}")
            reply = subprocess.run([BUILD / "service/alerts/cluster-alert", f"--sendmail={PLACE}/sendmail"],
                                   input=request.get_data_as_bytes().get_data(), capture_output=True, check=True,
                                   env={**os.environ, "LD_LIBRARY_PATH": str(PLACE)}).stdout
            return GLib.Variant.new_from_bytes(GLib.VariantType("(us)"), GLib.Bytes(reply), False).unpack()

        self.assertIn("install the package libsoup-3.0-0", deliver(f"'Webhook': <'{self.origin}/'>")[1])
        self.assertEqual(deliver("'Mail': <'root@example.org'>"), (0, ""))
        (PLACE / "mail").unlink()

    def test_a_webhook_is_never_shown(self):
        self.create_hook()
        self.check("alert set chat Environment=api_token=t0ken,site=east Headers=X-Key=t0ken RoutingKey=t0ken "
                   "Recipient=t0ken SecretProperties=Recipient")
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

    def list_attempts(self, path):
        return [moment for asked, moment in self.server.attempts if asked == path]

    def test_a_rate_limit_is_honored_and_failures_do_not_spread(self):
        self.check(f"alert create slow --webhook={self.origin}/429 --severity=notice --kind=hold")
        self.check(f"alert create broken --webhook={self.origin}/500 --severity=notice --kind=hold")
        self.check(f"alert create watcher --webhook={self.origin}/502 --kind=alert-failed")
        self.check("group hold web")
        wait_until(lambda: len(self.list_attempts("/502")) >= 4 and len(self.list_attempts("/429")) >= 2)
        first, second = self.list_attempts("/429")[:2]
        self.assertGreaterEqual(second - first, 3)
        self.assertEqual([self.get(f"alert/{name}", "State") for name in ("slow", "broken", "watcher")],
                         ["unknown", "failed", "unknown"])

    def test_a_refusal_gives_its_reason_without_secrets(self):
        self.create_hook()
        self.check("alert set chat Headers=-", given=b"X-Key=t0ken2\n")
        self.server.status = 400
        self.assertIn("(Bad Request): no channel at *** for ***", self.check("alert test chat", 1))

    def test_proxies(self):
        address = self.origin.removeprefix("http://")
        self.check(f"alert create chat --webhook={self.origin}/hook {TESTS_ONLY}")
        for variables, path, login in [(f"HTTP_PROXY={address}", f"{self.origin}/hook", None),
                                       (f"all_proxy=u:p@q@{address}", f"{self.origin}/hook", "Basic dTpwQHE="),
                                       (f"http_proxy=http://u:p@{address},no_proxy=127.0.0.1", "/hook", None)]:
            self.check(f"alert set chat Environment={variables}")
            self.check("alert test chat")
            request = self.receive()
            self.assertEqual((request["path"], request["headers"]["Proxy-Authorization"]), (path, login))
        self.check("alert set chat Environment=http_proxy=127.0.0.1:port")
        self.assertIn("proxy in Environment", self.check("alert test chat", 1))

    def test_chat_formats_and_the_sender_of_mail(self):
        text = "[Finance] notice: node A: This is a test of the alert"
        self.check(f"alert create slack --webhook={self.origin} Format=slack {TESTS_ONLY}")
        self.check(f"alert create teams --webhook={self.origin} Format=teams {TESTS_ONLY}")
        self.check(f"alert create ops --mail=ops MailFrom=ha@example.org {TESTS_ONLY}")
        for name in ("slack", "teams", "ops"):
            self.check(f"alert test {name}")
        slack, (card,) = self.receive(), self.receive()["attachments"]
        self.assertEqual((slack.keys() - {"path", "headers"}, slack["text"]), ({"text"}, text))
        self.assertEqual((card["contentType"], card["contentUrl"], card["content"]["type"]),
                         ("application/vnd.microsoft.card.adaptive", None, "AdaptiveCard"))
        self.assertEqual(card["content"]["body"][0]["inlines"][0]["text"], text)
        self.assertEqual((PLACE / "arguments").read_text(), "-i -f ha@example.org -- ops\n")
        self.assertIn("From: ha@example.org\n", (PLACE / "mail").read_text())

    def start_alertmanager(self):
        with socket.create_server(("127.0.0.1", 0)) as free:
            address = f"127.0.0.1:{free.getsockname()[1]}"
        (PLACE / "manager.yml").write_text("{route: {receiver: nobody}, receivers: [{name: nobody}]}")
        manager = subprocess.Popen(["prometheus-alertmanager", f"--config.file={PLACE}/manager.yml",
                                    f"--storage.path={PLACE}/manager", f"--web.listen-address={address}",
                                    "--cluster.listen-address=", "--log.level=error"])
        self.addCleanup(manager.wait)
        self.addCleanup(manager.terminate)
        url = f"http://{address}/api/v2/alerts"
        wait_until(lambda: list_firing(url) is not None)
        return url

    def test_a_resolution_closes_the_incident_after_a_restart_and_changes(self):
        url = self.start_alertmanager()
        self.check(f"alert create manager --webhook={url} Format=alertmanager")
        self.check(f"alert create pager --webhook={self.origin} Format=pagerduty RoutingKey=-", given=b"k3y\n")
        self.check("alert test manager")
        self.check("resource create app --group=web --type=generic-application CommandLine=/bin/false "
                   "RestartAction=none")
        run("online web")
        # Problems of earlier tests may still be open.
        events = iter(self.receive, None)
        raised = next(event for event in events if event.get("payload", {}).get("component") == "web")
        self.assertEqual((raised["routing_key"], raised["event_action"]), ("k3y", "trigger"))
        self.assertEqual(raised["payload"]["severity"], "critical")
        self.assertRegex(raised["payload"]["summary"], r"^Clients are affected\. \[Finance\] critical: group web: ")
        self.assertEqual(raised["payload"]["custom_details"]["clients"], "affected")
        wait_until(lambda: list_firing(url) == ["alert-test", raised["payload"]["class"]])
        wait_until(lambda: self.check("database list /deliveries -r --values").count("problem-raised") == 2)
        stop_service(self.service)
        type(self).service = start_service()
        for line in ("alert set pager Kinds=failover", "alert set manager Kinds=failover", "cluster rename Sales",
                     "offline web", "resource delete app --yes"):
            self.check(line)
        resolved = next(event for event in events if event["dedup_key"] == raised["dedup_key"])
        self.assertEqual(resolved["event_action"], "resolve")
        wait_until(lambda: list_firing(url) == ["alert-test"])
        self.check("cluster rename Finance")

    def test_a_filter_that_never_matches_is_reported(self):
        self.assertIn("Severity=info", self.check("alert create starts --mail=a --kind=resource-online"))
        self.assertIn("“node-lost”", self.apply("format = 2\n[alert typo]\nMail = a\nKinds = node-lsot\n", "--merge"))
        for kind in ("resource-online", "node-lsot"):
            self.assertIn(kind, run("validate")[1])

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
                               ("--mail=a MailFrom=-x", "MailFrom"), ("--mail=a Format=slack", "only to a webhook"),
                               (f"--webhook={self.origin} Format=pagerduty", "RoutingKey"),
                               (f"--webhook={self.origin} 'Headers=a: b=c'", "NAME=VALUE"),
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
