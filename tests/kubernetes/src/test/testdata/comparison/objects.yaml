# Full, valid objects of every built-in kind, from which ManifestComparisonTest starts. A kind has
# several where its fields exclude each other. NAME stands for the object's name, NUMBER for a unique
# number, and SPACE for its namespace. Times are in 2001, which tells them from the servers' own.
#
# Servers act on some of these objects once they are stored. So webhooks and policies match only
# the API group none.example.com, which doesn't exist, and no Service that they name exists.
parts:
- &time '2001-02-03T04:05:06Z'
- &micro '2001-02-03T04:05:06.000007Z'
- &labels {app: web}
- &selector {matchLabels: *labels, matchExpressions: [{key: app, operator: In, values: [web, db]}]}
- &terms {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [a]}]}]}
- &secret {name: a}
- &secretIn {name: a, namespace: b}
- &small {containers: [{name: a, image: 'web:1', ports: [{containerPort: 80}], env: [{name: A, value: b}]}]}
- &template {metadata: {labels: *labels}, spec: *small}
- &once {metadata: {labels: *labels}, spec: {<<: *small, restartPolicy: Never}}
- &condition {type: Ready, status: 'True', reason: Done, message: done, lastTransitionTime: *time}
- &standard {<<: *condition, observedGeneration: 1}
- &reference {apiVersion: v1, kind: Pod, namespace: SPACE, name: a, uid: u1, resourceVersion: '1', fieldPath: spec}
- &metadata
  labels: {a: b, example.com/c: d}
  annotations: {a: b c}
  finalizers: [example.com/a]
  ownerReferences: [{apiVersion: v1, kind: Node, name: a, uid: u1, controller: true, blockOwnerDeletion: true}]
- &claim
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}, limits: {storage: 2Gi}}
  storageClassName: fast
  volumeMode: Filesystem
- &containers
  initContainers:
  - {name: first, image: tool, command: [a], resources: {limits: {cpu: 100m}}}
  - {name: sidecar, image: 'tool:1', restartPolicy: Always, startupProbe: {exec: {command: [a]}}}
  containers:
  - name: a
    image: 'example.com/web:1'
    imagePullPolicy: IfNotPresent
    command: [a]
    args: [b]
    workingDir: /a
    stdin: true
    stdinOnce: true
    tty: true
    terminationMessagePath: /b
    terminationMessagePolicy: FallbackToLogsOnError
    ports: [{name: web, containerPort: 80, hostPort: 8080, hostIP: 192.0.2.1, protocol: TCP}, {containerPort: 53, protocol: UDP}]
    envFrom: [{prefix: A, configMapRef: {name: a, optional: true}}, {secretRef: {name: a, optional: false}}]
    env:
    - {name: A, value: b}
    - {name: B, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}
    - {name: C, valueFrom: {resourceFieldRef: {containerName: a, resource: limits.cpu, divisor: 1m}}}
    - {name: D, valueFrom: {configMapKeyRef: {name: a, key: b, optional: true}}}
    - {name: E, valueFrom: {secretKeyRef: {name: a, key: b}}}
    resources:
      requests: {cpu: 100m, memory: 64Mi}
      limits: {cpu: '1', memory: 128Mi, example.com/gpu: '1', hugepages-2Mi: 2Mi}
      claims: [{name: gpu, request: a}]
    resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]
    livenessProbe:
      httpGet: {path: /a, port: web, host: a, scheme: HTTPS, httpHeaders: [{name: A, value: b}]}
      initialDelaySeconds: 1
      timeoutSeconds: 2
      periodSeconds: 3
      successThreshold: 1
      failureThreshold: 4
      terminationGracePeriodSeconds: 5
    readinessProbe: {tcpSocket: {port: 80, host: a}}
    startupProbe: {grpc: {port: 80, service: a}}
    lifecycle: {postStart: {exec: {command: [a]}}, preStop: {sleep: {seconds: 1}}}
  resourceClaims: [{name: gpu, resourceClaimName: a}, {name: other, resourceClaimTemplateName: a}]
- &scheduling
  containers: [{name: a, image: web, resources: {requests: {cpu: 100m}}}]
  resources: {requests: {cpu: 200m}, limits: {cpu: '1', memory: 1Gi}}
  nodeSelector: {zone: a}
  schedulerName: other
  schedulingGates: [{name: example.com/a}]
  readinessGates: [{conditionType: example.com/a}]
  priorityClassName: system-node-critical
  tolerations: [{key: a, operator: Equal, value: b, effect: NoExecute, tolerationSeconds: 1}, {operator: Exists}]
  topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: *selector, minDomains: 2,
     nodeAffinityPolicy: Honor, nodeTaintsPolicy: Ignore, matchLabelKeys: [a]}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions: [{key: size, operator: Gt, values: ['1']}]
          matchFields: [{key: metadata.name, operator: In, values: [a]}]
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 1, preference: {matchExpressions: [{key: a, operator: Exists}]}}
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: zone, labelSelector: {matchLabels: *labels}, namespaces: [a], namespaceSelector: {}, matchLabelKeys: [a]}
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 100, podAffinityTerm: {topologyKey: zone, labelSelector: {}, mismatchLabelKeys: [a]}}
- &security
  os: {name: linux}
  hostname: a
  subdomain: b
  setHostnameAsFQDN: true
  hostAliases: [{ip: 192.0.2.1, hostnames: [a.example.com]}]
  dnsPolicy: None
  dnsConfig: {nameservers: [192.0.2.1], searches: [example.com], options: [{name: ndots, value: '2'}]}
  serviceAccountName: default
  automountServiceAccountToken: false
  enableServiceLinks: false
  shareProcessNamespace: true
  hostUsers: false
  imagePullSecrets: [*secret]
  terminationGracePeriodSeconds: 10
  securityContext:
    runAsUser: 1000
    runAsGroup: 1000
    runAsNonRoot: true
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    supplementalGroups: [1, 2]
    supplementalGroupsPolicy: Strict
    seLinuxOptions: {user: a, role: b, type: c, level: d}
    seLinuxChangePolicy: Recursive
    seccompProfile: {type: Localhost, localhostProfile: a.json}
    appArmorProfile: {type: RuntimeDefault}
    sysctls: [{name: kernel.shm_rmid_forced, value: '1'}]
  containers:
  - name: a
    image: web
    securityContext:
      privileged: false
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      runAsUser: 1
      procMount: Unmasked
      capabilities: {add: [NET_ADMIN], drop: [ALL]}
      seccompProfile: {type: RuntimeDefault}
      appArmorProfile: {type: Localhost, localhostProfile: a}
- &volumes
  containers:
  - name: a
    image: web
    volumeMounts:
    - {name: a, mountPath: /a, subPath: b, readOnly: true, recursiveReadOnly: Enabled, mountPropagation: None}
    - {name: b, mountPath: /b, subPathExpr: c}
    volumeDevices: [{name: c, devicePath: /dev/c}]
    env: [{name: A, valueFrom: {fileKeyRef: {volumeName: a, path: b, key: C}}}]
  volumes:
  - {name: a, emptyDir: {medium: Memory, sizeLimit: 1Gi}}
  - {name: b, hostPath: {path: /b, type: Directory}}
  - {name: c, persistentVolumeClaim: {claimName: a, readOnly: true}}
  - {name: d, secret: {secretName: a, defaultMode: 256, optional: true, items: [{key: a, path: b, mode: 256}]}}
  - {name: e, configMap: {name: a, items: [{key: a, path: b}]}}
  - name: f
    downwardAPI:
      items:
      - {path: a, fieldRef: {fieldPath: metadata.labels}, mode: 256}
      - {path: b, resourceFieldRef: {containerName: a, resource: requests.memory, divisor: 1Mi}}
  - name: g
    projected:
      sources:
      - secret: {name: a, items: [{key: a, path: a}]}
      - configMap: {name: a, items: [{key: a, path: b}]}
      - downwardAPI: {items: [{path: c, fieldRef: {fieldPath: metadata.name}}]}
      - serviceAccountToken: {path: d, audience: a, expirationSeconds: 600}
  - {name: h, csi: {driver: example.com, fsType: a, volumeAttributes: {a: b}, nodePublishSecretRef: *secret}}
  - {name: i, ephemeral: {volumeClaimTemplate: {metadata: {labels: *labels}, spec: *claim}}}
  - {name: j, image: {reference: 'data:1', pullPolicy: Never}}
  - {name: k, nfs: {server: a, path: /b}}
- &drivers
  containers: [{name: a, image: web}]
  volumes:
  - {name: a, awsElasticBlockStore: {volumeID: a, fsType: b, partition: 1}}
  - {name: b, azureDisk: {diskName: a, diskURI: 'https://example.com/a', cachingMode: None, kind: Shared}}
  - {name: c, azureFile: {secretName: a, shareName: b}}
  - {name: d, cephfs: {monitors: [a], path: /b, user: c, secretRef: *secret}}
  - {name: e, cinder: {volumeID: a, secretRef: *secret}}
  - {name: f, fc: {targetWWNs: [a], lun: 1}}
  - {name: g, flexVolume: {driver: a/b, options: {a: b}}}
  - {name: h, flocker: {datasetName: a}}
  - {name: i, gcePersistentDisk: {pdName: a, partition: 1}}
  - {name: j, gitRepo: {repository: a, revision: b, directory: c}}
  - {name: k, glusterfs: {endpoints: a, path: b}}
  - {name: l, iscsi: {targetPortal: a, iqn: 'iqn.2001-04.com.example:a', lun: 1, chapAuthSession: true, secretRef: *secret}}
  - {name: m, photonPersistentDisk: {pdID: a}}
  - {name: 'n', portworxVolume: {volumeID: a}}
  - {name: o, quobyte: {registry: 'a:1', volume: b, tenant: c}}
  - {name: p, rbd: {monitors: [a], image: b}}
  - {name: q, scaleIO: {gateway: a, system: b, volumeName: c, secretRef: *secret}}
  - {name: r, storageos: {volumeName: a, volumeNamespace: b}}
  - {name: s, vsphereVolume: {volumePath: a}}
- &volume {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce]}
- &rules
  - {apiGroups: [apps], resources: [deployments], resourceNames: [a], verbs: [get, list]}
- &subjects
  - {kind: User, name: a, apiGroup: rbac.authorization.k8s.io}
  - {kind: Group, name: b}
  - {kind: ServiceAccount, name: c, namespace: d}
- &nothing {apiGroups: [none.example.com], apiVersions: [v1], resources: [things], operations: [CREATE, UPDATE], scope: Namespaced}
- &matching
  namespaceSelector: *selector
  objectSelector: {matchLabels: *labels}
  matchPolicy: Exact
  resourceRules: [{<<: *nothing, resourceNames: [a]}]
  excludeResourceRules: [*nothing]
- &conditions [{name: a, expression: 'true'}]
- &hook
  name: a.example.com
  clientConfig: {service: {namespace: none, name: none, path: /a, port: 8443}}
  rules: [*nothing]
  failurePolicy: Ignore
  matchPolicy: Exact
  namespaceSelector: *selector
  objectSelector: {matchLabels: *labels}
  sideEffects: None
  timeoutSeconds: 5
  admissionReviewVersions: [v1, v1beta1]
  matchConditions: *conditions
- &policy
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints: *matching
  matchConditions: *conditions
  failurePolicy: Ignore
  variables: [{name: a, expression: '1'}]
- &binding
  policyName: none
  paramRef: {name: a, namespace: b, parameterNotFoundAction: Allow}
  matchResources: *matching
- &opaque {driver: example.com, parameters: {a: 1}}
- &selectors [{cel: {expression: 'device.driver == "example.com"'}}]
- &devices
  requests:
  - name: a
    exactly:
      deviceClassName: gpu
      selectors: *selectors
      allocationMode: ExactCount
      count: 2
      tolerations: [{key: a, operator: Equal, value: b, effect: NoExecute, tolerationSeconds: 1}]
      capacity: {requests: {memory: 1Gi}}
  - {name: b, firstAvailable: [{name: c, deviceClassName: gpu, allocationMode: All}, {name: d, deviceClassName: gpu}]}
  constraints: [{requests: [a, b/c], matchAttribute: example.com/a}]
  config: [{requests: [a], opaque: *opaque}]
- &attributes
  {namespace: SPACE, verb: get, group: apps, version: v1, resource: deployments, subresource: scale, name: a,
   labelSelector: {requirements: [{key: a, operator: In, values: [b]}]}, fieldSelector: {rawSelector: a=b}}
- &balancer {ingress: [{ip: 192.0.2.1, ports: [{port: 80, protocol: TCP, error: Failed}]}, {hostname: a.example.com}]}
- &metric {name: a, selector: *selector}
- &target {apiVersion: apps/v1, kind: Deployment, name: a}

objects:
- apiVersion: v1
  kind: Pod
  metadata: {labels: *labels}
  spec:
    <<: *small
    restartPolicy: OnFailure
    activeDeadlineSeconds: 100
    nodeName: a
    ephemeralContainers: [{name: debug, image: tool, command: [a], targetContainerName: a}]
  status:
    observedGeneration: 1
    phase: Running
    message: a
    reason: A
    conditions: [{<<: *standard, lastProbeTime: *time}]
    hostIP: 192.0.2.1
    hostIPs: [{ip: 192.0.2.1}]
    podIP: 192.0.2.2
    podIPs: [{ip: 192.0.2.2}, {ip: '2001:db8::2'}]
    startTime: *time
    qosClass: BestEffort
    containerStatuses:
    - name: a
      image: web
      imageID: a
      containerID: 'a://b'
      ready: true
      started: true
      restartCount: 1
      state: {running: {startedAt: *time}}
      lastState: {terminated: {exitCode: 1, signal: 9, reason: Error, startedAt: *time, finishedAt: *time}}
      resources: {requests: {cpu: '1'}}
      allocatedResources: {cpu: '1'}
      user: {linux: {uid: 1, gid: 1, supplementalGroups: [1]}}
      volumeMounts: [{name: a, mountPath: /a, readOnly: true, recursiveReadOnly: Disabled}]
- apiVersion: v1
  kind: Pod
  spec: *containers
  status:
    nominatedNodeName: a
    resourceClaimStatuses: [{name: other, resourceClaimName: a}]
    initContainerStatuses: [{name: first, image: a, imageID: a, ready: false, restartCount: 0, state: {waiting: {reason: A}}}]
- {apiVersion: v1, kind: Pod, metadata: {labels: {a: b}}, spec: *scheduling}
- {apiVersion: v1, kind: Pod, spec: *security}
- {apiVersion: v1, kind: Pod, spec: *volumes}
- apiVersion: v1
  kind: Pod
  spec:
    os: {name: windows}
    hostNetwork: true
    dnsPolicy: ClusterFirstWithHostNet
    securityContext: {windowsOptions: {hostProcess: true, runAsUserName: a, gmsaCredentialSpecName: a, gmsaCredentialSpec: b}}
    containers:
    - {name: a, image: web, ports: [{containerPort: 80}], restartPolicy: Never,
       restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [42]}}]}
- {apiVersion: v1, kind: PodTemplate, template: {metadata: {labels: *labels, annotations: {a: b}}, spec: *drivers}}
- {apiVersion: v1, kind: PodTemplate, template: {spec: *volumes}}
- {apiVersion: v1, kind: PodTemplate, template: {spec: *scheduling}}
- {apiVersion: v1, kind: Binding, metadata: {name: none}, target: {apiVersion: v1, kind: Node, name: a}}
- {apiVersion: v1, kind: ConfigMap, metadata: *metadata, data: {a: b, c.txt: d}, binaryData: {e: Zg==}, immutable: false}
- {apiVersion: v1, kind: ConfigMap, data: {a: b}, immutable: true}
- {apiVersion: v1, kind: Secret, type: Opaque, data: {a: Yg==}, stringData: {c: d}, immutable: false}
- {apiVersion: v1, kind: Secret, type: kubernetes.io/basic-auth, data: {username: Yg==}, immutable: true}
- {apiVersion: v1, kind: Secret, type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: '{}'}}
- {apiVersion: v1, kind: Secret, type: kubernetes.io/tls, data: {tls.crt: '', tls.key: ''}}
- {apiVersion: v1, kind: ServiceAccount, secrets: [*secret], imagePullSecrets: [*secret], automountServiceAccountToken: true}
- apiVersion: v1
  kind: Endpoints
  subsets:
  - addresses: [{ip: 192.0.2.1, hostname: a, nodeName: b, targetRef: *reference}]
    notReadyAddresses: [{ip: 192.0.2.2}]
    ports: [{name: a, port: 80, protocol: TCP, appProtocol: http}, {name: b, port: 53, protocol: UDP}]
- apiVersion: v1
  kind: Event
  involvedObject: *reference
  related: *reference
  reason: A
  message: b
  type: Normal
  source: {component: a, host: b}
  firstTimestamp: *time
  lastTimestamp: *time
  count: 1
- apiVersion: events.k8s.io/v1
  kind: Event
  regarding: *reference
  related: *reference
  reason: A
  note: b
  type: Warning
  action: C
  eventTime: *micro
  series: {count: 2, lastObservedTime: *micro}
  reportingController: example.com/a
  reportingInstance: a
- apiVersion: v1
  kind: LimitRange
  spec:
    limits:
    - {type: Container, min: {cpu: 100m}, max: {cpu: '2'}, default: {cpu: '1'}, defaultRequest: {cpu: 500m},
       maxLimitRequestRatio: {cpu: '4'}}
    - {type: Pod, max: {memory: 1Gi}}
    - {type: PersistentVolumeClaim, min: {storage: 1Gi}}
- apiVersion: v1
  kind: Namespace
  metadata: {labels: {pod-security.kubernetes.io/warn: baseline}}
  spec: {finalizers: [kubernetes, example.com/a]}
  status: {phase: Active, conditions: [*condition]}
- apiVersion: v1
  kind: Node
  spec:
    podCIDR: 192.0.2.0/24
    podCIDRs: [192.0.2.0/24, '2001:db8::/64']
    providerID: a
    unschedulable: true
    taints: [{key: a, value: b, effect: NoExecute, timeAdded: *time}]
  status:
    capacity: {cpu: '2', pods: '110'}
    allocatable: {cpu: '1'}
    conditions: [{<<: *condition, lastHeartbeatTime: *time}]
    addresses: [{type: Hostname, address: a}]
    daemonEndpoints: {kubeletEndpoint: {Port: 10250}}
    nodeInfo: {machineID: a, systemUUID: a, bootID: a, kernelVersion: a, osImage: a, containerRuntimeVersion: a,
      kubeletVersion: a, kubeProxyVersion: a, operatingSystem: linux, architecture: a, swap: {capacity: 1}}
    images: [{names: [a], sizeBytes: 1}]
    volumesInUse: [a]
    volumesAttached: [{name: a, devicePath: /a}]
    runtimeHandlers: [{name: a, features: {recursiveReadOnlyMounts: true, userNamespaces: true}}]
    features: {supplementalGroupsPolicy: true}
- apiVersion: v1
  kind: PersistentVolume
  spec:
    <<: *volume
    claimRef: {name: a, namespace: b}
    persistentVolumeReclaimPolicy: Delete
    storageClassName: fast
    mountOptions: [ro]
    volumeMode: Block
    volumeAttributesClassName: a
    csi: {driver: example.com, volumeHandle: a, readOnly: true, fsType: b, volumeAttributes: {a: b},
      controllerPublishSecretRef: *secretIn, nodeStageSecretRef: *secretIn, nodePublishSecretRef: *secretIn,
      controllerExpandSecretRef: *secretIn, nodeExpandSecretRef: *secretIn}
  status: {phase: Bound, message: a, reason: A, lastPhaseTransitionTime: *time}
- {apiVersion: v1, kind: PersistentVolume, spec: {<<: *volume, local: {path: /a, fsType: b}, nodeAffinity: {required: *terms}}}
- {apiVersion: v1, kind: PersistentVolume, spec: {<<: *volume, hostPath: {path: /a}, persistentVolumeReclaimPolicy: Recycle}}
- apiVersion: v1
  kind: PersistentVolume
  spec: {<<: *volume, iscsi: {targetPortal: a, iqn: 'iqn.2001-04.com.example:a', lun: 1, secretRef: *secretIn}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  spec:
    <<: *claim
    selector: *selector
    volumeName: a
    volumeAttributesClassName: a
    dataSource: {apiGroup: example.com, kind: Snapshot, name: a}
    dataSourceRef: {apiGroup: example.com, kind: Snapshot, name: a}
  status:
    phase: Bound
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions: [{<<: *condition, lastProbeTime: *time}]
    allocatedResources: {storage: 1Gi}
    allocatedResourceStatuses: {storage: NodeResizePending}
    currentVolumeAttributesClassName: a
    modifyVolumeStatus: {targetVolumeAttributesClassName: b, status: Pending}
- apiVersion: v1
  kind: ReplicationController
  spec: {replicas: 2, minReadySeconds: 1, selector: *labels, template: *template}
  status: &replicas
    {replicas: 2, fullyLabeledReplicas: 2, readyReplicas: 2, availableReplicas: 1, observedGeneration: 1, conditions: [*condition]}
- apiVersion: v1
  kind: ResourceQuota
  spec:
    hard: {pods: '10', requests.cpu: '2'}
    scopes: [NotTerminating]
    scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [a]}]}
  status: {hard: {pods: '10'}, used: {pods: '1'}}
- apiVersion: v1
  kind: Service
  spec:
    type: LoadBalancer
    selector: *labels
    ports: [{name: a, port: 80, targetPort: web, protocol: TCP, appProtocol: http}, {name: b, port: 53, protocol: UDP}]
    sessionAffinity: ClientIP
    sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}
    loadBalancerIP: 192.0.2.1
    loadBalancerSourceRanges: [192.0.2.0/24]
    loadBalancerClass: example.com/a
    externalTrafficPolicy: Local
    internalTrafficPolicy: Local
    allocateLoadBalancerNodePorts: true
    publishNotReadyAddresses: true
    ipFamilies: [IPv4]
    ipFamilyPolicy: SingleStack
    trafficDistribution: PreferSameZone
  status: {loadBalancer: *balancer, conditions: [*standard]}
- {apiVersion: v1, kind: Service, spec: {selector: *labels, ports: [{port: 80, targetPort: 8080}], externalIPs: [192.0.2.1]}}
- {apiVersion: v1, kind: Service, spec: {clusterIP: None, clusterIPs: [None], selector: *labels, ports: [{port: 80}]}}
- {apiVersion: v1, kind: Service, spec: {type: NodePort, selector: *labels, ports: [{port: 80}]}}
- {apiVersion: v1, kind: Service, spec: {type: ExternalName, externalName: a.example.com}}
- apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  metadata: {name: v1.NAME.example.com}
  spec: {group: NAME.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 10,
    service: {namespace: none, name: none, port: 8443}, insecureSkipTLSVerify: true}
  status: {conditions: [*condition]}
- {apiVersion: apps/v1, kind: ControllerRevision, revision: 1, data: {a: {b: 1}}}
- apiVersion: apps/v1
  kind: DaemonSet
  spec:
    selector: *selector
    template: {metadata: {labels: *labels}, spec: *security}
    minReadySeconds: 1
    revisionHistoryLimit: 2
    updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 10%}}
  status: {currentNumberScheduled: 1, numberMisscheduled: 1, desiredNumberScheduled: 2, numberReady: 1, observedGeneration: 1,
    updatedNumberScheduled: 1, numberAvailable: 1, numberUnavailable: 1, collisionCount: 1, conditions: [*condition]}
- apiVersion: apps/v1
  kind: Deployment
  spec:
    replicas: 2
    selector: *selector
    template: *template
    strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 50%}}
    minReadySeconds: 1
    revisionHistoryLimit: 2
    paused: true
    progressDeadlineSeconds: 60
  status: {observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 1, unavailableReplicas: 1,
    terminatingReplicas: 1, collisionCount: 1, conditions: [{<<: *condition, lastUpdateTime: *time}]}
- apiVersion: apps/v1
  kind: Deployment
  spec: {selector: {matchLabels: *labels}, strategy: {type: Recreate}, template: {metadata: {labels: *labels}, spec: *containers}}
- {apiVersion: apps/v1, kind: ReplicaSet, spec: {replicas: 2, minReadySeconds: 1, selector: *selector, template: *template}, status: *replicas}
- apiVersion: apps/v1
  kind: StatefulSet
  spec:
    replicas: 2
    selector: *selector
    template: *template
    serviceName: a
    podManagementPolicy: Parallel
    updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
    revisionHistoryLimit: 2
    minReadySeconds: 1
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}
    ordinals: {start: 1}
    volumeClaimTemplates: [{metadata: {name: data}, spec: *claim}]
  status: {observedGeneration: 1, replicas: 2, readyReplicas: 2, currentReplicas: 1, updatedReplicas: 1, availableReplicas: 1,
    currentRevision: a, updateRevision: b, collisionCount: 1, conditions: [*condition]}
- {apiVersion: authentication.k8s.io/v1, kind: SelfSubjectReview, metadata: {name: ''}}
- {apiVersion: authentication.k8s.io/v1, kind: TokenReview, metadata: {name: ''}, spec: {token: bob, audiences: [a]}}
- {apiVersion: authorization.k8s.io/v1, kind: LocalSubjectAccessReview, metadata: {name: ''}, spec: {user: a, resourceAttributes: *attributes}}
- {apiVersion: authorization.k8s.io/v1, kind: SelfSubjectAccessReview, metadata: {name: ''}, spec: {nonResourceAttributes: {path: /a, verb: get}}}
- {apiVersion: authorization.k8s.io/v1, kind: SelfSubjectRulesReview, metadata: {name: ''}, spec: {namespace: a}}
- apiVersion: authorization.k8s.io/v1
  kind: SubjectAccessReview
  metadata: {name: ''}
  spec: {user: a, uid: b, groups: [c], extra: {a: [b]}, resourceAttributes: *attributes}
- apiVersion: autoscaling/v1
  kind: HorizontalPodAutoscaler
  spec: {scaleTargetRef: *target, minReplicas: 2, maxReplicas: 3, targetCPUUtilizationPercentage: 50}
  status: {observedGeneration: 1, lastScaleTime: *time, currentReplicas: 2, desiredReplicas: 3, currentCPUUtilizationPercentage: 60}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  spec:
    scaleTargetRef: *target
    minReplicas: 2
    maxReplicas: 3
    metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
    - {type: ContainerResource, containerResource: {name: memory, container: a, target: {type: AverageValue, averageValue: 1Gi}}}
    - {type: Pods, pods: {metric: *metric, target: {type: AverageValue, averageValue: '1'}}}
    - {type: Object, object: {describedObject: *target, metric: {name: a}, target: {type: Value, value: '1'}}}
    - {type: External, external: {metric: {name: a}, target: {type: Value, value: '1'}}}
    behavior:
      scaleUp: {stabilizationWindowSeconds: 10, selectPolicy: Min, tolerance: 50m, policies: [{type: Pods, value: 1, periodSeconds: 60}]}
      scaleDown: {selectPolicy: Disabled}
  status:
    observedGeneration: 1
    currentReplicas: 2
    desiredReplicas: 3
    currentMetrics: [{type: Resource, resource: {name: cpu, current: {averageUtilization: 60, averageValue: 1m}}}]
    conditions: [*condition]
- apiVersion: batch/v1
  kind: CronJob
  spec:
    schedule: '*/5 * * * *'
    timeZone: Etc/UTC
    startingDeadlineSeconds: 10
    concurrencyPolicy: Forbid
    suspend: true
    successfulJobsHistoryLimit: 1
    failedJobsHistoryLimit: 2
    jobTemplate: {metadata: {labels: *labels}, spec: {backoffLimit: 1, template: *once}}
  status: {active: [*reference], lastScheduleTime: *time, lastSuccessfulTime: *time}
- apiVersion: batch/v1
  kind: Job
  spec:
    template: *once
    parallelism: 2
    completions: 4
    completionMode: Indexed
    activeDeadlineSeconds: 100
    backoffLimitPerIndex: 1
    maxFailedIndexes: 2
    ttlSecondsAfterFinished: 10
    podReplacementPolicy: Failed
    managedBy: example.com/a
    successPolicy: {rules: [{succeededIndexes: 0-2, succeededCount: 1}]}
    podFailurePolicy:
      rules:
      - {action: FailIndex, onExitCodes: {containerName: a, operator: In, values: [1, 2]}}
      - {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: 'True'}]}
  status: {startTime: *time, active: 1, succeeded: 1, failed: 1, ready: 1, terminating: 1, completedIndexes: '0', failedIndexes: '1',
    uncountedTerminatedPods: {succeeded: [u1], failed: [u2]}, conditions: [{<<: *condition, lastProbeTime: *time}]}
- {apiVersion: batch/v1, kind: Job, spec: {template: *once, manualSelector: true, selector: *selector, suspend: true, backoffLimit: 1}}
- apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  spec:
    signerName: example.com/a
    usages: [client auth, digital signature]
    expirationSeconds: 600
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIR01HNENBUUF3RERFS01BZ0dBMVVFQXd3QllUQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQQpCTE5HZjJyOE5MTG56LzFJSGdKVENkOVRIMlNLRFlDaERTTmN4MCtjV09acDFYbFFSSGdOUXd1VDVrblFaUE42CnQwZytpS0hkRjEySElDQS9IbGxuS082Z0FEQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQU1MRkxncXlhZW5hd1IKbldNWG14VElNMmNtYzdsZkJKeEQyUjRrTzFsRERnSWhBSmFXcys5Ti9lczFTdkVlWjJSQmc2YkFMRDdrTS9CVApjU2wrbkVZamkzWFUKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
  status: {conditions: [{<<: *condition, lastUpdateTime: *time}]}
- apiVersion: networking.k8s.io/v1
  kind: IngressClass
  spec: {controller: example.com/a, parameters: {apiGroup: example.com, kind: A, name: a, scope: Namespace, namespace: b}}
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  spec:
    ingressClassName: a
    defaultBackend: {service: {name: a, port: {number: 80}}}
    tls: [{hosts: [a.example.com], secretName: a}]
    rules:
    - host: '*.example.com'
      http:
        paths:
        - {path: /a, pathType: Prefix, backend: {service: {name: a, port: {name: web}}}}
        - {pathType: ImplementationSpecific, backend: {resource: {apiGroup: example.com, kind: A, name: a}}}
  status: {loadBalancer: *balancer}
- apiVersion: networking.k8s.io/v1
  kind: IPAddress
  metadata: {name: '2001:db8::1:NUMBER'}
  spec: {parentRef: {group: example.com, resource: things, namespace: a, name: b}}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  spec:
    podSelector: *selector
    policyTypes: [Ingress, Egress]
    ingress: [{ports: [{protocol: TCP, port: 80, endPort: 90}], from: [{podSelector: {}, namespaceSelector: {matchLabels: *labels}}]}]
    egress: [{ports: [{port: web}], to: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.0/28]}}]}]
- {apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, spec: {cidrs: ['2001:db8:1::/112']}, status: {conditions: [*standard]}}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  spec: {minAvailable: 50%, selector: *selector, unhealthyPodEvictionPolicy: AlwaysAllow}
  status: {observedGeneration: 1, disruptedPods: {a: *time}, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1,
    expectedPods: 2, conditions: [*standard]}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, spec: {maxUnavailable: 1}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  rules: [{apiGroups: [''], resources: [pods/log], verbs: ['*']}, {nonResourceURLs: [/a], verbs: [get]}]
  aggregationRule: {clusterRoleSelectors: [*selector]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, roleRef: {kind: ClusterRole, name: 'system:basic-user'}, subjects: *subjects}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: *rules}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: none}
  subjects: *subjects
- apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  spec: {attachRequired: false, podInfoOnMount: true, volumeLifecycleModes: [Persistent, Ephemeral], storageCapacity: true,
    fsGroupPolicy: File, tokenRequests: [{audience: a, expirationSeconds: 600}], requiresRepublish: true, seLinuxMount: true,
    nodeAllocatableUpdatePeriodSeconds: 10}
- {apiVersion: storage.k8s.io/v1, kind: CSINode, spec: {drivers: [{name: example.com, nodeID: a, topologyKeys: [zone], allocatable: {count: 1}}]}}
- {apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, storageClassName: a, nodeTopology: *selector, capacity: 1Gi, maximumVolumeSize: 1Gi}
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  provisioner: example.com/a
  parameters: {a: b}
  reclaimPolicy: Retain
  mountOptions: [ro]
  allowVolumeExpansion: true
  volumeBindingMode: WaitForFirstConsumer
  allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a, b]}]}]
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  spec: {attacher: example.com, nodeName: a, source: {persistentVolumeName: a}}
  status: {attached: true, attachmentMetadata: {a: b}, attachError: {time: *time, message: a, errorCode: 1}, detachError: {message: a}}
- {apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, driverName: example.com, parameters: {a: b}}
- apiVersion: admissionregistration.k8s.io/v1beta1
  kind: MutatingAdmissionPolicy
  spec: &mutating
    <<: *policy
    matchConstraints: {resourceRules: [*nothing]}
    reinvocationPolicy: IfNeeded
    mutations:
    - {patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "remove", path: "/a"}]'}}
    - {patchType: ApplyConfiguration, applyConfiguration: {expression: 'Object{}'}}
- {apiVersion: admissionregistration.k8s.io/v1beta1, kind: MutatingAdmissionPolicyBinding, spec: *binding}
- {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicy, spec: *mutating}
- {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, spec: *binding}
- {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, webhooks: [{<<: *hook, reinvocationPolicy: IfNeeded}]}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  spec:
    <<: *policy
    validations: [{expression: 'variables.a == 1', message: a, messageExpression: '"a"', reason: Forbidden}]
    auditAnnotations: [{key: a, valueExpression: '"a"'}]
  status: {observedGeneration: 1, typeChecking: {expressionWarnings: [{fieldRef: spec, warning: a}]}, conditions: [*standard]}
- {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, spec: {<<: *binding, validationActions: [Warn, Audit]}}
- {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, webhooks: [*hook]}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: things.NAME.example.org}
  spec:
    group: NAME.example.org
    scope: Namespaced
    names: {plural: things, singular: thing, kind: Thing, listKind: ThingList, shortNames: [th], categories: [a]}
    conversion: {strategy: None}
    versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}, scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size, labelSelectorPath: .status.a}}
      additionalPrinterColumns: [{name: Size, type: integer, format: int32, description: a, priority: 1, jsonPath: .spec.size}]
      selectableFields: [{jsonPath: .spec.color}]
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [size]
              x-kubernetes-validations: [{rule: self.size > 0, message: a, reason: FieldValueInvalid, fieldPath: .size}]
              properties:
                size: {type: integer, minimum: 1, default: 1}
                color: {type: string, enum: [a, b], maxLength: 5}
                tags: {type: array, x-kubernetes-list-type: set, items: {type: string, pattern: ^a}}
    - {name: v2, served: false, storage: false, deprecated: true, deprecationWarning: a, schema: {openAPIV3Schema: {type: object}}}
  status: {acceptedNames: {plural: things, kind: Thing}, storedVersions: [v1], conditions: [*condition]}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: things.NAME.example.org}
  spec:
    group: NAME.example.org
    scope: Cluster
    names: {plural: things, kind: Thing}
    conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {service: {namespace: none, name: none}}}}
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, value: 10, description: a, preemptionPolicy: Never}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  spec: {holderIdentity: a, leaseDurationSeconds: 10, acquireTime: *micro, renewTime: *micro, leaseTransitions: 1}
- apiVersion: node.k8s.io/v1
  kind: RuntimeClass
  handler: a
  overhead: {podFixed: {cpu: 100m}}
  scheduling: {nodeSelector: {zone: a}, tolerations: [{key: a, operator: Exists, effect: NoSchedule}]}
- apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  addressType: IPv4
  endpoints:
  - {addresses: [192.0.2.1], conditions: {ready: true, serving: true, terminating: false}, hostname: a, targetRef: *reference,
     nodeName: a, zone: b, hints: {forZones: [{name: a}], forNodes: [{name: a}]}}
  ports: [{name: a, port: 80, protocol: TCP, appProtocol: http}]
- {apiVersion: resource.k8s.io/v1, kind: DeviceClass, spec: {selectors: *selectors, config: [{opaque: *opaque}], extendedResourceName: example.com/gpu}}
- apiVersion: resource.k8s.io/v1
  kind: ResourceClaim
  spec: {devices: *devices}
  status:
    allocation:
      devices:
        results: [{request: a, driver: example.com, pool: a, device: b}]
        config: [{source: FromClaim, requests: [a], opaque: *opaque}]
      nodeSelector: *terms
    reservedFor: [{resource: pods, name: a, uid: u1}]
    devices:
    - {driver: example.com, pool: a, device: b, conditions: [*standard], data: {a: 1},
       networkData: {interfaceName: a, ips: [192.0.2.1/24], hardwareAddress: a}}
- {apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, spec: {metadata: {labels: *labels}, spec: {devices: *devices}}}
- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  spec:
    driver: example.com
    nodeName: a
    pool: {name: a, generation: 1, resourceSliceCount: 1}
    devices:
    - name: a
      attributes: {a: {int: 1}, b: {bool: true}, example.com/c: {string: a}, d: {version: 1.0.0}}
      allowMultipleAllocations: true
      capacity: {memory: {value: 4Gi, requestPolicy: {default: 1Gi, validRange: {min: 1Gi, max: 2Gi, step: 1Gi}}}}
      taints: [{key: a, value: b, effect: NoSchedule, timeAdded: *time}]
      bindsToNode: true
      bindingConditions: [A]
      bindingFailureConditions: [B]
- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  spec: {driver: example.com, nodeSelector: *terms, pool: {name: a, resourceSliceCount: 2}, sharedCounters: [{name: a, counters: {a: {value: '1'}}}]}
- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: FlowSchema
  spec:
    priorityLevelConfiguration: {name: global-default}
    matchingPrecedence: 5000
    distinguisherMethod: {type: ByUser}
    rules:
    - subjects: [{kind: User, user: {name: a}}, {kind: Group, group: {name: a}}, {kind: ServiceAccount, serviceAccount: *secretIn}]
      resourceRules: [{verbs: [get], apiGroups: [apps], resources: [deployments], namespaces: [a], clusterScope: true}]
      nonResourceRules: [{verbs: [get], nonResourceURLs: [/a/*]}]
  status: {conditions: [*condition]}
- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: PriorityLevelConfiguration
  spec:
    type: Limited
    limited: {nominalConcurrencyShares: 1, lendablePercent: 10, borrowingLimitPercent: 20,
      limitResponse: {type: Queue, queuing: {queues: 8, handSize: 2, queueLengthLimit: 10}}}
  status: {conditions: [*condition]}
- apiVersion: certificates.k8s.io/v1
  kind: ClusterTrustBundle
  spec:
    trustBundle: &anchor |
      -----BEGIN CERTIFICATE-----
      MIIBDTCBwKADAgECAhRHMj3l7M4C/hKYh5zJyJo7Gqo1/DAFBgMrZXAwDDEKMAgG
      A1UEAwwBYTAgFw0yNzAxMDUwMzQ4MTZaGA8yMTI2MTIxMjAzNDgxNlowDDEKMAgG
      A1UEAwwBYTAqMAUGAytlcAMhAJThT3efKW3qVG2U9yF9Aq/CVdfHF98VF2/xehOh
      lmp6ozIwMDAPBgNVHRMBAf8EBTADAQH/MB0GA1UdDgQWBBTOva0xKYbgYzB9KDst
      zq0h6h4b2TAFBgMrZXADQQBkyTgsAeYTr/4l8wKXesa/6Nb7jUMXHhb3ZU/ucN/Y
      zII5TOCfVIdDqdIG3WzLnzbaV31+abvjRVUlv08J8JQF
      -----END CERTIFICATE-----
- apiVersion: certificates.k8s.io/v1
  kind: ClusterTrustBundle
  metadata: {name: 'example.com:a:NAME'}
  spec: {signerName: example.com/a, trustBundle: *anchor}
# Not the beta's bare key: upstream's apply loses it if another manager has used v1.
- apiVersion: certificates.k8s.io/v1
  kind: PodCertificateRequest
  spec:
    signerName: example.com/a
    podName: a
    podUID: u
    serviceAccountName: a
    serviceAccountUID: u
    nodeName: a
    nodeUID: u
    maxExpirationSeconds: 7200
    unverifiedUserAnnotations: {example.com/a: b}
    stubPKCS10Request: MH8wMwIBADAAMCowBQYDK2VwAyEAkAsBxph/67X5+Wc7ncRTAzWE8nEZzds3IdC04FJOFG+gADAFBgMrZXADQQCGjCd/9o8N7gTKpfGizhmULSPqEM8X2NTVLotMdDvTyEnCDBzO9YyMwFogfh08q5eI58IUgysiDvxgR+2eTmgO
  status: {conditions: [{<<: *standard, type: Denied}]}
# Upstream deletes a candidate that hasn't been renewed for 30 minutes.
- apiVersion: coordination.k8s.io/v1beta1
  kind: LeaseCandidate
  spec: {leaseName: a, binaryVersion: 1.2.0, emulationVersion: 1.1.0, strategy: OldestEmulationVersion, pingTime: *micro,
    renewTime: '2999-02-03T04:05:06.000007Z'}
- apiVersion: resource.k8s.io/v1
  kind: DeviceTaintRule
  spec:
    deviceSelector: {driver: example.com, pool: a, device: b}
    taint: {key: a, value: b, effect: NoSchedule, timeAdded: *time}
  status: {conditions: [*standard]}
- apiVersion: storagemigration.k8s.io/v1
  kind: StorageVersionMigration
  spec: {resource: {group: apps, resource: deployments}}
  status: {resourceVersion: '7', conditions: [{<<: *standard, type: Running}]}
