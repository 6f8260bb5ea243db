do: create
object:
  apiVersion: large.corpus.example/v1
  kind: Appliance
  metadata:
    name: some
    namespace: corpus
  spec:
    section3:
      field0: x
      field1: 5
      field4: 1Gi
      field5: x
      field6:
      - a
      field7:
        a: 1
      field8: '2026-01-01T00:00:00Z'
      field9: abc
      field10: 0.5
      field11:
        name: n
        value: 1
      field12: null
      field13:
      - 1
      - 2
      field14:
      - k: a
      - k: b
        v: c
      field15:
      - 1
      - null
      field16:
        x: null
    section5: null
    section12:
      a: 1
answer:
  code: 201
  warnings:
  - unknown field "spec.section12"
  object:
    apiVersion: large.corpus.example/v1
    kind: Appliance
    metadata:
      generation: 1
      name: some
      namespace: corpus
    spec:
      section0:
        field17: s0f17
        field2: true
        field3: mid
      section1:
        field17: s1f17
        field2: true
        field3: mid
      section10:
        field17: s10f17
        field2: true
        field3: mid
      section11:
        field17: s11f17
        field2: true
        field3: mid
      section2:
        field17: s2f17
        field2: true
        field3: mid
      section3:
        field0: x
        field1: 5
        field10: 0.5
        field11:
          name: n
          value: 1
        field12: null
        field13:
        - 1
        - 2
        field14:
        - k: a
          v: d
        - k: b
          v: c
        field15:
        - 1
        - null
        field16:
          x: null
        field17: s3f17
        field2: true
        field3: mid
        field4: 1Gi
        field5: x
        field6:
        - a
        field7:
          a: 1
        field8: '2026-01-01T00:00:00Z'
        field9: abc
      section4:
        field17: s4f17
        field2: true
        field3: mid
      section5:
        field17: s5f17
        field2: true
        field3: mid
      section6:
        field17: s6f17
        field2: true
        field3: mid
      section7:
        field17: s7f17
        field2: true
        field3: mid
      section8:
        field17: s8f17
        field2: true
        field3: mid
      section9:
        field17: s9f17
        field2: true
        field3: mid
