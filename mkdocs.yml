# The manual as a site: ./dev docs. The sidebar is made from docs/README.md.
site_name: Valkey Operator
site_dir: target/manual
hooks:
  - test-harness/site/hooks.py
theme:
  name: material
  font: false # The theme would load its fonts from another host.
  features:
    - content.code.copy
    - navigation.footer
    - search.highlight
    - toc.follow
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to dark colours}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Switch to light colours}
extra_css:
  - site.css
plugins:
  - search:
      # Punctuation separates words, so that "secretRef" finds spec.tls.secretRef.
      separator: '[\s\-,:;=\[\]()"/]+|\.(?!\d)'
markdown_extensions:
  - admonition
  - pymdownx.highlight
  - pymdownx.superfences
  - sane_lists
  - toc:
      permalink: true
      toc_depth: 3
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # as GitHub makes anchors
not_in_nav: |
  /adr/
  /repository/
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
