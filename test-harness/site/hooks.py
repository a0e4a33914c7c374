"""MkDocs hooks that make a site of pages which are written for GitHub.

The list of pages at the end of docs/README.md becomes the sidebar. What a page links to outside of
docs becomes a page under repository/, so the site needs no address of the repository.
"""

import posixpath
import re
from pathlib import Path
from urllib.parse import urlsplit
from xml.etree.ElementTree import Element

from markdown import Extension, Markdown
from markdown.treeprocessors import Treeprocessor
from markdown_it import MarkdownIt
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

ROOT = Path(__file__).resolve().parents[2]
INDEX = "docs/README.md"
LIST_OF_PAGES = "\n## All pages\n"
OUTSIDE = "repository/"
ALERT = re.compile(r"> \[!(NOTE|TIP|WARNING)\]")
NOT_RUN = re.compile(r"(?m)^ *<!-- Not run: .* -->\n")
GITHUB = MarkdownIt("commonmark").enable("table")


def resolve(page: str, link: str) -> str | None:
    """Returns the path in the repository that a link leads to, if there is one."""
    url = urlsplit(link)
    if url.scheme or not url.path:
        return None
    path = posixpath.normpath(posixpath.join(posixpath.dirname(page), url.path))
    if path.startswith(("/", "..")) or not (ROOT / path).exists():
        return None
    return f"{path}/README.md" if (ROOT / path).is_dir() else path


def site_path(path: str) -> str:
    if path.startswith("docs/"):
        return path.removeprefix("docs/")
    return OUTSIDE + path + ("" if path.endswith(".md") else ".md")


def repository_path(file: File) -> str:
    if file.src_uri.startswith(OUTSIDE):
        return file.src_uri.removeprefix(OUTSIDE)
    return f"docs/{file.src_uri}"


def as_page(path: str) -> str:
    """Returns a page as it is, another file as code, and a folder without a README as a list."""
    file = ROOT / path
    if not file.exists():
        names = sorted(
            entry.name for entry in file.parent.glob("[!.]*") if entry.is_file()
        )
        items = "".join(f"- [{name}]({name})\n" for name in names)
        return f"# {posixpath.dirname(path)}\n\n{items}"
    text = file.read_text(encoding="utf-8")
    if file.suffix == ".md":
        return text
    return f"# {path}\n\n````{file.suffix[1:]}\n{text.rstrip()}\n````\n"


def links(markdown: str) -> list[str]:
    return [
        str(token.attrs["href"])
        for block in GITHUB.parse(markdown)
        for token in block.children or []
        if token.type == "link_open"
    ]


def with_wide_lists(markdown: str) -> str:
    """Python-Markdown needs four spaces inside an item, and blank lines where GitHub needs none."""
    lines = markdown.split("\n")
    after_blank = set()
    for token in GITHUB.parse(markdown):
        if token.map is None:
            continue
        first, end = token.map
        if token.type.endswith("_list_open") and token.level == 0:
            after_blank.add(first)
        elif token.type == "list_item_open":
            padding = " " * (4 - len(f"{token.info}{token.markup} "))
            rest = lines[first + 1 : end]
            lines[first + 1 : end] = [
                padding + line if line.startswith(" ") else line for line in rest
            ]
            if "" in rest:
                after_blank.add(end)
    return "\n".join(
        "\n" + line if number in after_blank else line
        for number, line in enumerate(lines)
    )


def with_boxes(markdown: str) -> str:
    """Turns GitHub's alerts into admonitions. GitHub shows no alert inside a list or a quotation."""
    lines = markdown.split("\n")
    for token in GITHUB.parse(markdown):
        if token.type == "blockquote_open" and token.level == 0 and token.map:
            first, end = token.map
            if alert := ALERT.fullmatch(lines[first]):
                lines[first] = f"!!! {alert[1].lower()}"
                for number in range(first + 1, end):
                    lines[number] = re.sub("^(> ?)?", "    ", lines[number], count=1)
    return "\n".join(lines)


def for_site(markdown: str) -> str:
    return with_boxes(with_wide_lists(NOT_RUN.sub("", markdown)))


def search_boost(path: str) -> float:
    """Most people who search are users, so pages about the code and its history come last."""
    if path.startswith(("docs/user/", "deploy/helm/")):
        return 1
    return 0.01 if path.startswith("docs/adr/") else 0.1


class AsOnGitHub(Treeprocessor, Extension):
    """Points the links of the current page into the site, and unescapes pipes in the code of tables."""

    page = INDEX

    def extendMarkdown(self, md: Markdown) -> None:
        # After links are parsed (priority 20), and before MkDocs checks them (priority 0).
        md.treeprocessors.register(self, "as_on_github", 1)

    def run(self, root: Element) -> None:
        folder = posixpath.dirname(site_path(self.page)) or "."
        for link in root.iter("a"):
            target, mark, anchor = link.get("href", "").partition("#")
            if path := resolve(self.page, target):
                link.set(
                    "href", posixpath.relpath(site_path(path), folder) + mark + anchor
                )
        for code in root.iterfind(".//td//code"):
            code.text = (code.text or "").replace("\\|", "|")


AS_ON_GITHUB = AsOnGitHub()


def on_config(config: MkDocsConfig) -> None:
    """Each heading in the list of pages is a section of the sidebar, and each item under it is a page."""
    config["markdown_extensions"].append(AS_ON_GITHUB)
    config.nav = [{"Overview": site_path(INDEX)}]
    for section in as_page(INDEX).split(LIST_OF_PAGES)[1].split("\n### ")[1:]:
        items = re.findall(r"(?m)^- \[(.+?)\]\((.+?)\)", section)
        pages = [
            {title: site_path(resolve(INDEX, link) or link)} for title, link in items
        ]
        config.nav.append({section.splitlines()[0]: pages})


def on_files(files: Files, config: MkDocsConfig) -> None:
    unread = list(files.documentation_pages())
    while unread:
        file = unread.pop()
        for link in links(file.content_string):
            path = resolve(repository_path(file), link)
            if path and site_path(path) not in files.src_uris:
                added = File.generated(config, site_path(path), content=as_page(path))
                files.append(added)
                unread.append(added)


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    path = AS_ON_GITHUB.page = repository_path(page.file)
    if (ROOT / path).exists():
        page.meta["search"] = {"boost": search_boost(path)}
    else:
        page.meta["search"] = {"exclude": True}
    if path == INDEX:
        markdown = markdown.split(LIST_OF_PAGES)[0]
    return for_site(markdown)
