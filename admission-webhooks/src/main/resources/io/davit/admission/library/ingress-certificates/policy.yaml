apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: ingress-certificates
  annotations:
    kubernetes.io/description: Ingresses must use TLS for every host.
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: ["networking.k8s.io"]
      apiVersions: ["v1"]
      operations: ["CREATE", "UPDATE"]
      resources: ["ingresses"]
  matchConditions:
  - name: changes-spec
    expression: oldObject == null || object.spec != oldObject.spec
  validations:
  # A wildcard stands for one label. An entry without hosts selects the controller's wildcard certificate.
  # An ACME server fetches its HTTP-01 challenge without TLS (RFC 8555, section 8.3).
  - forEach: object.spec.?rules.orValue([])
    require: >-
      !has(it.host) || object.spec.?tls.orValue([]).exists(t, !has(t.hosts) || it.host in t.hosts ||
      (it.host.contains('.') && ('*' + it.host.substring(it.host.indexOf('.'))) in t.hosts)) ||
      (!has(object.spec.defaultBackend) && has(it.http) &&
      it.http.paths.all(p, p.?path.orValue('').matches('^/[.]well-known/acme-challenge/[-_A-Za-z0-9]+$')))
    message: each host in spec.rules must also be in spec.tls
    offender: it.host
