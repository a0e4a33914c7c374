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
  # Each address that the site has had. A page that you rename or merge needs a line.
  - redirects:
      redirect_maps:
        dev/DECISIONS.md: dev/RULES.md
        user/AKS.md: user/PLATFORMS.md#aks
        user/APPLICATION.md: user/START.md
        user/AUTOSCALING.md: user/SCALING.md#autoscaling
        user/CLUSTER_STATUS.md: user/STATUS.md
        user/EKS.md: user/PLATFORMS.md#eks
        user/ENVIRONMENTS.md: user/PLATFORMS.md
        user/EXTERNAL.md: user/NETWORK.md#access-from-outside
        user/FAILURE_MODES.md: user/FAILURES.md
        user/FIELDS.md: user/API.md
        user/GKE.md: user/PLATFORMS.md#gke
        user/IMPORT.md: user/MIGRATE.md#from-a-running-redis
        user/INCIDENTS.md: user/TROUBLESHOOTING.md
        user/JOB_QUEUE.md: user/PRODUCTION.md#a-job-queue
        user/KEPT_VOLUMES.md: user/RECOVERY.md#copy-keys-from-a-volume
        user/LABELS.md: user/SETTINGS.md#labels
        user/LOAD_BALANCERS.md: user/NETWORK.md#load-balancers
        user/MACHINES.md: user/MAINTENANCE.md
        user/MEMORY.md: user/CLUSTER_SIZE.md#memory
        user/MESSAGES.md: user/STATUS.md#messages
        user/MODULES.md: user/EXTENSIONS.md#modules
        user/OPENSHIFT.md: user/PLATFORMS.md#openshift
        user/OPERATOR_CONFIGURATION.md: user/SETTINGS.md
        user/PASSWORDS.md: user/USERS.md
        user/PLACEMENT.md: user/CLUSTER_SIZE.md#placement-and-zones
        user/PLUGIN.md: user/SETTINGS.md#the-kubectl-plugin
        user/PROMISE.md: user/FAILURES.md
        user/RECONCILIATION.md: user/CONCEPTS.md#how-the-operator-works
        user/RESHARDING.md: user/SCALING.md#change-the-shards
        user/ROLLOUTS.md: user/CATALOG.md#roll-out-a-shared-change
        user/SIDECARS.md: user/EXTENSIONS.md#sidecars
        user/SIZING.md: user/INSTALL.md#size-the-operator
        user/STANDALONE.md: user/CONCEPTS.md#choose-a-mode
        user/TENANTS.md: user/CATALOG.md#limit-tenants
        user/TWO_OPERATORS.md: user/INSTALL.md#run-two-operators
        user/VELERO.md: user/BACKUP.md#velero
markdown_extensions:
  - admonition
  - pymdownx.highlight
  - pymdownx.superfences
  - sane_lists
  - toc:
      permalink: true
      toc_depth: 3
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # as GitHub makes anchors
exclude_docs: "!.github" # A page links to a file there.
not_in_nav: |
  /adr/
  /repository/
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
