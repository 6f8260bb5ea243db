apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: peerauthentications.servicemesh2.corpus.example
spec:
  group: servicemesh2.corpus.example
  scope: Namespaced
  names:
    kind: PeerAuthentication
    plural: peerauthentications
    shortNames:
    - pa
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
              selector:
                type: object
                properties:
                  matchLabels:
                    type: object
                    additionalProperties:
                      type: string
                      maxLength: 63
                      x-kubernetes-validations:
                      - rule: '!self.contains(''*'')'
                        message: wildcard not allowed in label value match
                    maxProperties: 64
                    x-kubernetes-validations:
                    - rule: self.all(key, !key.contains('*'))
                      message: wildcard not allowed in label key match
                    - rule: self.all(key, key.size() != 0)
                      message: key must not be empty
              mtls:
                type: object
                properties:
                  mode:
                    type: string
                    enum:
                    - UNSET
                    - DISABLE
                    - PERMISSIVE
                    - STRICT
              portLevelMtls:
                type: object
                additionalProperties:
                  type: object
                  properties:
                    mode:
                      type: string
                      enum:
                      - UNSET
                      - DISABLE
                      - PERMISSIVE
                      - STRICT
                minProperties: 1
                maxProperties: 32
                x-kubernetes-validations:
                - rule: self.all(key, 0 < int(key) && int(key) <= 65535)
                  message: port must be between 1-65535
            x-kubernetes-validations:
            - rule: 'has(self.portLevelMtls) ? (has(self.selector) && has(self.selector.matchLabels) && self.selector.matchLabels.size() > 0)
                : true'
              message: portLevelMtls requires selector
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
    subresources:
      status: {}
