about: Administrators may act as somebody else; groups follow from the name where none are named.
steps:
- id: user
  do: POST /apis/authentication.k8s.io/v1/selfsubjectreviews
  headers:
    Impersonate-User: zoe
  body:
    apiVersion: authentication.k8s.io/v1
    kind: SelfSubjectReview
  pick:
  - message
  - code
  - status.userInfo
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      status.userInfo:
        username: zoe
        groups:
        - system:authenticated
- id: all
  do: POST /apis/authentication.k8s.io/v1/selfsubjectreviews
  headers:
    Impersonate-User: zoe
    Impersonate-Uid: '7'
    Impersonate-Group:
    - a
    - b
    Impersonate-Extra-Scopes:
    - x
    - y
    Impersonate-Extra-example.com%2Fteam: z
  body:
    apiVersion: authentication.k8s.io/v1
    kind: SelfSubjectReview
  pick:
  - message
  - code
  - status.userInfo
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      status.userInfo:
        username: zoe
        uid: '7'
        groups:
        - a
        - b
        - system:authenticated
        extra:
          scopes:
          - x
          - y
          example.com/team:
          - z
- id: account
  do: POST /apis/authentication.k8s.io/v1/selfsubjectreviews
  headers:
    Impersonate-User: system:serviceaccount:${ns}:robot
  body:
    apiVersion: authentication.k8s.io/v1
    kind: SelfSubjectReview
  pick:
  - message
  - code
  - status.userInfo
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      status.userInfo:
        username: system:serviceaccount:<ns>:robot
        groups:
        - system:serviceaccounts
        - system:serviceaccounts:<ns>
        - system:authenticated
- id: account-with-group
  do: POST /apis/authentication.k8s.io/v1/selfsubjectreviews
  headers:
    Impersonate-User: system:serviceaccount:${ns}:robot
    Impersonate-Group: g
  body:
    apiVersion: authentication.k8s.io/v1
    kind: SelfSubjectReview
  pick:
  - message
  - code
  - status.userInfo
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      status.userInfo:
        username: system:serviceaccount:<ns>:robot
        groups:
        - g
        - system:authenticated
- id: node-with-group
  do: POST /apis/authentication.k8s.io/v1/selfsubjectreviews
  headers:
    Impersonate-User: system:node:n1
    Impersonate-Group: g
  body:
    apiVersion: authentication.k8s.io/v1
    kind: SelfSubjectReview
  pick:
  - message
  - code
  - status.userInfo
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      status.userInfo:
        username: system:node:n1
        groups:
        - g
        - system:authenticated
- id: anonymous
  do: POST /apis/authentication.k8s.io/v1/selfsubjectreviews
  headers:
    Impersonate-User: system:anonymous
  body:
    apiVersion: authentication.k8s.io/v1
    kind: SelfSubjectReview
  pick:
  - message
  - code
  - status.userInfo
  answer:
    code: 403
    headers:
      content-type: application/json
    body:
      message: 'selfsubjectreviews.authentication.k8s.io is forbidden: User "system:anonymous" cannot create resource "selfsubjectreviews" in
        API group "authentication.k8s.io" at the cluster scope'
      code: 403
      status.userInfo: null
- id: unauthenticated
  do: POST /apis/authentication.k8s.io/v1/selfsubjectreviews
  headers:
    Impersonate-User: zoe
    Impersonate-Group: system:unauthenticated
  body:
    apiVersion: authentication.k8s.io/v1
    kind: SelfSubjectReview
  pick:
  - message
  - code
  - status.userInfo
  answer:
    code: 403
    headers:
      content-type: application/json
    body:
      message: 'selfsubjectreviews.authentication.k8s.io is forbidden: User "zoe" cannot create resource "selfsubjectreviews" in API group "authentication.k8s.io"
        at the cluster scope'
      code: 403
      status.userInfo: null
- id: masters
  do: POST /apis/authentication.k8s.io/v1/selfsubjectreviews
  headers:
    Impersonate-User: zoe
    Impersonate-Group: system:masters
  body:
    apiVersion: authentication.k8s.io/v1
    kind: SelfSubjectReview
  pick:
  - message
  - code
  - status.userInfo
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      message: null
      code: null
      status.userInfo:
        username: zoe
        groups:
        - system:masters
        - system:authenticated
- id: no-rights
  do: GET /api/v1/namespaces/${ns}/pods
  headers:
    Impersonate-User: zoe
  pick:
  - message
  - code
  answer:
    code: 403
    headers:
      content-type: application/json
    body:
      message: 'pods is forbidden: User "zoe" cannot list resource "pods" in API group "" in the namespace "<ns>"'
      code: 403
- id: refused
  as: alice
  do: GET /api/v1/namespaces/${ns}/pods
  headers:
    Impersonate-User: zoe
  pick:
  - message
  - code
  answer:
    code: 403
    headers:
      content-type: application/json
    body:
      message: 'pods is forbidden: User "alice" cannot impersonate-on:user-info:list resource "pods" in API group "" in the namespace "<ns>"'
      code: 403
- id: refused-account
  as: alice
  do: GET /api/v1/namespaces/${ns}/pods/x
  headers:
    Impersonate-User: system:serviceaccount:a:b
  pick:
  - message
  - code
  answer:
    code: 403
    headers:
      content-type: application/json
    body:
      message: 'pods "x" is forbidden: User "alice" cannot impersonate-on:serviceaccount:get resource "pods" in API group "" in the namespace
        "<ns>"'
      code: 403
- id: refused-node
  as: alice
  do: GET /version
  headers:
    Impersonate-User: system:node:n1
  pick:
  - message
  - code
  answer:
    code: 403
    headers:
      content-type: application/json
    body:
      message: 'forbidden: User "alice" cannot impersonate-on:arbitrary-node:get path "/version"'
      code: 403
