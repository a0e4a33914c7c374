apiVersion: v2
name: shop
description: An application with its Postgres and its Valkey
version: 1.0.0
