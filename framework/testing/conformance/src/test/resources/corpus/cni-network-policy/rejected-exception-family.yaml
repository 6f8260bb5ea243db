do: create
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: exception-family
    namespace: corpus
  spec:
    endpointSelector: {}
    ingress:
    - fromCIDRSet:
      - cidr: 10.0.0.0/8
        except:
        - nothing
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NetworkPolicy.cni.corpus.example "exception-family" is invalid: [spec.ingress[0].fromCIDRSet[0].except: Invalid value: exceptions
      lie within the CIDR, spec.ingress[0].fromCIDRSet[0].except[0]: Invalid value: "nothing": must be a CIDR]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: exceptions lie within the CIDR'
      field: spec.ingress[0].fromCIDRSet[0].except
    - reason: FieldValueInvalid
      message: 'Invalid value: "nothing": must be a CIDR'
      field: spec.ingress[0].fromCIDRSet[0].except[0]
