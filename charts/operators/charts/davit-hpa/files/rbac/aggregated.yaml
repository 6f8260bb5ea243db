# Which built-in roles get access to which CRDs.
view: [autoscalers.davit.io]
# This role can already scale workloads, create HorizontalPodAutoscalers and read Secrets.
edit: [autoscalers.davit.io]
admin: []
