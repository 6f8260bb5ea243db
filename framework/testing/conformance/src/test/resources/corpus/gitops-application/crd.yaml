apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: applications.gitops.corpus.example
spec:
  group: gitops.corpus.example
  scope: Namespaced
  names:
    kind: Application
    plural: applications
    shortNames:
    - app
    - apps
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
              project:
                type: string
              source:
                type: object
                properties:
                  repoURL:
                    type: string
                  path:
                    type: string
                  targetRevision:
                    type: string
                  chart:
                    type: string
                  ref:
                    type: string
                  name:
                    type: string
                  helm:
                    type: object
                    properties:
                      valueFiles:
                        type: array
                        items:
                          type: string
                      values:
                        type: string
                      valuesObject:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      parameters:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                            forceString:
                              type: boolean
                      fileParameters:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            path:
                              type: string
                      releaseName:
                        type: string
                      version:
                        type: string
                        enum:
                        - v2
                        - v3
                      skipCrds:
                        type: boolean
                  kustomize:
                    type: object
                    properties:
                      namePrefix:
                        type: string
                      images:
                        type: array
                        items:
                          type: string
                      commonLabels:
                        type: object
                        additionalProperties:
                          type: string
                      replicas:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            count:
                              x-kubernetes-int-or-string: true
                              anyOf:
                              - type: integer
                              - type: string
                          required:
                          - name
                          - count
                      patches:
                        type: array
                        items:
                          type: object
                          properties:
                            patch:
                              type: string
                            path:
                              type: string
                            target:
                              type: object
                              properties:
                                group:
                                  type: string
                                version:
                                  type: string
                                kind:
                                  type: string
                                name:
                                  type: string
                                labelSelector:
                                  type: string
                            options:
                              type: object
                              additionalProperties:
                                type: boolean
                  directory:
                    type: object
                    properties:
                      recurse:
                        type: boolean
                      jsonnet:
                        type: object
                        properties:
                          extVars:
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                value:
                                  type: string
                                code:
                                  type: boolean
                              required:
                              - name
                              - value
                          tlas:
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                value:
                                  type: string
                                code:
                                  type: boolean
                              required:
                              - name
                              - value
                      include:
                        type: string
                      exclude:
                        type: string
                  plugin:
                    type: object
                    properties:
                      name:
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
                          - value
                      parameters:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            string:
                              type: string
                            map:
                              type: object
                              additionalProperties:
                                type: string
                            array:
                              type: array
                              items:
                                type: string
                required:
                - repoURL
              sources:
                type: array
                items:
                  type: object
                  properties:
                    repoURL:
                      type: string
                    path:
                      type: string
                    targetRevision:
                      type: string
                    chart:
                      type: string
                    ref:
                      type: string
                    name:
                      type: string
                    helm:
                      type: object
                      properties:
                        valueFiles:
                          type: array
                          items:
                            type: string
                        values:
                          type: string
                        valuesObject:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        parameters:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              value:
                                type: string
                              forceString:
                                type: boolean
                        fileParameters:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              path:
                                type: string
                        releaseName:
                          type: string
                        version:
                          type: string
                          enum:
                          - v2
                          - v3
                        skipCrds:
                          type: boolean
                    kustomize:
                      type: object
                      properties:
                        namePrefix:
                          type: string
                        images:
                          type: array
                          items:
                            type: string
                        commonLabels:
                          type: object
                          additionalProperties:
                            type: string
                        replicas:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              count:
                                x-kubernetes-int-or-string: true
                                anyOf:
                                - type: integer
                                - type: string
                            required:
                            - name
                            - count
                        patches:
                          type: array
                          items:
                            type: object
                            properties:
                              patch:
                                type: string
                              path:
                                type: string
                              target:
                                type: object
                                properties:
                                  group:
                                    type: string
                                  version:
                                    type: string
                                  kind:
                                    type: string
                                  name:
                                    type: string
                                  labelSelector:
                                    type: string
                              options:
                                type: object
                                additionalProperties:
                                  type: boolean
                    directory:
                      type: object
                      properties:
                        recurse:
                          type: boolean
                        jsonnet:
                          type: object
                          properties:
                            extVars:
                              type: array
                              items:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                  code:
                                    type: boolean
                                required:
                                - name
                                - value
                            tlas:
                              type: array
                              items:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                  code:
                                    type: boolean
                                required:
                                - name
                                - value
                        include:
                          type: string
                        exclude:
                          type: string
                    plugin:
                      type: object
                      properties:
                        name:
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
                            - value
                        parameters:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              string:
                                type: string
                              map:
                                type: object
                                additionalProperties:
                                  type: string
                              array:
                                type: array
                                items:
                                  type: string
                  required:
                  - repoURL
              destination:
                type: object
                properties:
                  server:
                    type: string
                  name:
                    type: string
                  namespace:
                    type: string
              syncPolicy:
                type: object
                properties:
                  automated:
                    type: object
                    properties:
                      prune:
                        type: boolean
                      selfHeal:
                        type: boolean
                      allowEmpty:
                        type: boolean
                      enabled:
                        type: boolean
                  syncOptions:
                    type: array
                    items:
                      type: string
                  retry:
                    type: object
                    properties:
                      limit:
                        type: integer
                        format: int64
                      backoff:
                        type: object
                        properties:
                          duration:
                            type: string
                          factor:
                            type: integer
                            format: int64
                          maxDuration:
                            type: string
                  managedNamespaceMetadata:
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
              ignoreDifferences:
                type: array
                items:
                  type: object
                  properties:
                    group:
                      type: string
                    kind:
                      type: string
                    name:
                      type: string
                    namespace:
                      type: string
                    jsonPointers:
                      type: array
                      items:
                        type: string
                    jqPathExpressions:
                      type: array
                      items:
                        type: string
                    managedFieldsManagers:
                      type: array
                      items:
                        type: string
                  required:
                  - kind
              info:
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
                  - value
              revisionHistoryLimit:
                type: integer
                format: int64
            required:
            - project
            - destination
          status:
            type: object
            properties:
              sync:
                type: object
                properties:
                  status:
                    type: string
                  revision:
                    type: string
                  comparedTo:
                    type: object
                    properties:
                      source:
                        type: object
                        properties:
                          repoURL:
                            type: string
                          path:
                            type: string
                          targetRevision:
                            type: string
                          chart:
                            type: string
                          ref:
                            type: string
                          name:
                            type: string
                          helm:
                            type: object
                            properties:
                              valueFiles:
                                type: array
                                items:
                                  type: string
                              values:
                                type: string
                              valuesObject:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              parameters:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                    value:
                                      type: string
                                    forceString:
                                      type: boolean
                              fileParameters:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                    path:
                                      type: string
                              releaseName:
                                type: string
                              version:
                                type: string
                                enum:
                                - v2
                                - v3
                              skipCrds:
                                type: boolean
                          kustomize:
                            type: object
                            properties:
                              namePrefix:
                                type: string
                              images:
                                type: array
                                items:
                                  type: string
                              commonLabels:
                                type: object
                                additionalProperties:
                                  type: string
                              replicas:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                    count:
                                      x-kubernetes-int-or-string: true
                                      anyOf:
                                      - type: integer
                                      - type: string
                                  required:
                                  - name
                                  - count
                              patches:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    patch:
                                      type: string
                                    path:
                                      type: string
                                    target:
                                      type: object
                                      properties:
                                        group:
                                          type: string
                                        version:
                                          type: string
                                        kind:
                                          type: string
                                        name:
                                          type: string
                                        labelSelector:
                                          type: string
                                    options:
                                      type: object
                                      additionalProperties:
                                        type: boolean
                          directory:
                            type: object
                            properties:
                              recurse:
                                type: boolean
                              jsonnet:
                                type: object
                                properties:
                                  extVars:
                                    type: array
                                    items:
                                      type: object
                                      properties:
                                        name:
                                          type: string
                                        value:
                                          type: string
                                        code:
                                          type: boolean
                                      required:
                                      - name
                                      - value
                                  tlas:
                                    type: array
                                    items:
                                      type: object
                                      properties:
                                        name:
                                          type: string
                                        value:
                                          type: string
                                        code:
                                          type: boolean
                                      required:
                                      - name
                                      - value
                              include:
                                type: string
                              exclude:
                                type: string
                          plugin:
                            type: object
                            properties:
                              name:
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
                                  - value
                              parameters:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                    string:
                                      type: string
                                    map:
                                      type: object
                                      additionalProperties:
                                        type: string
                                    array:
                                      type: array
                                      items:
                                        type: string
                        required:
                        - repoURL
                      destination:
                        type: object
                        properties:
                          server:
                            type: string
                          namespace:
                            type: string
                    required:
                    - destination
                required:
                - status
              health:
                type: object
                properties:
                  status:
                    type: string
                  lastTransitionTime:
                    type: string
                    format: date-time
              history:
                type: array
                items:
                  type: object
                  properties:
                    id:
                      type: integer
                      format: int64
                    revision:
                      type: string
                    deployedAt:
                      type: string
                      format: date-time
                  required:
                  - deployedAt
                  - id
              reconciledAt:
                type: string
                format: date-time
          operation:
            type: object
            properties:
              info:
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
                  - value
              initiatedBy:
                type: object
                properties:
                  username:
                    type: string
                  automated:
                    type: boolean
              sync:
                type: object
                properties:
                  revision:
                    type: string
                  resources:
                    type: array
                    items:
                      type: object
                      properties:
                        group:
                          type: string
                        kind:
                          type: string
                        name:
                          type: string
                      required:
                      - kind
                      - name
                  syncStrategy:
                    type: object
                    properties:
                      apply:
                        type: object
                        properties:
                          force:
                            type: boolean
                      hook:
                        type: object
                        properties:
                          force:
                            type: boolean
              retry:
                type: object
                properties:
                  limit:
                    type: integer
                    format: int64
        required:
        - metadata
        - spec
    additionalPrinterColumns:
    - name: Sync Status
      type: string
      jsonPath: .status.sync.status
    - name: Health Status
      type: string
      jsonPath: .status.health.status
    - name: Revision
      type: string
      jsonPath: .status.sync.revision
      priority: 10
