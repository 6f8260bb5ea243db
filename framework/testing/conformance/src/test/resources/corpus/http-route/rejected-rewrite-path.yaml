before:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: rewrite-path
    namespace: corpus
  spec: {}
do: merge
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: rewrite-path
    namespace: corpus
  spec:
    rules:
    - filters:
      - type: URLRewrite
        urlRewrite:
          path:
            type: ReplaceFullPath
            replacePrefixMatch: /x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "rewrite-path" is invalid: spec.rules[0].filters[0].urlRewrite.path: Invalid value: replaceFullPath
      must be given when type is ReplaceFullPath'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: replaceFullPath must be given when type is ReplaceFullPath'
      field: spec.rules[0].filters[0].urlRewrite.path
