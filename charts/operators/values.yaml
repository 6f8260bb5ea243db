global:
  # Registry prefix for all images, such as registry.example.com/davit.
  imageRegistry: ""
  # For the pods of all subcharts. Names, or objects with a name.
  imagePullSecrets: []
  priorityClassName: ""
  # Labels for every object and pod. They never change a selector.
  commonLabels: {}
  # Whether the cluster assigns the pods' user and group IDs: true, false, or auto to detect OpenShift.
  assignedUIDs: auto
  # An HTTP proxy for connections that leave the cluster.
  egressProxy:
    # Such as http://proxy.example.com:3128.
    url: ""
    # For a URL with a password: a Secret that has it under the key url.
    secretName: ""
    # Domains, IP addresses and CIDRs to reach directly, besides the API server, .svc and .cluster.local.
    noProxy: []
  # A ConfigMap with PEM certificates to trust in addition to the public CAs. Pods read it when they start.
  trustedCA:
    configMapName: ""
    key: ca-bundle.crt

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
