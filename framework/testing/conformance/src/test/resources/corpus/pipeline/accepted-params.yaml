about: A default without a type is any value.
do: create
object:
  apiVersion: ci.corpus.example/v1
  kind: Pipeline
  metadata:
    name: params
    namespace: corpus
  spec:
    params:
    - name: a
      default: x
    - name: b
      type: array
      default:
      - x
      - 1
    - name: c
      type: object
      properties:
        k: {}
      default:
        k: v
        n: null
answer:
  code: 201
  object:
    apiVersion: ci.corpus.example/v1
    kind: Pipeline
    metadata:
      generation: 1
      name: params
      namespace: corpus
    spec:
      params:
      - default: x
        name: a
        type: string
      - default:
        - x
        - 1
        name: b
        type: array
      - default:
          k: v
          n: null
        name: c
        properties:
          k:
            type: string
        type: object
