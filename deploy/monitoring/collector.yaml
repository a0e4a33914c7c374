# For an OpenTelemetry Collector on each machine. Put your own exporter in the place of "file".
receivers:
  file_log:
    include: ["${env:POD_LOGS:-/var/log/pods}/valkey-operator_*/operator/*.log"]
    include_file_path: true
    start_at: beginning
    operators:
      # Joins the parts into which the container runtime cuts a long line.
      - type: container
        add_metadata_from_filepath: false
      - type: json_parser
        if: attributes["log.iostream"] == "stdout"
        timestamp: {parse_from: attributes.timestamp, layout_type: gotime, layout: "2006-01-02T15:04:05.999999Z07:00"}
        severity: {parse_from: attributes.level}
exporters:
  file:
    path: ${env:OUTPUT:-/dev/stdout}
service:
  pipelines:
    logs: {receivers: [file_log], exporters: [file]}
