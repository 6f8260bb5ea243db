before:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: renewed
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
do: merge
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: renewed
    namespace: corpus
  spec:
    duration: 48h
    renewBefore: 8h
answer:
  code: 200
  object:
    apiVersion: pki.corpus.example/v1
    kind: Certificate
    metadata:
      generation: 2
      name: renewed
      namespace: corpus
    spec:
      dnsNames:
      - www.corpus.example
      duration: 48h
      isCA: false
      issuerRef:
        group: pki.corpus.example
        kind: Issuer
        name: house
      privateKey:
        algorithm: RSA
        encoding: PKCS1
        rotationPolicy: Always
      renewBefore: 8h
      secretName: web-tls
      usages:
      - digital signature
      - key encipherment
