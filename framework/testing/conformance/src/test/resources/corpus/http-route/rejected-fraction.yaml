do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: fraction
    namespace: corpus
  spec:
    rules:
    - filters:
      - type: RequestMirror
        requestMirror:
          fraction:
            numerator: 101
          percent: 1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "fraction" is invalid: [spec.rules[0].filters[0].requestMirror: Invalid value: only one of percent
      and fraction, spec.rules[0].filters[0].requestMirror.fraction: Invalid value: numerator must not exceed denominator]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: only one of percent and fraction'
      field: spec.rules[0].filters[0].requestMirror
    - reason: FieldValueInvalid
      message: 'Invalid value: numerator must not exceed denominator'
      field: spec.rules[0].filters[0].requestMirror.fraction
