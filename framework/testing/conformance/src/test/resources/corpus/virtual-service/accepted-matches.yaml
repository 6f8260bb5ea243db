do: create
object:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: matches
    namespace: corpus
  spec:
    hosts:
    - a
    http:
    - match:
      - uri:
          prefix: /a
        headers:
          x:
            exact: '1'
          y: {}
      - uri: {}
      fault:
        delay:
          fixedDelay: 1s
          percentage:
            value: 0.1
        abort:
          httpStatus: 500
      timeout: 5s
      retries:
        attempts: 3
        perTryTimeout: 2s
        retryRemoteLocalities: null
answer:
  code: 201
  object:
    apiVersion: servicemesh.corpus.example/v1
    kind: VirtualService
    metadata:
      generation: 1
      name: matches
      namespace: corpus
    spec:
      hosts:
      - a
      http:
      - fault:
          abort:
            httpStatus: 500
          delay:
            fixedDelay: 1s
            percentage:
              value: 0.1
        match:
        - headers:
            x:
              exact: '1'
            y: {}
          uri:
            prefix: /a
        - uri: {}
        retries:
          attempts: 3
          perTryTimeout: 2s
          retryRemoteLocalities: null
        timeout: 5s
