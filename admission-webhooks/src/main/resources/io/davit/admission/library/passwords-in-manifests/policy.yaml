apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: passwords-in-manifests
  annotations:
    kubernetes.io/description: Passwords and keys must come from Secrets, not from the pod spec, where anyone who can read pods sees them.
spec:
  validations:
  # Switches, file names, and references to variables without a literal value disclose nothing.
  - require: >-
      it.?env.orValue([]).all(e,
      e.?value.orValue('') == '' || !e.name.matches('(?i)(^|_)(password|passwd|secret|token|api_?key|private_?key)$') ||
      e.value.matches('^((?i:true|false)|/(etc|mnt|run|var)/[\\w./-]+)$') || (e.value.matches('^\\$\\([^()]+\\)$') &&
      !it.env.exists(o, '$(' + o.name + ')' == e.value && has(o.value))))
    message: environment variables for passwords, tokens and keys must have a valueFrom.secretKeyRef instead of a value
    offender: >-
      'env ' + it.env.filter(e, !(
      e.?value.orValue('') == '' || !e.name.matches('(?i)(^|_)(password|passwd|secret|token|api_?key|private_?key)$') ||
      e.value.matches('^((?i:true|false)|/(etc|mnt|run|var)/[\\w./-]+)$') || (e.value.matches('^\\$\\([^()]+\\)$') &&
      !it.env.exists(o, '$(' + o.name + ')' == e.value && has(o.value))))).map(e, string(e.name)).join(' and ') + ' of container ' + it.name
    values:
    - it.name
    - >-
      it.env.filter(e, !(
      e.?value.orValue('') == '' || !e.name.matches('(?i)(^|_)(password|passwd|secret|token|api_?key|private_?key)$') ||
      e.value.matches('^((?i:true|false)|/(etc|mnt|run|var)/[\\w./-]+)$') || (e.value.matches('^\\$\\([^()]+\\)$') &&
      !it.env.exists(o, '$(' + o.name + ')' == e.value && has(o.value))))).map(e, string(e.name))
