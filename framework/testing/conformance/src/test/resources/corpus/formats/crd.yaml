apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: formatteds.values2.corpus.example
spec:
  group: values2.corpus.example
  scope: Namespaced
  names:
    kind: Formatted
    plural: formatteds
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            type: object
            properties:
              Datetime:
                type: string
                format: datetime
              Date:
                type: string
                format: date
              Duration:
                type: string
                format: duration
              Email:
                type: string
                format: email
              Ipv4:
                type: string
                format: ipv4
              Ipv6:
                type: string
                format: ipv6
              Cidr:
                type: string
                format: cidr
              Uri:
                type: string
                format: uri
              Uuid:
                type: string
                format: uuid
              Uuid3:
                type: string
                format: uuid3
              Uuid4:
                type: string
                format: uuid4
              Uuid5:
                type: string
                format: uuid5
              Hostname:
                type: string
                format: hostname
              Mac:
                type: string
                format: mac
              Byte:
                type: string
                format: byte
              Hexcolor:
                type: string
                format: hexcolor
              Rgbcolor:
                type: string
                format: rgbcolor
              Creditcard:
                type: string
                format: creditcard
              Isbn:
                type: string
                format: isbn
              Isbn10:
                type: string
                format: isbn10
              Isbn13:
                type: string
                format: isbn13
              Ssn:
                type: string
                format: ssn
              Bsonobjectid:
                type: string
                format: bsonobjectid
              Password:
                type: string
                format: password
              Unknownformat:
                type: string
                format: unknown-format
              K8Sshortname:
                type: string
                format: k8s-short-name
              K8Slongname:
                type: string
                format: k8s-long-name
              int32:
                type: integer
                format: int32
              int64:
                type: integer
                format: int64
              float:
                type: number
                format: float
              double:
                type: number
                format: double
              pat1:
                type: string
                pattern: ^(a|b)+$
              pat2:
                type: string
                pattern: \d{3}
              pat3:
                type: string
                pattern: ^\p{L}+$
              multiple:
                type: integer
                multipleOf: 5
              multf:
                type: number
                multipleOf: 0.1
              exmin:
                type: integer
                minimum: 3
                exclusiveMinimum: true
              exmax:
                type: number
                maximum: 3.5
                exclusiveMaximum: true
              len:
                type: string
                minLength: 2
                maxLength: 3
              uniq:
                type: array
                items:
                  type: string
                maxItems: 3
                minItems: 1
              props:
                type: object
                additionalProperties:
                  type: string
                minProperties: 1
                maxProperties: 2
