before:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: role-applied
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
    managed:
      roles:
      - name: app
do: apply
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: role-applied
    namespace: corpus
  spec:
    managed:
      roles:
      - name: web
        login: true
answer:
  code: 200
  object:
    apiVersion: db.corpus.example/v1
    kind: DatabaseCluster
    metadata:
      generation: 2
      name: role-applied
      namespace: corpus
    spec:
      failoverDelay: 0
      instances: 3
      managed:
        roles:
        - connectionLimit: -1
          ensure: present
          name: app
        - connectionLimit: -1
          ensure: present
          login: true
          name: web
      monitoring:
        enablePodMonitor: false
      primaryUpdateStrategy: unsupervised
      storage:
        resizeInUseVolumes: true
        size: 10Gi
      switchoverDelay: 3600
