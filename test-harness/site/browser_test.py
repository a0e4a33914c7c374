"""Reads the site that was built into the folder $SITE with Chromium: ./dev test site."""

import os
import shutil
import unittest
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

from selenium.common.exceptions import WebDriverException
from selenium.webdriver.chrome.options import Options
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.chrome.webdriver import WebDriver
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.wait import WebDriverWait

PATIENCE_SECONDS = 120
# An edit of any page can change the order of results, so the right one need not be the very first.
FIRST_RESULTS = 3
RESULTS = ".md-search-result__item > a:first-child"
FLAGS = (
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-dev-shm-usage",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
    "--window-size=1440,1000",
)


class QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, format: str, *args: object) -> None:
        pass


def program(name: str) -> str:
    path = shutil.which(name)
    if path is None:
        raise FileNotFoundError(
            f"{name} is not on the PATH; ./dev test site installs it"
        )
    return path


def start_browser() -> WebDriver:
    options = Options()
    options.binary_location = program("chromium")
    for flag in FLAGS:
        options.add_argument(flag)
    if os.geteuid() == 0:
        options.add_argument("--no-sandbox")
    return WebDriver(options=options, service=Service(program("chromedriver")))


class BrowserTest(unittest.TestCase):
    browser: WebDriver
    home: str

    @classmethod
    def setUpClass(cls) -> None:
        # The site is served under a path, as GitHub Pages serves it.
        site = Path(os.environ["SITE"])
        server = ThreadingHTTPServer(
            ("127.0.0.1", 0), partial(QuietHandler, directory=str(site.parent))
        )
        Thread(target=server.serve_forever, daemon=True).start()
        cls.addClassCleanup(server.server_close)
        cls.addClassCleanup(server.shutdown)
        cls.home = f"http://127.0.0.1:{server.server_port}/{site.name}/"
        cls.browser = start_browser()
        cls.addClassCleanup(cls.browser.quit)

    def setUp(self) -> None:
        self.wait = WebDriverWait(
            self.browser, PATIENCE_SECONDS, ignored_exceptions=[WebDriverException]
        )

    def text(self, selector: str) -> str:
        return self.browser.find_element(By.CSS_SELECTOR, selector).text

    def search(self, word: str) -> None:
        self.browser.get(self.home)
        box = self.browser.find_element(By.NAME, "query")
        box.click()
        # The word is pasted, because typing would also show the results for its first letters.
        self.browser.execute_script("arguments[0].value = arguments[1]", box, word)

        def has_results(_: WebDriver) -> bool:
            box.send_keys(Keys.END)
            return bool(self.text(RESULTS))

        self.wait.until(has_results, f"a search for {word} finds nothing")

    def assert_search_leads_to(self, word: str, page: str) -> None:
        def follow_result(browser: WebDriver) -> bool:
            for link in browser.find_elements(By.CSS_SELECTOR, RESULTS)[:FIRST_RESULTS]:
                if str(link.get_attribute("href")).startswith(self.home + page):
                    link.click()
                    break
            return browser.current_url.startswith(self.home + page)

        self.search(word)
        for link in self.browser.find_elements(By.CSS_SELECTOR, RESULTS)[
            :FIRST_RESULTS
        ]:
            self.assertNotIn("/adr/", str(link.get_attribute("href")), word)
        self.wait.until(
            follow_result,
            f"{page} is not among the first {FIRST_RESULTS} results for {word}",
        )
        self.wait.until(
            lambda _: word.lower() in self.text(".md-content").lower(),
            f"{page} lacks {word}",
        )

    def test_flushall_leads_to_backups(self) -> None:
        self.assert_search_leads_to("FLUSHALL", "user/BACKUP/")

    def test_pending_leads_to_troubleshooting(self) -> None:
        self.assert_search_leads_to("Pending", "user/TROUBLESHOOTING/")

    def test_quota_leads_to_troubleshooting(self) -> None:
        self.assert_search_leads_to("quota", "user/TROUBLESHOOTING/")

    def test_the_words_of_an_evaluator_lead_to_their_pages(self) -> None:
        for word, page in (
            ("persistence", "user/VOLUMES/"),
            ("high availability", "user/FAILURES/"),
            ("split brain", "user/FAILURES/"),
            ("RPO", "user/FAILURES/"),
            ("disaster recovery", "user/BACKUP/"),
            ("failover", "user/FAILURES/"),
            ("sizing", "user/CLUSTER_SIZE/"),
            ("migrate", "user/MIGRATE/"),
            ("bitnami", "user/MIGRATE/"),
        ):
            with self.subTest(word):
                self.assert_search_leads_to(word, page)

    def test_an_old_address_leads_to_its_section(self) -> None:
        self.browser.get(self.home + "user/TWO_OPERATORS/")
        self.wait.until(
            lambda browser: (
                browser.current_url == self.home + "user/INSTALL/#run-two-operators"
            ),
            "no redirect",
        )

    def test_the_front_page_has_a_manifest_and_a_picture(self) -> None:
        self.browser.get(self.home)
        self.assertIn("kind: ValkeyCluster", self.text(".md-content pre"))
        picture = self.browser.find_element(By.CSS_SELECTOR, ".md-content img")
        self.assertTrue(picture.get_property("naturalWidth"))
        self.assertNotIn("All pages", self.text(".md-content"))

    def test_each_warning_is_a_box(self) -> None:
        self.browser.get(self.home + "user/BACKUP/")
        self.assertIn("Warning", self.text(".admonition.warning"))
        for page in Path(os.environ["SITE"], "user").rglob("*.html"):
            self.assertNotIn("[!WARNING]", page.read_text(encoding="utf-8"), page)

    def test_a_page_has_a_sidebar_and_contents(self) -> None:
        self.browser.get(self.home + "user/API/")
        self.wait.until(
            lambda _: "Reference" in self.text(".md-sidebar--primary"), "no sidebar"
        )
        self.wait.until(
            lambda _: "spec.storage" in self.text(".md-sidebar--secondary"),
            "no contents",
        )

    def test_nothing_is_loaded_from_other_hosts(self) -> None:
        self.search("Valkey")
        loaded = self.browser.execute_script(
            "return performance.getEntriesByType('resource').map(r => r.name)"
        )
        self.assertTrue(loaded)
        self.assertEqual([], [url for url in loaded if not url.startswith(self.home)])
        for page in Path(os.environ["SITE"]).rglob("*.html"):
            html = page.read_text(encoding="utf-8")
            self.assertNotRegex(
                html,
                r'<(?:img|script|link|iframe)\b[^>]*(?:src|href)="(?:https?:)?//',
                page,
            )
