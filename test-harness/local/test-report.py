#!/usr/bin/env python3
"""test-report.py SINCE FOLDER...: prints the slowest tests, those that failed, and the end of one timeline.

Reads the XML reports of Surefire and Failsafe below each FOLDER. Ignores reports that are older than SINCE, in seconds since
1970. Failures come last, because CI may keep only the end of its output.
"""

from __future__ import annotations

import pathlib
import sys
from collections.abc import Iterator
from typing import NamedTuple
from xml.etree import ElementTree

SHOWN = 20
LINES_OF_REASON = 6
LINES_OF_TIMELINE = 25


class Test(NamedTuple):
    """One test of a report, with its failures and what it has printed."""

    seconds: float
    name: str
    failures: list[ElementTree.Element]
    output: str


def reports(since: float, folders: list[str]) -> Iterator[pathlib.Path]:
    """Yields the paths of the reports that were written since then."""
    for folder in folders:
        for path in pathlib.Path(folder).glob("**/TEST-*.xml"):
            if path.stat().st_mtime >= since:
                yield path


def tests(path: pathlib.Path) -> Iterator[Test]:
    """Yields each test in a report."""
    try:
        suite = ElementTree.parse(path).getroot()
    except ElementTree.ParseError as error:
        # The tests' JVM was killed while it wrote the report.
        print(f"test report: {path} is incomplete: {error}", file=sys.stderr)
        return
    for case in suite.iter("testcase"):
        yield Test(
            float(case.get("time", "0").replace(",", "")),
            case.get("classname", "").rsplit(".", 1)[-1] + "." + case.get("name", ""),
            case.findall("failure") + case.findall("error"),
            case.findtext("system-out", ""),
        )


def explain(name: str, failure: ElementTree.Element) -> None:
    """Prints the start and the end of the reason, and the line of the test's class at which it failed."""
    reason = (failure.get("message") or failure.get("type") or "").strip().splitlines()
    if len(reason) > LINES_OF_REASON:
        # A program that fails says why at the end of its output.
        reason = reason[:LINES_OF_REASON] + reason[LINES_OF_REASON:][-2:]
    frames = [line for line in "".join(failure.itertext()).splitlines() if f"({name.split('.')[0]}.java:" in line]
    print(f"  {name}")
    for line in reason + ["at " + frame[frame.rindex("(") + 1 :].rstrip(")") for frame in frames[:1]]:
        print(f"    {line.strip()[:200]}")


def timeline(test: Test) -> list[str]:
    """Returns the last things that happened in a scenario, and nothing for another test."""
    history = test.output.partition("==== timeline of ")[2].partition("\n---- now: ")[0]
    return history.splitlines()[1:][-LINES_OF_TIMELINE:]


def main() -> None:
    """Prints nothing if no test ran, so that it can follow any tier."""
    since = float(sys.argv[1])
    found = [test for path in reports(since, sys.argv[2:]) for test in tests(path)]
    if not found:
        return
    found.sort(key=lambda test: -test.seconds)
    print(f"The {len(found[:SHOWN])} slowest of {len(found)} tests, in seconds:")
    for test in found[:SHOWN]:
        print(f"  {test.seconds:7.1f}  {test.name}")
    failed = [test for test in found if test.failures]
    for test in [test for test in failed if timeline(test)][:1]:
        print(f"The end of the timeline of {test.name}:")
        for line in timeline(test):
            print(f"  {line[:240]}")
    print(f"Failed tests: {len(failed)}")
    for test in failed[:SHOWN]:
        explain(test.name, test.failures[0])


if __name__ == "__main__":
    main()
