before:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: label-goes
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
do: merge
object:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: label-goes
    namespace: corpus
  spec:
    pools:
    - name: a
      region: eu
      labels: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pool.rules4.corpus.example "label-goes" is invalid: spec.pools[0].labels: Invalid value: labels stay'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: labels stay'
      field: spec.pools[0].labels
