apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - aescbc: {keys: [{name: key1, secret: YSBrZXkgZm9yIHRlc3RzLCBhbmQgbm8gc2VjcmV0ISE=}]}
  - resources: [configmaps, widgets.example.com]
    providers:
      - aesgcm: {keys: [{name: key2, secret: YSBrZXkgZm9yIHRlc3RzLCBhbmQgbm8gc2VjcmV0ISE=}]}
