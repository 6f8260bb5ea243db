do: create
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: claim-templates
    namespace: corpus
  spec:
    storage:
      storageClassDeviceSets:
      - name: s
        count: 1
        volumeClaimTemplates:
        - apiVersion: v1
          kind: PersistentVolumeClaim
          metadata:
            name: d
            annotations:
              a: b
          spec:
            resources:
              requests:
                storage: 10Gi
        placement:
          more:
            a: 1
answer:
  code: 201
  object:
    apiVersion: storage.corpus.example/v1
    kind: StorageCluster
    metadata:
      generation: 1
      name: claim-templates
      namespace: corpus
    spec:
      mon:
        count: 3
      storage:
        storageClassDeviceSets:
        - count: 1
          name: s
          placement:
            more:
              a: 1
          volumeClaimTemplates:
          - apiVersion: v1
            kind: PersistentVolumeClaim
            metadata:
              annotations:
                a: b
              name: d
            spec:
              resources:
                requests:
                  storage: 10Gi
