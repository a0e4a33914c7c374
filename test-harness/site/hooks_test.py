"""The hooks render lists and boxes as GitHub does, and leave broken links for MkDocs to report. Old addresses keep working."""

import os
import re
import subprocess
import unittest
from pathlib import Path

import hooks
from markdown import markdown


def outline(html: str) -> list[str]:
    return re.findall(r"</?(?:ul|ol|li|pre)\b", html)


def render(text: str) -> str:
    return markdown(
        hooks.for_site(text),
        extensions=["admonition", "sane_lists", "pymdownx.superfences"],
    )


class HooksTest(unittest.TestCase):
    def test_lists_nest_as_on_github(self) -> None:
        for text in (
            "Text:\n- a\n- b\n",
            "- a\n  - b\n    - c\n- d\n",
            "1. a\n   - b\n2. c\n",
            "1. a\n\n   more\n2. b\n",
            "1. a\n\n   ```\n   - code\n   ```\n\n2. b\n",
        ):
            with self.subTest(text):
                self.assertEqual(
                    outline(hooks.GITHUB.render(text)), outline(render(text))
                )

    def test_an_alert_becomes_a_box(self) -> None:
        self.assertEqual(
            '<div class="admonition warning">\n'
            '<p class="admonition-title">Warning</p>\n'
            "<p>This deletes\n<code>data</code>.</p>\n<p>Think first.</p>\n</div>\n"
            "<p>After.</p>",
            render(
                "> [!WARNING]\n> This deletes\n> `data`.\n>\n> Think first.\n\nAfter."
            ),
        )

    def test_other_quotations_and_code_become_no_box(self) -> None:
        for text in ("> A quotation.\n", "```text\n> [!WARNING]\n> Code.\n```\n"):
            self.assertEqual(text, hooks.for_site(text))

    def test_the_note_for_the_tests_is_left_out(self) -> None:
        block = "   ```sh\n   true\n   ```\n\n2. b\n"
        self.assertEqual(
            render("1. a\n\n" + block),
            render("1. a\n\n   <!-- Not run: It needs a cloud. -->\n" + block),
        )

    def test_a_list_in_a_manifest_is_not_changed(self) -> None:
        text = "```yaml\nacl:\n- username: a\n  enabled: true\n```\n"
        self.assertEqual(text, hooks.with_wide_lists(text))

    def test_only_links_to_files_of_the_repository_are_followed(self) -> None:
        self.assertEqual(
            "deploy/helm/README.md",
            hooks.resolve(hooks.INDEX, "../deploy/helm#monitoring"),
        )
        for link in (
            "../missing.md",
            "../..",
            "/",
            "#start",
            "https://example.com/README.md",
        ):
            self.assertIsNone(hooks.resolve(hooks.INDEX, link), link)


class AddressesTest(unittest.TestCase):
    site = Path(os.environ["SITE"])

    def test_each_page_that_git_has_seen_has_an_address(self) -> None:
        pages = subprocess.check_output(
            ["git", "log", "--no-renames", "--name-only", "--format=", "--", "docs/user/*.md"],
            cwd=hooks.ROOT,
            text=True,
        ).split()
        self.assertTrue(pages)
        for page in set(pages):
            address = page.removeprefix("docs/").removesuffix(".md")
            self.assertTrue((self.site / address / "index.html").exists(), page)

    def test_each_redirect_leads_to_a_heading_that_exists(self) -> None:
        redirects = [
            (page, *found.groups())
            for page in self.site.glob("user/*/index.html")
            if (found := re.search(r'url=([^"#]+)#([^"]+)"', page.read_text()))
        ]
        self.assertTrue(redirects)
        for page, folder, anchor in redirects:
            target = (page.parent / folder / "index.html").read_text()
            self.assertTrue(f'id="{anchor}"' in target, page)
