do: create
object:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: free
  spec:
    image: x
    config:
      a:
      - null
      - b: 1
    options:
      a:
        x: 1
      b:
      - 1
      c: t
    odd: text
    ignored: x
    env:
    - name: a
      valueFrom:
        fieldRef:
          fieldPath: x
answer:
  code: 201
  warnings:
  - unknown field "spec.ignored"
  object:
    apiVersion: generated.corpus.example/v1alpha1
    kind: Shipyard
    metadata:
      generation: 1
      name: free
    spec:
      config:
        a:
        - null
        - b: 1
      env:
      - name: a
        valueFrom:
          fieldRef:
            fieldPath: x
      image: x
      odd: text
      options:
        a:
          x: 1
        b:
        - 1
        c: t
