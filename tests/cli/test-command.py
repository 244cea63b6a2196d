#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The command against the canned service: what it sends, what it shows, what it exits with."""
import json
import re
import select
import shutil
import signal
import subprocess
import unittest

from cluster_case import COMMAND, LIMIT_S, SOURCE, ClusterCase

SQL = "/org/cluster/group/0000000000000001"
WEB = "/org/cluster/resource/a000000000000003"
CLUSTER = "/org/cluster/Cluster"


class Sent(ClusterCase):
    """Words become calls."""

    def check_call(self, line, call, path, arguments, code=0, **more):
        self.check_line(line, code, **more)
        sent_path, sent = self.last_call(call)
        self.assertEqual((sent_path, self.plain(sent)), (path, self.plain(arguments)), line)

    def test_a_large_cluster_is_listed_from_a_compressed_reply(self):
        groups = self.check_line("group list -g Name")
        mark = self.log.with_name("too-large")
        mark.touch()
        self.addCleanup(mark.unlink)
        self.assertEqual(self.check_line("group list -g Name"), groups)
        self.last_call("Cluster.GetCompressedObjects")

    def test_a_service_before_0_5_is_refused(self):
        mark = self.log.with_name("too-old")
        mark.touch()
        self.addCleanup(mark.unlink)
        for line in ("status", "group list", "group offline SQL"):
            code, _, talk = self.run_line(line)
            self.assertEqual(code, 5, line)
            self.assertIn("older than release 0.5", talk, line)

    def test_simple(self):
        self.check_call("move group/SQL C", "Group.Move", SQL, "(objectpath '/org/cluster/node/3', @a{sv} {})")
        self.check_call("group move SQL", "Group.Move", SQL, "(objectpath '/', @a{sv} {})")
        self.check_call("move SQL --best", "Group.Move", SQL, "(objectpath '/', @a{sv} {})")
        self.check_call("group owners SQL A node/B", "Group.SetPreferredOwners", SQL,
                        "([objectpath '/org/cluster/node/1', '/org/cluster/node/2'], @a{sv} {})")
        self.check_call("group owners SQL", "Group.SetPreferredOwners", SQL, "(@ao [], @a{sv} {})")
        self.check_call("resource maintenance web on", "Resource.SetMaintenance", WEB, "(true, @a{sv} {})")
        self.check_call("quorum votes C 0", "Quorum.SetVotes", CLUSTER, "(objectpath '/org/cluster/node/3', uint32 0, @a{sv} {})")
        self.check_call("undo 12", "Cluster.Undo", CLUSTER, "(uint64 12, @a{sv} {})")
        self.check_call("undo", "Cluster.Undo", CLUSTER, "(uint64 214, @a{sv} {})")
        self.check_call("node fence-levels B ipmi-b x,y", "Node.SetFenceLevels", "/org/cluster/node/2",
                        "([['ipmi-b'], ['x', 'y']], @a{sv} {})")
        self.check_call("resource set-dependencies web 'ip1 & (ip2 | db)'", "Resource.SetDependencyExpression", WEB,
                        "('ip1 & (ip2 | db)', @a{sv} {})")

    def test_kind_before_name(self):
        self.check_call("resume node B", "Node.Resume", "/org/cluster/node/2", "(@a{sv} {},)")
        self.check_call("pause node/A", "Node.Pause", "/org/cluster/node/1", "(@a{sv} {},)")
        self.check_call("group hold 0000000000000001", "Group.Hold", SQL, "(@a{sv} {},)")
        self.check_call("group hold 'SQL Server'", "Group.Hold", "/org/cluster/group/0000000000000004", "(@a{sv} {},)")

    def test_options(self):
        self.check_call("group hold SQL --reason 'disk swap' --expect-revision=7 --request-id=r --timeout=5s --confirm=Finance",
                        "Group.Hold", SQL, "({'reason': <'disk swap'>, 'expect-revision': <uint64 7>, 'request-id': <'r'>, "
                        "'timeout-ms': <uint32 5000>, 'confirm': <'Finance'>},)")
        self.check_call("node drain C", "Node.Pause", "/org/cluster/node/3", "({'drain': <true>},)")
        self.check_call("group delete SQL --destroy --yes", "Group.Delete", SQL, "({'destroy': <true>},)")
        self.check_line("group hold SQL --until 2030-01-31T18:00")
        self.assertIn("'until': <uint64 1896112800000000>", self.last_call("Group.Hold")[1])

    def test_words_that_look_like_options(self):
        self.check_call("database set --signature=i -- /x -1", "Database.Set", "/org/cluster/Database", "('/x', <-1>, @a{sv} {})")
        self.check_line("group show -- --json", 3)

    def test_several_providers(self):
        before = len(self.calls("Resource.AddDependency"))
        self.check_line("resource depend web ip1 ip2")
        sent = self.calls("Resource.AddDependency")[before:]
        self.assertEqual([path for path, _ in sent], [WEB, WEB])
        self.assertIn("a000000000000005", sent[0][1])
        self.assertIn("a000000000000006", sent[1][1])

    def test_common_properties(self):
        self.check_call("group set SQL failover-period=6h failover_threshold=never AutoFailback=yes FailbackWindow=22-6 "
                        "AntiAffinity='a,b\\,c'", "Group.SetProperties", SQL,
                        "({'FailoverPeriodMs': <uint64 21600000>, 'FailoverThreshold': <uint32 4294967295>, 'AutoFailback': <true>, "
                        "'FailbackWindow': <(22, 6)>, 'AntiAffinity': <['a', 'b,c']>}, @a{sv} {})")
        self.check_call("group set SQL Priority=", "Group.ResetProperties", SQL, "(['Priority'], @a{sv} {})")
        self.check_call("cluster set BackupInterval=1d", "Cluster.SetProperties", CLUSTER,
                        "({'BackupIntervalMs': <uint32 86400000>}, @a{sv} {})")

    def test_private_properties(self):
        self.check_line("resource set web StopTimeout=1500ms Deep=yes Mode=safe RestartPeriod=15min CommandLine=")
        path, arguments = self.last_call("Resource.SetProperties")
        self.assertEqual(path, WEB)
        common, options = arguments.split("'private':")
        self.assertIn("({'RestartPeriodMs': <uint32 900000>}, ", common)
        for part in ("'StopTimeoutMs': <uint32 1500>", "'Deep': <true>", "'Mode': <'safe'>"):
            self.assertIn(part, options)
        self.assertIn("'reset': <['CommandLine']>", arguments)
        self.check_call("group set SQL --private ticket=4711", "Group.SetPrivateProperties", SQL, "({'ticket': <'4711'>}, @a{sv} {})")

    def test_create(self):
        self.check_line("resource create new --group=Web --type=generic-application CommandLine='sleep 1' RestartThreshold=5")
        self.assertEqual(self.last_call("Group.CreateResource"),
                         ("/org/cluster/group/0000000000000003", "('new', 'generic-application', {'RestartThreshold': <uint32 5>}, "
                          "{'CommandLine': <'sleep 1'>}, @a{sv} {})"))
        self.check_call("group create 'a b' Priority=3000", "Cluster.CreateGroup", CLUSTER,
                        "('a b', {'Priority': <uint32 3000>}, @a{sv} {})")
        self.check_line("resource create new --type=ip-address", 2)
        self.check_line("resource create new --group=None --type=ip-address", 3)

    def test_secrets(self):
        code, _, talk = self.run_line("resource set web Password=hunter2")
        self.assertEqual(code, 2)
        self.assertNotIn("hunter2", talk)
        self.check_line("resource set web Password=-", given="hunter2\n")
        self.assertIn("'Password': <'hunter2'>", self.last_call("Resource.SetPrivateProperties")[1])
        secret = self.log.parent / "secret"
        secret.write_text("from file\n")
        self.check_line(f"resource set web Password=@{secret}")
        self.assertIn("'Password': <'from file'>", self.last_call("Resource.SetPrivateProperties")[1])
        self.check_line("resource set web Password=@/does/not/exist", 2)

    def test_database(self):
        self.check_call("database set /applications/x '12' --signature=u", "Database.Set", "/org/cluster/Database",
                        "('/applications/x', <uint32 12>, @a{sv} {})")
        self.check_call("database transact absent /x revision /y=3 equal /z:u=1 set /x:i=-1 delete /y", "Database.Transact",
                        "/org/cluster/Database",
                        "([('absent', {'key': <'/x'>}), ('revision', {'key': <'/y'>, 'revision': <uint64 3>}), "
                        "('equal', {'key': <'/z'>, 'value': <uint32 1>})], [('set', '/x', <-1>), ('delete', '/y', <false>)], @a{sv} {})")
        self.check_line("database transact absent /x=1", 2)
        self.check_line("database transact set /x", 2)
        self.check_line("database transact frobnicate /x", 2)
        self.check_line("database set /x 1 --signature=zz", 2)

    def test_combined_plan(self):
        self.check_line("plan 'pause node B; move SQL C'")
        self.assertEqual(self.last_call("Cluster.Plan")[1],
                         "([(objectpath '/org/cluster/node/2', 'org.cluster.Node.Pause', @av []), "
                         f"('{SQL}', 'org.cluster.Group.Move', [<objectpath '/org/cluster/node/3'>])], @a{{sv}} {{}})")
        self.check_line("plan 'group delete SQL; group delete Web'", 5)
        self.check_line("plan 'status'", 2)
        self.check_line("plan ';'", 2)


class Examples(ClusterCase):
    """The table of verbs."""

    service_options = ("--volume",)

    def test_every_example_works(self):
        """Each verb's examples are command lines that parse and send, and each verb answers JSON."""
        document = self.check_json("help")
        files = self.log.parent / "cluster.conf"
        files.write_text("[group SQL]\n")
        secret = self.log.parent / "secret"
        secret.write_text("x")
        # In the order of the table, the first example saves the one that the others look at.
        self.check_line(f"snapshot save {self.log.parent}/friday.cluster-snapshot")
        # Those that never end, and those that need another machine.
        skipped = {("", "watch"), ("database", "watch"), ("", "join"), ("setup", "join")}
        for verb in document["items"]:
            self.assertTrue(verb["examples"] and verb["help"], verb)
            for example in verb["examples"]:
                if (verb["noun"], verb["verb"]) in skipped or "-f" in example.split() or "--follow" in example:
                    continue
                line = example.split(" > ")[0].replace("cluster.conf", str(files)).replace("/root/secret", str(secret))
                line = re.sub(r"(\w+\.cluster-snapshot)", rf"{self.log.parent}/\1", line)
                line = line.replace("cib.xml", str(SOURCE / "tests/cli/cibs/database.xml"))
                typed = {"given": "x\n"} if line.startswith("backup confirm") else {}
                with self.subTest(line):
                    code, output, talk = self.run_line(line + " --yes" if "delete" in line else line, **typed)
                    self.assertNotIn(code, (1, 3, 9) if "diff" not in line else (3, 9), f"{line}: {talk}")
                    self.assertFalse(code == 2 and line != "check", f"{line}: {talk}")
                    code, output, talk = self.run_line(re.sub(r"(?= -- )|$", " --json=short", line, count=1), **typed)
                    self.assertEqual(json.loads(output or talk)["schema"], "cluster/1", line)

    def test_what_the_manual_names_exists(self):
        verbs = {(verb["noun"], verb["verb"]) for verb in self.check_json("help")["items"]}
        examples = (SOURCE / "docs" / "man" / "cluster-examples.7").read_text().replace("\\-", "-").replace("\\(aq", "'")
        pages = "".join(page.read_text() for page in SOURCE.glob("docs/*.md"))
        written = re.findall(r"`cluster ([^`]*)`", pages) + re.findall(r"(?m)^    +cluster ([^#\n]*)", pages)
        # Messages name commands too.
        sources = "".join(path.read_text() for folder in ("admin-gui", "cli", "lib", "plugins", "service")
                          for path in SOURCE.glob(f"{folder}/**/*.c"))
        written += re.findall(r"“cluster ([a-z][a-z -]*)[”%A-Z]", sources)
        written += re.findall(r"(?:^|\$\(|\| )cluster ([^#|\n]*)", examples, re.M)
        self.assertGreater(len(written), 100)
        for line in written:
            words = line.replace(")", " ").split()
            if words and not words[0].startswith("-"):
                known = ("", words[0]) in verbs or (words[0], (words + [""])[1]) in verbs
                is_noun = words[1:] in ([], ["…"]) and any(noun == words[0] for noun, _verb in verbs)
                self.assertTrue(known or is_noun, line)

    def test_manual_page(self):
        page = self.check_line("--manual-page")
        for part in (".TH CLUSTER 1", ".SH EXAMPLES", "group move GROUP", ".SH EXIT STATUS", "CLUSTER_BUS_ADDRESS"):
            self.assertIn(part, page)
        groff = shutil.which("groff")
        for name in ("cluster-examples.7", "cluster-json.5", None):
            text = (SOURCE / "docs" / "man" / name).read_text() if name else page
            if groff:
                done = subprocess.run([groff, "-man", "-ww", "-K", "utf8", "-T", "utf8", "-z"], input=text, capture_output=True, text=True, check=True)
                self.assertEqual(done.stderr, "", name)


class Shown(ClusterCase):
    """What people and programs read."""

    def test_status(self):
        output = self.check_line("status")
        for part in ("Finance", "quorum (3 of 3 votes)", "● SQL", "✖ Bad", "the disk is gone", "on hold by anna “end of month”", "maintenance"):
            self.assertIn(part, output)
        self.assertNotIn("\033", output)
        document = self.check_json("status")
        self.assertEqual(document["quorum"]["quorate"], True)
        self.assertIn({"kind": "group", "id": "0000000000000006", "name": "Bad"}, document["problems"])
        self.assertIn("SQL", self.check_line("status --at 10:00"))

    def test_shared_cause_is_said_once(self):
        output = self.check_line("status")
        self.assertEqual(output.count("the disk is gone"), 1, output)
        output = self.check_line("resource list -o Name,Reason")
        self.assertRegex(output, r"ip1 +node C is unclean\nip2 +\(same as ip1\)\n")
        self.assertEqual(self.check_line("resource list -g Reason").count("node C is unclean"), 2)

    def test_ascii_and_colour(self):
        output = self.check_line("status", LC_ALL="C")
        self.assertIn("x Bad", output)
        output.encode("ascii")
        self.assertIn("\033[", self.check_line("status --color=always"))
        self.assertNotIn("\033[", self.check_line("status --color=auto"))
        self.check_line("status --color=blue", 2)

    def test_list_forms(self):
        self.assertEqual(self.check_line("type list -o name").split(),
                         ["type/acme-sql", "type/generic-application", "type/generic-service", "type/ip-address"])
        self.assertEqual(self.check_line("group list -g Name,State").splitlines()[0], "Bad\tfailed")
        self.assertEqual(self.check_line("group show SQL -g failover-period"), "21600000\n")
        self.assertEqual(self.check_line("node list -o Name,State --no-legend").splitlines()[1].split(), ["B", "⏸", "paused"])
        self.check_line("node list -o Nonsense", 2)
        lines = self.check_line("group list --json=lines").splitlines()
        self.assertEqual(json.loads(lines[0])["schema"], "cluster/1")
        self.assertGreater(len(self.check_line("group list --json=pretty").splitlines()), len(lines))
        self.assertEqual({item["name"] for item in self.check_json("group list --problems")["items"]}, {"Bad"})

    def test_control_characters_do_nothing(self):
        for line in ("resource list -o Name,Reason", "explain group/SQL", "resource show broken"):
            self.assertNotIn("\033", self.check_line(line), line)
        self.assertEqual(self.check_json("resource show broken")["resource"]["reason"], "esc \033[31m and\nline")

    def test_json_forms(self):
        group = self.check_json("group show Files")["group"]
        self.assertEqual(group["owner_node"], {"kind": "node", "id": "1", "name": "A"})
        self.assertEqual(group["hold"]["until"], None)
        self.assertEqual(group["failover_period_ms"], 21600000)
        event = self.check_json("events")["items"][0]
        self.assertRegex(event["time"], r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$")
        self.assertGreaterEqual(event["time_age_ms"], 0)
        self.assertEqual(self.check_json("resource show web")["resource"]["private_properties"]["Password"], True)
        self.assertEqual(self.check_json("database get /number")["item"], {"key": "/number", "type": "u", "text": "12", "value": 12})

    def test_errors_as_json(self):
        code, output, talk = self.run_line("group online Locked --json")
        error = json.loads(talk)["error"]
        self.assertEqual((code, output), (4, ""))
        self.assertEqual((error["code"], error["exit"], error["object"]), ("NotAuthorized", 4, "group/Locked"))
        self.assertEqual(set(error), {"code", "exit", "object", "message", "remedy", "details"})
        code, _, talk = self.run_line("nonsense --json=short")
        self.assertEqual((code, json.loads(talk)["error"]["exit"]), (2, 2))

    def test_type_explains_properties(self):
        output = self.check_line("type show generic-application")
        for part in ("StopTimeoutMs", "default 30s", "unit ms", "flags secret", "choices fast, safe", "What Deep is for."):
            self.assertIn(part, output)

    def test_config_commands_make_it_again(self):
        lines = self.check_line("config commands").splitlines()
        self.assertEqual(self.calls("Database.Snapshot"), [], "read-only users may not call it")
        self.assertIn("cluster cluster set EventsKept=100000", lines)
        self.assertIn("cluster group create SQL FailoverPeriodMs=6h Priority=2000", lines)
        self.assertIn("cluster resource set-dependencies web web-ip", lines)
        self.assertIn("cluster group online SQL", lines)
        web = next(line for line in lines if " web " in line and "create" in line)
        self.assertIn("Password=@FILE", web)
        self.assertNotIn("hidden", web)
        self.check_line(web.removeprefix("cluster ").replace("Password=@FILE", ""))
        self.assertIn("\"it's a 'test'\"", self.last_call("Group.CreateResource")[1])

    def test_a_log_says_that_it_is_cut(self):
        for line in ("resource log web --since=1h", "resource log web --since=1h -n 8000"):
            self.assertIn("left out. To read them, add: --until=2026-01-31T18:00:00.000001Z\n", self.run_line(line)[2])
            self.assertTrue(self.check_json(line)["truncated"])
        for line in ("resource log web", "resource log web --since=1h -n 2", "log A", "log A -n 2"):
            self.assertEqual(self.run_line(line)[2], "")
        self.assertEqual([self.check_json(line)["truncated"] for line in ("resource log web", "log A", "log A -n 2")],
                         [False, False, True])

    def test_diff(self):
        file = self.log.parent / "same.conf"
        text = self.check_line("config export")
        file.write_text(text)
        self.assertEqual(self.check_line(f"config diff {file}"), "")
        self.assertIn("+more", self.check_line("config diff -", 1, given=text + "more\n"))
        self.check_line("config diff /does/not/exist", 2)

    def test_help_teaches_one_way(self):
        overview = self.check_line("help")
        for usual, rare in (("maintenance on", "group hold"), ("node drain", "node pause"), ("online GROUP", "resource reset")):
            self.assertIn(usual, overview)
            self.assertIn(usual, self.check_line(f"help {rare}").partition("The usual way")[2])
            common, _, others = self.check_line(f"help {rare.split()[0]}").partition("Rarely needed")
            self.assertEqual((f"  {rare} " in common, f"  {rare} " in others), (False, True), rare)
        self.assertNotIn("  pause ", overview)

    def test_help(self):
        self.assertIn("FailoverPeriodMs", self.check_line("help group set"))
        self.assertEqual(self.check_line("group set --help"), self.check_line("help group set"))
        self.assertIn("Usage:", self.check_line("--help"))
        self.check_line("help frobnicate", 2)
        self.assertRegex(self.check_line("--version"), r"^cluster \d")


class Exits(ClusterCase):
    """The exit codes of cluster(1)."""

    def test_codes(self):
        for line, code in {
            "group online Locked": 4, "group online Minority": 10, "group online Changed": 11, "group online Guarded": 6,
            "group online Refused": 5, "group online Newer": 5, "group online Doubtful": 8, "group online Bad": 7,
            "group online None": 3, "online Twin": 2, "group": 0, "group frobnicate": 2, "gro list": 2, "group li": 2,
            "group online": 2, "group online SQL --drain": 2, "group online SQL --wait --no-wait": 2, "group set SQL Nonsense=1": 2,
            "group set SQL Priority=x": 2, "group set SQL Hold=1": 2, "group online SQL --json=xml": 2,
            "group hold SQL --expect-revision=x": 2, "group hold SQL --until yesterday-ish": 2, "resource can-depend web db": 5,
            "quorum what-if A": 10, "database get /none": 3, "explain type/ip-address": 2, "validate": 0, "validate --strict": 5,
            "node online A": 2, "move SQL node/None": 3, "move resource/web": 2,
        }.items():
            with self.subTest(line):
                self.check_line(line, code)

    def test_text_is_utf8(self):
        result, output, talk = self.run_words("group", "create", b"\xff\xfe")
        self.assertEqual((result, output), (2, ""))
        self.assertEqual(talk, "cluster: “\N{REPLACEMENT CHARACTER}\N{REPLACEMENT CHARACTER}” is not valid UTF-8. "
                               "Check the encoding of your terminal or script\n")

    def test_wrong_number(self):
        _result, _output, talk = self.run_line("group set SQL Priority=x")
        self.assertIn("Priority must be a whole number, 0 or more. “x” is invalid", talk)

    def test_findings(self):
        self.assertIn(": one node only. add one\n", self.check_line("validate"))

    def test_plan_of_what_is_refused(self):
        self.check_line("group online Refused --plan", 5)
        self.check_line("group online Changed --plan", 5)
        self.check_line("group online Locked --plan", 4)
        self.check_line("group offline SQL --plan --strict", 5)
        self.check_line("group offline SQL --plan")

    def test_plan_told(self):
        self.assertIn("  1  take db offline on A  (~2", self.check_line("group offline SQL --plan"))
        plan = self.check_json("group offline SQL --plan")["plan"]
        self.assertEqual(plan["steps"], [{"number": 1, "action": "offline", "object": {"kind": "resource", "id": "a" + "0" * 14 + "1", "name": "db"},
                                          "name": "db", "node": "A", "expected_ms": 2000}])
        self.assertEqual((plan["duration_ms"], plan["warnings"]), (2000, ["B is paused"]))

    def test_strict_changes_nothing(self):
        before = len(self.calls("Group.Hold"))
        self.check_line("group hold SQL --strict", 5)
        self.assertTrue(all("'plan': <true>" in arguments for _, arguments in self.calls("Group.Hold")[before:]))

    def test_confirmation(self):
        before = len(self.calls())
        for line in ("group delete SQL --destroy", "node stop A", "resource fail web", "node evict B --yes", "quorum force A",
                     "cluster shutdown --yes", "database restore /x"):
            with self.subTest(line):
                self.check_line(line, 6)
        self.assertEqual(len(self.calls()), before)
        self.check_line("group delete SQL --destroy --plan")
        self.check_line("node evict B --confirm=Finance")
        self.assertIn("'confirm': <'Finance'>", self.last_call("Node.Evict")[1])

    def test_idempotent(self):
        self.assertEqual(self.check_line("group online SQL"), "group/SQL is already online\n")
        self.assertTrue(self.check_json("group online SQL")["items"][0]["already"])

    def test_online_reports_where_a_retry_has_led(self):
        self.assertIn("is online on A", self.check_line("group online 'SQL Server'"))
        self.assertIn("is online on B", self.check_line("group online 'SQL Server'"))

    def test_bulk(self):
        output = self.check_line("group online Files SQL Bad", 12)
        self.assertIn("group/Files is online", output)
        self.assertIn("already online", output)
        self.check_line("group hold Locked Minority", 4)
        document = json.loads(self.check_line("group online Web Bad --json", 12))
        self.assertEqual([item["done"] for item in document["items"]], [True, False])

    def test_waiting(self):
        self.assertRegex(self.check_line("group online Slow --no-wait"), r"^\d+\n$")
        code, _, talk = self.run_line("group online Slow --wait=300ms")
        self.assertEqual(code, 8)
        self.assertIn("cluster operation wait", talk)
        number = self.check_line("group online Slow --no-wait").strip()
        self.check_line(f"operation wait {number} --wait=200ms", 8)
        self.check_line(f"operation cancel {number} --reason enough")
        self.assertEqual(self.last_call("Job.Cancel")[1], "({'reason': <'enough'>},)")
        self.check_line("operation wait 12")

    def test_interrupt(self):
        with subprocess.Popen([COMMAND, "group", "online", "Slow"], env=self.environment(), stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE, text=True) as waiting:
            before = len(self.calls("Group.Online"))
            while waiting.poll() is None and not self.is_waiting(waiting.pid):
                select.select([], [], [], 0.01)
            self.assertGreaterEqual(len(self.calls("Group.Online")), before)
            waiting.send_signal(signal.SIGINT)
            _, talk = waiting.communicate(timeout=LIMIT_S)
            self.assertEqual(waiting.returncode, 8)
            self.assertIn("is still running", talk)

    @staticmethod
    def is_waiting(pid):
        """Whether the process has its handler of SIGINT: only then does it wait."""
        with open(f"/proc/{pid}/status", encoding="ascii") as status:
            caught = next(line for line in status if line.startswith("SigCgt:"))
        return bool(int(caught.split()[1], 16) & 1 << (signal.SIGINT - 1))

    def test_check(self):
        code, output, _ = self.run_line("check")
        self.assertEqual(code, 2)
        self.assertRegex(output, r"^CLUSTER CRITICAL - [^|\n]*Group “Bad” has failed[^|\n]* \| nodes=\d+;;;0;3 .*\n$")
        code, output, _ = self.run_line("check", CLUSTER_BUS_ADDRESS="unix:path=/nowhere")
        self.assertEqual(code, 3)
        self.assertTrue(output.startswith("CLUSTER UNKNOWN - "))

    def test_unreachable(self):
        self.check_line("status", 9, CLUSTER_BUS_ADDRESS="unix:path=/nowhere")
        self.check_line("status --bus-address=nonsense", 9)


class Streams(ClusterCase):
    """What goes on until it is stopped, and what happens when the service goes away."""

    def follow(self, *words):
        process = subprocess.Popen([COMMAND, *words], env=self.environment(), stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.addCleanup(self.end_stream, process)
        return process

    @staticmethod
    def end_stream(process):
        process.kill()
        process.communicate()

    def test_status_follow_and_loss(self):
        stream = self.follow("status", "--follow", "--json=lines")
        self.assertEqual(json.loads(stream.stdout.readline())["document"], "status")
        self.check_line("group online Files")
        line = json.loads(stream.stdout.readline())
        while line["object"]["kind"] != "group":
            line = json.loads(stream.stdout.readline())
        self.assertEqual((line["object"]["name"], line["from"], line["to"]), ("Files", "offline", "online"))
        events = self.follow("events", "-f", "--json=lines")
        self.assertEqual(json.loads(events.stdout.readline())["event"]["id"], 1)
        self.assertEqual(json.loads(events.stdout.readline())["event"]["id"], 2)
        waiting = self.follow("group", "online", "Slow")
        while not Exits.is_waiting(waiting.pid):
            select.select([], [], [], 0.01)
        self.service.kill()
        for process in (stream, waiting):
            _, talk = process.communicate(timeout=LIMIT_S)
            self.assertEqual(process.returncode, 9, talk)
        self.addClassCleanup(self.end, self.start_service())
        self.assertEqual(json.loads(events.stdout.readline())["event"]["id"], 3)

    def test_watch_needs_a_terminal(self):
        self.check_line("watch", 2)


if __name__ == "__main__":
    unittest.main(verbosity=1)
