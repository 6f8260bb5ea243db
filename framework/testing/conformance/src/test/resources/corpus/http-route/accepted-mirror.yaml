do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: mirror
    namespace: corpus
  spec:
    rules:
    - name: m
      filters:
      - type: RequestMirror
        requestMirror:
          fraction:
            numerator: 5
      - type: RequestHeaderModifier
        requestHeaderModifier:
          set:
          - name: a
            value: b
          remove:
          - x
      backendRefs:
      - name: a
        port: 1
        weight: 0
      - name: b
        kind: Other
        group: x
      timeouts:
        request: 10s
        backendRequest: 9s
answer:
  code: 201
  object:
    apiVersion: mesh.corpus.example/v1
    kind: HTTPRoute
    metadata:
      generation: 1
      name: mirror
      namespace: corpus
    spec:
      rules:
      - backendRefs:
        - group: ''
          kind: Service
          name: a
          port: 1
          weight: 0
        - group: x
          kind: Other
          name: b
          weight: 1
        filters:
        - requestMirror:
            fraction:
              denominator: 100
              numerator: 5
          type: RequestMirror
        - requestHeaderModifier:
            remove:
            - x
            set:
            - name: a
              value: b
          type: RequestHeaderModifier
        matches:
        - path:
            type: PathPrefix
            value: /
        name: m
        timeouts:
          backendRequest: 9s
          request: 10s
