do: create
object:
  apiVersion: large.corpus.example/v1
  kind: Appliance
  metadata:
    name: nothing
    namespace: corpus
answer:
  code: 201
  object:
    apiVersion: large.corpus.example/v1
    kind: Appliance
    metadata:
      generation: 1
      name: nothing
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
        field17: s3f17
        field2: true
        field3: mid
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
