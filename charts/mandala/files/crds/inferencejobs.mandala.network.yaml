# Generated from the classes of the module crds: change those, then run
#   mvn -pl crds -am test -Dtest=CommittedCrdsMatchTheClassesTest -Dsurefire.failIfNoSpecifiedTests=false -Dcrds.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: inferencejobs.mandala.network
spec:
  group: mandala.network
  names:
    kind: InferenceJob
    categories:
      - mandala
    plural: inferencejobs
    shortNames:
      - mjob
    singular: inferencejob
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
          name: Ready
          priority: 0
          type: string
        - jsonPath: .status.phase
          name: Phase
          priority: 0
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
          name: Reason
          priority: 0
          type: string
        - jsonPath: .spec.model
          name: Model
          priority: 0
          type: string
        - jsonPath: .status.runner
          name: Runner
          priority: 0
          type: string
        - jsonPath: .status.queuePosition
          name: Queue
          priority: 0
          type: integer
        - format: int64
          jsonPath: .status.costSatoshis
          name: Satoshis
          priority: 0
          type: integer
        - jsonPath: .metadata.creationTimestamp
          name: Age
          priority: 0
          type: date
        - format: int64
          jsonPath: .status.tokens.output
          name: Tokens
          priority: 1
          type: integer
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
          name: Message
          priority: 1
          type: string
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: A queued prompt or program that ends with a signed receipt.
          properties:
            spec:
              properties:
                budgetSatoshis:
                  description: "Maximum cost, reserved at admission. Unset: the cost of maxTokens."
                  maximum: 2100000000000000
                  minimum: 1
                  type: integer
                cancel:
                  default: false
                  description: Stops the job; usage so far is charged. Immutable once true. Default false.
                  type: boolean
                deadline:
                  description: Time at which the job is stopped.
                  type: string
                  format: date-time
                input:
                  description: "The prompt: exactly one of text and secretRef. Immutable."
                  properties:
                    secretRef:
                      description: Secret key with the prompt.
                      properties:
                        key:
                          description: Key in the Secret.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[-._a-zA-Z0-9]+$"
                          type: string
                        name:
                          description: Secret in this namespace.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                          type: string
                      required:
                        - key
                        - name
                      type: object
                    text:
                      description: "Prompt, visible to readers of this resource."
                      maxLength: 262144
                      minLength: 1
                      type: string
                  type: object
                  x-kubernetes-validations:
                    - message: give exactly one of input.text and input.secretRef
                      rule: has(self.text) != has(self.secretRef)
                jobType:
                  default: GEN_CHUNK
                  description: Kind of task. Default GEN_CHUNK. Immutable.
                  enum:
                    - CLASSIFY
                    - EMBEDDING
                    - GEN_CHUNK
                    - MODERATE
                    - RERANK
                    - SUMMARISE
                    - TOOL_CALL
                  type: string
                maxTokens:
                  default: 256
                  description: Maximum output tokens. Default 256. Immutable.
                  maximum: 16777216
                  minimum: 1
                  type: integer
                mode:
                  default: batch
                  description: "Output at the end (batch), or in windows with receipts (session). Default batch. Immutable."
                  enum:
                    - batch
                    - session
                  type: string
                model:
                  description: A Runner's model.id. Exactly one of model and program. Immutable.
                  maxLength: 200
                  minLength: 1
                  pattern: "^[A-Za-z0-9][-A-Za-z0-9._:/]*$"
                  type: string
                parameters:
                  default: {}
                  description: Sampling settings. Unset ones use the backend's defaults. Immutable.
                  properties:
                    seed:
                      description: "Makes output repeatable where the backend can. Unset: random."
                      maximum: 9007199254740991
                      minimum: 0
                      type: integer
                    stop:
                      description: Stop sequences.
                      items:
                        maxLength: 256
                        minLength: 1
                        type: string
                      maxItems: 8
                      type: array
                      x-kubernetes-list-type: atomic
                    temperature:
                      description: Sampling temperature.
                      maximum: 2
                      minimum: 0
                      type: number
                    topK:
                      description: Number of candidate tokens.
                      maximum: 100000
                      minimum: 1
                      type: integer
                    topP:
                      description: Nucleus sampling threshold.
                      maximum: 1
                      minimum: 0
                      type: number
                  type: object
                policyRefs:
                  description: Policy IDs from the job's offer. Immutable.
                  items:
                    maxLength: 200
                    minLength: 1
                    type: string
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                priority:
                  default: 0
                  description: Higher runs first; rises while queued. Default 0.
                  maximum: 100
                  minimum: -100
                  type: integer
                program:
                  description: "Container to run instead of a model. Excludes runner, budgetSatoshis and sessions. Immutable."
                  properties:
                    args:
                      description: Overrides the image's arguments.
                      items:
                        maxLength: 8192
                        type: string
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: atomic
                    command:
                      description: Overrides the image's entrypoint.
                      items:
                        maxLength: 8192
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: atomic
                    env:
                      additionalProperties:
                        maxLength: 8192
                        type: string
                      description: "Variables, visible to readers of this resource. MANDALA_INPUT and MANDALA_OUTPUT are reserved."
                      maxProperties: 100
                      type: object
                    image:
                      description: "Image with a numeric non-root user. Reads the file $MANDALA_INPUT and writes $MANDALA_OUTPUT, without network access."
                      maxLength: 500
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "program.image must be the name of an image such as ghcr.io/example/app:1.2, without https://"
                          rule: "self.matches(r'^[a-zA-Z0-9][-a-zA-Z0-9._:/]*(@sha256:[a-f0-9]{64})?$')"
                        - message: "program.image cannot be the id of an image: push it to a registry, and name it as repository:tag or repository@sha256:DIGEST"
                          rule: "!self.matches('^(sha256:[a-f0-9]+|[a-f0-9]{64})$')"
                    resources:
                      default:
                        cpu: 100m
                        memory: 128Mi
                        gpu: 0
                      description: Pod resources.
                      properties:
                        cpu:
                          default: 100m
                          description: CPU request. Default 100m.
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "program.resources.cpu is in cores: write 500m or 2, not 500M or 500Mi"
                              rule: isQuantity(string(self)) && quantity(string(self)).isLessThan(quantity('1M'))
                        cpuLimit:
                          description: "At least cpu. Unset: unlimited."
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "program.resources.cpuLimit is in cores: write 500m or 2, not 500M or 500Mi"
                              rule: isQuantity(string(self)) && quantity(string(self)).isLessThan(quantity('1M'))
                        gpu:
                          default: 0
                          description: Number of GPUs (nvidia.com/gpu). Default 0.
                          maximum: 64
                          minimum: 0
                          type: integer
                        memory:
                          default: 128Mi
                          description: Memory request. Default 128Mi.
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "program.resources.memory is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                        memoryLimit:
                          description: "At least memory. Unset: the larger of memory and 512Mi."
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "program.resources.memoryLimit is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                      type: object
                      x-kubernetes-validations:
                        - message: resources.cpuLimit must be at least resources.cpu
                          rule: '!has(self.cpuLimit) || !isQuantity(string(self.cpuLimit)) || !isQuantity(string(self.cpu)) || quantity(string(self.cpuLimit)).compareTo(quantity(string(self.cpu))) >= 0'
                        - message: resources.memoryLimit must be at least resources.memory
                          rule: '!has(self.memoryLimit) || !isQuantity(string(self.memoryLimit)) || !isQuantity(string(self.memory)) || quantity(string(self.memoryLimit)).compareTo(quantity(string(self.memory))) >= 0'
                  required:
                    - image
                  type: object
                  x-kubernetes-validations:
                    - message: "names in env have letters, digits and _ only and do not start with a digit"
                      rule: "!has(self.env) || self.env.all(name, name.matches('^[A-Za-z_][A-Za-z0-9_]*$'))"
                requirements:
                  default: {}
                  description: Minimum runner hardware. Immutable.
                  properties:
                    gpuVendor:
                      description: GPU vendor.
                      enum:
                        - amd
                        - intel
                        - nvidia
                      type: string
                    minRamGb:
                      description: Memory in GiB.
                      maximum: 100000
                      minimum: 0
                      type: number
                    minVramGb:
                      description: GPU memory in GiB.
                      maximum: 100000
                      minimum: 0
                      type: number
                  type: object
                runner:
                  description: "Required Runner in this namespace. Unset: any. Immutable."
                  maxLength: 63
                  minLength: 1
                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                  type: string
                session:
                  description: "Required by, and only for, mode session. Immutable."
                  properties:
                    heartbeatIntervalSeconds:
                      default: 30
                      description: Heartbeat interval that keeps a gossip network caller's session alive. Default 30.
                      maximum: 3600
                      minimum: 1
                      type: integer
                    maxConcurrentWindows:
                      default: 1
                      description: Jobs in the cluster always run windows sequentially. Default 1.
                      maximum: 100
                      minimum: 1
                      type: integer
                    maxTokensPerWindow:
                      default: 1024
                      description: Token limit per window. Default 1024.
                      maximum: 16777216
                      minimum: 1
                      type: integer
                    paymentMode:
                      default: per_window
                      description: postpaid reserves the total first and charges at the end; the others do so per window. Default per_window.
                      enum:
                        - per_window
                        - postpaid
                        - stream
                      type: string
                    sessionId:
                      description: ID in each window's receipt.
                      maxLength: 200
                      minLength: 1
                      type: string
                    windowSeconds:
                      default: 60
                      description: Time limit per window. Default 60.
                      maximum: 86400
                      minimum: 1
                      type: integer
                  required:
                    - sessionId
                  type: object
                ttlAfterFinished:
                  default: 7d
                  description: Retention of the job and its output. Default 7d.
                  maxLength: 7
                  type: string
                  x-kubernetes-validations:
                    - message: "ttlAfterFinished must be a whole number and one of s, m, h and d, such as 90s or 14d"
                      rule: "self.matches(r'^[0-9]{1,6}(s|m|h|d)$')"
              required:
                - input
              type: object
              x-kubernetes-validations:
                - message: "session is required with mode session, and refused with mode batch"
                  rule: (self.mode == 'session') == has(self.session)
                - message: give exactly one of model and program
                  rule: has(self.model) != has(self.program)
                - message: "a job with a program must use mode batch, without runner or budgetSatoshis: its pod is billed like an agent's"
                  rule: '!has(self.program) || self.mode == ''batch'' && !has(self.runner) && !has(self.budgetSatoshis)'
                - message: "program cannot be changed: create another InferenceJob"
                  rule: has(self.program) == has(oldSelf.program) && (!has(self.program) || self.program == oldSelf.program)
                - message: "cancel cannot be undone: create another InferenceJob"
                  rule: '!oldSelf.cancel || self.cancel'
                - message: "model, runner, mode, jobType and input cannot be changed: create another InferenceJob"
                  rule: (has(self.model) == has(oldSelf.model) && (!has(self.model) || self.model == oldSelf.model)) && (has(self.runner) == has(oldSelf.runner) && (!has(self.runner) || self.runner == oldSelf.runner)) && (has(self.mode) == has(oldSelf.mode) && (!has(self.mode) || self.mode == oldSelf.mode)) && (has(self.jobType) == has(oldSelf.jobType) && (!has(self.jobType) || self.jobType == oldSelf.jobType)) && (has(self.input) == has(oldSelf.input) && (!has(self.input) || self.input == oldSelf.input))
                - message: "session, maxTokens, parameters, requirements and policyRefs cannot be changed: create another InferenceJob"
                  rule: (has(self.session) == has(oldSelf.session) && (!has(self.session) || self.session == oldSelf.session)) && (has(self.maxTokens) == has(oldSelf.maxTokens) && (!has(self.maxTokens) || self.maxTokens == oldSelf.maxTokens)) && (has(self.parameters) == has(oldSelf.parameters) && (!has(self.parameters) || self.parameters == oldSelf.parameters)) && (has(self.requirements) == has(oldSelf.requirements) && (!has(self.requirements) || self.requirements == oldSelf.requirements)) && (has(self.policyRefs) == has(oldSelf.policyRefs) && (!has(self.policyRefs) || self.policyRefs == oldSelf.policyRefs))
              description: Desired state.
            status:
              properties:
                attempts:
                  description: Number of starts.
                  minimum: 0
                  type: integer
                completedAt:
                  description: Completion time.
                  type: string
                  format: date-time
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
                costSatoshis:
                  description: Amount charged.
                  minimum: 0
                  type: integer
                observedGeneration:
                  description: "Last reconciled generation, or -1 before the first."
                  minimum: -1
                  type: integer
                output:
                  description: Output location.
                  properties:
                    artifact:
                      description: "Registry artifact, for binary or large output."
                      maxLength: 500
                      type: string
                    key:
                      description: Key in the Secret.
                      maxLength: 253
                      type: string
                    secret:
                      description: Secret with the output.
                      maxLength: 253
                      type: string
                  type: object
                outputsHash:
                  description: SHA-256 of the output.
                  maxLength: 64
                  type: string
                phase:
                  description: Current state.
                  enum:
                    - Cancelled
                    - Completed
                    - Failed
                    - Pending
                    - Running
                    - TimedOut
                  type: string
                queuePosition:
                  description: Jobs ahead of this one.
                  minimum: 0
                  type: integer
                receipt:
                  description: "Signed receipt, if work was done."
                  properties:
                    executorPublicKey:
                      description: "Signer's Ed25519 key, in hex."
                      maxLength: 64
                      type: string
                    id:
                      description: Receipt ID.
                      maxLength: 200
                      type: string
                    secret:
                      description: Secret with receipt.json.
                      maxLength: 253
                      type: string
                    sequence:
                      description: Last session window with a receipt.
                      minimum: 0
                      type: integer
                  type: object
                reservedSatoshis:
                  description: Amount reserved.
                  minimum: 0
                  type: integer
                runner:
                  description: Assigned Runner or pod.
                  maxLength: 253
                  type: string
                startedAt:
                  description: Start time.
                  type: string
                  format: date-time
                tokens:
                  description: Token counts.
                  properties:
                    input:
                      description: Tokens read.
                      minimum: 0
                      type: integer
                    output:
                      description: Tokens written.
                      minimum: 0
                      type: integer
                  type: object
              type: object
              description: "Observed state, set by the operator."
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - message: "the name of an InferenceJob has at most 63 characters: it is part of the names of its pod and Secrets"
              rule: self.metadata.name.size() <= 63
            - message: "the name of an InferenceJob starts with a letter and has only lower-case letters, digits and '-'"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          required:
            - spec
      served: true
      storage: true
      subresources:
        status: {}
