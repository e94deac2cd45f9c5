# Pods for SimulatedNodeComparisonTest. The annotations have a part of the state that a Pod reaches:
# "first" from its creation, and "then" after the test's changes.
apiVersion: v1
kind: Secret
metadata: {name: there}
stringData: {k: v}
---
apiVersion: v1
kind: Pod
metadata: {name: variable, annotations: {first: CreateContainerConfigError, then: Ready True}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
    env: [{name: A, valueFrom: {configMapKeyRef: {name: later, key: k}}}]
---
apiVersion: v1
kind: Pod
metadata: {name: key, annotations: {first: CreateContainerConfigError}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
    env: [{name: A, valueFrom: {secretKeyRef: {name: there, key: absent}}}]
---
apiVersion: v1
kind: Pod
metadata: {name: all-variables, annotations: {first: CreateContainerConfigError}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
    envFrom: [{configMapRef: {name: never, optional: true}}, {secretRef: {name: never}}]
---
apiVersion: v1
kind: Pod
metadata: {name: sub-path, annotations: {first: CreateContainerConfigError}}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, emptyDir: {}}]
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
    volumeMounts: [{name: v, mountPath: /v, subPathExpr: $(A)}]
---
apiVersion: v1
kind: Pod
metadata: {name: root, annotations: {first: CreateContainerConfigError}}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 0}
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
---
apiVersion: v1
kind: Pod
metadata: {name: volume, annotations: {first: FailedMount, then: Ready True}}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, configMap: {name: later}}]
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
    volumeMounts: [{name: v, mountPath: /v}]
---
apiVersion: v1
kind: Pod
metadata: {name: item, annotations: {first: FailedMount}}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, secret: {secretName: there, items: [{key: absent, path: a}]}}]
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
    volumeMounts: [{name: v, mountPath: /v}]
---
apiVersion: v1
kind: Pod
metadata: {name: projected, annotations: {first: FailedMount}}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, projected: {sources: [{secret: {name: never}}, {configMap: {name: never}}]}}]
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
    volumeMounts: [{name: v, mountPath: /v}]
---
apiVersion: v1
kind: Pod
metadata: {name: needless, annotations: {first: Ready True}}
spec:
  terminationGracePeriodSeconds: 1
  imagePullSecrets: [{name: never}]
  volumes: [{name: unused, configMap: {name: never}}]
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
---
apiVersion: v1
kind: Pod
metadata: {name: long-name, annotations: {first: FailedCreatePodSandBox}}
spec:
  terminationGracePeriodSeconds: 1
  setHostnameAsFQDN: true
  subdomain: a-name-that-makes-the-whole-too-long
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
---
apiVersion: v1
kind: Pod
metadata: {name: sysctl, annotations: {first: SysctlForbidden}}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {sysctls: [{name: kernel.msgmax, value: '65536'}]}
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
---
apiVersion: v1
kind: Pod
metadata: {name: windows, annotations: {first: PodOSNotSupported}}
spec:
  terminationGracePeriodSeconds: 1
  os: {name: windows}
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
---
apiVersion: v1
kind: Pod
metadata: {name: image-name, annotations: {first: InvalidImageName}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: NGINX:latest
---
apiVersion: v1
kind: Pod
metadata: {name: never-pull, annotations: {first: ErrImageNeverPull}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: localhost/busybox:non-existent
    imagePullPolicy: Never
---
apiVersion: v1
kind: Pod
metadata: {name: new-image, annotations: {first: Ready True, then: definition changed}}
spec:
  terminationGracePeriodSeconds: 1
  restartPolicy: Never
  containers:
  - name: c
    image: localhost/pause:1
---
apiVersion: v1
kind: Pod
metadata: {name: wrong-image, annotations: {first: Ready True, then: InvalidImageName}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
---
apiVersion: v1
kind: Pod
metadata: {name: echo, annotations: {first: Succeeded}}
spec:
  terminationGracePeriodSeconds: 1
  restartPolicy: Never
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sh, -c, 'echo a  "b  c"; false && echo no; sleep 1; echo d']
---
apiVersion: v1
kind: Pod
metadata: {name: exit, annotations: {first: Failed}}
spec:
  terminationGracePeriodSeconds: 1
  restartPolicy: Never
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sh, -ec, 'true; exit 3']
---
apiVersion: v1
kind: Pod
metadata: {name: crash, annotations: {first: BackOff}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: localhost/busybox:1
    command: ['false']
---
apiVersion: v1
kind: Pod
metadata: {name: deadline, annotations: {first: Ready True, then: DeadlineExceeded}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sh, -c, 'while true; do sleep 1; done']
---
apiVersion: v1
kind: Pod
metadata: {name: init-runs, annotations: {first: running}}
spec:
  terminationGracePeriodSeconds: 1
  initContainers:
  - {name: i, image: 'localhost/busybox:1', command: ['true']}
  - {name: j, image: 'localhost/busybox:1', command: [sleep, '3600']}
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
---
apiVersion: v1
kind: Pod
metadata: {name: init-fails, annotations: {first: Failed}}
spec:
  terminationGracePeriodSeconds: 1
  restartPolicy: Never
  initContainers: [{name: i, image: 'localhost/busybox:1', command: ['false']}]
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
---
apiVersion: v1
kind: Pod
metadata: {name: sidecar, annotations: {first: Succeeded}}
spec:
  terminationGracePeriodSeconds: 1
  restartPolicy: Never
  initContainers: [{name: s, image: 'localhost/busybox:1', restartPolicy: Always, command: [sleep, '3600']}]
  containers:
  - name: c
    image: localhost/busybox:1
    command: ['true']
---
apiVersion: v1
kind: Pod
metadata: {name: probe, annotations: {first: running}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
    readinessProbe: {exec: {command: ['true']}, initialDelaySeconds: 3600}
---
apiVersion: v1
kind: Pod
metadata: {name: gate, annotations: {first: ReadinessGatesNotReady}}
spec:
  terminationGracePeriodSeconds: 1
  readinessGates: [{conditionType: example.com/open}]
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
---
apiVersion: v1
kind: Pod
metadata: {name: post-start, annotations: {first: Failed}}
spec:
  terminationGracePeriodSeconds: 1
  restartPolicy: Never
  containers:
  - name: c
    image: localhost/busybox:1
    command: [sleep, '3600']
    lifecycle: {postStart: {exec: {command: ['false']}}}
