about: A version without a schema beneath spec keeps all; the other prunes when it reads.
do: create
object:
  apiVersion: servicemesh.corpus.example/v1beta1
  kind: VirtualService
  metadata:
    name: free-version
    namespace: corpus
  spec:
    hosts:
    - a
    anything:
      x: 1
  status:
    a: 1
readAs: v1
answer:
  code: 201
  object:
    apiVersion: servicemesh.corpus.example/v1beta1
    kind: VirtualService
    metadata:
      generation: 1
      name: free-version
      namespace: corpus
    spec:
      hosts:
      - a
  read:
    code: 200
    object:
      apiVersion: servicemesh.corpus.example/v1
      kind: VirtualService
      metadata:
        generation: 1
        name: free-version
        namespace: corpus
      spec:
        hosts:
        - a
