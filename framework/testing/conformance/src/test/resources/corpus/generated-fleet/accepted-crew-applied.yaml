before:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: crew-applied
    namespace: corpus
  spec:
    captain: Ahab
    crews:
      day:
      - name: a
do: apply
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: crew-applied
    namespace: corpus
  spec:
    captain: Ahab
    crews:
      night:
      - name: b
answer:
  code: 200
  object:
    apiVersion: generated.corpus.example/v1
    kind: Fleet
    metadata:
      generation: 2
      name: crew-applied
      namespace: corpus
    spec:
      captain: Ahab
      crews:
        day:
        - name: a
          rank: SAILOR
        night:
        - name: b
          rank: SAILOR
      engine: DIESEL
      maxShips: 10
      minShips: 1
      ships: 1
