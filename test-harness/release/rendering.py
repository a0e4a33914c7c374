"""Runs Helm for the tests. The variable HELM names the program."""
import json
import os
import pathlib
import subprocess
from collections.abc import Iterator
from typing import Any

import yaml

ROOT = pathlib.Path(__file__).resolve().parents[2]
DEPLOY = ROOT / "deploy"
CHART = DEPLOY / "helm"

Tree = dict[str, Any]


class RefusedError(Exception):
    """Helm failed. The message is what it printed."""


def helm(*arguments: str | pathlib.Path, values: Tree | None = None) -> str:
    command = [os.environ["HELM"], *arguments, "--kube-version=1.30.0", "--values=-"]
    result = subprocess.run(command, input=json.dumps(values or {}), capture_output=True, text=True, check=False)
    if result.returncode:
        raise RefusedError(result.stdout + result.stderr)
    return result.stdout


def objects(manifest: str) -> dict[str, Tree]:
    """Returns the objects by "KIND/NAME". The RoleBindings named valkey-operator are told apart by their namespaces."""
    found: dict[str, Tree] = {}
    for item in filter(None, yaml.load_all(manifest, yaml.CSafeLoader)):
        twins = (item["kind"], item["metadata"]["name"]) == ("RoleBinding", "valkey-operator")
        key = f"{item['kind']}/{item['metadata']['namespace' if twins else 'name']}"
        assert key not in found, f"{key} is there twice"
        found[key] = item
    return found


def render(values: Tree, *options: str, chart: pathlib.Path = CHART) -> dict[str, Tree]:
    return objects(helm("template", "valkey", chart, "--namespace=valkey-operator", *options, values=values))


def pod(rendered: dict[str, Tree]) -> Tree:
    template: Tree = rendered["Deployment/valkey-operator"]["spec"]["template"]
    return template


def nested(path: str, value: object) -> Tree:
    """Returns {"a": {"b": value}} for "a.b"."""
    first, _, rest = path.partition(".")
    return {first: nested(rest, value) if rest else value}


def leaves(values: Tree, prefix: str = "") -> Iterator[tuple[str, Any]]:
    """Yields each value with its path. Resources and affinity are one value each."""
    for name, value in values.items():
        if isinstance(value, dict) and value and name not in ("resources", "affinity"):
            yield from leaves(value, f"{prefix}{name}.")
        else:
            yield prefix + name, value
