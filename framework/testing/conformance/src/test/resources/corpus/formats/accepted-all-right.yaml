do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: all-right
    namespace: corpus
  spec:
    Datetime: '2026-01-01T00:00:00Z'
    Date: '2026-02-28'
    Duration: 1h2m3.5s
    Email: a@b.example
    Ipv4: 1.2.3.4
    Ipv6: ::1
    Cidr: 10.0.0.0/8
    Uri: https://a.b/c?d#e
    Uuid: 6ba7b810-9dad-11d1-80b4-00c04fd430c8
    Uuid3: 6fa459ea-ee8a-3ca4-894e-db77e160355e
    Uuid4: f47ac10b-58cc-4372-a567-0e02b2c3d479
    Uuid5: 886313e1-3b8a-5372-9b90-0c9aee199e5d
    Hostname: a.b-c.example
    Mac: 01:23:45:67:89:ab
    Byte: YWJj
    Hexcolor: '#ffaa00'
    Rgbcolor: rgb(1,2,3)
    Creditcard: '4111111111111111'
    Isbn: '0321751043'
    Isbn10: '0321751043'
    Isbn13: 978-0321751041
    Ssn: 111-11-1111
    Bsonobjectid: 507f1f77bcf86cd799439011
    Password: anything
    Unknownformat: anything
    K8Sshortname: abc-def
    K8Slongname: abc.def
answer:
  code: 201
  object:
    apiVersion: values2.corpus.example/v1
    kind: Formatted
    metadata:
      generation: 1
      name: all-right
      namespace: corpus
    spec:
      Bsonobjectid: 507f1f77bcf86cd799439011
      Byte: YWJj
      Cidr: 10.0.0.0/8
      Creditcard: '4111111111111111'
      Date: '2026-02-28'
      Datetime: '2026-01-01T00:00:00Z'
      Duration: 1h2m3.5s
      Email: a@b.example
      Hexcolor: '#ffaa00'
      Hostname: a.b-c.example
      Ipv4: 1.2.3.4
      Ipv6: ::1
      Isbn: '0321751043'
      Isbn10: '0321751043'
      Isbn13: 978-0321751041
      K8Slongname: abc.def
      K8Sshortname: abc-def
      Mac: 01:23:45:67:89:ab
      Password: anything
      Rgbcolor: rgb(1,2,3)
      Ssn: 111-11-1111
      Unknownformat: anything
      Uri: https://a.b/c?d#e
      Uuid: 6ba7b810-9dad-11d1-80b4-00c04fd430c8
      Uuid3: 6fa459ea-ee8a-3ca4-894e-db77e160355e
      Uuid4: f47ac10b-58cc-4372-a567-0e02b2c3d479
      Uuid5: 886313e1-3b8a-5372-9b90-0c9aee199e5d
