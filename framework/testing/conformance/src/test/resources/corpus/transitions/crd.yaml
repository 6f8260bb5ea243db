apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: transitions.rules2.corpus.example
spec:
  group: rules2.corpus.example
  scope: Namespaced
  names:
    kind: Transition
    plural: transitions
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            type: object
            properties:
              fixed:
                type: string
                maxLength: 32
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: fixed is immutable
              once:
                type: string
                maxLength: 32
              phase:
                type: string
                enum:
                - New
                - Open
                - Closed
                x-kubernetes-validations:
                - rule: oldSelf == self || (oldSelf == 'New' && self == 'Open') || (oldSelf == 'Open' && self == 'Closed')
                  messageExpression: '''phase cannot go from '' + oldSelf + '' to '' + self'
                  reason: FieldValueForbidden
              counter:
                type: integer
                x-kubernetes-validations:
                - rule: self >= oldSelf
                  messageExpression: '''counter only grows'''
              opt:
                type: string
                maxLength: 16
                x-kubernetes-validations:
                - rule: '!oldSelf.hasValue() || oldSelf.value() == self || self.size() > 2'
                  message: becomes long
                  optionalOldSelf: true
                - rule: oldSelf.hasValue() || self.size() < 5
                  messageExpression: '''begins short, not '' + self'
                  optionalOldSelf: true
              items:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                      maxLength: 16
                    size:
                      type: integer
                      x-kubernetes-validations:
                      - rule: self >= oldSelf
                        message: an item does not shrink
                    kind:
                      type: string
                      maxLength: 8
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: kind of an item is immutable
                    locked:
                      type: boolean
                  required:
                  - name
                  x-kubernetes-validations:
                  - rule: '!has(oldSelf.locked) || !oldSelf.locked || self == oldSelf'
                    message: a locked item does not change
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                maxItems: 16
              plain:
                type: array
                items:
                  type: object
                  properties:
                    x:
                      type: integer
                x-kubernetes-list-type: atomic
              set:
                type: array
                items:
                  type: string
                  maxLength: 16
                x-kubernetes-list-type: set
                maxItems: 16
                x-kubernetes-validations:
                - rule: oldSelf.all(x, x in self)
                  message: nothing leaves the set
              map:
                type: object
                additionalProperties:
                  type: integer
                  x-kubernetes-validations:
                  - rule: self != 13
                    message: no thirteen
                  - rule: self >= oldSelf
                    message: values grow
                maxProperties: 8
              atomicMap:
                type: object
                additionalProperties:
                  type: string
                  maxLength: 16
                maxProperties: 8
                x-kubernetes-map-type: atomic
              free:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: free stays
              nested:
                type: object
                properties:
                  deep:
                    type: object
                    properties:
                      deeper:
                        type: object
                        properties:
                          value:
                            type: integer
                            x-kubernetes-validations:
                            - rule: self - oldSelf < 10
                              message: too far at once
              replicas:
                type: integer
                format: int32
                minimum: 0
                default: 1
                x-kubernetes-validations:
                - rule: self == oldSelf || self - oldSelf in [-1, 1]
                  message: one by one
            x-kubernetes-validations:
            - rule: '!has(oldSelf.once) || (has(self.once) && self.once == oldSelf.once)'
              message: once is said once
              reason: FieldValueForbidden
              fieldPath: .once
            - rule: has(oldSelf.fixed) || !has(self.fixed)
              message: fixed is said at creation
        x-kubernetes-validations:
        - rule: self.metadata.name != 'forbidden'
          message: that name is not for objects
        - rule: '!has(oldSelf.spec) || has(self.spec)'
          message: spec stays
