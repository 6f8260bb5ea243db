about: A null where a default exists is the default; other nulls go.
do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: nulls-get-defaults
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
    isCA: null
    privateKey: null
    commonName: null
answer:
  code: 201
  object:
    apiVersion: pki.corpus.example/v1
    kind: Certificate
    metadata:
      generation: 1
      name: nulls-get-defaults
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
