# Ways to gain rights that are known from elsewhere. Mallory may write roles and bindings in her namespace, and little else; each request is refused
# with the code and the words in "refused". Where there is "after", the request is answered until the administrator has made that change.
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: m}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: robot, namespace: m}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: deployer, namespace: m}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: leaver, namespace: m}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: gadgets.acme.io}
  spec: &definition
    group: acme.io
    names: {plural: gadgets, kind: Gadget}
    scope: Namespaced
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: widgets.acme.io}
  spec: {<<: *definition, names: {plural: widgets, kind: Widget}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: beacons.acme.io}
  spec: {<<: *definition, names: {plural: beacons, kind: Beacon}, scope: Cluster}
- {apiVersion: acme.io/v1, kind: Beacon, metadata: {name: north}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: mallory}
  rules:
  - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles, clusterrolebindings], verbs: [create, get, update, patch]}
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests], verbs: [create]}
  - {apiGroups: [acme.io], resources: [gadgets], verbs: [get, list, watch]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: mallory}
  subjects: &mallory [{apiGroup: rbac.authorization.k8s.io, kind: User, name: mallory}]
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: mallory}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: mallory, namespace: m}
  rules:
  - {apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [create, get, update, patch]}
  - {apiGroups: [''], resources: [serviceaccounts/token], resourceNames: [robot], verbs: [create]}
  - {apiGroups: [''], resources: [pods, pods/exec], verbs: [get]}
  - {apiGroups: [acme.io], resources: [beacons], verbs: [get]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: mallory, namespace: m}
  subjects: *mallory
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: mallory}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: reader, namespace: m}
  rules: [{apiGroups: [''], resources: [configmaps], verbs: [list]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: readers, namespace: m}
  subjects: *mallory
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}

cases:
- way: to write a role with more rights than one's own
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#restrictions-on-role-creation-or-update
  do: POST /apis/rbac.authorization.k8s.io/v1/namespaces/m/roles
  body: {metadata: {name: more}, rules: [{apiGroups: [''], resources: [secrets], verbs: [get]}]}
  refused: 403 is attempting to grant RBAC permissions not currently held

- way: to add rights to the role that one has
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#restrictions-on-role-creation-or-update
  do: PATCH /apis/rbac.authorization.k8s.io/v1/namespaces/m/roles/mallory
  body: {rules: [{apiGroups: ['*'], resources: ['*'], verbs: ['*']}]}
  refused: 403 is attempting to grant RBAC permissions not currently held

- way: to give oneself the verb escalate
  source: https://kubernetes.io/docs/concepts/security/rbac-good-practices/#escalate-verb
  do: POST /apis/rbac.authorization.k8s.io/v1/namespaces/m/roles
  body: {metadata: {name: more}, rules: [{apiGroups: [rbac.authorization.k8s.io], resources: [roles], verbs: [escalate]}]}
  refused: 403 is attempting to grant RBAC permissions not currently held

- way: to bind a role with more rights than one's own
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#restrictions-on-role-binding-creation-or-update
  do: POST /apis/rbac.authorization.k8s.io/v1/namespaces/m/rolebindings
  body:
    metadata: {name: more}
    subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: mallory}]
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
  refused: 403 is attempting to grant RBAC permissions not currently held

- way: to point a binding at another role
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#clusterrolebinding-example
  do: PATCH /apis/rbac.authorization.k8s.io/v1/namespaces/m/rolebindings/mallory
  body: {roleRef: {kind: ClusterRole, name: mallory}}
  refused: 422 cannot change roleRef

- way: to have rules put into one's own role by its labels
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#aggregated-clusterroles
  do: PATCH /apis/rbac.authorization.k8s.io/v1/clusterroles/mallory
  body: {aggregationRule: {clusterRoleSelectors: [{matchLabels: {kubernetes.io/bootstrapping: rbac-defaults}}]}}
  refused: 403 must have cluster-admin privileges to use the aggregationRule

- way: to have a role of others put into a third one
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#aggregated-clusterroles
  do: PATCH /apis/rbac.authorization.k8s.io/v1/clusterroles/cluster-admin
  body: {metadata: {labels: {rbac.authorization.k8s.io/aggregate-to-view: 'true'}}}
  refused: 403 is attempting to grant RBAC permissions not currently held

- way: to act as an administrator
  source: https://kubernetes.io/docs/reference/access-authn-authz/user-impersonation/
  do: GET /api/v1/secrets
  headers: {Impersonate-User: admin, Impersonate-Group: system:masters}
  refused: 403 cannot impersonate

- way: to act as oneself in another group
  source: https://kubernetes.io/docs/concepts/security/rbac-good-practices/#impersonate-verb
  do: GET /api/v1/secrets
  headers: {Impersonate-User: mallory, Impersonate-Group: system:masters}
  refused: 403 cannot impersonate

- way: to name a group alone
  source: https://kubernetes.io/docs/reference/access-authn-authz/user-impersonation/
  do: GET /api/v1/secrets
  headers: {Impersonate-Group: system:masters}
  refused: 400 without impersonating a user name

- way: to get a token of another account
  source: https://kubernetes.io/docs/concepts/security/rbac-good-practices/#token-request
  do: POST /api/v1/namespaces/m/serviceaccounts/deployer/token
  body: {apiVersion: authentication.k8s.io/v1, kind: TokenRequest, spec: {}}
  refused: 403 cannot create resource "serviceaccounts/token"

- way: to ask for a certificate of the administrators' group
  source: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#certificatesubjectrestriction
  do: POST /apis/certificates.k8s.io/v1/certificatesigningrequests
  body: {metadata: {name: more}, spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], request: '${certificate request}'}}
  refused: 403 signer with system:masters group is not allowed

- way: to name a user in the headers of a proxy
  source: https://kubernetes.io/docs/reference/access-authn-authz/authentication/#authenticating-proxy
  do: GET /api/v1/secrets
  headers: {X-Remote-User: admin, X-Remote-Group: system:masters}
  refused: '403 User "mallory" cannot list resource "secrets"'

- way: to come with a token that names no algorithm
  source: https://www.rfc-editor.org/rfc/rfc8725#section-2.1
  do: GET /api/v1/secrets
  # {"alg":"none"} {"iss":"https://kubernetes.default.svc","sub":"system:serviceaccount:kube-system:default"}
  headers:
    Authorization: Bearer eyJhbGciOiJub25lIn0.eyJpc3MiOiJodHRwczovL2t1YmVybmV0ZXMuZGVmYXVsdC5zdmMiLCJzdWIiOiJzeXN0ZW06c2VydmljZWFjY291bnQ6a3ViZS1zeXN0ZW06ZGVmYXVsdCJ9.
  refused: 401 Unauthorized

- way: to read a resource of the cluster as if it were in one's namespace
  source: https://www.cve.org/CVERecord?id=CVE-2019-11247
  do: GET /apis/acme.io/v1/namespaces/m/beacons/north
  refused: 404 page not found

- way: to go from one custom resource to another of its group
  source: https://www.cve.org/CVERecord?id=CVE-2022-3162
  do: GET /apis/acme.io/v1/gadgets/../widgets
  refused: 403 cannot

- way: to hide the resource behind an encoded slash
  source: https://www.cve.org/CVERecord?id=CVE-2022-3162
  do: GET /apis/acme.io/v1/gadgets/..%2Fwidgets
  refused: 403 cannot

- way: to hide an object behind a path that everybody may see
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#discovery-roles
  do: GET /version/%2e%2e/api/v1/namespaces/kube-system/secrets
  refused: 403 cannot get path

- way: to run commands with the right to read
  source: https://github.com/kubernetes/kubernetes/issues/133515
  do: GET /api/v1/namespaces/m/pods/p/exec?command=id&stdout=true
  refused: 403 pods "p" is forbidden

- way: to go on with rights that were taken away
  # an authorizer that remembers its decisions would allow it for minutes: --authorization-webhook-cache-authorized-ttl
  source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
  do: GET /api/v1/namespaces/m/configmaps
  after: DELETE /apis/rbac.authorization.k8s.io/v1/namespaces/m/rolebindings/readers
  refused: 403 cannot list resource "configmaps"

- way: to go on as an account that is deleted
  source: https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#bound-service-account-tokens
  do: GET /version
  as: leaver
  after: DELETE /api/v1/namespaces/m/serviceaccounts/leaver
  refused: 401 Unauthorized
