apiVersion: example.com/v1
kind: WebPage
metadata:
  name: hello
spec:
  html: <h1>Ahoy</h1>
