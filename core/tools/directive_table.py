#!/usr/bin/env python3
"""Prints the rows of core's DirectiveTable. Usage: directive_table.py SERVER..., a valkey-server of each release, the oldest first.

No command lists a directive's type, so this gives each one wrong values and reads the complaints.
"""
import pathlib
import re
import socket
import subprocess
import sys
import tempfile
import time

LARGEST = 2**63 - 1


def complaint(server, line):
    """What a server says about a line of its file; nothing if it gets as far as the next one, with which it never starts."""
    ended = subprocess.run([server, "-"], input=f"{line}\nend-of-probe\n", text=True, capture_output=True, check=False)
    return "" if "end-of-probe" in ended.stderr else ended.stderr.strip().splitlines()[-1]


def kind(server, name):
    words = complaint(server, f"{name} ?")
    several = any("wrong number" not in complaint(server, name + " ?" * count) for count in (2, 3))
    if "'yes' or 'no'" in words:
        return "WORD yes,no"
    if "one of the following" in words:
        return ("WORDS " if several else "WORD ") + words.split(": ")[1].replace(" ", "")
    if "integer" in words or "memory" in words:
        extremes = " ".join(complaint(server, f"{name} {value}") for value in (-LARGEST, 0, LARGEST, 2**64 - 1))
        bounds = re.search(r"(?<!percentage )argument must be between (-?\d+) and (\d+)", extremes)
        least, most = map(int, bounds.groups()) if bounds else (0, LARGEST)
        return f"{'NUMBER' if 'integer' in words else 'SHARE' if 'percent' in words else 'BYTES'} {least},{min(most, LARGEST)}"
    return "LIST -" if several else "TEXT -"


def read(link):
    line = link.readline().rstrip()
    if line[0] == "*":
        return [read(link) for _ in range(int(line[1:]))]
    return link.readline().rstrip("\r\n") if line[0] == "$" else line


def rows(server, link):
    def call(*words):
        link.write(f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words))
        link.flush()
        return read(link)

    # Hidden directives are told only to those who know their names.
    texts = set(re.findall(rb"[a-z][a-z0-9_-]{3,}(?=\0)", pathlib.Path(server).read_bytes()))
    told = call("CONFIG", "GET", "*", *(text.decode() for text in texts))
    values = dict(zip(told[::2], told[1::2]))
    for name in values:
        fixed = re.search("(immutable|protected) config", call("CONFIG", "SET", name, values[name]))
        yield name, f"{'start' if fixed else 'live'} {kind(server, name)}"


def main():
    releases = {}
    for server in sys.argv[1:]:
        release = re.search(r"v=(\d+\.\d+)", subprocess.check_output([server, "--version"], text=True))[1]
        with tempfile.TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX) as wire, subprocess.Popen(
                [server, "--port", "0", "--unixsocket", "socket"], cwd=folder, stdout=subprocess.DEVNULL) as process:
            try:
                while wire.connect_ex(f"{folder}/socket") and process.poll() is None:
                    time.sleep(0.05)
                for row in rows(server, wire.makefile("rw", newline="")):
                    releases.setdefault(row, []).append(release)
            finally:
                process.kill()
    for (name, rest), known in sorted(releases.items(), key=lambda row: (row[0][0], row[1])):
        print(name, known[0], known[-1], rest)


main()
