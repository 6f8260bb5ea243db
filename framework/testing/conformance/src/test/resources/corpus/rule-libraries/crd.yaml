apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ruleds.rules.corpus.example
spec:
  group: rules.corpus.example
  scope: Namespaced
  names:
    kind: Ruled
    plural: ruleds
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
              ip:
                type: string
                maxLength: 64
                x-kubernetes-validations:
                - rule: isIP(self)
                  message: not an address
                - rule: '!isIP(self) || !ip(self).isLoopback()'
                  message: no loopback
              ipFamily:
                type: integer
                minimum: 4
                maximum: 6
              subnet:
                type: string
                maxLength: 64
                x-kubernetes-validations:
                - rule: isCIDR(self) && cidr(self).prefixLength() >= 8
                  message: at least /8
              url:
                type: string
                maxLength: 256
                x-kubernetes-validations:
                - rule: isURL(self)
                  message: not a URL
                - rule: '!isURL(self) || url(self).getScheme() == ''https'''
                  message: https only
                - rule: '!isURL(self) || url(self).getHostname().endsWith(''.corpus.example'')'
                  message: host elsewhere
              cpu:
                x-kubernetes-int-or-string: true
                anyOf:
                - type: integer
                - type: string
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                maxLength: 20
                x-kubernetes-validations:
                - rule: isQuantity(string(self)) && quantity(string(self)).isGreaterThan(quantity('0'))
                  message: more than nothing
              memory:
                type: string
                maxLength: 20
                x-kubernetes-validations:
                - rule: isQuantity(self)
                  message: no quantity
                - rule: '!isQuantity(self) || quantity(self).isInteger() '
                  message: a whole number
                - rule: '!isQuantity(self) || quantity(self).asApproximateFloat() < 1e12'
                  message: too much
              name:
                type: string
                maxLength: 100
                x-kubernetes-validations:
                - rule: '!format.dns1123Label().validate(self).hasValue()'
                  message: no label
              words:
                type: array
                items:
                  type: string
                  maxLength: 20
                maxItems: 20
                x-kubernetes-validations:
                - rule: self.isSorted()
                  message: not sorted
                - rule: self.indexOf('stop') == -1
                  message: a stop word
                - rule: self.size() == 0 || self.min() >= 'a'
                  message: lower case first
              numbers:
                type: array
                items:
                  type: integer
                maxItems: 20
                x-kubernetes-validations:
                - rule: self.sum() <= 100
                  messageExpression: '''sum is more than 100'''
                - rule: self.size() == 0 || self.max() < 90
                  message: max
                - rule: sets.contains([1,2,3,4,5,6,7,8,9,10,50,60,100], self)
                  message: unknown number
              version:
                type: string
                maxLength: 32
                x-kubernetes-validations:
                - rule: isSemver(self)
                  message: no version
                - rule: '!isSemver(self) || semver(self).isGreaterThan(semver(''1.2.0''))'
                  message: too old
                - rule: '!isSemver(self) || semver(self).major() < 5'
                  messageExpression: '''before 5.0.0'''
              text:
                type: string
                maxLength: 64
                x-kubernetes-validations:
                - rule: self.lowerAscii() == self
                  message: lower case only
                - rule: self.split('-').size() <= 3
                  message: three parts at most
                - rule: self.replace('x','').size() > 0
                  message: only x
                - rule: self.charAt(0) != '0'
                  message: begins with 0
                - rule: self.trim() == self
                  message: spaces around
                - rule: self.substring(0, 1) != '9'
                  message: begins with 9
              pattern:
                type: string
                maxLength: 64
                x-kubernetes-validations:
                - rule: self.find('[0-9]+') != ''
                  message: no digits
                - rule: self.findAll('[0-9]+').size() <= 2
                  message: too many numbers
                - rule: self.matches('^[a-z0-9.]*$')
                  messageExpression: '''only a-z, 0-9 and dots: '' + self'
              when:
                type: string
                format: date-time
                x-kubernetes-validations:
                - rule: self >= timestamp('2020-01-01T00:00:00Z')
                  message: too early
                - rule: self.getFullYear() < 2100
                  message: too late
              howLong:
                type: string
                format: duration
                x-kubernetes-validations:
                - rule: self <= duration('24h')
                  message: at most a day
                - rule: self.getSeconds() >= 1
                  message: at least a second
              date:
                type: string
                format: date
                x-kubernetes-validations:
                - rule: self.getDayOfWeek() != 0
                  message: not on Sundays
              blob:
                type: string
                format: byte
                maxLength: 64
                x-kubernetes-validations:
                - rule: self != b'secret'
                  message: a secret
                - rule: self.size() < 20
                  message: too long
              flags:
                type: object
                additionalProperties:
                  type: boolean
                maxProperties: 10
                x-kubernetes-validations:
                - rule: self.exists_one(k, self[k])
                  message: one flag exactly
              any:
                x-kubernetes-preserve-unknown-fields: true
              ratio:
                type: number
                minimum: 0
                maximum: 10
                x-kubernetes-validations:
                - rule: self * 2.0 < 10.5
                  message: too large
                - rule: double(int(self)) == self || self < 1.0
                  message: whole or less than one
              both:
                x-kubernetes-int-or-string: true
                anyOf:
                - type: integer
                - type: string
                x-kubernetes-validations:
                - rule: 'type(self) == string ? self == ''100%'' : self > 5'
                  message: 100% or more than 5
              optional:
                type: object
                properties:
                  a:
                    type: string
                    maxLength: 8
                  b:
                    type: string
                    maxLength: 8
                x-kubernetes-validations:
                - rule: '!has(self.a) || !has(self.b) || self.a != self.b'
                  message: a is b
                - rule: self.?a.hasValue() || self.?b.hasValue()
                  message: one of a and b
            x-kubernetes-validations:
            - rule: '!has(self.ip) || !has(self.ipFamily) || !isIP(self.ip) || ip(self.ip).family() == self.ipFamily'
              messageExpression: '''family of '' + self.ip + '' is not '' + (self.ipFamily == 4 ? ''four'' : ''six'')'
              fieldPath: .ipFamily
