do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: all
    namespace: corpus
  spec:
    namespace: x
    if: x
    in: x
    dash-ed: x
    dot.ted: x
    sla/shed: 1
    __under__: x
    'true': true
    self: x
    type: x
    size: 1
    string: x
    $dollar: x
    a b: y
answer:
  code: 201
  object:
    apiVersion: rules5.corpus.example/v1
    kind: Escaped
    metadata:
      generation: 1
      name: all
      namespace: corpus
    spec:
      $dollar: x
      __under__: x
      a b: y
      dash-ed: x
      dot.ted: x
      if: x
      in: x
      namespace: x
      self: x
      size: 1
      sla/shed: 1
      string: x
      'true': true
      type: x
