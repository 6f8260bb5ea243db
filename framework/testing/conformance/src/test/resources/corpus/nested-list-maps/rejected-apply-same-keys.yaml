before:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: apply-same-keys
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
    name: apply-same-keys
    namespace: corpus
  spec:
    pools:
    - name: q
      region: eu
    - name: q
      region: eu
answer:
  code: 500
  status:
    message: 'failed to create typed patch object (corpus/apply-same-keys; rules4.corpus.example/v1, Kind=Pool): .spec.pools: duplicate entries
      for key [name="q",region="eu"]'
