do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: numbers-not
    namespace: corpus
  spec:
    multiple: 7
    exmin: 3
    exmax: 3.5
    multf: 0.25
    float: 1.0e+300
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "numbers-not" is invalid: [<nil>: Invalid value: "": Checked value must be of type number with
      format float in spec.float, spec.multf: Invalid value: 0.25: spec.multf in body should be a multiple of 0.1, spec.exmin: Invalid value:
      3: spec.exmin in body should be greater than 3, spec.multiple: Invalid value: 7: spec.multiple in body should be a multiple of 5, spec.exmax:
      Invalid value: 3.5: spec.exmax in body should be less than 3.5]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": Checked value must be of type number with format float in spec.float'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: 3.5: spec.exmax in body should be less than 3.5'
      field: spec.exmax
    - reason: FieldValueInvalid
      message: 'Invalid value: 3: spec.exmin in body should be greater than 3'
      field: spec.exmin
    - reason: FieldValueInvalid
      message: 'Invalid value: 0.25: spec.multf in body should be a multiple of 0.1'
      field: spec.multf
    - reason: FieldValueInvalid
      message: 'Invalid value: 7: spec.multiple in body should be a multiple of 5'
      field: spec.multiple
