# Generated from the classes of the module crds: change those, then run
#   mvn -pl crds -am test -Dtest=CommittedCrdsMatchTheClassesTest -Dsurefire.failIfNoSpecifiedTests=false -Dcrds.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: spores.mandala.network
spec:
  group: mandala.network
  names:
    kind: Spore
    categories:
      - mandala
    plural: spores
    shortNames:
      - mspore
    singular: spore
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
          name: Ready
          priority: 0
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
          name: Reason
          priority: 0
          type: string
        - jsonPath: .status.state
          name: State
          priority: 0
          type: string
        - jsonPath: .status.url
          name: URL
          priority: 0
          type: string
        - jsonPath: .status.activeColour
          name: Colour
          priority: 0
          type: string
        - jsonPath: .status.readyReplicas
          name: Pods
          priority: 0
          type: integer
        - jsonPath: .status.estimate.range
          name: Estimated-sat/h
          priority: 0
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          priority: 0
          type: date
        - jsonPath: .status.digest
          name: Digest
          priority: 1
          type: string
        - jsonPath: .status.signer.name
          name: Signer
          priority: 1
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
          name: Message
          priority: 1
          type: string
        - format: int64
          jsonPath: .status.estimate.satoshisPerHourMin
          name: Sat/h
          priority: 1
          type: integer
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: "A signed bundle that runs as a service, with blue-green updates."
          properties:
            spec:
              properties:
                budget:
                  default:
                    maxInstances: 1
                    cpuMilli: 1000
                    memoryMb: 512
                  description: Upper limits. A manifest that asks for more is rejected.
                  properties:
                    cpuMilli:
                      default: 1000
                      description: Millicores per pod. Default 1000. Changes restart pods.
                      maximum: 1000000
                      minimum: 1
                      type: integer
                    maxInstances:
                      default: 1
                      description: Caps plan; draining pods do not count. Default 1.
                      maximum: 100
                      minimum: 0
                      type: integer
                    memoryMb:
                      default: 512
                      description: MiB per pod. Default 512. Changes restart pods.
                      maximum: 16777216
                      minimum: 1
                      type: integer
                  type: object
                bundle:
                  description: Exactly one of digest and artifact. Changes start a rollout.
                  properties:
                    artifact:
                      description: "OCI reference: [host/]repository@sha256:DIGEST."
                      maxLength: 500
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "bundle.artifact must be [host/]repository@sha256:DIGEST, as a push prints it"
                          rule: "self.matches(r'^[a-zA-Z0-9][-a-zA-Z0-9._:/]*@sha256:[a-f0-9]{64}$')"
                    digest:
                      description: SHA-256 of a published bundle.
                      maxLength: 64
                      minLength: 64
                      type: string
                      x-kubernetes-validations:
                        - message: "bundle.digest must be 64 hex digits in lower case, without sha256: before them"
                          rule: "self.matches(r'^[a-f0-9]{64}$')"
                  type: object
                  x-kubernetes-validations:
                    - message: give exactly one of bundle.digest and bundle.artifact
                      rule: has(self.digest) != has(self.artifact)
                drain:
                  default: 30s
                  description: Time that old pods stay after the switch. Default 30s.
                  maxLength: 7
                  type: string
                  x-kubernetes-validations:
                    - message: "drain must be a whole number and one of s, m, h and d, such as 90s or 14d"
                      rule: "self.matches(r'^[0-9]{1,6}(s|m|h|d)$')"
                envFrom:
                  description: Sources of variables. The manifest's env takes precedence. Changes restart pods.
                  items:
                    properties:
                      configMapRef:
                        description: ConfigMap to import.
                        properties:
                          name:
                            description: Name in this namespace.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                          - name
                        type: object
                      secretRef:
                        description: Secret to import. Exactly one of secretRef and configMapRef.
                        properties:
                          name:
                            description: Name in this namespace.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                          - name
                        type: object
                    type: object
                    x-kubernetes-validations:
                      - message: each entry of envFrom needs exactly one of secretRef and configMapRef
                        rule: has(self.secretRef) != has(self.configMapRef)
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                files:
                  description: Secrets and ConfigMaps as files. Changes start a rollout.
                  items:
                    properties:
                      configMapRef:
                        description: ConfigMap to mount.
                        properties:
                          name:
                            description: Name in this namespace.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                          - name
                        type: object
                      key:
                        description: "The one key to mount, as it is when a pod starts. Default: every key, kept current."
                        maxLength: 253
                        pattern: "^[.]?[-_a-zA-Z0-9][-._a-zA-Z0-9]*$"
                        type: string
                      path:
                        description: "Absolute path of the folder, or with key of the file. Read-only."
                        maxLength: 200
                        pattern: "^(/[.]?[-_a-zA-Z0-9][-._a-zA-Z0-9]*)+$"
                        type: string
                      secretRef:
                        description: Secret to mount. Exactly one of secretRef and configMapRef.
                        properties:
                          name:
                            description: Name in this namespace.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                          - name
                        type: object
                    required:
                      - path
                    type: object
                    x-kubernetes-validations:
                      - message: each entry of files needs exactly one of secretRef and configMapRef
                        rule: has(self.secretRef) != has(self.configMapRef)
                      - message: "this path of files is reserved: use one such as /etc/NAME/FILE or /app/FILE"
                        rule: "!self.path.matches('^/(app|etc|(bin|dev|lib|lib64|proc|sbin|sys|tmp|usr|etc/(mandala|hosts|hostname|resolv[.]conf|ld[.]so[^/]*))(/.*)?)$')"
                  maxItems: 20
                  type: array
                  x-kubernetes-list-map-keys:
                    - path
                  x-kubernetes-list-type: map
                plan:
                  default:
                    min: 1
                    max: 1
                    port: 0
                    scaleOnSlo: false
                  description: Number of pods.
                  properties:
                    max:
                      default: 1
                      description: Maximum pods when autoscaling. Default 1.
                      maximum: 100
                      minimum: 1
                      type: integer
                    min:
                      default: 1
                      description: Minimum pods. Default 1.
                      maximum: 100
                      minimum: 0
                      type: integer
                    nodes:
                      description: Minimum nodes to spread over evenly. Pods stay Pending while fewer are available. Changes restart pods.
                      maximum: 100
                      minimum: 1
                      type: integer
                    port:
                      default: 0
                      description: Passed as PORT; 0 means 8080. Default 0. Changes restart pods.
                      maximum: 65535
                      minimum: 0
                      type: integer
                    replicas:
                      description: "Fixed count, set by kubectl scale. Overrides min and max."
                      maximum: 100
                      minimum: 0
                      type: integer
                    scaleOnSlo:
                      default: false
                      description: "Also scales on the manifest's slo.p99_budget_ms, not only CPU. Default false."
                      type: boolean
                  type: object
                  x-kubernetes-validations:
                    - message: plan.min must not exceed plan.max
                      rule: self.min <= self.max
                rollback:
                  default: refuse
                  description: Whether a lower version than before may run. Default refuse.
                  enum:
                    - allow
                    - refuse
                  type: string
                startup:
                  default: 6s
                  description: "Time for GET /health, probed every second, to return 200 before a restart. Default 6s. Changes restart pods."
                  maxLength: 7
                  type: string
                  x-kubernetes-validations:
                    - message: "startup must be a whole number and one of s, m, h and d, such as 90s or 14d"
                      rule: "self.matches(r'^[0-9]{1,6}(s|m|h|d)$')"
                suspend:
                  default: false
                  description: Removes routes and pods; keeps data and history. Default false.
                  type: boolean
                telemetry:
                  description: "If true, sets OTEL_ variables and opens the way to the provider's collector. Changes start a rollout."
                  type: boolean
                warmup:
                  default: 2s
                  description: Healthy time before traffic switches. Default 2s.
                  maxLength: 7
                  type: string
                  x-kubernetes-validations:
                    - message: "warmup must be a whole number and one of s, m, h and d, such as 90s or 14d"
                      rule: "self.matches(r'^[0-9]{1,6}(s|m|h|d)$')"
              required:
                - bundle
              type: object
              x-kubernetes-validations:
                - message: plan.min must not exceed budget.maxInstances
                  rule: self.plan.min <= self.budget.maxInstances
                - message: plan.replicas must not exceed budget.maxInstances
                  rule: '!has(self.plan.replicas) || self.plan.replicas <= self.budget.maxInstances'
                - message: "no path of files may equal another, or lie within one"
                  rule: "!has(self.files) || self.files.all(a, self.files.exists_one(b, (b.path + '/').startsWith(a.path + '/')))"
              description: Desired state.
            status:
              properties:
                activeColour:
                  description: Serving pod set.
                  enum:
                    - blue
                    - green
                  type: string
                conditions:
                  description: Standard conditions; Ready summarizes them.
                  items:
                    type: object
                    properties:
                      lastTransitionTime:
                        description: When the status last changed (RFC 3339).
                        type: string
                        format: date-time
                      message:
                        description: Details and next step.
                        type: string
                        maxLength: 32768
                      observedGeneration:
                        description: Last reconciled generation.
                        type: integer
                        format: int64
                        minimum: 0
                      reason:
                        description: Machine-readable cause of the status.
                        type: string
                        minLength: 1
                        maxLength: 1024
                        pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                      status:
                        description: "True, False or Unknown."
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                      type:
                        description: Name of the condition.
                        type: string
                        maxLength: 316
                        pattern: "^[A-Za-z0-9]([-A-Za-z0-9_./]*[A-Za-z0-9])?$"
                    required:
                      - lastTransitionTime
                      - message
                      - reason
                      - status
                      - type
                  type: array
                  maxItems: 20
                  x-kubernetes-list-map-keys:
                    - type
                  x-kubernetes-list-type: map
                digest:
                  description: SHA-256 of the serving bundle.
                  maxLength: 64
                  type: string
                endpoints:
                  description: Up to 100 ready pods.
                  items:
                    properties:
                      nodeID:
                        description: Name of its node.
                        maxLength: 253
                        type: string
                      url:
                        description: In-cluster URL.
                        maxLength: 500
                        type: string
                    required:
                      - url
                    type: object
                  maxItems: 100
                  type: array
                  x-kubernetes-list-type: atomic
                estimate:
                  description: Cost at current prices. Unset without billing.
                  properties:
                    cpuUnlimited:
                      description: "Whether a pod has no CPU limit. It counts with one core or its request, and can use more."
                      type: boolean
                    range:
                      description: "Both ends as text, such as 120-15120."
                      maxLength: 40
                      type: string
                    satoshisPerHourBusy:
                      description: "The high end: the maximum pods use their limits."
                      minimum: 0
                      type: integer
                    satoshisPerHourIdle:
                      description: "The low end: the minimum pods use no CPU and no memory."
                      minimum: 0
                      type: integer
                    satoshisPerHourMax:
                      description: "The maximum pods use their limits, or else their requests. This is no upper bound."
                      minimum: 0
                      type: integer
                    satoshisPerHourMin:
                      description: The minimum pods use what they request. This is no lower bound.
                      minimum: 0
                      type: integer
                    satoshisPerMonthTypical:
                      description: "730 hours of light use: the minimum pods use a tenth of the CPU and half the memory that they request. With a minimum of 0, one pod runs 6 hours a day."
                      minimum: 0
                      type: integer
                    typicalInCurrency:
                      description: "That month in the provider's currency, such as 0.09 USD."
                      maxLength: 40
                      type: string
                  type: object
                highestAccepted:
                  description: Newest version ever accepted.
                  properties:
                    createdAt:
                      description: The manifest's build time.
                      type: string
                      format: date-time
                    version:
                      description: Manifest version.
                      maxLength: 100
                      type: string
                  type: object
                history:
                  description: "The last 10 bundles served, newest first."
                  items:
                    properties:
                      digest:
                        description: Bundle SHA-256.
                        maxLength: 64
                        type: string
                      servedSince:
                        description: When it last began serving.
                        type: string
                        format: date-time
                      version:
                        description: Manifest version.
                        maxLength: 100
                        type: string
                    type: object
                  maxItems: 10
                  type: array
                  x-kubernetes-list-type: atomic
                image:
                  description: "Its image, by digest."
                  maxLength: 500
                  type: string
                nodes:
                  description: Nodes with ready pods.
                  minimum: 0
                  type: integer
                observedGeneration:
                  description: "Last reconciled generation, or -1 before the first."
                  minimum: -1
                  type: integer
                readyReplicas:
                  description: Ready pods in the serving set.
                  minimum: 0
                  type: integer
                replicas:
                  description: Pods in the serving set.
                  minimum: 0
                  type: integer
                selector:
                  description: Pod selector for autoscalers.
                  maxLength: 500
                  type: string
                signer:
                  description: Its signer.
                  properties:
                    name:
                      description: Name in the Project's trustedSigners.
                      maxLength: 63
                      type: string
                    publicKey:
                      description: Raw Ed25519 key in padded base64.
                      maxLength: 44
                      type: string
                  type: object
                slo:
                  description: Measured latency.
                  properties:
                    instances:
                      description: "Minimum pods, as raised by scaleOnSlo."
                      minimum: 1
                      type: integer
                    instancesSince:
                      description: When instances last changed.
                      type: string
                      format: date-time
                    measuredAt:
                      description: Measurement time.
                      type: string
                      format: date-time
                    p99BudgetMs:
                      description: The manifest's objective.
                      minimum: 0
                      type: integer
                    p99Ms:
                      description: 99th percentile time to first byte over 5 minutes. Unset without traffic.
                      minimum: 0
                      type: integer
                  type: object
                state:
                  description: Current state.
                  enum:
                    - Draining
                    - Idle
                    - Launching
                    - Ready
                    - Stopped
                  type: string
                stateSince:
                  description: Last state change.
                  type: string
                  format: date-time
                url:
                  description: Public URL.
                  maxLength: 500
                  type: string
                usage:
                  description: "Usage over one hour, updated hourly and on large changes."
                  properties:
                    cpuMilliSeconds:
                      description: CPU time used.
                      minimum: 0
                      type: integer
                    cpuMilliSecondsBudget:
                      description: The budget's equivalent.
                      minimum: 0
                      type: integer
                    measuredAt:
                      description: Measurement time.
                      type: string
                      format: date-time
                    memoryMbSeconds:
                      description: MiB-seconds used.
                      minimum: 0
                      type: integer
                    memoryMbSecondsBudget:
                      description: The budget's equivalent.
                      minimum: 0
                      type: integer
                  type: object
              type: object
              description: "Observed state, set by the operator."
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - message: "the name of a Spore has at most 40 characters: it is part of its path and of names of its pods"
              rule: self.metadata.name.size() <= 40
            - message: "the name of a Spore starts with a letter and has only lower-case letters, digits and '-': it is part of its path and of names of its pods"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          required:
            - spec
      served: true
      storage: true
      subresources:
        scale:
          labelSelectorPath: .status.selector
          specReplicasPath: .spec.plan.replicas
          statusReplicasPath: .status.replicas
        status: {}
