before:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: status-written
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
do: merge
subresource: status
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: status-written
    namespace: corpus
  status:
    revision: 2
    notAfter: '2031-01-02T03:04:05Z'
    conditions:
    - type: Ready
      status: 'True'
      reason: Issued
      message: ''
      lastTransitionTime: '2026-01-02T03:04:05Z'
  spec:
    secretName: ignored
answer:
  code: 200
  object:
    apiVersion: pki.corpus.example/v1
    kind: Certificate
    metadata:
      generation: 1
      name: status-written
      namespace: corpus
    spec:
      dnsNames:
      - www.corpus.example
      isCA: false
      issuerRef:
        group: pki.corpus.example
        kind: Issuer
        name: house
      privateKey:
        algorithm: RSA
        encoding: PKCS1
        rotationPolicy: Always
      secretName: web-tls
      usages:
      - digital signature
      - key encipherment
    status:
      conditions:
      - lastTransitionTime: '2026-01-02T03:04:05Z'
        message: ''
        reason: Issued
        status: 'True'
        type: Ready
      notAfter: '2031-01-02T03:04:05Z'
      revision: 2
