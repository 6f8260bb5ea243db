do: create
object:
  apiVersion: large.corpus.example/v1
  kind: Appliance
  metadata:
    name: everything-wrong
    namespace: corpus
  spec:
    section0:
      field0: xxxxxxxxxxxxxxxxx
      field1: -1
      field2: 'yes'
      field3: top
      field4: 1 G
      field5: 1.5
      field6:
      - xxxxxxxxx
      - ''
      - ''
      - ''
      - ''
      field7:
        a: b
      field8: now
      field9: A
      field10: 2
      field11: {}
      field13:
      - 1
      - 1
      field14:
      - {}
      field16: []
      field17: 0
    section7:
      field0: xxxxxxxxxxxxxxxxx
      field1: -1
      field2: 'yes'
      field3: top
      field4: 1 G
      field5: 1.5
      field6:
      - xxxxxxxxx
      - ''
      - ''
      - ''
      - ''
      field7:
        a: b
      field8: now
      field9: A
      field10: 2
      field11: {}
      field13:
      - 1
      - 1
      field14:
      - {}
      field16: []
      field17: 0
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Appliance.large.corpus.example "everything-wrong" is invalid: [spec.section7.field11.name: Required value, spec.section7.field16:
      Invalid value: "array": spec.section7.field16 in body must be of type object: "array", spec.section7.field10: Invalid value: 2: spec.section7.field10
      in body should be less than or equal to 1, spec.section7.field17: Invalid value: "integer": spec.section7.field17 in body must be of type
      string: "integer", spec.section7.field14[0].k: Required value, spec.section7.field1: Invalid value: -1: spec.section7.field1 in body should
      be greater than or equal to 0, spec.section7.field4: Invalid value: "1 G": spec.section7.field4 in body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'',
      spec.section7.field0: Too long: may not be more than 16 bytes, spec.section7.field9: Invalid value: "A": spec.section7.field9 in body should
      match ''^[a-z]+$'', spec.section7.field5: Invalid value: "number": spec.section7.field5 in body must be of type integer,string: "number",
      <nil>: Invalid value: "": "spec.section7.field5" must validate at least one schema (anyOf), spec.section7.field5: Invalid value: "number":
      spec.section7.field5 in body must be of type integer: "number", <nil>: Invalid value: "": Checked value must be of type integer (default
      format) in spec.section7.field5, spec.section7.field7.a: Invalid value: "string": spec.section7.field7.a in body must be of type integer:
      "string", spec.section7.field3: Unsupported value: "top": supported values: "low", "mid", "high", spec.section7.field2: Invalid value: "string":
      spec.section7.field2 in body must be of type boolean: "string", spec.section7.field8: Invalid value: "now": spec.section7.field8 in body
      must be of type date-time: "now", spec.section7.field6[0]: Too long: may not be more than 8 bytes, spec.section7.field6: Too many: 5: must
      have at most 4 items, spec.section0.field16: Invalid value: "array": spec.section0.field16 in body must be of type object: "array", spec.section0.field4:
      Invalid value: "1 G": spec.section0.field4 in body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'',
      spec.section0.field6[0]: Too long: may not be more than 8 bytes, spec.section0.field6: Too many: 5: must have at most 4 items, spec.section0.field5:
      Invalid value: "number": spec.section0.field5 in body must be of type integer,string: "number", <nil>: Invalid value: "": "spec.section0.field5"
      must validate at least one schema (anyOf), spec.section0.field5: Invalid value: "number": spec.section0.field5 in body must be of type integer:
      "number", <nil>: Invalid value: "": Checked value must be of type integer (default format) in spec.section0.field5, spec.section0.field3:
      Unsupported value: "top": supported values: "low", "mid", "high", spec.section0.field0: Too long: may not be more than 16 bytes, spec.section0.field14[0].k:
      Required value, spec.section0.field1: Invalid value: -1: spec.section0.field1 in body should be greater than or equal to 0, spec.section0.field2:
      Invalid value: "string": spec.section0.field2 in body must be of type boolean: "string", spec.section0.field7.a: Invalid value: "string":
      spec.section0.field7.a in body must be of type integer: "string", spec.section0.field17: Invalid value: "integer": spec.section0.field17
      in body must be of type string: "integer", spec.section0.field11.name: Required value, spec.section0.field9: Invalid value: "A": spec.section0.field9
      in body should match ''^[a-z]+$'', spec.section0.field8: Invalid value: "now": spec.section0.field8 in body must be of type date-time: "now",
      spec.section0.field10: Invalid value: 2: spec.section0.field10 in body should be less than or equal to 1, spec.section0.field13[1]: Duplicate
      value: 1, spec.section7.field13[1]: Duplicate value: 1, <nil>: Invalid value: null: some validation rules were not checked because the object
      was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.section0.field5" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.section7.field5" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": Checked value must be of type integer (default format) in spec.section0.field5'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": Checked value must be of type integer (default format) in spec.section7.field5'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 16 bytes'
      field: spec.section0.field0
    - reason: FieldValueInvalid
      message: 'Invalid value: -1: spec.section0.field1 in body should be greater than or equal to 0'
      field: spec.section0.field1
    - reason: FieldValueInvalid
      message: 'Invalid value: 2: spec.section0.field10 in body should be less than or equal to 1'
      field: spec.section0.field10
    - reason: FieldValueRequired
      message: Required value
      field: spec.section0.field11.name
    - reason: FieldValueDuplicate
      message: 'Duplicate value: 1'
      field: spec.section0.field13[1]
    - reason: FieldValueRequired
      message: Required value
      field: spec.section0.field14[0].k
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec.section0.field16 in body must be of type object: "array"'
      field: spec.section0.field16
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.section0.field17 in body must be of type string: "integer"'
      field: spec.section0.field17
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.section0.field2 in body must be of type boolean: "string"'
      field: spec.section0.field2
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "top": supported values: "low", "mid", "high"'
      field: spec.section0.field3
    - reason: FieldValueInvalid
      message: 'Invalid value: "1 G": spec.section0.field4 in body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'''
      field: spec.section0.field4
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "number": spec.section0.field5 in body must be of type integer,string: "number"'
      field: spec.section0.field5
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "number": spec.section0.field5 in body must be of type integer: "number"'
      field: spec.section0.field5
    - reason: FieldValueTooMany
      message: 'Too many: 5: must have at most 4 items'
      field: spec.section0.field6
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 8 bytes'
      field: spec.section0.field6[0]
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.section0.field7.a in body must be of type integer: "string"'
      field: spec.section0.field7.a
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "now": spec.section0.field8 in body must be of type date-time: "now"'
      field: spec.section0.field8
    - reason: FieldValueInvalid
      message: 'Invalid value: "A": spec.section0.field9 in body should match ''^[a-z]+$'''
      field: spec.section0.field9
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 16 bytes'
      field: spec.section7.field0
    - reason: FieldValueInvalid
      message: 'Invalid value: -1: spec.section7.field1 in body should be greater than or equal to 0'
      field: spec.section7.field1
    - reason: FieldValueInvalid
      message: 'Invalid value: 2: spec.section7.field10 in body should be less than or equal to 1'
      field: spec.section7.field10
    - reason: FieldValueRequired
      message: Required value
      field: spec.section7.field11.name
    - reason: FieldValueDuplicate
      message: 'Duplicate value: 1'
      field: spec.section7.field13[1]
    - reason: FieldValueRequired
      message: Required value
      field: spec.section7.field14[0].k
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec.section7.field16 in body must be of type object: "array"'
      field: spec.section7.field16
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.section7.field17 in body must be of type string: "integer"'
      field: spec.section7.field17
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.section7.field2 in body must be of type boolean: "string"'
      field: spec.section7.field2
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "top": supported values: "low", "mid", "high"'
      field: spec.section7.field3
    - reason: FieldValueInvalid
      message: 'Invalid value: "1 G": spec.section7.field4 in body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'''
      field: spec.section7.field4
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "number": spec.section7.field5 in body must be of type integer,string: "number"'
      field: spec.section7.field5
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "number": spec.section7.field5 in body must be of type integer: "number"'
      field: spec.section7.field5
    - reason: FieldValueTooMany
      message: 'Too many: 5: must have at most 4 items'
      field: spec.section7.field6
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 8 bytes'
      field: spec.section7.field6[0]
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.section7.field7.a in body must be of type integer: "string"'
      field: spec.section7.field7.a
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "now": spec.section7.field8 in body must be of type date-time: "now"'
      field: spec.section7.field8
    - reason: FieldValueInvalid
      message: 'Invalid value: "A": spec.section7.field9 in body should match ''^[a-z]+$'''
      field: spec.section7.field9
