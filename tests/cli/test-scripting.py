#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""What scripts rely on, against the real service."""
import json
import pathlib
import re
import signal
import subprocess
import unittest
import unittest.mock

from real_service import ENVIRONMENT, LIMIT_S, PLACE, ServiceCase, run, start_service, stop_service

APP = "resource create app --group=web --type=generic-application CommandLine=/bin/true"


class Scripting(ServiceCase):
    def setUp(self):
        self.check("group create web")
        self.check(APP)

    def private(self, name):
        return json.loads(self.check(f"resource show {name} --json"))["resource"]["private_properties"]

    def test_help_lists_every_cluster_setting(self):
        settings = json.loads(self.check("cluster show --json"))["cluster"]["settings"]
        listed = re.findall(r"^  ([A-Z]\w+)", self.check("help cluster set"), re.M)
        self.assertIn("FencingPolicy", listed)
        self.assertEqual(set(listed), {"Description", *settings})

    def test_results_and_hints_name_no_methods(self):
        self.assertRegex(self.check("group set web Priority=1"), r"^group/web: properties changed \(revision \d+\)\n$")
        self.assertIn("run: cluster group owners 'web' NODE…", self.check("group set web PreferredOwners=A", 2))

    def test_conditions(self):
        self.check(APP.replace("app ", "base ", 1))
        for make, remove in [("group create g", "group delete g"),
                             (APP.replace("app ", "new ", 1), "resource delete new"),
                             ("fence create f --agent=fence_apc ip=192.0.2.1 username=u", "fence delete f"),
                             ("resource depend app base", "resource undepend app base"),
                             ("resource add-checkpoint app /etc/x", "resource remove-checkpoint app /etc/x")]:
            for line in (f"{make} --if-not-exists", f"{remove} --if-exists"):
                before = self.export()
                self.check(f"{line} --dry-run")
                self.assertEqual(self.export(), before)
                for changed in (True, False):
                    self.assertEqual(json.loads(self.check(f"{line} --json"))["items"][0]["changed"], changed, line)
                self.assertIn("Nothing would", self.check(f"{line} --dry-run"))
        self.check("group delete g", 3)
        self.check("group create web", 5)
        self.check("group delete web --if-exists", 5)
        self.check("resource create x --group=none --type=ip-address --if-not-exists", 3)
        self.check("connection remove none --if-exists")
        self.check("database delete /applications/none --if-exists")

    def test_suggestions(self):
        for line, code, word in [("stauts", 2, "status"), ("resorce list", 2, "resource"),
                                 ("group craete x", 2, "create"),
                                 ("group start web", 2, "online"), ("status --jsno", 2, "--json"),
                                 ("group show wbe", 3, "web"),
                                 ("group set web Priorty=1", 2, "Priority"),
                                 ("resource set app ComandLine=x", 2, "CommandLine"),
                                 ("group list -g Nmae", 2, "Name"),
                                 ("events --kind=resource-faild", 2, "resource-failed")]:
            self.assertIn(f"Did you mean “{word}”?", self.check(line, code))

    def test_names(self):
        self.check("group create ' caf\u00e9 '")
        for name in ("caf\u00e9", "cafe\u0301", "CAFE\u0301 "):
            self.assertEqual(self.get(f"group/{name}", "Name"), "caf\u00e9")
        self.check("group create cafe\u0301", 5)
        self.assertIn("Did you mean", self.check("group delete CAF\u00c9", 3))
        self.check("group show 'web\r'")

    def test_values(self):
        self.check("resource create ip --group=web --type=ip-address 'address= 192.0.2.5/024' RestartAction=NONE")
        self.assertEqual([self.private("ip")[name] for name in ("Address", "PrefixLength")], ["192.0.2.5", 24])
        self.assertEqual(self.get("resource/ip", "RestartAction"), "none")
        self.check("resource set app StopSignal=sigint")
        self.assertEqual(self.private("app")["StopSignal"], "SIGINT")
        self.assertIn("StopTimeout=30s", self.check("resource set app StopTimeout=30", 2))
        self.assertIn("has no unit", self.check("resource set app StopTimeout=30000"))
        self.assertNotIn("has no unit", self.check("resource set app StopTimeoutMs=30"))

    def test_files_saved_on_windows(self):
        def save(name, text):
            (PLACE / name).write_bytes(("\ufeff" + text.replace("\n", " \r\n")).encode("utf-16-le"))

        save("vip.template", "[template]\nname = Address\n[Question address]\nName = Address\nRequired = Yes\n"
             "[Resource ip]\nType = ip-address\nNamePattern = {name}-ip\n"
             "[Common ip]\nrestart-period = 2min\n[Properties ip]\nAddress = {address}\nConflictCheck = Off\n")
        with unittest.mock.patch.dict(ENVIRONMENT, CLUSTER_TEMPLATE_PATH=str(PLACE)):
            self.check("group create front --template=vip --set=Address=192.0.2.5/24")
        values = self.private("front-ip")
        self.assertEqual((values["Address"], values["PrefixLength"], values["ConflictCheck"]), ("192.0.2.5", 24, False))
        self.assertEqual(self.get("resource/front-ip", "RestartPeriodMs"), "120000")
        self.check("snapshot save plain.cluster-snapshot")
        save("saved.cluster-snapshot", (PLACE / "plain.cluster-snapshot").read_text() + "\n")
        self.check("snapshot diff plain.cluster-snapshot saved.cluster-snapshot")

    def test_set_is_all_or_nothing(self):
        self.check("resource set app RestartThreshold=9")
        before = self.export()
        self.check("resource set app Description=new RestartThreshold= StopSignal=none-such", 2)
        self.assertEqual(self.export(), before)
        revision = self.get("resource/app", "Revision")
        self.check(f"resource set app Description=new RestartThreshold= StopSignal=SIGINT --expect-revision={revision}")
        self.assertEqual((self.get("resource/app", "Description,RestartThreshold").split(),
                          self.private("app")["StopSignal"]),
                         (["new", "3"], "SIGINT"))
        self.check("undo")
        self.assertEqual(self.export(), before)

    def test_outages_of_a_period(self):
        self.assertIn("No outages were recorded in this period.", self.check("outages --since 60d --until 30d"))
        self.assertIn("is earlier than --since", self.check("outages --since 30d --until 60d", 2))

    def test_outages_of_a_deleted_group(self):
        self.check("group create gone")
        self.check("resource create nap --group=gone --type=generic-application 'CommandLine=/bin/sleep 600'")
        self.check("group online gone")
        self.check("group offline gone")
        self.check("group delete gone --destroy --yes")
        self.check("group create gone-too")
        report = json.loads(self.check("outages gone --json"))
        self.assertEqual({item["name"] for item in report["items"]}, {"gone"})
        self.assertEqual([group["name"] for group in report["availability"]], ["gone"])
        self.assertIn("never", run("outages never")[2])

    def test_the_plan_for_undoing_a_deletion_names_the_objects(self):
        self.check(APP.replace("app ", "base ", 1))
        self.check("resource depend app base")
        self.check("group delete web --destroy --yes")
        plan = self.check("undo --plan")
        self.assertIn("resource/app Group: - -> web", plan)
        self.assertNotRegex(plan, r"[0-9a-f]{16}|secret")

    def test_undo_warns_that_it_passes_over_a_command(self):
        self.check("group create idle")
        self.check("group online idle")
        self.check("group set web Priority=5")
        self.assertNotIn("only configuration", self.check("undo --plan"))
        self.check("group offline idle")
        self.assertIn("“idle” was started, stopped or moved after this change", self.check("undo --plan"))

    def test_undoing_a_drain_ends_it(self):
        self.check("group delete web --destroy --yes")
        self.check("node drain A")
        self.check("undo --yes")
        self.assertEqual(self.get("node/A", "Drain").strip(), "none")

    def test_undo_names_the_author_and_ignores_revision_marks(self):
        self.check("group create marked Priority=5 Description=text")
        self.check("group set marked Priority=")
        plan = self.check("undo --plan")
        self.assertRegex(plan, r"The last change is revision \d+, made by uid \d+")
        self.check("group set marked Description=")
        self.check("undo " + plan.partition("is revision ")[2].partition(",")[0])
        self.assertEqual(self.get("group/marked", "Priority").strip(), "5")

    def test_undo_in_a_script_says_what_it_deletes(self):
        self.check("group create doomed")
        self.assertIn("Undone: Group “doomed” created", self.check("undo"))
        self.assertIn("Redone: Group “doomed” created", self.check("undo"))
        self.check("resource create part --group=doomed --type=generic-application CommandLine=true")
        self.check("group delete doomed --destroy --yes")
        self.assertIn("Undone: Group “doomed” deleted", self.check("config undo"))
        self.assertIn("(deleted)", self.check("config undo --plan"))
        self.assertIn("Redo this change: Group “doomed” deleted?", self.decline("config undo"))
        self.check("group show doomed")
        self.assertRegex(self.check("config undo"), r"(?s)part.*\(deleted\).*Redone: Group “doomed” deleted")
        self.check("group show doomed", 3)

    def test_a_script_undoes_an_import(self) -> None:
        for undo in ("undo", "undo --json"):
            self.apply("format = 2\n[group imported]\n", "--merge")
            self.check(undo)
            self.check("group show imported", 3)

    def test_an_empty_period_is_an_error_only_on_a_terminal(self) -> None:
        line = "events --since 1h --until 2h"
        self.assertIn("is earlier than --since", self.check(line))
        self.assertEqual(json.loads(self.check(line + " --json"))["items"], [])
        self.assertIn("is earlier than --since", self.decline(line, 2))

    def test_undo_keeps_scripts_for_earlier_releases_working(self):
        self.check("fence create f --agent=fence_apc ip=192.0.2.1 username=u")
        self.check("node fence-levels A f")
        code, _, errors = run("undo")
        self.assertEqual(code, 0, errors)
        self.assertIn("Node “A” will have no fence device", errors)

        backups = pathlib.Path(PLACE, "backups")
        backups.mkdir()
        self.check(f"database backup {backups}")
        self.check("group create younger")
        self.check(f"database restore {next(backups.glob('*.db'))} --confirm=Finance")
        self.check("undo", 6)
        self.check("undo --confirm=Other", 6)
        self.check("group show younger", 3)
        self.check("undo --yes")
        self.check("group show younger")

        self.check("cluster set FencingPolicy=none --confirm=Finance")
        self.check("cluster set FencingPolicy=")
        self.check("undo --yes", 6)

    def test_write_errors(self):
        for line in ("status", "status --json", "config export --json", "group list --json=lines", "help", "events -f",
                     "status --follow"):
            with open("/dev/full", "w") as full:
                done = subprocess.run(["cluster", *line.split()], stdout=full, stderr=subprocess.PIPE, env=ENVIRONMENT,
                                      text=True, timeout=LIMIT_S, check=False)
            self.assertEqual(done.returncode, 1, line)
            self.assertIn("Cannot write to standard output", done.stderr)

    def test_events_survive_a_restart(self):
        def read_until(kind):
            while not shown or shown[-1]["kind"] != kind:
                shown.append(json.loads(follower.stdout.readline())["event"])

        shown = []
        self.check("group hold web")
        with subprocess.Popen(["cluster", "events", "-f", "-n", "1", "--json=lines"], stdout=subprocess.PIPE,
                              env=ENVIRONMENT) as follower:
            try:
                shown.append(json.loads(follower.stdout.readline())["event"])
                # While it is stopped, it cannot have subscribed to the new service.
                follower.send_signal(signal.SIGSTOP)
                stop_service(self.service)
                type(self).service = start_service()
                self.check("group release web")
                follower.send_signal(signal.SIGCONT)
                read_until("release")
                stop_service(self.service)
                type(self).service = start_service()
                self.check("group hold web")
                read_until("hold")
            finally:
                follower.send_signal(signal.SIGCONT)
                follower.send_signal(signal.SIGINT)
        self.assertEqual(follower.returncode, 0)
        recorded = json.loads(self.check(f"events --after={shown[0]['id']} --json"))["items"]
        self.assertEqual([event["id"] for event in shown[1:]],
                         [event["id"] for event in recorded if event["id"] <= shown[-1]["id"]])


class Examples(ServiceCase):
    """The examples in the help fit the real service and its resource types. test-command.py runs the remaining ones."""

    OBJECTS = """format = 2
        [group SQL]
        [group SQL Server]
        [group Files]
        [group Web]
        [fence ipmi-b]
        Agent = fence_ipmilan
        ip = 192.0.2.12
        username = admin
        [resource web]
        Group = Web
        Type = generic-application
        CommandLine = /bin/true
        [resource web-ip]
        Group = Web
        Type = ip-address
        Address = 192.0.2.50
        [resource db]
        Group = SQL
        Type = generic-service
        ServiceName = mariadb.service
        """

    def test_examples_with_properties(self):
        self.apply(self.OBJECTS)
        secret = PLACE / "secret"
        secret.write_text("sesame\n")
        verbs = [verb for verb in json.loads(self.check("help --json"))["items"]
                 if verb["verb"] in ("create", "set", "check", "show", "list") and verb["noun"] in
                 ("group", "resource", "type", "fence", "cluster", "node", "template")]
        self.assertGreater(len(verbs), 20)
        for verb in verbs:
            for example in verb["examples"]:
                line = re.sub(r"@/\S+", f"@{secret}", re.sub(r"\b[BC]\b", "A", example))
                if verb["verb"] == "create":
                    line = re.sub(r"create \S+", "create new", line, count=1)
                with self.subTest(example):
                    code, output, errors = run(line + (" --dry-run" if verb["verb"] in ("create", "set") else ""))
                    self.assertEqual((code, errors), (0, ""), output)


if __name__ == "__main__":
    unittest.main()
