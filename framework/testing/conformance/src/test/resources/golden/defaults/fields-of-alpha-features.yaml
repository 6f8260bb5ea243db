about: Fields of features that are off are dropped without a word, in pods and in all templates of pods.
steps:
- id: pod
  do: POST /api/v1/namespaces/${ns}/pods
  body:
    metadata:
      name: x
    spec:
      schedulingGroup:
        podGroupName: g
      containers:
      - name: c
        image: i
        lifecycle:
          stopSignal: SIGUSR1
      - name: d
        image: i
        lifecycle:
          stopSignal: SIGUSR1
          preStop:
            sleep:
              seconds: 1
      volumes:
      - name: v
        projected:
          sources:
          - clusterTrustBundle:
              name: b
              path: p
          - podCertificate:
              signerName: a.b/c
              keyType: ED25519
              credentialBundlePath: x
          - configMap:
              name: m
  pick:
  - message
  - spec.schedulingGroup
  - spec.containers[].lifecycle
  - spec.volumes[0].projected.sources
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "volume \"v\" (Projected) has no sources provided"
    body:
      message: null
      spec.schedulingGroup: null
      spec.containers[].lifecycle:
      - null
      - preStop:
          sleep:
            seconds: 1
      spec.volumes[0].projected.sources:
      - {}
      - {}
      - configMap:
          name: m
- id: pod-status
  do: PATCH /api/v1/namespaces/${ns}/pods/x/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      nodeAllocatableResourceClaimStatuses:
      - resourceClaimName: c
      containerStatuses:
      - name: c
        image: i
        imageID: ''
        ready: false
        restartCount: 0
        volumeMounts:
        - name: v
          mountPath: /v
          volumeStatus:
            image:
              imageRef: r
  pick:
  - message
  - status.nodeAllocatableResourceClaimStatuses
  - status.containerStatuses[0].volumeMounts
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      message: null
      status.nodeAllocatableResourceClaimStatuses: null
      status.containerStatuses[0].volumeMounts:
      - name: v
        mountPath: /v
- id: template
  do: POST /api/v1/namespaces/${ns}/podtemplates
  body:
    metadata:
      name: x
    template:
      spec:
        schedulingGroup:
          podGroupName: g
        containers:
        - name: c
          image: i
          lifecycle:
            stopSignal: SIGUSR1
        - name: d
          image: i
          lifecycle:
            stopSignal: SIGUSR1
            preStop:
              sleep:
                seconds: 1
        volumes:
        - name: v
          projected:
            sources:
            - clusterTrustBundle:
                name: b
                path: p
            - podCertificate:
                signerName: a.b/c
                keyType: ED25519
                credentialBundlePath: x
            - configMap:
                name: m
  pick:
  - message
  - template.spec.schedulingGroup
  - template.spec.containers[].lifecycle
  - template.spec.volumes[0].projected.sources
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "volume \"v\" (Projected) has no sources provided"
    body:
      message: null
      template.spec.schedulingGroup: null
      template.spec.containers[].lifecycle:
      - null
      - preStop:
          sleep:
            seconds: 1
      template.spec.volumes[0].projected.sources:
      - {}
      - {}
      - configMap:
          name: m
- id: rc
  do: POST /api/v1/namespaces/${ns}/replicationcontrollers
  body:
    metadata:
      name: x
    spec:
      template:
        metadata:
          labels:
            a: b
        spec:
          schedulingGroup:
            podGroupName: g
          containers:
          - name: c
            image: i
            lifecycle:
              stopSignal: SIGUSR1
          - name: d
            image: i
            lifecycle:
              stopSignal: SIGUSR1
              preStop:
                sleep:
                  seconds: 1
          volumes:
          - name: v
            projected:
              sources:
              - clusterTrustBundle:
                  name: b
                  path: p
              - podCertificate:
                  signerName: a.b/c
                  keyType: ED25519
                  credentialBundlePath: x
              - configMap:
                  name: m
  pick:
  - message
  - spec.template.spec.schedulingGroup
  - spec.template.spec.containers[].lifecycle
  - spec.template.spec.volumes[0].projected.sources
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "volume \"v\" (Projected) has no sources provided"
    body:
      message: null
      spec.template.spec.schedulingGroup: null
      spec.template.spec.containers[].lifecycle:
      - null
      - preStop:
          sleep:
            seconds: 1
      spec.template.spec.volumes[0].projected.sources:
      - {}
      - {}
      - configMap:
          name: m
- id: deployments
  do: POST /apis/apps/v1/namespaces/${ns}/deployments
  body:
    metadata:
      name: x
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          schedulingGroup:
            podGroupName: g
          containers:
          - name: c
            image: i
            lifecycle:
              stopSignal: SIGUSR1
          - name: d
            image: i
            lifecycle:
              stopSignal: SIGUSR1
              preStop:
                sleep:
                  seconds: 1
          volumes:
          - name: v
            projected:
              sources:
              - clusterTrustBundle:
                  name: b
                  path: p
              - podCertificate:
                  signerName: a.b/c
                  keyType: ED25519
                  credentialBundlePath: x
              - configMap:
                  name: m
  pick:
  - message
  - spec.template.spec.schedulingGroup
  - spec.template.spec.containers[].lifecycle
  - spec.template.spec.volumes[0].projected.sources
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "volume \"v\" (Projected) has no sources provided"
    body:
      message: null
      spec.template.spec.schedulingGroup: null
      spec.template.spec.containers[].lifecycle:
      - null
      - preStop:
          sleep:
            seconds: 1
      spec.template.spec.volumes[0].projected.sources:
      - {}
      - {}
      - configMap:
          name: m
- id: replicasets
  do: POST /apis/apps/v1/namespaces/${ns}/replicasets
  body:
    metadata:
      name: x
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          schedulingGroup:
            podGroupName: g
          containers:
          - name: c
            image: i
            lifecycle:
              stopSignal: SIGUSR1
          - name: d
            image: i
            lifecycle:
              stopSignal: SIGUSR1
              preStop:
                sleep:
                  seconds: 1
          volumes:
          - name: v
            projected:
              sources:
              - clusterTrustBundle:
                  name: b
                  path: p
              - podCertificate:
                  signerName: a.b/c
                  keyType: ED25519
                  credentialBundlePath: x
              - configMap:
                  name: m
  pick:
  - message
  - spec.template.spec.schedulingGroup
  - spec.template.spec.containers[].lifecycle
  - spec.template.spec.volumes[0].projected.sources
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "volume \"v\" (Projected) has no sources provided"
    body:
      message: null
      spec.template.spec.schedulingGroup: null
      spec.template.spec.containers[].lifecycle:
      - null
      - preStop:
          sleep:
            seconds: 1
      spec.template.spec.volumes[0].projected.sources:
      - {}
      - {}
      - configMap:
          name: m
- id: daemonsets
  do: POST /apis/apps/v1/namespaces/${ns}/daemonsets
  body:
    metadata:
      name: x
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          schedulingGroup:
            podGroupName: g
          containers:
          - name: c
            image: i
            lifecycle:
              stopSignal: SIGUSR1
          - name: d
            image: i
            lifecycle:
              stopSignal: SIGUSR1
              preStop:
                sleep:
                  seconds: 1
          volumes:
          - name: v
            projected:
              sources:
              - clusterTrustBundle:
                  name: b
                  path: p
              - podCertificate:
                  signerName: a.b/c
                  keyType: ED25519
                  credentialBundlePath: x
              - configMap:
                  name: m
  pick:
  - message
  - spec.template.spec.schedulingGroup
  - spec.template.spec.containers[].lifecycle
  - spec.template.spec.volumes[0].projected.sources
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "volume \"v\" (Projected) has no sources provided"
    body:
      message: null
      spec.template.spec.schedulingGroup: null
      spec.template.spec.containers[].lifecycle:
      - null
      - preStop:
          sleep:
            seconds: 1
      spec.template.spec.volumes[0].projected.sources:
      - {}
      - {}
      - configMap:
          name: m
- id: statefulsets
  do: POST /apis/apps/v1/namespaces/${ns}/statefulsets
  body:
    metadata:
      name: x
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          schedulingGroup:
            podGroupName: g
          containers:
          - name: c
            image: i
            lifecycle:
              stopSignal: SIGUSR1
          - name: d
            image: i
            lifecycle:
              stopSignal: SIGUSR1
              preStop:
                sleep:
                  seconds: 1
          volumes:
          - name: v
            projected:
              sources:
              - clusterTrustBundle:
                  name: b
                  path: p
              - podCertificate:
                  signerName: a.b/c
                  keyType: ED25519
                  credentialBundlePath: x
              - configMap:
                  name: m
      serviceName: s
  pick:
  - message
  - spec.template.spec.schedulingGroup
  - spec.template.spec.containers[].lifecycle
  - spec.template.spec.volumes[0].projected.sources
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "volume \"v\" (Projected) has no sources provided"
    body:
      message: null
      spec.template.spec.schedulingGroup: null
      spec.template.spec.containers[].lifecycle:
      - null
      - preStop:
          sleep:
            seconds: 1
      spec.template.spec.volumes[0].projected.sources:
      - {}
      - {}
      - configMap:
          name: m
- id: job
  do: POST /apis/batch/v1/namespaces/${ns}/jobs
  body:
    metadata:
      name: x
    spec:
      template:
        spec:
          schedulingGroup:
            podGroupName: g
          containers:
          - name: c
            image: i
            lifecycle:
              stopSignal: SIGUSR1
          - name: d
            image: i
            lifecycle:
              stopSignal: SIGUSR1
              preStop:
                sleep:
                  seconds: 1
          volumes:
          - name: v
            projected:
              sources:
              - clusterTrustBundle:
                  name: b
                  path: p
              - podCertificate:
                  signerName: a.b/c
                  keyType: ED25519
                  credentialBundlePath: x
              - configMap:
                  name: m
          restartPolicy: Never
  pick:
  - message
  - spec.template.spec.schedulingGroup
  - spec.template.spec.containers[].lifecycle
  - spec.template.spec.volumes[0].projected.sources
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "volume \"v\" (Projected) has no sources provided"
    body:
      message: null
      spec.template.spec.schedulingGroup: null
      spec.template.spec.containers[].lifecycle:
      - null
      - preStop:
          sleep:
            seconds: 1
      spec.template.spec.volumes[0].projected.sources:
      - {}
      - {}
      - configMap:
          name: m
- id: cron
  do: POST /apis/batch/v1/namespaces/${ns}/cronjobs
  body:
    metadata:
      name: x
    spec:
      schedule: '@daily'
      jobTemplate:
        spec:
          template:
            spec:
              schedulingGroup:
                podGroupName: g
              containers:
              - name: c
                image: i
                lifecycle:
                  stopSignal: SIGUSR1
              - name: d
                image: i
                lifecycle:
                  stopSignal: SIGUSR1
                  preStop:
                    sleep:
                      seconds: 1
              volumes:
              - name: v
                projected:
                  sources:
                  - clusterTrustBundle:
                      name: b
                      path: p
                  - podCertificate:
                      signerName: a.b/c
                      keyType: ED25519
                      credentialBundlePath: x
                  - configMap:
                      name: m
              restartPolicy: Never
  pick:
  - message
  - spec.jobTemplate.spec.template.spec.schedulingGroup
  - spec.jobTemplate.spec.template.spec.containers[].lifecycle
  - spec.jobTemplate.spec.template.spec.volumes[0].projected.sources
  answer:
    code: 201
    headers:
      content-type: application/json
      warning:
      - 299 - "volume \"v\" (Projected) has no sources provided"
    body:
      message: null
      spec.jobTemplate.spec.template.spec.schedulingGroup: null
      spec.jobTemplate.spec.template.spec.containers[].lifecycle:
      - null
      - preStop:
          sleep:
            seconds: 1
      spec.jobTemplate.spec.template.spec.volumes[0].projected.sources:
      - {}
      - {}
      - configMap:
          name: m
- id: update
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/x
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      template:
        spec:
          schedulingGroup:
            podGroupName: h
  pick:
  - metadata.generation
  - spec.template.spec.schedulingGroup
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      metadata.generation: 1
      spec.template.spec.schedulingGroup: null
