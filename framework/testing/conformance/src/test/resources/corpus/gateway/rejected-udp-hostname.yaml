before:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: udp-hostname
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: http
      port: 80
      protocol: HTTP
do: merge
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: udp-hostname
    namespace: corpus
  spec:
    listeners:
    - name: u
      port: 53
      protocol: UDP
      hostname: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Gateway.mesh2.corpus.example "udp-hostname" is invalid: spec.listeners: Invalid value: hostname must be absent for protocols [''TCP'',
      ''UDP'']'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: hostname must be absent for protocols [''TCP'', ''UDP'']'
      field: spec.listeners
