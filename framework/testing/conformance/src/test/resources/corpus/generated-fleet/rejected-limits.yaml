do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: limits
    namespace: corpus
  spec:
    captain: x
    ships: 101
    minShips: 0
    maxShips: 1001
    flag: nl
    engine: ROWING
    load: 1
    labels:
      a: B
    departs: soon
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Fleet.generated.corpus.example "limits" is invalid: [spec.minShips: Invalid value: 0: spec.minShips in body should be greater than
      0, spec.ships: Invalid value: 101: spec.ships in body should be less than or equal to 100, spec.flag: Invalid value: "nl": spec.flag in
      body should match ''^[A-Z]{2}$'', spec.departs: Invalid value: "soon": spec.departs in body must be of type date-time: "soon", spec.maxShips:
      Invalid value: 1001: spec.maxShips in body should be less than or equal to 1000, spec.captain: Invalid value: "x": spec.captain in body
      should be at least 2 chars long, spec.labels.a: Invalid value: "B": spec.labels.a in body should match ''^[a-z]+$'', spec.engine: Unsupported
      value: "ROWING": supported values: "DIESEL", "STEAM", "sail", spec.load: Invalid value: 1: spec.load in body should be less than 1, <nil>:
      Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "x": spec.captain in body should be at least 2 chars long'
      field: spec.captain
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "soon": spec.departs in body must be of type date-time: "soon"'
      field: spec.departs
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "ROWING": supported values: "DIESEL", "STEAM", "sail"'
      field: spec.engine
    - reason: FieldValueInvalid
      message: 'Invalid value: "nl": spec.flag in body should match ''^[A-Z]{2}$'''
      field: spec.flag
    - reason: FieldValueInvalid
      message: 'Invalid value: "B": spec.labels.a in body should match ''^[a-z]+$'''
      field: spec.labels.a
    - reason: FieldValueInvalid
      message: 'Invalid value: 1: spec.load in body should be less than 1'
      field: spec.load
    - reason: FieldValueInvalid
      message: 'Invalid value: 1001: spec.maxShips in body should be less than or equal to 1000'
      field: spec.maxShips
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.minShips in body should be greater than 0'
      field: spec.minShips
    - reason: FieldValueInvalid
      message: 'Invalid value: 101: spec.ships in body should be less than or equal to 100'
      field: spec.ships
