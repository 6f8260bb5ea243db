about: The values of a chart are anything; numbers keep their form.
do: create
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: helm-values
    namespace: corpus
  spec:
    project: default
    destination:
      server: https://kubernetes.default.svc
      namespace: x
    source:
      repoURL: u
      chart: c
      helm:
        valuesObject:
          a:
            b:
            - 1
            - 2.0
            - null
            - x
            - c: null
          n: null
          big: 12345678901234567890
        parameters:
        - name: p
          value: '1'
          forceString: true
          other: 1
answer:
  code: 201
  warnings:
  - unknown field "spec.source.helm.parameters[0].other"
  object:
    apiVersion: gitops.corpus.example/v1
    kind: Application
    metadata:
      generation: 1
      name: helm-values
      namespace: corpus
    spec:
      destination:
        namespace: x
        server: https://kubernetes.default.svc
      project: default
      source:
        chart: c
        helm:
          parameters:
          - forceString: true
            name: p
            value: '1'
          valuesObject:
            a:
              b:
              - 1
              - 2
              - null
              - x
              - c: null
            big: 12345678901234567000
            n: null
        repoURL: u
