apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: workflows.flows.corpus.example
spec:
  group: flows.corpus.example
  scope: Namespaced
  names:
    kind: Workflow
    plural: workflows
    shortNames:
    - wf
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
              entrypoint:
                type: string
                maxLength: 63
              arguments:
                type: object
                properties:
                  parameters:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        value:
                          type: string
                      required:
                      - name
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
              templates:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                      maxLength: 63
                    inputs:
                      type: object
                      properties:
                        parameters:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              value:
                                type: string
                              default:
                                type: string
                              enum:
                                type: array
                                items:
                                  type: string
                                minItems: 1
                              valueFrom:
                                type: object
                                properties:
                                  path:
                                    type: string
                                  expression:
                                    type: string
                                  default:
                                    type: string
                            required:
                            - name
                        artifacts:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              path:
                                type: string
                              optional:
                                type: boolean
                              raw:
                                type: object
                                properties:
                                  data:
                                    type: string
                                required:
                                - data
                              s3:
                                type: object
                                properties:
                                  bucket:
                                    type: string
                                  key:
                                    type: string
                                  accessKeySecret:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                      key:
                                        type: string
                                      optional:
                                        type: boolean
                                    required:
                                    - key
                                    x-kubernetes-map-type: atomic
                            required:
                            - name
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys:
                          - name
                    container:
                      type: object
                      properties:
                        image:
                          type: string
                        command:
                          type: array
                          items:
                            type: string
                        args:
                          type: array
                          items:
                            type: string
                        env:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              value:
                                type: string
                            required:
                            - name
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys:
                          - name
                        resources:
                          type: object
                          properties:
                            limits:
                              type: object
                              additionalProperties:
                                x-kubernetes-int-or-string: true
                                anyOf:
                                - type: integer
                                - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            requests:
                              type: object
                              additionalProperties:
                                x-kubernetes-int-or-string: true
                                anyOf:
                                - type: integer
                                - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            claims:
                              type: array
                              items:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  request:
                                    type: string
                                required:
                                - name
                              x-kubernetes-list-type: map
                              x-kubernetes-list-map-keys:
                              - name
                        ports:
                          type: array
                          items:
                            type: object
                            properties:
                              containerPort:
                                type: integer
                                format: int32
                              protocol:
                                type: string
                                default: TCP
                              name:
                                type: string
                            required:
                            - containerPort
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys:
                          - containerPort
                          - protocol
                        volumeMounts:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              mountPath:
                                type: string
                              readOnly:
                                type: boolean
                            required:
                            - name
                            - mountPath
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys:
                          - mountPath
                      required:
                      - image
                    script:
                      type: object
                      properties:
                        image:
                          type: string
                        source:
                          type: string
                      required:
                      - image
                      - source
                    steps:
                      type: array
                      items:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            template:
                              type: string
                            when:
                              type: string
                            withItems:
                              type: array
                              items:
                                x-kubernetes-preserve-unknown-fields: true
                            withParam:
                              type: string
                            arguments:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            inline:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            continueOn:
                              type: object
                              properties:
                                failed:
                                  type: boolean
                                error:
                                  type: boolean
                    dag:
                      type: object
                      properties:
                        target:
                          type: string
                        failFast:
                          type: boolean
                        tasks:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                pattern: ^[A-Za-z0-9][-A-Za-z0-9]*$
                              template:
                                type: string
                              dependencies:
                                type: array
                                items:
                                  type: string
                              depends:
                                type: string
                              withItems:
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                              inline:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            required:
                            - name
                            x-kubernetes-validations:
                            - rule: '!(has(self.dependencies) && has(self.depends))'
                              message: dependencies and depends exclude each other
                          maxItems: 500
                      required:
                      - tasks
                    resource:
                      type: object
                      properties:
                        action:
                          type: string
                          enum:
                          - get
                          - create
                          - apply
                          - delete
                          - replace
                          - patch
                        manifest:
                          type: string
                        successCondition:
                          type: string
                        setOwnerReference:
                          type: boolean
                      required:
                      - action
                    suspend:
                      type: object
                      properties:
                        duration:
                          type: string
                    retryStrategy:
                      type: object
                      properties:
                        limit:
                          x-kubernetes-int-or-string: true
                          anyOf:
                          - type: integer
                          - type: string
                        retryPolicy:
                          type: string
                          enum:
                          - Always
                          - OnFailure
                          - OnError
                          - OnTransientError
                        backoff:
                          type: object
                          properties:
                            duration:
                              type: string
                            factor:
                              x-kubernetes-int-or-string: true
                              anyOf:
                              - type: integer
                              - type: string
                            maxDuration:
                              type: string
                    activeDeadlineSeconds:
                      x-kubernetes-int-or-string: true
                      anyOf:
                      - type: integer
                      - type: string
                    podSpecPatch:
                      type: string
                    metadata:
                      type: object
                      properties:
                        labels:
                          type: object
                          additionalProperties:
                            type: string
                        annotations:
                          type: object
                          additionalProperties:
                            type: string
                    sidecars:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                          image:
                            type: string
                        required:
                        - name
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - name
                  x-kubernetes-validations:
                  - rule: '[has(self.container), has(self.script), has(self.steps), has(self.dag), has(self.resource), has(self.suspend)].filter(x,
                      x).size() == 1'
                    message: a template is exactly one of container, script, steps, dag, resource and suspend
                  required:
                  - name
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                maxItems: 100
              volumes:
                type: array
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
              volumeClaimTemplates:
                type: array
                items:
                  type: object
                  x-kubernetes-embedded-resource: true
                  x-kubernetes-preserve-unknown-fields: true
              podGC:
                type: object
                properties:
                  strategy:
                    type: string
                    enum:
                    - OnPodCompletion
                    - OnPodSuccess
              ttlStrategy:
                type: object
                properties:
                  secondsAfterCompletion:
                    type: integer
                    format: int32
                  secondsAfterSuccess:
                    type: integer
                    format: int32
              parallelism:
                type: integer
                format: int64
                minimum: 1
              suspend:
                type: boolean
              onExit:
                type: string
            x-kubernetes-validations:
            - rule: '!has(self.entrypoint) || !has(self.templates) || self.templates.exists(t, t.name == self.entrypoint)'
              message: entrypoint names a template
              reason: FieldValueInvalid
              fieldPath: .entrypoint
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
        required:
        - metadata
        - spec
