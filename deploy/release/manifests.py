#!/usr/bin/env python3
"""Writes the manifests, the Helm chart and the kubectl plugin of a release into a folder. Usage: manifests.py FOLDER IMAGE"""
import gzip
import io
import json
import pathlib
import sys
import tarfile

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


def write_archive(archive: pathlib.Path, files: dict[str, bytes], mode: int) -> None:
    """Leaves out times and owners, so that the same files give the same checksum."""
    with gzip.GzipFile(archive, "wb", mtime=0) as packed, tarfile.open(fileobj=packed, mode="w") as tar:
        for name, content in sorted(files.items()):
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(content), mode
            tar.addfile(entry, io.BytesIO(content))


def contents(folder: pathlib.Path, prefix: str) -> dict[str, bytes]:
    """Follows links, such as the chart's to the CRDs and the alert rules."""
    files: dict[str, bytes] = {}
    for path in folder.iterdir():
        files |= contents(path, f"{prefix}{path.name}/") if path.is_dir() else {prefix + path.name: path.read_bytes()}
    return files


def main(target: pathlib.Path, image: str) -> None:
    crds = sorted(DEPLOY.glob("crds/*.yaml"))
    (target / "operator.yaml").write_text(with_image(DEPLOY / "operator.yaml", image))
    for optional in ("catalog.yaml", "confinement.yaml"):
        (target / optional).write_text((DEPLOY / optional).read_text())
    (target / "crds.yaml").write_text("---\n".join(crd.read_text() for crd in crds))
    (target / "crds-v06-columns.yaml").write_text("---\n".join(map(with_v06_columns, crds)))

    lines, at = only_line(DEPLOY / "helm/Chart.yaml", "version: ")
    chart = contents(DEPLOY / "helm", "valkey-operator/")
    chart["valkey-operator/values.yaml"] = with_image(DEPLOY / "helm/values.yaml", image).encode()
    write_archive(target / f"valkey-operator-{lines[at].split()[1]}.tgz", chart, 0o644)
    write_archive(target / "kubectl-valkey.tgz", contents(DEPLOY / "plugin", ""), 0o755)


if __name__ == "__main__":
    if len(sys.argv) != 3 or not pathlib.Path(sys.argv[1]).is_dir():
        sys.exit("usage: manifests.py FOLDER IMAGE, with a folder that exists")
    main(pathlib.Path(sys.argv[1]), sys.argv[2])
