before:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: pool-applied
    namespace: corpus
  spec:
    pools:
    - name: a
      region: eu
      hosts:
      - host: h
        weight: 1
      labels:
        x: y
    - name: a
      region: us
    matrix:
    - - 1
      - 2
    - - 3
      - 4
    byZone:
      z:
      - id: '1'
        tags:
        - t
    mapOfMaps:
      a:
        b:
          c: 1
do: apply
object:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: pool-applied
    namespace: corpus
  spec:
    pools:
    - name: a
      region: us
      hosts:
      - host: n
answer:
  code: 200
  object:
    apiVersion: rules4.corpus.example/v1
    kind: Pool
    metadata:
      generation: 2
      name: pool-applied
      namespace: corpus
    spec:
      byZone:
        z:
        - id: '1'
          tags:
          - t
      mapOfMaps:
        a:
          b:
            c: 1
      matrix:
      - - 1
        - 2
      - - 3
        - 4
      pools:
      - hosts:
        - host: h
          weight: 1
        labels:
          x: y
        name: a
        region: eu
      - hosts:
        - host: n
        name: a
        region: us
