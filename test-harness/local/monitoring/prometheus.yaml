global: {scrape_interval: 2s, evaluation_interval: 2s}
rule_files: [rules.yaml]
scrape_configs:
  - job_name: kube-state-metrics
    static_configs:
      - targets: ["127.0.0.1:9080"]
