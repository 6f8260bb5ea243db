do: create
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: cidrs
    namespace: corpus
  spec:
    endpointSelector:
      matchLabels:
        a: b
    ingress:
    - fromCIDR:
      - 10.0.0.0/8
      - fd00::/8
      fromCIDRSet:
      - cidr: 10.0.0.0/8
        except:
        - 10.1.0.0/16
      icmps:
      - fields:
        - type: 8
        - type: EchoReply
          family: IPv6
answer:
  code: 201
  object:
    apiVersion: cni.corpus.example/v1
    kind: NetworkPolicy
    metadata:
      generation: 1
      name: cidrs
      namespace: corpus
    spec:
      endpointSelector:
        matchLabels:
          a: b
      ingress:
      - fromCIDR:
        - 10.0.0.0/8
        - fd00::/8
        fromCIDRSet:
        - cidr: 10.0.0.0/8
          except:
          - 10.1.0.0/16
        icmps:
        - fields:
          - family: IPv4
            type: 8
          - family: IPv6
            type: EchoReply
