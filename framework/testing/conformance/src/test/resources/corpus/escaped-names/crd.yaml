apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: escapeds.rules5.corpus.example
spec:
  group: rules5.corpus.example
  scope: Namespaced
  names:
    kind: Escaped
    plural: escapeds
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
              namespace:
                type: string
                maxLength: 16
              if:
                type: string
                maxLength: 16
              in:
                type: string
                maxLength: 16
              dash-ed:
                type: string
                maxLength: 16
              dot.ted:
                type: string
                maxLength: 16
              sla/shed:
                type: integer
              __under__:
                type: string
                maxLength: 16
              'true':
                type: boolean
              self:
                type: string
                maxLength: 16
              type:
                type: string
                maxLength: 16
              size:
                type: integer
              string:
                type: string
                maxLength: 16
              $dollar:
                type: string
              a b:
                type: string
            x-kubernetes-validations:
            - rule: '!has(self.__namespace__) || self.__namespace__ != ''bad'''
              message: namespace is bad
            - rule: '!has(self.__if__) || self.__if__ != ''bad'''
              message: if is bad
            - rule: '!has(self.__in__) || self.__in__ != ''bad'''
              message: in is bad
            - rule: '!has(self.dash__dash__ed) || self.dash__dash__ed != ''bad'''
              message: dashed is bad
            - rule: '!has(self.dot__dot__ted) || self.dot__dot__ted != ''bad'''
              message: dotted is bad
            - rule: '!has(self.sla__slash__shed) || self.sla__slash__shed != 13'
              message: slashed is bad
            - rule: '!has(self.__underscores__under__underscores__) || self.__underscores__under__underscores__ != ''bad'''
              message: under is bad
            - rule: '!has(self.__true__) || self.__true__'
              message: true is bad
            - rule: '!has(self.self) || self.self != ''bad'''
              message: self is bad
            - rule: '!has(self.type) || self.type != ''bad'''
              message: type is bad
            - rule: '!has(self.size) || self.size < 13'
              message: size is bad
            - rule: '!has(self.string) || self.string != ''bad'''
              message: string is bad
