about: Defaults fill nested objects, also those that are absent.
do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: minimal
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
answer:
  code: 201
  object:
    apiVersion: pki.corpus.example/v1
    kind: Certificate
    metadata:
      generation: 1
      name: minimal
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
