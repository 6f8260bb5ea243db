about: Null is a value where the schema says nullable, also beside a default.
do: create
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: nulls-stay
    namespace: corpus
  spec:
    schedule: '@daily'
    skipImmediately: null
    paused: null
    template:
      includedNamespaces: null
      labelSelector: null
      orLabelSelectors:
      - null
      - matchLabels:
          a: b
      snapshotVolumes: null
      orderedResources: null
      storageLocation: null
answer:
  code: 201
  object:
    apiVersion: backup.corpus.example/v1
    kind: Schedule
    metadata:
      generation: 1
      name: nulls-stay
      namespace: corpus
    spec:
      paused: false
      schedule: '@daily'
      skipImmediately: null
      template:
        includedNamespaces: null
        labelSelector: null
        orLabelSelectors:
        - null
        - matchLabels:
            a: b
        orderedResources: null
        snapshotVolumes: null
        storageLocation: default
