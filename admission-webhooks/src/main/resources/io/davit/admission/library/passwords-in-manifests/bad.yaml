apiVersion: v1
kind: Pod
metadata:
  name: text
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4
    env:
    - name: DB_PASSWORD
      value: swordfish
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
    - {name: WORD, value: swordfish}
    - {name: DB_PASSWORD, value: $(WORD)}
