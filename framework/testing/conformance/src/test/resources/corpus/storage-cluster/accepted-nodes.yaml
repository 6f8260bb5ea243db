do: create
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: nodes
    namespace: corpus
  spec:
    dataDirHostPath: /var/lib/x
    storage:
      useAllNodes: false
      nodes:
      - name: a
        config: null
        devices:
        - name: sdb
          config:
            x: '1'
        resources:
          limits:
            cpu: 2
            memory: 1Gi
          other:
            any: 1
      devices:
      - name: sd
        kind: odd
      config: null
answer:
  code: 201
  object:
    apiVersion: storage.corpus.example/v1
    kind: StorageCluster
    metadata:
      generation: 1
      name: nodes
      namespace: corpus
    spec:
      dataDirHostPath: /var/lib/x
      mon:
        count: 3
      storage:
        config: null
        devices:
        - kind: odd
          name: sd
        nodes:
        - config: null
          devices:
          - config:
              x: '1'
            name: sdb
          name: a
          resources:
            limits:
              cpu: 2
              memory: 1Gi
            other:
              any: 1
        useAllNodes: false
