do: create
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: interval
    namespace: corpus
  spec:
    selector: {}
    endpoints:
    - interval: 1 m
      scheme: ftp
      relabelings:
      - action: make
        sourceLabels:
        - 1a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ServiceMonitor.watching.corpus.example "interval" is invalid: [spec.endpoints[0].interval: Invalid value: "1 m": spec.endpoints[0].interval
      in body should match ''^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$'', spec.endpoints[0].relabelings[0].action:
      Unsupported value: "make": supported values: "replace", "Replace", "keep", "Keep", "drop", "Drop", "hashmod", "HashMod", "labelmap", "LabelMap",
      "labeldrop", "LabelDrop", spec.endpoints[0].relabelings[0].sourceLabels[0]: Invalid value: "1a": spec.endpoints[0].relabelings[0].sourceLabels[0]
      in body should match ''^[a-zA-Z_][a-zA-Z0-9_]*$'', spec.endpoints[0].scheme: Unsupported value: "ftp": supported values: "http", "https",
      "HTTP", "HTTPS"]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "1 m": spec.endpoints[0].interval in body should match ''^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$'''
      field: spec.endpoints[0].interval
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "make": supported values: "replace", "Replace", "keep", "Keep", "drop", "Drop", "hashmod", "HashMod", "labelmap",
        "LabelMap", "labeldrop", "LabelDrop"'
      field: spec.endpoints[0].relabelings[0].action
    - reason: FieldValueInvalid
      message: 'Invalid value: "1a": spec.endpoints[0].relabelings[0].sourceLabels[0] in body should match ''^[a-zA-Z_][a-zA-Z0-9_]*$'''
      field: spec.endpoints[0].relabelings[0].sourceLabels[0]
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "ftp": supported values: "http", "https", "HTTP", "HTTPS"'
      field: spec.endpoints[0].scheme
