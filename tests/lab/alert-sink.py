#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Receives webhooks on port 8080 and mail on port 2525 of a lab node, and writes one line for each to /shared.

While /shared/refuse exists, webhooks get the status 503.
"""
import email
import email.policy
import http.server
import json
import os
import subprocess

from aiosmtpd.controller import Controller


def append(name, line):
    with open(f"/shared/{name}", "a", encoding="utf-8") as file:
        file.write(line + "\n")


class Hooks(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        is_refused = os.path.exists("/shared/refuse")
        if not is_refused:
            sender = "n" + self.client_address[0].split(".")[-1]
            append("hooks", f"{event['id']} {event['kind']} {event['name']} from {sender}")
        self.send_response(503 if is_refused else 204)
        self.end_headers()


class Mails:
    async def handle_DATA(self, server, session, envelope):
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        append("mails", f"{envelope.rcpt_tos[0]} {mail['Subject']}")
        return "250 OK"


def main():
    server = http.server.ThreadingHTTPServer(("", 8080), Hooks)
    Controller(Mails(), hostname="0.0.0.0", port=2525, server_hostname="sink", ready_timeout=120).start()
    subprocess.run(["systemd-notify", "--ready"], check=True)
    server.serve_forever()


main()
