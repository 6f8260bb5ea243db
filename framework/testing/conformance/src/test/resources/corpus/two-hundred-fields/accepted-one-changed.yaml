before:
  apiVersion: large.corpus.example/v1
  kind: Appliance
  metadata:
    name: one-changed
    namespace: corpus
  spec:
    section0:
      field0: a
do: apply
object:
  apiVersion: large.corpus.example/v1
  kind: Appliance
  metadata:
    name: one-changed
    namespace: corpus
  spec:
    section11:
      field14:
      - k: z
answer:
  code: 200
  object:
    apiVersion: large.corpus.example/v1
    kind: Appliance
    metadata:
      generation: 2
      name: one-changed
      namespace: corpus
    spec:
      section0:
        field0: a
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
        field14:
        - k: z
          v: d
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
