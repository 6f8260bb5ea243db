do: create
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: exception-outside
    namespace: corpus
  spec:
    endpointSelector: {}
    ingress:
    - fromCIDRSet:
      - cidr: 10.0.0.0/8
        except:
        - 11.0.0.0/16
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NetworkPolicy.cni.corpus.example "exception-outside" is invalid: spec.ingress[0].fromCIDRSet[0].except: Invalid value: exceptions
      lie within the CIDR'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: exceptions lie within the CIDR'
      field: spec.ingress[0].fromCIDRSet[0].except
