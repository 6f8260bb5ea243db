# Kyverno rules for pods. "rejects" names the objects for which a rule fails or has an error, and "changes" has the
# effect of a mutation as a JSON Patch. "objects" names a file to use instead of objects.yaml. An operation with
# "onlyInKyverno" is a documented difference.
- name: requires a label
  validate: {pattern: {metadata: {labels: {app: "?*"}}}}
  rejects: [bare]
- name: fails a negation for a missing field
  validate: {pattern: {metadata: {labels: {app: "!web"}}}}
  rejects: [bare, web]
- name: treats a missing amount as zero
  validate: {pattern: {spec: {activeDeadlineSeconds: "<5", =(hostPID): "false"}}}
  rejects: [agent]
- name: compares quantities
  validate: {pattern: {spec: {containers: [{=(resources): {=(limits): {memory: "<=2048Mi"}}}]}}}
  rejects: [agent]
- name: compares durations
  validate: {pattern: {metadata: {=(annotations): {example.com/ttl: ">1h & <2h"}}}}
  rejects: [agent]
- name: applies ranges to each element
  validate: {pattern: {spec: {=(securityContext): {=(supplementalGroups): 100-200 | 500-600}}}}
  rejects: [agent]
- name: forbids a field
  validate: {pattern: {spec: {=(volumes): [{X(hostPath): "null"}]}}}
  rejects: [agent]
- name: skips elements by a conditional anchor
  validate: {pattern: {spec: {containers: [{(image): "*:latest | !*:*", imagePullPolicy: Always}]}}}
  rejects: [web]
- name: skips the rest if all elements are skipped
  validate: {pattern: {spec: {containers: [{(name): proxy}], hostname: "?*"}}}
  rejects: [web]
- name: passes a global anchor whose field is missing
  validate: {pattern: {spec: {<(hostPID): false, hostname: "?*"}}}
  rejects: [bare, web]
- name: requires one matching element
  validate: {pattern: {spec: {^(containers): [{image: "ghcr.io/*"}]}}}
  rejects: [bare]
- name: matches wildcard keys
  validate: {pattern: {metadata: {=(annotations): {X(example.com/z*): "*"}}}}
  rejects: [web]
- name: substitutes variables in a pattern
  validate: {pattern: {metadata: {labels: {app: "{{ request.object.metadata.name }}*"}}}}
  rejects: [bare, agent]
- name: fails alternatives that are skipped or fail
  validate: {anyPattern: [{spec: {(hostPID): true}}, {metadata: {name: web}}]}
  rejects: [bare]
- name: rejects a missing variable
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.metadata.labels.app }}", operator: Equals, value: node-*}
  rejects: [bare, agent]
- name: uses a default for a missing variable
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.metadata.labels.app || 'web' }}", operator: NotEquals, value: web}
  rejects: [agent]
- name: stops at the first false condition
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.metadata.name }}", operator: NotEquals, value: bare}
      - {key: "{{ request.object.metadata.labels.app }}", operator: Equals, value: web}
  rejects: [web]
- name: makes a negated operator false for null
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.spec.volumes[].name }}", operator: AnyNotIn, value: [cache]}
  rejects: [agent]
- name: expands wildcards in the object
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.spec.containers[].args[] }}", operator: AnyIn, value: [debug]}
  rejects: [agent]
- name: reads a JSON array in a string
  validate:
    deny:
      conditions:
      - {key: web, operator: AnyIn, value: "{{ request.object.metadata.annotations.\"example.com/zones\" || '' }}"}
  rejects: [web]
- name: orders durations
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.metadata.annotations.\"example.com/ttl\" || '0s' }}", operator: GreaterThan, value: 8h}
  rejects: [agent]
- name: flattens a multiselect list
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.spec.[initContainers, containers][] | length(@) }}", operator: GreaterThan, value: "2"}
  rejects: [agent]
- name: filters with missing fields
  validate:
    deny:
      conditions:
      - {key: "{{ length(request.object.spec.containers[?resources.requests.memory != resources.limits.memory]) }}", operator: Equals, value: 1}
  rejects: [agent]
- name: nests variables
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.spec.containers[?contains(image, '/{{ request.object.metadata.name }}:')].name | [0] }}", operator: Equals, value: app}
  rejects: [web]
- name: calls string functions
  validate:
    deny:
      conditions:
      - {key: "{{ split(request.object.spec.containers[-1].image, '/')[0] | truncate(@, `4`) }}", operator: AnyIn, value: [ghcr, ngin]}
  rejects: [bare, agent]
- name: sorts a flattened list
  validate:
    deny:
      conditions:
      - {key: "{{ sort(request.object.spec.containers[].volumeMounts[].name) | join('+', @) }}", operator: Equals, value: cache+logs}
  rejects: [agent]
- name: sorts flattened scalars
  validate:
    deny:
      conditions:
      - {key: "{{ sort(request.object.spec.containers[].args[]) }}", operator: Equals, value: [serve]}
  rejects: [web]
- name: calculates with numbers
  validate:
    deny:
      conditions:
      - {key: "{{ subtract(max(request.object.spec.securityContext.supplementalGroups || `[0]`), `50`) }}", operator: Equals, value: 500}
  rejects: [web]
- name: converts a string to a number
  validate:
    deny:
      conditions:
      - {key: "{{ to_number(request.object.metadata.labels.version || '0') }}", operator: GreaterThanOrEquals, value: 2}
  rejects: [web]
- name: rewrites strings
  validate:
    deny:
      conditions:
      - {key: "{{ replace_all(trim_prefix(request.object.spec.containers[0].image, 'ghcr.io/'), '/', '-') }}", operator: In, value: ["acme-web:*"]}
  rejects: [web]
- name: reads the values of a map
  validate:
    deny:
      conditions:
      - {key: "{{ values(request.object.metadata.labels || `{}`)[?pattern_match('*e*', @)] }}", operator: NotIn, value: [web]}
  rejects: [agent]
- name: builds objects
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.spec.containers[].{id: name, dir: workingDir} | [?!dir && id != 'app'].id }}", operator: AnyIn, value: [proxy]}
  rejects: [web]
- name: parses image registries
  validate:
    deny:
      conditions:
      - {key: "{{ images.containers.*.registry }}", operator: AnyNotIn, value: [docker.io, ghcr.io]}
  rejects: [web]
- name: parses image paths and tags
  validate:
    deny:
      conditions:
      - {key: "{{ images.containers.app.path }}:{{ images.containers.app.tag || '' }}", operator: AnyIn, value: ["nginx:latest", "acme/agent:"]}
  rejects: [bare, agent]
- name: defaults a context variable
  context: [{name: app, variable: {jmesPath: request.object.metadata.labels.app, default: web}}]
  preconditions: {any: [{key: "{{ app }}", operator: Equals, value: web}]}
  validate: {deny: {}}
  rejects: [bare, web]
- name: skips a missing list
  validate: {foreach: [{list: request.object.spec.initContainers, pattern: {image: "ghcr.io/*"}}]}
  rejects: [agent]
- name: reports an error only for the last element
  validate:
    foreach:
    - list: request.object.spec.containers
      deny: {conditions: [{key: "{{ element.workingDir }}", operator: NotEquals, value: /srv}]}
  rejects: [bare, web]
- name: nests loops
  validate:
    foreach:
    - list: request.object.spec.containers
      foreach:
      - list: element.env
        deny: {conditions: [{key: "{{ element0.name }}-{{ element.name }}-{{ elementIndex }}", operator: Equals, value: app-B-1}]}
  rejects: [web]
- name: iterates over the entries of a map
  validate: {foreach: [{list: "items(request.object.metadata.labels, 'key', 'value')", pattern: {key: app}}]}
  rejects: [web]
- name: applies a Pod Security Standard
  validate: {podSecurity: {level: baseline, version: latest}}
  rejects: [agent]
- name: excludes Pod Security controls
  validate:
    podSecurity:
      level: baseline
      version: latest
      exclude:
      - {controlName: Host Namespaces}
      - {controlName: HostPath Volumes}
      - {controlName: Capabilities, images: ["ghcr.io/*"]}
      - {controlName: Privileged Containers, images: ["busybox*"]}
  rejects: []
- name: adds fields that are absent
  mutate:
    patchStrategicMerge: {metadata: {labels: {+(app): none, example.com/name: "{{ request.object.metadata.name }}"}}}
  changes:
    bare:
    - {op: add, path: /metadata/labels, value: {app: none, example.com/name: bare}}
    web:
    - {op: add, path: /metadata/labels/example.com~1name, value: web}
    agent:
    - {op: add, path: /metadata/labels/example.com~1name, value: agent}
- name: puts merged elements first
  mutate:
    patchStrategicMerge: {spec: {containers: [{(name): app, env: [{name: Z, value: z}, {name: B, value: c}]}]}}
  changes:
    bare:
    - {op: add, path: /spec/containers/0/env, value: [{name: Z, value: z}, {name: B, value: c}]}
    web:
    - {op: add, path: /spec/containers/0/env, value: [{name: Z, value: z}, {name: B, value: c}, {name: A, value: a}]}
    agent:
    - {op: add, path: /spec/containers/1/env, value: [{name: Z, value: z}, {name: B, value: c}]}
    - {op: move, from: /spec/containers/1, path: /spec/containers/0, onlyInKyverno: true}
- name: changes the elements that match
  mutate:
    patchStrategicMerge: {spec: {containers: [{(image): "*:latest", tty: true}]}}
  changes:
    web:
    - {op: add, path: /spec/containers/1/tty, value: true}
    - {op: move, from: /spec/containers/1, path: /spec/containers/0, onlyInKyverno: true}
- name: merges or replaces lists by their schema
  mutate:
    patchStrategicMerge: {metadata: {finalizers: [example.com/b, example.com/c]}, spec: {tolerations: [{key: b}]}}
  changes:
    bare:
    - {op: add, path: /metadata/finalizers, value: [example.com/b, example.com/c]}
    - {op: add, path: /spec/tolerations, value: [{key: b}]}
    web:
    - {op: add, path: /metadata/finalizers, value: [example.com/b, example.com/c, example.com/a]}
    - {op: add, path: /spec/tolerations, value: [{key: b}]}
    agent:
    - {op: add, path: /metadata/finalizers, value: [example.com/b, example.com/c]}
    - {op: add, path: /spec/tolerations, value: [{key: b}]}
- name: deletes an element
  mutate:
    patchStrategicMerge: {spec: {(hostPID): true, volumes: [{name: run, $patch: delete}]}}
  changes:
    agent:
    - {op: add, path: /spec/volumes, value: [{hostPath: {path: /var/log}, name: logs}, {emptyDir: {}, name: cache}]}
- name: tests a global anchor
  mutate:
    patchStrategicMerge: {spec: {volumes: [{hostPath: {<(path): /run}}], hostname: host}}
  changes:
    agent:
    - {op: add, path: /spec/hostname, value: host}
- name: merges for each element
  mutate:
    foreach:
    - list: request.object.spec.[initContainers, containers][]
      patchStrategicMerge: {spec: {containers: [{(name): "{{ element.name }}", resources: {requests: {+(memory): 1Mi}}}]}}
  changes:
    bare:
    - {op: add, path: /spec/containers/0/resources, value: {requests: {memory: 1Mi}}}
    web:
    - {op: add, path: /spec/containers/1/resources, value: {requests: {memory: 1Mi}}}
    - {op: move, from: /spec/containers/1, path: /spec/containers/0, onlyInKyverno: true}
    agent:
    - {op: add, path: /spec/containers/0/resources, value: {requests: {memory: 1Mi}}}
- name: creates a parent once
  mutate:
    foreach:
    - list: request.object.spec.containers
      patchStrategicMerge: {spec: {nodeSelector: {"example.com/{{ element.name }}": x, first: "{{ element.name }}"}}}
  changes:
    bare:
    - {op: add, path: /spec/nodeSelector, value: {example.com/app: x, first: app}}
    web:
    - {op: add, path: /spec/nodeSelector, value: {example.com/app: x, example.com/proxy: x, first: app}}
    agent:
    - {op: add, path: /spec/nodeSelector, value: {example.com/app: x, example.com/sidecar: x, first: sidecar}}
- name: replaces a prefix
  mutate:
    foreach:
    - list: request.object.spec.initContainers || `[]`
      patchStrategicMerge:
        spec:
          initContainers:
          - name: "{{ element.name }}"
            image: "{{ regex_replace_all('^([^/]+/)?(.*)$', element.image, 'mirror.example.com/$2') }}"
  changes:
    agent:
    - {op: add, path: /spec/initContainers/0/image, value: 'mirror.example.com/busybox:1'}
- name: fails to mutate a missing list
  mutate: {foreach: [{list: request.object.spec.initContainers, patchStrategicMerge: {spec: {hostname: host}}}]}
  rejects: [bare, web]
  changes:
    agent:
    - {op: add, path: /spec/hostname, value: host}
- name: creates the parents of a patch
  mutate:
    patchesJson6902: |
      - {op: remove, path: /spec/hostPID}
      - {op: add, path: /spec/hostAliases/0/hostnames/-, value: a}
      - {op: add, path: /spec/hostAliases/0/ip, value: 192.0.2.1}
  changes:
    bare:
    - {op: add, path: /spec/hostAliases, value: [{hostnames: [a], ip: 192.0.2.1}]}
    web:
    - {op: add, path: /spec/hostAliases, value: [{hostnames: [a], ip: 192.0.2.1}]}
    agent:
    - {op: remove, path: /spec/hostPID}
    - {op: add, path: /spec/hostAliases, value: [{hostnames: [a], ip: 192.0.2.1}]}
- name: keeps the type of an unquoted variable
  mutate:
    patchesJson6902: |
      - {op: add, path: /spec/priority, value: {{ length(request.object.spec.containers) }} }
      - {op: add, path: /spec/hostname, value: "{{ length(request.object.spec.containers) }}"}
  changes:
    bare:
    - {op: add, path: /spec/hostname, value: '1'}
    - {op: add, path: /spec/priority, value: 1}
    web:
    - {op: add, path: /spec/hostname, value: '2'}
    - {op: add, path: /spec/priority, value: 2}
    agent:
    - {op: add, path: /spec/hostname, value: '2'}
    - {op: add, path: /spec/priority, value: 2}
- name: replaces only what exists
  mutate:
    patchesJson6902: |
      - {op: replace, path: /spec/tolerations, value: [{key: b}]}
  rejects: [bare, agent]
  changes:
    web:
    - {op: add, path: /spec/tolerations, value: [{key: b}]}
- name: removes elements from the end
  mutate:
    foreach:
    - list: request.object.spec.volumes[]
      order: Descending
      preconditions: {all: [{key: hostPath, operator: AnyIn, value: "{{ keys(element) }}"}]}
      patchesJson6902: "- {op: remove, path: '/spec/volumes/{{ elementIndex }}'}"
  changes:
    agent:
    - {op: add, path: /spec/volumes, value: [{emptyDir: {}, name: cache}]}
- name: reads the context from before the first declaration
  context: [{name: names, variable: {jmesPath: "request.object.spec.volumes[?hostPath].name"}}]
  mutate:
    foreach:
    - list: request.object.spec.volumes[]
      order: Descending
      preconditions: {all: [{key: "{{ element.name }}", operator: AnyIn, value: "{{ names }}"}]}
      patchesJson6902: "- {op: remove, path: '/spec/volumes/{{ elementIndex }}'}"
    - list: request.object.spec.containers
      foreach:
      - list: element.volumeMounts[]
        order: Descending
        preconditions: {all: [{key: "{{ element.name }}", operator: AnyIn, value: "{{ names }}"}]}
        patchesJson6902: "- {op: remove, path: '/spec/containers/{{ elementIndex0 }}/volumeMounts/{{ elementIndex1 }}'}"
  changes:
    agent:
    - {op: add, path: /spec/volumes, value: [{emptyDir: {}, name: cache}]}
    - {op: add, path: /spec/containers/1/volumeMounts, value: [{mountPath: /cache, name: cache}]}
- name: substitutes variables in a patch that does not apply
  mutate: {patchStrategicMerge: {spec: {(hostIPC): true, hostname: "{{ request.object.metadata.labels.app }}"}}}
  rejects: [bare]
- name: substitutes variables for an element that is not patched
  mutate:
    foreach:
    - list: request.object.spec.containers
      patchStrategicMerge: {spec: {containers: [{(name): "{{ element.name }}", (tty): true, workingDir: "{{ request.object.metadata.labels.app }}"}]}}
  rejects: [bare]
- name: changes the case of a name
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.metadata.name | to_upper(@) }}", operator: Equals, value: WEB}
  rejects: [web]
- name: fails a function for a default of the wrong type
  validate:
    deny:
      conditions:
      - {key: "{{ contains(request.object.metadata.labels.app || `0`, 'agent') }}", operator: Equals, value: true}
  rejects: [bare, agent]
- name: requires a map for the pattern of a map
  objects: widgets.yaml
  validate: {pattern: {spec: {=(tls): {=(mode): strict}}}}
  rejects: [nil, text, number, list]
- name: requires a list for the pattern of a list
  objects: widgets.yaml
  validate: {pattern: {spec: {^(tls): [{mode: strict}]}}}
  rejects: [nil, text, number, map]
- name: fails a negation for null and for maps
  objects: widgets.yaml
  validate: {pattern: {spec: {=(tls): "!none"}}}
  rejects: [nil, list, map]
- name: forbids a field that is null
  objects: widgets.yaml
  validate: {pattern: {spec: {X(tls): "null"}}}
  rejects: [nil, text, number, list, map]
- name: does not count null as a value
  objects: widgets.yaml
  validate: {pattern: {spec: {tls: "*"}}}
  rejects: [missing, nil]
- name: skips a conditional anchor of another type
  objects: widgets.yaml
  validate: {pattern: {spec: {(tls): strict, port: 443}}}
  rejects: [text]
- name: expands wildcards in capabilities
  objects: unusual-pods.yaml
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.spec.containers[].securityContext.capabilities.add[] }}", operator: AnyIn, value: [NET_ADMIN]}
  rejects: [1k]
- name: compares a name as a quantity
  objects: unusual-pods.yaml
  validate:
    deny:
      conditions:
      - {key: "{{ request.object.metadata.name }}", operator: Equals, value: "1000"}
  rejects: [1k]
- name: makes a negated set operator false for a JSON number
  objects: unusual-pods.yaml
  validate:
    deny:
      conditions:
      - {key: web, operator: AnyNotIn, value: "{{ request.object.metadata.annotations.allowed }}"}
  rejects: [plain]
- name: changes the case of a capability
  validate:
    foreach:
    - list: request.object.spec.[ephemeralContainers, initContainers, containers][]
      deny:
        conditions:
          all:
          - {key: net_admin, operator: AnyIn, value: "{{ element.securityContext.capabilities.add[].to_lower(@) || `[]` }}"}
  rejects: [agent]
- name: patches the containers of several lists by name
  mutate:
    foreach:
    - list: request.object.spec.[initContainers, containers][]
      preconditions: {all: [{key: "{{ element.name }}", operator: AnyIn, value: [setup, sidecar]}]}
      patchStrategicMerge:
        spec:
          initContainers: [{(name): "{{ element.name }}", tty: true}]
          containers: [{(name): "{{ element.name }}", stdin: true}]
  changes:
    agent:
    - {op: add, path: /spec/initContainers/0/tty, value: true}
    - {op: add, path: /spec/containers/0/stdin, value: true}
- name: reads the metadata of a controller through the quoted object
  objects: controllers.yaml
  preconditions: {all: [{key: "{{ request.\"object\".metadata.labels.exempt || '' }}", operator: NotEquals, value: "yes"}]}
  validate: {pattern: {spec: {hostname: host}}}
  rejects: [plain, exempt-template]
- name: mutates a template by the metadata of its controller
  objects: controllers.yaml
  preconditions: {all: [{key: "{{ request.\"object\".metadata.labels.exempt || '' }}", operator: Equals, value: "yes"}]}
  mutate: {patchStrategicMerge: {spec: {hostname: host}}}
  changes:
    exempt-pod:
    - {op: add, path: /spec/hostname, value: host}
    exempt-controller:
    - {op: add, path: /spec/template/spec/hostname, value: host}
