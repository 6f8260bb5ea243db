global:
  # What comes before the name of each image, such as registry.example.com/davit.
  imageRegistry: ""
  # For the pods of all parts. Names, or objects with a name.
  imagePullSecrets: []
  priorityClassName: ""
  # Labels for every object and pod. They never change a selector.
  commonLabels: {}

# Further manifests, as objects or strings. They are not evaluated as templates.
extraObjects: []

# Each part takes all values of its own chart below its name, such as backup.watchNamespaces.
backup:
  enabled: true
etcd-snapshot:
  enabled: true
# Does nothing while another controller, such as kube-controller-manager's, writes to HorizontalPodAutoscalers.
hpa:
  enabled: true
# Only warns until admission-webhooks.policies.action says otherwise.
admission-webhooks:
  enabled: true
