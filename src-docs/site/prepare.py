"""Adapts the guide, which is written for reading in the repository, to the site generator.

Usage: prepare.py PROJECT_DIRECTORY SOURCE_URL
"""

import json
import os
import re
import sys
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]
GUIDE = CHECKOUT / "src-docs/guide"

# The site's pages, by source file.
PAGES = {
    **{file: Path(file.name) for file in GUIDE.glob("*.md")},
    **{file: Path("decisions", file.name) for file in CHECKOUT.glob("src-docs/decisions/*.md")},
    **{file: Path(file.name) for file in CHECKOUT.glob("*.md") if file.name != "README.md"},
}

CODE_OR_LINK = re.compile(r"`[^`]*`|\[(?P<text>[^\]]*)\]\((?P<path>[^):#]+)(?P<anchor>#[^)]*)?\)")
LIST_MARKER = re.compile(r"(-|\d+\.) ")

Navigation = list[dict[str, "str | Navigation"]]


def navigation(index: str) -> Navigation:
    """Returns a tab for each second-level heading, a section for each third-level one, and a page for each list item."""
    tabs: Navigation = [{"Home": "index.md"}]
    for tab in index.split("\n## ")[1:]:
        introduction, *sections = tab.split("\n### ")
        entries = listed_pages(introduction)
        entries += [{section.splitlines()[0]: listed_pages(section)} for section in sections]
        if entries:
            tabs.append({tab.splitlines()[0]: entries})
    return tabs


def listed_pages(text: str) -> Navigation:
    return [{title: page} for title, page in re.findall(r"(?m)^- \[(.+?)\]\(([\w-]+\.md)\)", text)]


def relink(line: str, file: Path, source_url: str) -> str:
    """Points relative links to the site's pages, or else to the repository."""

    def replace(link: re.Match[str]) -> str:
        if not link["path"]:
            return link[0]
        target = (file.parent / link["path"]).resolve()
        if not target.exists():
            sys.exit(f"{file}: broken link to {link['path']}")
        if target in PAGES:
            url = os.path.relpath(PAGES[target], PAGES[file].parent)
        elif source_url:
            url = f"{source_url.rstrip('/')}/{target.relative_to(CHECKOUT)}"
        else:
            return link["text"]
        return f"[{link['text']}]({url}{link['anchor'] or ''})"

    return CODE_OR_LINK.sub(replace, line)


def convert(file: Path, source_url: str) -> str:
    """Returns the page in the dialect of Python-Markdown.

    There, the content of a list item is indented by four spaces, an item with several blocks ends with a blank line,
    and code in a table does not escape "|".
    """
    lines: list[str] = []
    padding = ""
    in_code = False
    has_blocks = False
    for line in file.read_text(encoding="utf-8").splitlines():
        if not in_code:
            line = relink(line, file, source_url)
            if line.startswith("|"):
                line = re.sub(r"`[^`]*`", lambda code: code[0].replace(r"\|", "|"), line)
            if not line:
                has_blocks = True
            elif not line.startswith(" "):
                marker = LIST_MARKER.match(line)
                if marker and has_blocks:
                    lines.append("")
                padding = " " * (4 - marker.end()) if marker else ""
                has_blocks = False
        if line.lstrip().startswith("```"):
            in_code = not in_code
        lines.append(padding + line if line.startswith(" ") else line)
    if "```mermaid" in lines:
        # The script has 3 MB, so only pages with a diagram load it.
        script = os.path.relpath("assets/mermaid/mermaid.tiny.js", PAGES[file].parent)
        lines += ["", f'<script src="{script}"></script>']
    return "\n".join(lines) + "\n"


def main(project: Path, source_url: str) -> None:
    for file, page in PAGES.items():
        output = project / "docs" / page
        output.parent.mkdir(parents=True, exist_ok=True)
        output.write_text(convert(file, source_url), encoding="utf-8")
    index = (GUIDE / "index.md").read_text(encoding="utf-8")
    (project / "nav.json").write_text(json.dumps({"nav": navigation(index)}))


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2])
