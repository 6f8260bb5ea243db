do: create
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: hook-command
    namespace: corpus
  spec:
    schedule: '@daily'
    template:
      hooks:
        resources:
        - name: a
          pre:
          - exec:
              command: []
          post:
          - {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Schedule.backup.corpus.example "hook-command" is invalid: [spec.template.hooks.resources[0].post[0].exec: Required value, spec.template.hooks.resources[0].pre[0].exec.command:
      Invalid value: 0: spec.template.hooks.resources[0].pre[0].exec.command in body should have at least 1 items, <nil>: Invalid value: null:
      some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.template.hooks.resources[0].post[0].exec
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.template.hooks.resources[0].pre[0].exec.command in body should have at least 1 items'
      field: spec.template.hooks.resources[0].pre[0].exec.command
