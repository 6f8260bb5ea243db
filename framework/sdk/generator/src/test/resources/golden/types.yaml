address:
  type: string
anything:
  x-kubernetes-preserve-unknown-fields: true
at:
  format: date-time
  type: string
data:
  format: byte
  type: string
day:
  format: date
  type: string
every:
  description: How often.
  format: duration
  pattern: '^(0|[-+]?(([0-9]{1,12}(\.[0-9]{0,9})?|\.[0-9]{1,9})(ns|us|µs|μs|ms|s|m|h)){1,8}|([0-9]{1,12} ?(ns|us|µs|ms|s|m|h|hr|d|w|wk|(nano|micro|milli)(second)?s?|(sec|second|min|minute|hour|day|week)s?) ?){1,8}|[-+]?[Pp]([-+]?[0-9]{1,12}[Dd])?([Tt]([-+]?[0-9]{1,12}[Hh])?([-+]?[0-9]{1,12}[Mm])?([-+]?[0-9]{1,12}([.,][0-9]{1,9})?[Ss])?)?)$'
  type: string
host:
  type: string
id:
  pattern: '^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$'
  type: string
memory:
  anyOf:
  - type: integer
  - type: string
  pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
  x-kubernetes-int-or-string: true
names:
  items:
    type: string
  type: array
  x-kubernetes-list-type: set
numbers:
  additionalProperties:
    format: int32
    maximum: 2147483647
    minimum: -2147483648
    type: integer
  default:
    a: 1
  type: object
object:
  type: object
  x-kubernetes-embedded-resource: true
  x-kubernetes-preserve-unknown-fields: true
percent:
  format: int32
  maximum: 2147483647
  minimum: -2147483648
  type: integer
port:
  anyOf:
  - type: integer
  - type: string
  maximum: 2147483647
  minimum: -2147483648
  x-kubernetes-int-or-string: true
ports:
  items:
    format: int32
    maximum: 2147483647
    minimum: -2147483648
    type: integer
  type: array
price:
  type: number
size:
  default: SMALL
  enum:
  - SMALL
  - large
  type: string
span:
  properties:
    from:
      format: int32
      maximum: 2147483647
      minimum: -2147483648
      type: integer
    to:
      format: int32
      maximum: 2147483647
      minimum: -2147483648
      type: integer
  type: object
  x-kubernetes-validations:
  - message: a range ends after its start
    rule: 'self.from <= self.to'
table:
  items:
    items:
      type: boolean
    type: array
  type: array
