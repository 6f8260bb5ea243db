before:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: template-applied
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
do: apply
object:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: template-applied
  spec:
    image: y
    tolerations:
    - key: k
answer:
  code: 200
  object:
    apiVersion: generated.corpus.example/v1alpha1
    kind: Shipyard
    metadata:
      generation: 2
      name: template-applied
    spec:
      image: y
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
      tolerations:
      - key: k
