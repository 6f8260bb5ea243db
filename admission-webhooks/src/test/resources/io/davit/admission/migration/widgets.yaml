# Custom resources without a schema, whose field can have any type.
apiVersion: example.com/v1
kind: Widget
metadata: {name: missing, namespace: shop}
spec: {}
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: nil, namespace: shop}
spec: {tls: null}
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: text, namespace: shop}
spec: {tls: strict}
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: number, namespace: shop}
spec: {tls: 5}
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: list, namespace: shop}
spec: {tls: [{mode: strict}]}
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: map, namespace: shop}
spec: {tls: {mode: strict}}
