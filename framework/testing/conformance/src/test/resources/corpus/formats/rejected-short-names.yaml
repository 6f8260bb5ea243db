do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: short-names
    namespace: corpus
  spec:
    K8Sshortname: A.b
    K8Slongname: A_b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "short-names" is invalid: [spec.K8Sshortname: Invalid value: "A.b": spec.K8Sshortname in body must
      be of type k8s-short-name: "A.b", spec.K8Slongname: Invalid value: "A_b": spec.K8Slongname in body must be of type k8s-long-name: "A_b"]'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "A_b": spec.K8Slongname in body must be of type k8s-long-name: "A_b"'
      field: spec.K8Slongname
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "A.b": spec.K8Sshortname in body must be of type k8s-short-name: "A.b"'
      field: spec.K8Sshortname
