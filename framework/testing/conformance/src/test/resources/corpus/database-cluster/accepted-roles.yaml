do: create
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: roles
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
    managed:
      roles:
      - name: app
        login: true
      - name: old
        ensure: absent
        connectionLimit: 5
    postgresql:
      parameters:
        max_connections: '200'
      synchronous:
        method: any
        number: 1
      shared_preload_libraries:
      - pg_stat
    bootstrap:
      initdb:
        database: app
        walSegmentSize: 64
answer:
  code: 201
  object:
    apiVersion: db.corpus.example/v1
    kind: DatabaseCluster
    metadata:
      generation: 1
      name: roles
      namespace: corpus
    spec:
      bootstrap:
        initdb:
          database: app
          walSegmentSize: 64
      failoverDelay: 0
      instances: 3
      managed:
        roles:
        - connectionLimit: -1
          ensure: present
          login: true
          name: app
        - connectionLimit: 5
          ensure: absent
          name: old
      monitoring:
        enablePodMonitor: false
      postgresql:
        parameters:
          max_connections: '200'
        shared_preload_libraries:
        - pg_stat
        synchronous:
          method: any
          number: 1
      primaryUpdateStrategy: unsupervised
      storage:
        resizeInUseVolumes: true
        size: 10Gi
      switchoverDelay: 3600
