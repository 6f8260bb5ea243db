do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: strict-pruned
  spec:
    strict:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: a
        labels:
          x: y
        odd: 1
        annotations:
          a: b
        finalizers:
        - a/b
        ownerReferences:
        - apiVersion: v1
          kind: x
          name: n
          uid: u
          extra: 1
      data:
        a: b
      other: 1
answer:
  code: 201
  warnings:
  - unknown field "spec.strict.metadata.odd"
  - unknown field "spec.strict.metadata.ownerReferences[0].extra"
  - unknown field "spec.strict.other"
  object:
    apiVersion: templates.corpus.example/v1
    kind: Bundle
    metadata:
      generation: 1
      name: strict-pruned
    spec:
      def_:
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: x
      strict:
        apiVersion: v1
        data:
          a: b
        kind: ConfigMap
        metadata:
          annotations:
            a: b
          finalizers:
          - a/b
          labels:
            x: y
          name: a
          ownerReferences:
          - apiVersion: v1
            kind: x
            name: n
            uid: u
