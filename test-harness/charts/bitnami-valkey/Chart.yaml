apiVersion: v2
name: valkey
description: A stand-in for tests, with the names, labels, ports and Secret of Bitnami's chart valkey.
version: 0.0.1
