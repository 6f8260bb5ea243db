about: Of a pod template generated from its Java type, unknown fields are pruned at any depth.
do: create
object:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: template
  spec:
    template:
      metadata:
        labels:
          a: b
        unknown: x
        creationTimestamp: null
      spec:
        containers:
        - name: a
          image: i
          ports:
          - containerPort: 80
          resources:
            limits:
              cpu: 1
              memory: 1Gi
          livenessProbe:
            httpGet:
              port: http
              path: /
          unknown: 1
          securityContext:
            capabilities:
              add:
              - X
        volumes:
        - name: v
          emptyDir:
            sizeLimit: 5
        - name: w
          projected:
            sources:
            - configMap:
                name: c
        topologySpreadConstraints:
        - maxSkew: 1
answer:
  code: 201
  warnings:
  - unknown field "spec.template.metadata.unknown"
  - unknown field "spec.template.spec.containers[0].unknown"
  object:
    apiVersion: generated.corpus.example/v1alpha1
    kind: Shipyard
    metadata:
      generation: 1
      name: template
    spec:
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - image: i
            livenessProbe:
              httpGet:
                path: /
                port: http
            name: a
            ports:
            - containerPort: 80
            resources:
              limits:
                cpu: 1
                memory: 1Gi
            securityContext:
              capabilities:
                add:
                - X
          topologySpreadConstraints:
          - maxSkew: 1
          volumes:
          - emptyDir:
              sizeLimit: 5
            name: v
          - name: w
            projected:
              sources:
              - configMap:
                  name: c
