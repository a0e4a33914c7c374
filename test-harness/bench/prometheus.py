"""The Prometheus of ./dev up --monitoring, and the dashboard that asks it."""
import json
import os
import pathlib
import sys
import urllib.parse
import urllib.request
from typing import Any

from ground import REPOSITORY

STATE = pathlib.Path(os.environ["VALKEY_OPERATOR_IT_STATE_DIR"])
SHIPPED = pathlib.Path(REPOSITORY, "deploy/monitoring")
PANELS: list[dict[str, Any]] = json.loads((SHIPPED / "dashboard.json").read_text())["panels"]


def need_prometheus() -> None:
    if not (STATE / "rules.yaml").exists():
        sys.exit("Prometheus does not run: ./dev up --monitoring")


def ask(path: str, **form: str | float) -> bytes:
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    return bytes(direct.open(f"http://127.0.0.1:9090/{path}", urllib.parse.urlencode(form).encode(), 10).read())


def query(expression: str, **period: float) -> list[dict[str, Any]]:
    """Returns the series as they are now, or over a period with start, end and step."""
    path = "api/v1/query_range" if period else "api/v1/query"
    return list(json.loads(ask(path, query=expression, **period))["data"]["result"])


def expression_of(panel: dict[str, Any], namespace: str, cluster: str) -> str:
    return str(panel["targets"][0]["expr"]).replace("$namespace", namespace).replace("$cluster", cluster)
