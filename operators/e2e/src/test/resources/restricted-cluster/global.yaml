global:
  egressProxy: {secretName: proxy}
  trustedCA: {configMapName: private-ca}
