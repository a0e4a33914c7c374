apiVersion: v2
name: valkey-operator
description: Creates, repairs, scales and upgrades Valkey clusters.
type: application
version: 0.11.0
appVersion: 0.11.0
kubeVersion: ">=1.30.0-0"
keywords: [valkey, operator, cache]
