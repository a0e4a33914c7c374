image:
  tag: 8.1.1
# With standalone, there are no replicas.
architecture: replication
# Further lines of valkey.conf.
commonConfiguration: ""
auth:
  # If it is empty, the installation draws a password.
  password: ""
replica:
  replicaCount: 1
