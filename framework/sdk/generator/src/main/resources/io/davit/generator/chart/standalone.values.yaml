# The application as its own API server.
standalone:
  # If false, the application is an operator of this cluster instead, and the release installs its CRDs, permissions and webhooks.
  enabled: ${enabled}
  # Where the objects are kept: embedded, postgresql or etcd. The embedded store allows only one replica.
  store: ${store}

  # The volume of the embedded store. It is kept when the release is uninstalled.
  persistence:
    size: 5Gi
    # Defaults to the cluster's default StorageClass.
    storageClassName: ""
    # A PersistentVolumeClaim to use instead of a new one.
    existingClaim: ""

  postgresql:
    # These default to the application's spring.datasource.url and spring.datasource.username.
    url: ""
    username: ""
    # Keys of Secrets that you create. The names default to that of the Deployment. With an empty key, the application supplies the value.
    password: {secretName: "", key: password}
    passphrase: {secretName: "", key: passphrase}

  etcd:
    servers: []
    # A Secret with the files ca.*, front-proxy-ca.* and sa.*, which all replicas share. Defaults to the name of the Deployment.
    keysSecretName: ""

  service:
    type: ClusterIP
    port: 6443
    annotations: {}
    # The application's other ports, such as {name: web, port: 8080}.
    extraPorts: []
  # Host names and IP addresses for the certificate, such as a load balancer's. With the Service's, they replace davit.server.host-names.
  hostNames: []
  clusterDomain: cluster.local
  # With networkPolicy.enabled, the peers that may reach the Service's ports. Defaults to the pods of the release's namespace.
  clientsFrom: []

  # Whether several replicas get the budget that podDisruptionBudget describes, even if that is not enabled.
  podDisruptionBudget: true
  # Whether the pods get a token for this cluster. They always do for a target with inCluster, and have no other permissions.
  automountServiceAccountToken: false
