before:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: weight-changes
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
    name: weight-changes
    namespace: corpus
  spec:
    pools:
    - name: a
      region: eu
      hosts:
      - host: h
        weight: 2
      labels:
        x: y
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pool.rules4.corpus.example "weight-changes" is invalid: spec.pools[0].hosts[0].weight: Invalid value: 2: weight of a host stays'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 2: weight of a host stays'
      field: spec.pools[0].hosts[0].weight
