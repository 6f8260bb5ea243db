# Apply this file in each target, and bind both roles to the user of the application's kubeconfig.
---
# Bind this role with a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ${name}-target-cluster
rules:
${clusterRules}
---
# Bind this role with a RoleBinding in each namespace that the target lists.
# For a target that has only a namespace prefix, bind it with a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ${name}-target
rules:
${namespaceRules}
