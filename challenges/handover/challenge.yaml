topic: control-plane
level: 3
cluster: {members: 1}
setup:
  - apply: before.yaml
  - copy: {from: pki/encryption-config.yaml, to: files/encryption-config.yaml}
  - encryption-keys: [key2]
  - restart: kube-apiserver
  - apply: after.yaml
goals:
  - text: All Secrets can be read, and have their old values.
    zh-TW: 所有 Secret 都讀得到，內容也和原本一樣。
    checks:
      - unchanged: {object: secret/db, namespace: shop, paths: [.data]}
      - unchanged: {object: secret/payments, namespace: shop, paths: [.data]}
      - unchanged: {object: secret/bank, namespace: finance, paths: [.data]}
  - text: All Secrets, also future ones, are encrypted with key2.
    zh-TW: 所有 Secret（包括以後建立的）都以 key2 加密。
    checks:
      - encrypted: {prefix: /registry/secrets/, key: key2}
  - text: The API server works without key1.
    zh-TW: API server 不再持有 key1，而且正常運作。
    checks:
      - encryption-keys: {without: key1}
      - running: kube-apiserver
