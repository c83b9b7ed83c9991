"""A hook of MkDocs that fails the build on a broken link, a missing anchor or a remote resource."""

from html.parser import HTMLParser
from pathlib import Path
from typing import Any, Iterator, Mapping, Optional
from urllib.parse import unquote, urlsplit

from mkdocs.exceptions import PluginError


class Page(HTMLParser):
    """The anchors of a built page, and its references as (tag, URL)."""

    def __init__(self, file: Path) -> None:
        super().__init__()
        self.anchors: set[str] = set()
        self.references: list[tuple[str, str]] = []
        self.feed(file.read_text(encoding="utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, Optional[str]]]) -> None:
        # `mkdocs serve` gives each page a canonical address, which no browser loads.
        if tag == "link" and ("rel", "canonical") in attrs:
            return
        for name, value in attrs:
            if name == "id" and value:
                self.anchors.add(value)
            elif name in ("href", "src") and value:
                self.references.append((tag, value))


def problems(site: Path) -> Iterator[str]:
    # The links of 404.html are relative to the server's root.
    pages = {file: Page(file) for file in site.rglob("*.html") if file.name != "404.html"}
    for file, page in pages.items():
        for tag, reference in page.references:
            url = urlsplit(reference)
            target = (file.parent / unquote(url.path)).resolve() if url.path else file
            if url.scheme or url.netloc:
                if tag != "a":
                    yield f"{file.relative_to(site)} needs the network for {reference}"
            elif not target.exists() or (
                url.fragment and target in pages and url.fragment not in pages[target].anchors
            ):
                yield f"{file.relative_to(site)} has the broken link {reference}"


def on_post_build(config: Mapping[str, Any]) -> None:
    found = sorted(set(problems(Path(config["site_dir"]).resolve())))
    if found:
        raise PluginError("\n".join(found))
