# The configuration of Zensical. prepare.py generates nav.json from the guide's index.
INHERIT: nav.json
site_name: Davit
theme:
  font: false
  features: [content.code.copy, navigation.footer, navigation.sections, navigation.tabs, search.highlight]
  palette:
  - {media: "(prefers-color-scheme: light)", scheme: default}
  - {media: "(prefers-color-scheme: dark)", scheme: slate}
plugins: [search, offline]
extra:
  polyfills: [assets/iframe-worker/index.js]
extra_css: [assets/guide.css]
markdown_extensions:
- sane_lists
- tables
- toc:
    permalink: true
    # The same anchors as on code hosts.
    slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
- pymdownx.escapeall
- pymdownx.highlight
- pymdownx.superfences:
    custom_fences:
    - name: mermaid
      class: mermaid
      format: !!python/name:pymdownx.superfences.fence_code_format
