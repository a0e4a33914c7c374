# Lets cert-manager keep the Secret of the cluster secure. If you have an issuer that fills ca.crt, you need only the last object.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: self-signed, namespace: default}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: valkey-root, namespace: default}
spec:
  issuerRef: {name: self-signed}
  secretName: valkey-root
  commonName: valkey-root
  isCA: true
  duration: 43800h
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: valkey, namespace: default}
spec:
  ca: {secretName: valkey-root}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: secure-tls, namespace: default}
spec:
  issuerRef: {name: valkey}
  secretName: secure-tls
  dnsNames:
    - secure.default.svc.cluster.local
    - "*.secure.default.svc.cluster.local"
    # A sharded cluster does not need the next two names.
    - secure-primary.default.svc.cluster.local
    - secure-replicas.default.svc.cluster.local
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA}
  # More than 30 days, so that CertificateExpiringSoon is true only if a renewal has failed.
  renewBefore: 960h
