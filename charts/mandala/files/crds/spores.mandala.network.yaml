# Generated from the classes of the module crds: change those, then run
#   mvn -pl crds test -Dtest=CommittedCrdsMatchTheClassesTest -Dcrds.write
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
        - format: int64
          jsonPath: .status.estimate.satoshisPerHourMin
          name: Sat/h
          priority: 0
          type: integer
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
      name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                budget:
                  default:
                    maxInstances: 1
                    cpuMilli: 1000
                    memoryMb: 512
                  description: "The most that the spore may use, whatever plan and manifest say. Can be changed."
                  properties:
                    cpuMilli:
                      default: 1000
                      description: "Thousandths of a CPU core that each instance may use; a manifest that asks for more is refused. Default 1000. Can be changed: a new roll-out."
                      maximum: 1000000
                      minimum: 1
                      type: integer
                    maxInstances:
                      default: 1
                      description: "Instances at one time in the whole cluster, without those of an old bundle that still drain. Default 1. Can be changed."
                      maximum: 100
                      minimum: 0
                      type: integer
                    memoryMb:
                      default: 512
                      description: "Memory in MiB that each instance may use; a manifest that asks for more is refused. Default 512. Can be changed: a new roll-out."
                      maximum: 16777216
                      minimum: 1
                      type: integer
                  type: object
                bundle:
                  description: "The signed bundle. Its signer must be trusted by the Project. Can be changed: the new bundle is started beside the old one and takes over when it is healthy and warm."
                  properties:
                    artifact:
                      description: "The bundle as an OCI artifact, [host/]repository@sha256:<digest>; without a host the node's registry. Exactly one of digest and artifact. Can be changed: a new roll-out."
                      maxLength: 500
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "bundle.artifact must be [host/]repository@sha256:DIGEST, as a push prints it"
                          rule: "self.matches(r'^[a-zA-Z0-9][-a-zA-Z0-9._:/]*@sha256:[a-f0-9]{64}$')"
                    digest:
                      description: "SHA-256 of the bundle file in lower-case hex, as it was published to the repository of the node. Exactly one of digest and artifact. Can be changed: a new roll-out."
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
                  description: How long the pods of the old bundle may finish their requests after the switch. Default 30s. Can be changed.
                  maxLength: 7
                  type: string
                  x-kubernetes-validations:
                    - message: "drain must be a whole number and one of s, m, h and d, such as 90s or 14d"
                      rule: "self.matches(r'^[0-9]{1,6}(s|m|h|d)$')"
                envFrom:
                  description: "Secrets and ConfigMaps whose keys become environment variables; the env of the signed manifest wins. Default none. Can be changed: a new roll-out."
                  items:
                    properties:
                      configMapRef:
                        description: ConfigMap whose keys become environment variables. Exactly one of secretRef and configMapRef.
                        properties:
                          name:
                            description: "Name of the object, in the same namespace."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                          - name
                        type: object
                      secretRef:
                        description: Secret whose keys become environment variables. Exactly one of secretRef and configMapRef.
                        properties:
                          name:
                            description: "Name of the object, in the same namespace."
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
                plan:
                  default:
                    min: 1
                    max: 1
                    port: 0
                    scaleOnSlo: false
                  description: "How many instances run, and where they listen. Can be changed."
                  properties:
                    max:
                      default: 1
                      description: Most instances; between min and max the load decides. budget.maxInstances stands above it. Default 1. Can be changed.
                      maximum: 100
                      minimum: 1
                      type: integer
                    min:
                      default: 1
                      description: Fewest instances. Default 1. At most max. Can be changed.
                      maximum: 100
                      minimum: 0
                      type: integer
                    nodes:
                      description: "Over how many nodes of the cluster the instances are spread at least, evenly: one that finds no node of its own while there are fewer waits. Absent: over as many as have room. Can be changed: the pods are replaced one after the other."
                      maximum: 100
                      minimum: 1
                      type: integer
                    port:
                      default: 0
                      description: "TCP port that the program listens on; it is told it as PORT. 0: the node chooses one, 8080. Default 0. Can be changed: a new roll-out."
                      maximum: 65535
                      minimum: 0
                      type: integer
                    replicas:
                      description: "A fixed number of instances: min and max are not used. kubectl scale writes it. Absent: between min and max. Can be changed."
                      maximum: 100
                      minimum: 0
                      type: integer
                    scaleOnSlo:
                      default: false
                      description: "true: while the spore answers slower than slo.p99_budget_ms of its manifest, more instances run, up to max. false: only the use of the processor decides. Default false. Can be changed."
                      type: boolean
                  type: object
                  x-kubernetes-validations:
                    - message: plan.min must not exceed plan.max
                      rule: self.min <= self.max
                rollback:
                  default: refuse
                  description: "What happens to a bundle with a lower version than one that ran before. refuse: it is not started; allow: it is rolled out. Default refuse. Can be changed."
                  enum:
                    - allow
                    - refuse
                  type: string
                startup:
                  default: 6s
                  description: "How long the program may take from its start until GET /health answers with 200; asked every second, then it is started again. Default 6s. Can be changed: a new roll-out."
                  maxLength: 7
                  type: string
                  x-kubernetes-validations:
                    - message: "startup must be a whole number and one of s, m, h and d, such as 90s or 14d"
                      rule: "self.matches(r'^[0-9]{1,6}(s|m|h|d)$')"
                suspend:
                  default: false
                  description: true takes the routes away and stops all instances. false starts the bundle again. Default false. Can be changed.
                  type: boolean
                warmup:
                  default: 2s
                  description: How long a healthy new bundle runs before the routes switch to it. Default 2s. Can be changed.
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
              description: "What should be: written by people and programs, read by the node."
            status:
              properties:
                activeColour:
                  description: "Set of pods that serves: blue or green."
                  enum:
                    - blue
                    - green
                  type: string
                conditions:
                  description: What is well and what is not; Ready sums them up and its message says what to do next.
                  items:
                    type: object
                    properties:
                      lastTransitionTime:
                        description: When the status last changed (RFC 3339).
                        type: string
                        format: date-time
                      message:
                        description: "What has happened and what to do next, for a person."
                        type: string
                        maxLength: 32768
                      observedGeneration:
                        description: The metadata.generation that the condition speaks of.
                        type: integer
                        format: int64
                        minimum: 0
                      reason:
                        description: "Why the condition has its status: one word for programs."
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
                        description: "What the condition speaks of: one word for programs."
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
                  description: "SHA-256 of the bundle that serves, in lower-case hex."
                  maxLength: 64
                  type: string
                endpoints:
                  description: Instances that answer; at most 100 are listed.
                  items:
                    properties:
                      nodeID:
                        description: Name of the node that it runs on.
                        maxLength: 253
                        type: string
                      url:
                        description: URL of the instance inside the cluster.
                        maxLength: 500
                        type: string
                    required:
                      - url
                    type: object
                  maxItems: 100
                  type: array
                  x-kubernetes-list-type: atomic
                estimate:
                  description: "What it costs at the present prices. Absent: nothing is charged here."
                  properties:
                    satoshisPerHourMax:
                      description: Satoshis per hour with the most pods.
                      minimum: 0
                      type: integer
                    satoshisPerHourMin:
                      description: Satoshis per hour with the fewest pods.
                      minimum: 0
                      type: integer
                  type: object
                highestAccepted:
                  description: The newest version that was ever accepted; older ones are refused unless spec.rollback allows them.
                  properties:
                    createdAt:
                      description: "When the bundle was packed (RFC 3339), as in the manifest."
                      type: string
                      format: date-time
                    version:
                      description: "Version, as in the manifest."
                      maxLength: 100
                      type: string
                  type: object
                history:
                  description: "Bundles that have served, the newest first, at most 10. Naming one of them as spec.bundle.digest goes back to it; an older version needs spec.rollback allow besides."
                  items:
                    properties:
                      digest:
                        description: "SHA-256 of the bundle, in lower-case hex."
                        maxLength: 64
                        type: string
                      servedSince:
                        description: When it last began to serve (RFC 3339).
                        type: string
                        format: date-time
                      version:
                        description: "Version, as in its manifest."
                        maxLength: 100
                        type: string
                    type: object
                  maxItems: 10
                  type: array
                  x-kubernetes-list-type: atomic
                image:
                  description: "Image that was made of the bundle, with digest."
                  maxLength: 500
                  type: string
                nodes:
                  description: On how many nodes of the cluster the ready instances run.
                  minimum: 0
                  type: integer
                observedGeneration:
                  description: The metadata.generation that this status answers.
                  minimum: 0
                  type: integer
                readyReplicas:
                  description: Instances of the active colour that are ready to answer.
                  minimum: 0
                  type: integer
                replicas:
                  description: Instances of the active colour that exist.
                  minimum: 0
                  type: integer
                selector:
                  description: "Label selector of the pods, for autoscalers."
                  maxLength: 500
                  type: string
                signer:
                  description: Who signed the bundle that serves.
                  properties:
                    name:
                      description: Name of the signer in spec.trustedSigners of the Project.
                      maxLength: 63
                      type: string
                    publicKey:
                      description: Raw Ed25519 public key in padded base64.
                      maxLength: 44
                      type: string
                  type: object
                slo:
                  description: "How fast it answers. Absent: nothing is measured."
                  properties:
                    instances:
                      description: "Fewest instances at the moment, because it was too slow (spec.plan.scaleOnSlo). Absent: spec.plan.min."
                      minimum: 1
                      type: integer
                    instancesSince:
                      description: Since when there are so many (RFC 3339).
                      type: string
                      format: date-time
                    measuredAt:
                      description: When it was measured (RFC 3339).
                      type: string
                      format: date-time
                    p99BudgetMs:
                      description: "slo.p99_budget_ms of the manifest. Absent: it promises nothing."
                      minimum: 0
                      type: integer
                    p99Ms:
                      description: "Within so many milliseconds 99 of 100 answers began, of the last five minutes. Absent: nobody asked."
                      minimum: 0
                      type: integer
                  type: object
                state:
                  description: "Idle, Launching, Ready, Draining or Stopped."
                  enum:
                    - Draining
                    - Idle
                    - Launching
                    - Ready
                    - Stopped
                  type: string
                stateSince:
                  description: Since when the state is as it is (RFC 3339).
                  type: string
                  format: date-time
                url:
                  description: "URL at which the spore answers, with its /app/ path."
                  maxLength: 500
                  type: string
                usage:
                  description: "What it used within an hour, beside its budget. At most an hour old, and newer when it changed much. Absent: nothing is measured."
                  properties:
                    cpuMilliSeconds:
                      description: Milliseconds of processor time that were used.
                      minimum: 0
                      type: integer
                    cpuMilliSecondsBudget:
                      description: "The same, if all of the budget had been used."
                      minimum: 0
                      type: integer
                    measuredAt:
                      description: When the hour ended (RFC 3339).
                      type: string
                      format: date-time
                    memoryMbSeconds:
                      description: "MiB of memory that were used, times the seconds."
                      minimum: 0
                      type: integer
                    memoryMbSecondsBudget:
                      description: "The same, if all of the budget had been used."
                      minimum: 0
                      type: integer
                  type: object
              type: object
              description: "What is: written by the node only."
          type: object
          x-kubernetes-validations:
            - message: "the name of a Spore has at most 40 characters: it is part of its path and of names of its pods"
              rule: self.metadata.name.size() <= 40
            - message: "the name of a Spore starts with a letter and has only lower-case letters, digits and '-': it is part of its path and of names of its pods"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          description: "A signed bundle that runs as a service: verified before it starts, replaced without a pause, reachable at /app/ paths of the edge."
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
