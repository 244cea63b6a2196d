#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The application server behind the proxies of the sickness benchmark, on port 8000.

Files in /run/back-end control it. With "slow", each page takes 2 s. With "flaky", 30 % of the requests get status 500.
With a file that is named after a proxy's address, it closes that proxy's connections, so the proxy answers 502.
The path /count tells how many pages it has served.
"""
import asyncio
import contextlib
import pathlib
import random

CONTROL = pathlib.Path("/run/back-end")
SLOW_S = 2
FAILING_SHARE = 0.3
HEADER = b"HTTP/1.0 200 OK\r\nX-Node: back-end\r\nContent-Length: %d\r\n\r\n"


async def main() -> None:
    count = 0

    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        nonlocal count
        with contextlib.closing(writer), contextlib.suppress(OSError, asyncio.IncompleteReadError):
            request = await reader.readuntil(b"\r\n\r\n")
            if (CONTROL / writer.get_extra_info("peername")[0]).exists():
                return
            if (CONTROL / "flaky").exists() and random.random() < FAILING_SHARE:
                writer.write(b"HTTP/1.0 500 Internal Server Error\r\nContent-Length: 0\r\n\r\n")
                return
            if (CONTROL / "slow").exists():
                await asyncio.sleep(SLOW_S)
            page = b"%d" % count if request.startswith(b"GET /count ") else b"A page\n"
            count += 1
            writer.write(HEADER % len(page) + page)

    await (await asyncio.start_server(answer, "0.0.0.0", 8000, backlog=1024)).serve_forever()


if __name__ == "__main__":
    asyncio.run(main())
