do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: full
    namespace: corpus
  spec:
    secretName: web-tls
    commonName: web
    ipAddresses:
    - 10.0.0.1
    - fd00::1
    uris:
    - spiffe://corpus/web
    duration: 2160h
    renewBefore: 360h
    isCA: true
    usages:
    - signing
    - cert sign
    issuerRef:
      name: root
      kind: ClusterIssuer
    privateKey:
      algorithm: ECDSA
      size: 384
    keystores:
      jks:
        create: true
        passwordSecretRef:
          name: p
          key: k
    additionalOutputFormats:
    - type: DER
    - type: CombinedPEM
    subject:
      countries:
      - NL
      - BE
    secretTemplate:
      labels:
        a: b
answer:
  code: 201
  object:
    apiVersion: pki.corpus.example/v1
    kind: Certificate
    metadata:
      generation: 1
      name: full
      namespace: corpus
    spec:
      additionalOutputFormats:
      - type: DER
      - type: CombinedPEM
      commonName: web
      duration: 2160h
      ipAddresses:
      - 10.0.0.1
      - fd00::1
      isCA: true
      issuerRef:
        group: pki.corpus.example
        kind: ClusterIssuer
        name: root
      keystores:
        jks:
          create: true
          passwordSecretRef:
            key: k
            name: p
      privateKey:
        algorithm: ECDSA
        encoding: PKCS1
        rotationPolicy: Always
        size: 384
      renewBefore: 360h
      secretName: web-tls
      secretTemplate:
        labels:
          a: b
      subject:
        countries:
        - NL
        - BE
      uris:
      - spiffe://corpus/web
      usages:
      - signing
      - cert sign
