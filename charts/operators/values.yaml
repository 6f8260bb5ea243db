global:
  # Registry prefix for all images, such as registry.example.com/davit.
  imageRegistry: ""
  # For the pods of all subcharts. Names, or objects with a name.
  imagePullSecrets: []
  priorityClassName: ""
  # Labels for every object and pod. They never change a selector.
  commonLabels: {}

# Additional manifests, as objects or strings. They are not evaluated as templates.
extraObjects: []

# Each subchart accepts all values of its own chart under its name, such as backup.watchNamespaces.
backup:
  enabled: true
etcd-snapshot:
  enabled: true
# Manages Autoscalers, and also HorizontalPodAutoscalers unless another controller, such as kube-controller-manager's, does.
hpa:
  enabled: true
# Only warns by default; see admission-webhooks.policies.action.
admission-webhooks:
  enabled: true
