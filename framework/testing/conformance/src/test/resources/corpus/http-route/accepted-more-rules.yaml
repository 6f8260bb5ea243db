before:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: more-rules
    namespace: corpus
  spec:
    rules:
    - backendRefs:
      - name: web
        port: 80
do: merge
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: more-rules
    namespace: corpus
  spec:
    rules:
    - name: one
      backendRefs:
      - name: web
        port: 80
    - name: two
      backendRefs:
      - name: web
        port: 80
answer:
  code: 200
  object:
    apiVersion: mesh.corpus.example/v1
    kind: HTTPRoute
    metadata:
      generation: 2
      name: more-rules
      namespace: corpus
    spec:
      rules:
      - backendRefs:
        - group: ''
          kind: Service
          name: web
          port: 80
          weight: 1
        matches:
        - path:
            type: PathPrefix
            value: /
        name: one
      - backendRefs:
        - group: ''
          kind: Service
          name: web
          port: 80
          weight: 1
        matches:
        - path:
            type: PathPrefix
            value: /
        name: two
