do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-rgbcolor
    namespace: corpus
  spec:
    Rgbcolor: rgb(300,2,3)
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-rgbcolor" is invalid: spec.Rgbcolor: Invalid value: "rgb(300,2,3)": spec.Rgbcolor in body
      must be of type rgbcolor: "rgb(300,2,3)"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "rgb(300,2,3)": spec.Rgbcolor in body must be of type rgbcolor: "rgb(300,2,3)"'
      field: spec.Rgbcolor
