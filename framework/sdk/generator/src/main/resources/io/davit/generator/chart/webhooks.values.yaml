# The API server asks the operator about writes, and has it convert between versions.
webhooks:
  enabled: true
  port: 9443
  # By default the operator makes its certificate itself, and renews it.
  certManager:
    enabled: false
    # By default an Issuer of the release's own.
    issuerRef: {}
