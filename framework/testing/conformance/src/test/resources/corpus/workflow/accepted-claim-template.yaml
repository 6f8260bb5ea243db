about: An embedded object is pruned in its metadata only.
do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: claim-template
    namespace: corpus
  spec:
    templates:
    - name: main
      container:
        image: x
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: w
        labels:
          a: b
        nonsense: 1
        creationTimestamp: null
      spec:
        anything: 1
answer:
  code: 201
  warnings:
  - unknown field "spec.volumeClaimTemplates[0].metadata.nonsense"
  object:
    apiVersion: flows.corpus.example/v1
    kind: Workflow
    metadata:
      generation: 1
      name: claim-template
      namespace: corpus
    spec:
      templates:
      - container:
          image: x
        name: main
      volumeClaimTemplates:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          labels:
            a: b
          name: w
        spec:
          anything: 1
