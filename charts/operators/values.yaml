global:
  # What comes before the name of each image, such as registry.example.com/davit.
  imageRegistry: ""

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
