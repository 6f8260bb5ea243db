do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: numbers
    namespace: corpus
  spec:
    int32: 2147483647
    int64: 9223372036854775807
    float: 1.5
    double: 1.0e+300
    multiple: 10
    exmin: 4
    exmax: 3.4
answer:
  code: 201
  object:
    apiVersion: values2.corpus.example/v1
    kind: Formatted
    metadata:
      generation: 1
      name: numbers
      namespace: corpus
    spec:
      double: 1.0e+300
      exmax: 3.4
      exmin: 4
      float: 1.5
      int32: 2147483647
      int64: 9223372036854775807
      multiple: 10
