about: What the schema does not know is pruned at every depth.
do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: unknown-fields-go
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
    color: red
    privateKey:
      size: 2048
      shape: round
    keystores:
      jks:
        create: false
        passwordSecretRef:
          key: k
          x: 1
  status:
    revision: 3
answer:
  code: 201
  warnings:
  - unknown field "spec.color"
  - unknown field "spec.keystores.jks.passwordSecretRef.x"
  - unknown field "spec.privateKey.shape"
  object:
    apiVersion: pki.corpus.example/v1
    kind: Certificate
    metadata:
      generation: 1
      name: unknown-fields-go
      namespace: corpus
    spec:
      dnsNames:
      - www.corpus.example
      isCA: false
      issuerRef:
        group: pki.corpus.example
        kind: Issuer
        name: house
      keystores:
        jks:
          create: false
          passwordSecretRef:
            key: k
      privateKey:
        algorithm: RSA
        encoding: PKCS1
        rotationPolicy: Always
        size: 2048
      secretName: web-tls
      usages:
      - digital signature
      - key encipherment
