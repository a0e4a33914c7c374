#!/usr/bin/python3
"""Writes the manifests, the Helm chart and the kubectl plugin of a release into a folder. Usage: manifests.py FOLDER IMAGE

VALKEY_OPERATOR_RELEASE_URL is the address under which the files will be published. The manifest for krew names it.
It runs in Debian's Python, which may not be the first on the PATH, because it needs the package python3-yaml.
"""
import gzip
import hashlib
import io
import json
import os
import pathlib
import sys
import tarfile

import yaml

DEPLOY = pathlib.Path(__file__).resolve().parent.parent

V06_COLUMNS = {
    "valkeyclusters": [("Config", "string", "spec.configRef"), ("Shards", "integer", "spec.shards"),
                       ("Replicas", "integer", "spec.replicasPerShard"), ("State", "string", "status.state")],
    "valkeynodes": [("Cluster", "string", "spec.clusterName"), ("Image", "string", "spec.image"),
                    ("Lifecycle", "string", "status.lifecycle")],
    "valkeyconfigs": [("ImageRef", "string", "spec.imageRef"), ("BaseRef", "string", "spec.baseRef")],
    "valkeyimages": [("Repository", "string", "spec.repository"), ("Tag", "string", "spec.tag"), ("Version", "string", "spec.version")],
    "valkeyroles": [("Age", "date", "metadata.creationTimestamp")],
}


def only_line(file: pathlib.Path, start: str) -> tuple[list[str], int]:
    """Returns the file's lines, and the index of the one that begins with `start` after its indentation."""
    lines = file.read_text().splitlines(keepends=True)
    found = [index for index, line in enumerate(lines) if line.lstrip().startswith(start)]
    if len(found) != 1:
        sys.exit(f"{file} has {len(found)} lines that begin with '{start}', but it must have one")
    return lines, found[0]


def with_image(file: pathlib.Path, image: str) -> str:
    """Returns the file with another image, and without the comment above it, which is about the default."""
    lines, at = only_line(file, "image: ")
    indentation, default = lines[at].rstrip().split("image: ")
    if image != default:
        lines[at] = f"{indentation}image: {json.dumps(image)}\n"
        if lines[at - 1].lstrip().startswith("#"):
            del lines[at - 1]
    return "".join(lines)


def with_v06_columns(crd: pathlib.Path) -> str:
    """Returns a CRD that prints just the columns of v0.6. The others come with -o wide. A kind that v0.6 lacks keeps its columns."""
    if crd.stem not in V06_COLUMNS:
        return crd.read_text()
    columns = V06_COLUMNS[crd.stem]
    lines, heading = only_line(crd, "additionalPrinterColumns:")
    end = heading + 1
    while lines[end].lstrip().startswith("- {"):
        end += 1
    first = [f"        - {{name: {name}, type: {kind}, jsonPath: .{path}}}\n" for name, kind, path in columns]
    wide = [line.replace(", priority: 1}", "}").rstrip().removesuffix("}") + ", priority: 1}\n"
            for line in lines[heading + 1:end] if not any(path in line for _, _, path in columns)]
    return "".join(lines[:heading + 1] + first + wide + lines[end:])


def as_json_list(files: list[pathlib.Path]) -> str:
    """Returns the object of each YAML file in one List, which kubectl applies like the files themselves."""
    items = [yaml.load(file.read_text(), yaml.CSafeLoader) for file in files]
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": items}, indent=2) + "\n"


def write_archive(archive: pathlib.Path, files: dict[str, bytes], mode: int) -> None:
    """Leaves out times and owners, so that the same files give the same checksum."""
    with gzip.GzipFile(archive, "wb", mtime=0) as packed, tarfile.open(fileobj=packed, mode="w") as tar:
        for name, content in sorted(files.items()):
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(content), mode
            tar.addfile(entry, io.BytesIO(content))


def contents(folder: pathlib.Path, prefix: str) -> dict[str, bytes]:
    files: dict[str, bytes] = {}
    for path in folder.iterdir():
        files |= contents(path, f"{prefix}{path.name}/") if path.is_dir() else {prefix + path.name: path.read_bytes()}
    return files


def krew_manifest(archive: pathlib.Path, version: str) -> str:
    folder = os.environ.get("VALKEY_OPERATOR_RELEASE_URL") or "https://unpublished.invalid"
    return f"""apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: valkey
spec:
  version: v{version}
  shortDescription: Look at and work with ValkeyClusters
  description: |
    Shows the shards, pods, volumes and backups of a cluster of the Valkey Operator,
    and explains what the operator waits for. Runs valkey-cli, failovers, restarts,
    backups and restores.
  caveats: The plugin needs bash and jq.
  platforms:
    - selector:
        matchExpressions:
          - {{key: os, operator: In, values: [darwin, linux]}}
      uri: {json.dumps(f"{folder.rstrip('/')}/{archive.name}")}
      sha256: "{hashlib.sha256(archive.read_bytes()).hexdigest()}"
      bin: kubectl-valkey
"""


def main(target: pathlib.Path, image: str) -> None:
    crds = sorted(DEPLOY.glob("crds/*.yaml"))
    (target / "operator.yaml").write_text(with_image(DEPLOY / "operator.yaml", image))
    for optional in ("catalog.yaml", "confinement.yaml"):
        (target / optional).write_text((DEPLOY / optional).read_text())
    (target / "crds.yaml").write_text("---\n".join(crd.read_text() for crd in crds))
    (target / "crds.json").write_text(as_json_list(crds))
    (target / "crds-v06-columns.yaml").write_text("---\n".join(map(with_v06_columns, crds)))

    lines, at = only_line(DEPLOY / "helm/Chart.yaml", "version: ")
    chart = contents(DEPLOY / "helm", "valkey-operator/")
    chart["valkey-operator/values.yaml"] = with_image(DEPLOY / "helm/values.yaml", image).encode()
    version = lines[at].split()[1]
    write_archive(target / f"valkey-operator-{version}.tgz", chart, 0o644)

    plugin = target / "kubectl-valkey.tgz"
    write_archive(plugin, contents(DEPLOY / "plugin", ""), 0o755)
    (target / "valkey.yaml").write_text(krew_manifest(plugin, version))


if __name__ == "__main__":
    if len(sys.argv) != 3 or not pathlib.Path(sys.argv[1]).is_dir():
        sys.exit("usage: manifests.py FOLDER IMAGE, with a folder that exists")
    main(pathlib.Path(sys.argv[1]), sys.argv[2])
