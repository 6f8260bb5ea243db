apiVersion: v1
kind: Pod
metadata:
  name: secret
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4
    env:
    - name: DB_PASSWORD
      valueFrom:
        secretKeyRef:
          name: db
          key: password
    - name: TOKEN_LIFETIME
      value: "1h"
---
apiVersion: v1
kind: Pod
metadata:
  name: indirect
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4
    env:
    - {name: FROM_SECRET, valueFrom: {secretKeyRef: {name: db, key: password}}}
    - {name: DB_PASSWORD, value: $(FROM_SECRET)}
    - {name: REQUIRE_TOKEN, value: "true"}
    - {name: TLS_PRIVATE_KEY, value: /etc/tls/tls.key}
