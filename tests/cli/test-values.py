#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""A value means what was typed, or gets an error or a warning. Runs against the real service."""
import json
import unittest
import unittest.mock

from real_service import ENVIRONMENT, PLACE, ServiceCase

APP = "format = 2\n[resource app]\n"
TEMPLATE = """[Template]
Name = Job
[Question parameters]
Name = Parameters
Form = lines
[Question user]
Name = User
[Question check]
Name = Check
Form = words
[Resource job]
Type = generic-script
NamePattern = {name}-job
[Properties job]
ScriptPath = /bin/true
Parameters = {parameters}
Usre = {user}
"""


class Values(ServiceCase):
    def setUp(self):
        (PLACE / "password").write_text("sesame\n")
        self.check("group create web")
        self.check("resource create app --group=web --type=generic-application CommandLine=/bin/true")

    def private(self, name):
        return json.loads(self.check(f"resource show {name} --json"))["resource"]["private_properties"]

    def assert_stored(self, resource, line):
        """Secrets cannot be read, but a comparison tells whether they differ."""
        self.check("config diff - --merge", 0, f"format = 2\n[resource {resource}]\n{line}\n".encode())

    def test_an_export_with_shell_syntax_loads_and_is_a_problem(self):
        self.assertIn("without a shell", self.check("resource set app 'CheckCommand=true && false'", 2))
        self.assertIn("app: CheckCommand", self.apply(APP + "CheckCommand = true && false\n", "--merge"))
        for export in (self.export(), self.check("config export")):
            self.apply(self.empty)
            self.apply(export)
            self.assertEqual(self.private("app")["CheckCommand"], "true && false")
            self.assertIn("shell-syntax:app", self.check("problems"))
        self.check("resource set app StopSignal=SIGINT")

    def test_an_argument_that_resembles_shell_syntax_gets_a_warning(self) -> None:
        for argument in ("jdbc:h2:db;MODE=x", "--match=a|b", "Outer$Inner", "<a@example.org>", "-Dlog=${app.home}",
                         "-exec rm {} ;"):
            self.assertIn("without a shell", self.check(f"resource set app 'CommandLine=/bin/true {argument}'"))
            self.assertEqual(self.private("app")["CommandLine"], f"/bin/true {argument}")
        for argument in ("a;b >log", "a||b", "a | b", "a; b", "--home=$HOME", "${HOME}"):
            self.check(f"resource set app 'CommandLine=/bin/true {argument}'", 2)

    def test_an_export_with_a_hidden_command_loads_elsewhere(self):
        self.check("resource set app 'CheckCommand=/bin/true postgres://shop:sesame@db/shop'")
        export = self.export()
        self.apply(self.empty)
        self.assertNotIn("shell", self.apply(export) + self.check("problems"))

    def test_a_plan_shows_the_values_of_a_new_resource_but_no_secrets(self):
        plan = self.apply("format = 2\n[resource new]\nType = generic-application\nGroup = web\n"
                          "CommandLine = /bin/false\nEnvironment = DB_PASSWORD=sesame\n"
                          "SecretProperties = StopCommand\nStopCommand = /bin/true sesame\n"
                          "[resource db]\nType = postgresql-replicated\nGroup = web\nReplicationPassword = sesame\n",
                          "--merge --plan")
        self.assertIn("CommandLine: - -> /bin/false", plan)
        self.assertNotIn("sesame", plan)

    def test_entries_read_passwords(self):
        for source in (f"@{PLACE}/password", "@password", "-"):
            self.check("resource set app Environment=")
            self.check(f"resource set app Environment=DB_PASSWORD={source},DATA=@password", given=b"sesame\n")
            self.assert_stored("app", "Environment = DB_PASSWORD=sesame, DATA=@password")
        self.check("resource set app Environment=DB_PASSWORD=@/missing", 2)
        self.assertIn("names no file", self.check("resource set app Environment=DB_PASSWORD=@dm1n"))
        self.assert_stored("app", "Environment = DB_PASSWORD=@dm1n")
        self.check("resource create job --group=web --type=generic-script ScriptPath=/bin/true "
                   "Parameters.passwd=@password Parameters.pin=@password SecretProperties=pin")
        self.check("resource set job Parameters.a=1")
        self.assert_stored("job", "Parameters = a=1, passwd=sesame, pin=sesame")

    def test_a_file_cannot_store_a_path_as_a_password(self):
        for text in (APP + "Environment = DB_PASSWORD=@/root/password\n",
                     "format = 2\n[fence f]\nAgent = fence_apc\nip = 192.0.2.1\nusername = u\npassword = @/root/pw\n"):
            self.assertIn("@FILE", self.apply(text, "--merge", 2))
        self.apply(APP + "Environment = DATA=@/root/data\nStopCommand = /bin/true --password=@/root/pw\n", "--merge")

    def test_settings_ignore_case_and_keep_blanks(self):
        self.check("resource create db --group=web --type=postgresql-replicated ReplicationPassword=@password "
                   "Settings.timezone=UTC Settings.work_mem=4MB")
        self.check("resource set db Settings.TimeZone=GMT Settings.Work_Mem= 'Settings.log_line_prefix=%m [%p] '")
        self.assertEqual([line for line in self.export().splitlines() if line.startswith("Settings")],
                         ['Settings.TimeZone = GMT', 'Settings.log_line_prefix = "%m [%p] "'])
        self.assertIn("twice", self.check("resource set db Settings=timezone=UTC,TimeZone=GMT"))
        self.check("resource set db Settings= Settings.jit=off")
        self.assertEqual(self.private("db")["Settings"], {"jit": "off"})

    def test_the_last_word_counts(self):
        self.check("resource set app RestartThreshold= RestartThreshold=5")
        self.assertEqual(self.get("resource/app", "RestartThreshold"), "5")

    def test_doubtful_values_get_a_warning(self):
        for words, warning in [("Environment=A=1 Environment=B=2", "more than once"),
                               ("Environment=A=1,A=2", "twice"),
                               ("Environment=PATH=$PATH:/opt", "not expanded"),
                               ("Environment=DATA=~/data", "not expanded"),
                               ("'Environment=A=1 B=2'", "after the blank"),
                               ("'Environment=A=\"1 2\"'", "quotes"),
                               ("Environment=OPTIONS=-Da=1,-Db=2", "unlikely name"),
                               ("'StopCommand=/bin/ls /run/app/*.pid'", "not expanded")]:
            self.assertIn(warning, self.check(f"resource set app {words}"))
        plain = self.check("resource set app 'Environment=A=-x -Db=2,db.type=a$' 'StopCommand=/bin/true --from=*'")
        self.assertEqual(len(plain.splitlines()), 1, plain)
        self.assertIn("no arguments", self.check("alert create log '--program=/bin/true -t cluster'"))
        self.assertIn("has passed", self.check("group hold web --until=2020-01-01"))

    def test_ambiguous_values_are_refused(self):
        for line in ("resource set app RestartPeriod=60.000ms", "resource set app RestartDelay=0.0001ms",
                     "alert create ops --mail=a@example.org --mail b@example.org", "group hold web --until=15250284w"):
            self.check(line, 2)

    def test_templates(self):
        (PLACE / "job.template").write_text(TEMPLATE)
        create = "group create night --template=job"
        with unittest.mock.patch.dict(ENVIRONMENT, CLUSTER_TEMPLATE_PATH=str(PLACE)):
            for check in ("a && b", 'sh -c "a b"', "a >/dev/null", "a $HOME"):
                self.assertIn("split at blanks", self.check(f"{create} '--set=check={check}'", 2))
            said = self.check(f"{create} --set=parameters=a=1 --set=parameters=passwd=@password "
                              "'--set=check=curl http://h/?a=1&b=2'")
        self.assertIn("Did you mean “User”?", said)
        self.assert_stored("night-job", "Parameters = a=1, passwd=sesame")


if __name__ == "__main__":
    unittest.main()
