# The operator's Pod waits for this Secret. No container runs in a test, so any values will do.
apiVersion: v1
kind: Secret
metadata: {name: webhook-tls, namespace: websites}
stringData: {keystore.p12: not-a-keystore, password: not-a-password}
