# The operator's admission and conversion webhooks.
webhooks:
  enabled: true
  port: 9443
  # Use cert-manager for the serving certificate. By default the operator generates and renews its own.
  certManager:
    enabled: false
    # Defaults to an Issuer that the release creates.
    issuerRef: {}
