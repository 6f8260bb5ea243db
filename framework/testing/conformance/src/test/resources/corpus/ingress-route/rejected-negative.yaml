before:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: negative
    namespace: corpus
  spec:
    routes: []
do: merge
object:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: negative
    namespace: corpus
  spec:
    rateLimit:
      average: -1
      sourceCriterion:
        ipStrategy:
          depth: -1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'IngressRoute.routes.corpus.example "negative" is invalid: [spec.rateLimit.sourceCriterion.ipStrategy.depth: Invalid value: -1: spec.rateLimit.sourceCriterion.ipStrategy.depth
      in body should be greater than or equal to 0, spec.rateLimit.average: Invalid value: -1: spec.rateLimit.average in body should be greater
      than or equal to 0]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: -1: spec.rateLimit.average in body should be greater than or equal to 0'
      field: spec.rateLimit.average
    - reason: FieldValueInvalid
      message: 'Invalid value: -1: spec.rateLimit.sourceCriterion.ipStrategy.depth in body should be greater than or equal to 0'
      field: spec.rateLimit.sourceCriterion.ipStrategy.depth
