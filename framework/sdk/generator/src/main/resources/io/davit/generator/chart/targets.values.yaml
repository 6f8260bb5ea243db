# Tells this installation from all others that use the same targets, such as shop-production. Required with targets.
# It must never change, because the objects in the targets record it.
installation: ""

# The clusters in which the operators manage objects, by the names that their @TargetCluster methods return.
targets: {}
#  eu:
#    # A Secret in the release's namespace. The key defaults to kubeconfig. A changed Secret needs no restart.
#    kubeconfig: {secretName: eu, key: kubeconfig, context: ""}
#    # The resources of the namespace red have their objects in shop-red.
#    namespacePrefix: shop-
#    # The namespaces that the operators may use. Without this list, they watch the whole cluster.
#    namespaces: [shop-red]
#  local:
#    # The cluster of this release. The chart binds the rules to the pod's service account.
#    inCluster: true
#    namespaces: [red]

# A Secret in the release's namespace whose keys add, change and remove targets without a restart. The key
# NAME.kubeconfig adds a target. NAME.namespaces, NAME.namespace-prefix and NAME.context set its other properties.
targetSecret:
  name: ""
  # The prefix of the targets that the Secret adds without a NAME.namespace-prefix.
  namespacePrefix: ""
