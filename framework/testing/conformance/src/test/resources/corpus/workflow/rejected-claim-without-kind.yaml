do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: claim-without-kind
    namespace: corpus
  spec:
    templates:
    - name: main
      container:
        image: x
    volumeClaimTemplates:
    - apiVersion: v1
      metadata:
        name: w
    - apiVersion: v1
      kind: x
      metadata:
        name: A_B
        labels:
          a: 1
answer:
  code: 400
  status:
    reason: BadRequest
    message: 'Workflow in version "v1" cannot be handled as a Workflow: spec.volumeClaimTemplates[1].metadata: Invalid value: {"labels":{"a":1},"name":"A_B"}:
      json: cannot unmarshal number into Go struct field ObjectMeta.labels of type string'
