# Generated from the classes of the module crds: change those, then run
#   mvn -pl crds test -Dtest=CommittedCrdsMatchTheClassesTest -Dcrds.write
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
          properties:
            spec:
              properties:
                budgetSatoshis:
                  description: "Satoshis that the job may cost at most; so many are reserved before it starts, and what is left is given back. Absent: what maxTokens costs at the price of the runner. Can be changed while it waits."
                  maximum: 2100000000000000
                  minimum: 1
                  type: integer
                cancel:
                  default: false
                  description: "true takes the job from the queue, or stops it; what was used until then is charged. Default false. Cannot be taken back."
                  type: boolean
                deadline:
                  description: "Instant at which the job ends, done or not (RFC 3339). Absent: none; the time limit of the runner still holds. Can be changed."
                  type: string
                  format: date-time
                input:
                  description: The prompt. Cannot be changed.
                  properties:
                    secretRef:
                      description: Secret key that holds the prompt. Exactly one of text and secretRef.
                      properties:
                        key:
                          description: Key in the Secret.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[-._a-zA-Z0-9]+$"
                          type: string
                        name:
                          description: "Name of the Secret, in the same namespace."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                          type: string
                      required:
                        - key
                        - name
                      type: object
                    text:
                      description: "The prompt, at most 262144 characters. Everybody who may read the resource can read it: use secretRef for private text. Exactly one of text and secretRef."
                      maxLength: 262144
                      minLength: 1
                      type: string
                  type: object
                  x-kubernetes-validations:
                    - message: give exactly one of input.text and input.secretRef
                      rule: has(self.text) != has(self.secretRef)
                jobType:
                  default: GEN_CHUNK
                  description: "What is asked of the model. Default GEN_CHUNK, more text. Cannot be changed."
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
                  description: Tokens that the output may have. Default 256. Cannot be changed.
                  maximum: 16777216
                  minimum: 1
                  type: integer
                mode:
                  default: batch
                  description: "batch: the output comes once, at the end; session: it comes in windows, each with a receipt. Default batch. Cannot be changed."
                  enum:
                    - batch
                    - session
                  type: string
                model:
                  description: "Id of the model, as in spec.model.id of a Runner. Exactly one of model and program. Cannot be changed."
                  maxLength: 200
                  minLength: 1
                  pattern: "^[A-Za-z0-9][-A-Za-z0-9._:/]*$"
                  type: string
                parameters:
                  default: {}
                  description: "How the model chooses its words. Default: as the backend does. Cannot be changed."
                  properties:
                    seed:
                      description: "Seed; the same seed, input and model give the same output where the backend can. Absent: a new one each time."
                      maximum: 9007199254740991
                      minimum: 0
                      type: integer
                    stop:
                      description: Texts at which the answer ends. At most 8. Default none.
                      items:
                        maxLength: 256
                        minLength: 1
                        type: string
                      maxItems: 8
                      type: array
                      x-kubernetes-list-type: atomic
                    temperature:
                      description: "Randomness, 0 to 2. Absent: the default of the backend."
                      maximum: 2
                      minimum: 0
                      type: number
                    topK:
                      description: "Number of words that are drawn from. Absent: the default of the backend."
                      maximum: 100000
                      minimum: 1
                      type: integer
                    topP:
                      description: "Share of probability that words are drawn from, 0 to 1. Absent: the default of the backend."
                      maximum: 1
                      minimum: 0
                      type: number
                  type: object
                policyRefs:
                  description: Ids of policies that the offer of the job referred to. Default none. Cannot be changed.
                  items:
                    maxLength: 200
                    minLength: 1
                    type: string
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                priority:
                  default: 0
                  description: "Place in the queue: higher goes first; waiting jobs rise with time, so that none waits for ever. Default 0. Can be changed while it waits."
                  maximum: 100
                  minimum: -100
                  type: integer
                program:
                  description: A program that does the job in a pod of its own. Exactly one of model and program. Cannot be changed.
                  properties:
                    args:
                      description: "Replaces the arguments of the image. Empty: the arguments of the image."
                      items:
                        maxLength: 8192
                        type: string
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: atomic
                    command:
                      description: "Replaces the entrypoint of the image. Empty: the entrypoint of the image."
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
                      description: "Environment variables, name to value, at most 100. Who may read this resource can read them. MANDALA_INPUT and MANDALA_OUTPUT are set by the node and win."
                      maxProperties: 100
                      type: object
                    image:
                      description: "Image of the program, with a numeric user other than 0. It finds the prompt in the file that MANDALA_INPUT names, writes its answer into the file that MANDALA_OUTPUT names, and ends with 0. It reaches no network."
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
                      description: What the pod is given. The project pays for it as for the pods of an agent.
                      properties:
                        cpu:
                          default: 100m
                          description: "CPU cores that each pod is guaranteed and charged for, such as 500m or 2. Default 100m. Can be changed: pods are replaced."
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
                          description: "Most CPU cores that a pod may use when the node has them to spare. Absent: no limit of its own. At least cpu. Can be changed: pods are replaced."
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
                          description: "Whole GPUs (nvidia.com/gpu) for each pod. With any, the number of pods is fixed, and a new release starts after an old pod has ended and given its GPUs back. Default 0. Can be changed: pods are replaced."
                          maximum: 64
                          minimum: 0
                          type: integer
                        memory:
                          default: 128Mi
                          description: "Memory in bytes that each pod is guaranteed and charged for, such as 256Mi. Default 128Mi. Can be changed: pods are replaced."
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
                          description: "Most memory in bytes that a pod may use; above it the pod is killed and restarted. Absent: the larger of memory and 512Mi. At least memory. Can be changed: pods are replaced."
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
                  description: "What the machine must have at least. Default: what the model needs. Cannot be changed."
                  properties:
                    gpuVendor:
                      description: "Who made the GPU: nvidia, amd or intel. Absent: any."
                      enum:
                        - amd
                        - intel
                        - nvidia
                      type: string
                    minRamGb:
                      description: "Memory in GiB. Absent: what the model needs."
                      maximum: 100000
                      minimum: 0
                      type: number
                    minVramGb:
                      description: "GPU memory in GiB. Absent: no GPU is needed."
                      maximum: 100000
                      minimum: 0
                      type: number
                  type: object
                runner:
                  description: "Name of the Runner in the same namespace that must do it. Absent: any Runner that serves the model to this project. Cannot be changed."
                  maxLength: 63
                  minLength: 1
                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                  type: string
                session:
                  description: "The windows of the session. Required with mode session, refused with batch. Cannot be changed."
                  properties:
                    heartbeatIntervalSeconds:
                      default: 30
                      description: Seconds between two signs of life of a caller from the gossip network; without them the session ends. Default 30.
                      maximum: 3600
                      minimum: 1
                      type: integer
                    maxConcurrentWindows:
                      default: 1
                      description: Windows in work at a time; a job of the cluster writes them one after the other. Default 1.
                      maximum: 100
                      minimum: 1
                      type: integer
                    maxTokensPerWindow:
                      default: 1024
                      description: Tokens that one window may have. Default 1024.
                      maximum: 16777216
                      minimum: 1
                      type: integer
                    paymentMode:
                      default: per_window
                      description: "When the session is paid: per_window and stream set the money of each window aside before it, and take it after it; postpaid sets that of all of them aside before the first, and takes it at the end. Default per_window."
                      enum:
                        - per_window
                        - postpaid
                        - stream
                      type: string
                    sessionId:
                      description: Id of the session; the receipts of its windows carry it.
                      maxLength: 200
                      minLength: 1
                      type: string
                    windowSeconds:
                      default: 60
                      description: Seconds that one window lasts at most. Default 60.
                      maximum: 86400
                      minimum: 1
                      type: integer
                  required:
                    - sessionId
                  type: object
                ttlAfterFinished:
                  default: 7d
                  description: How long the job and its output are kept after its end. Default 7d. Can be changed.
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
                - message: "a program has no runner, no budgetSatoshis and mode batch: the project pays for its pod as for that of an agent"
                  rule: '!has(self.program) || self.mode == ''batch'' && !has(self.runner) && !has(self.budgetSatoshis)'
                - message: "program cannot be changed: make another InferenceJob"
                  rule: has(self.program) == has(oldSelf.program) && (!has(self.program) || self.program == oldSelf.program)
                - message: "cancel cannot be taken back: make another InferenceJob"
                  rule: '!oldSelf.cancel || self.cancel'
                - message: "model, runner, mode, jobType and input cannot be changed: make another InferenceJob"
                  rule: (has(self.model) == has(oldSelf.model) && (!has(self.model) || self.model == oldSelf.model)) && (has(self.runner) == has(oldSelf.runner) && (!has(self.runner) || self.runner == oldSelf.runner)) && (has(self.mode) == has(oldSelf.mode) && (!has(self.mode) || self.mode == oldSelf.mode)) && (has(self.jobType) == has(oldSelf.jobType) && (!has(self.jobType) || self.jobType == oldSelf.jobType)) && (has(self.input) == has(oldSelf.input) && (!has(self.input) || self.input == oldSelf.input))
                - message: "session, maxTokens, parameters, requirements and policyRefs cannot be changed: make another InferenceJob"
                  rule: (has(self.session) == has(oldSelf.session) && (!has(self.session) || self.session == oldSelf.session)) && (has(self.maxTokens) == has(oldSelf.maxTokens) && (!has(self.maxTokens) || self.maxTokens == oldSelf.maxTokens)) && (has(self.parameters) == has(oldSelf.parameters) && (!has(self.parameters) || self.parameters == oldSelf.parameters)) && (has(self.requirements) == has(oldSelf.requirements) && (!has(self.requirements) || self.requirements == oldSelf.requirements)) && (has(self.policyRefs) == has(oldSelf.policyRefs) && (!has(self.policyRefs) || self.policyRefs == oldSelf.policyRefs))
              description: "What should be: written by people and programs, read by the node."
            status:
              properties:
                attempts:
                  description: Times that it was started; it is started again when the runner is lost.
                  minimum: 0
                  type: integer
                completedAt:
                  description: When it ended (RFC 3339).
                  type: string
                  format: date-time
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
                costSatoshis:
                  description: Satoshis that were charged.
                  minimum: 0
                  type: integer
                observedGeneration:
                  description: The metadata.generation that this status answers.
                  minimum: 0
                  type: integer
                output:
                  description: "Where the output is. Absent: there is none."
                  properties:
                    artifact:
                      description: "OCI artifact of the node's registry that holds the output, when that is no text, or too large for a Secret."
                      maxLength: 500
                      type: string
                    key:
                      description: Key in the Secret.
                      maxLength: 253
                      type: string
                    secret:
                      description: Secret in the same namespace that holds the output.
                      maxLength: 253
                      type: string
                  type: object
                outputsHash:
                  description: SHA-256 of the output in lower-case hex.
                  maxLength: 64
                  type: string
                phase:
                  description: "Pending, Running, Completed, Failed, TimedOut or Cancelled."
                  enum:
                    - Cancelled
                    - Completed
                    - Failed
                    - Pending
                    - Running
                    - TimedOut
                  type: string
                queuePosition:
                  description: "Jobs that go first. Absent: it does not wait."
                  minimum: 0
                  type: integer
                receipt:
                  description: "The signed receipt. Absent: not ended, or nothing was done."
                  properties:
                    executorPublicKey:
                      description: "Ed25519 public key of who did the work, in lower-case hex."
                      maxLength: 64
                      type: string
                    id:
                      description: Id of the receipt.
                      maxLength: 200
                      type: string
                    secret:
                      description: "Secret in the same namespace that holds the receipt, key receipt.json."
                      maxLength: 253
                      type: string
                    sequence:
                      description: "Number of the last window that has a receipt. Absent: mode batch."
                      minimum: 0
                      type: integer
                  type: object
                reservedSatoshis:
                  description: "Satoshis that are reserved for it. Absent: none."
                  minimum: 0
                  type: integer
                runner:
                  description: "Runner or pod that does it, or did it."
                  maxLength: 253
                  type: string
                startedAt:
                  description: When a model began to work on it (RFC 3339).
                  type: string
                  format: date-time
                tokens:
                  description: What was read and written.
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
              description: "What is: written by the node only."
          type: object
          x-kubernetes-validations:
            - message: "the name of an InferenceJob has at most 63 characters: it is part of names of its pod and Secrets"
              rule: self.metadata.name.size() <= 63
            - message: "the name of an InferenceJob starts with a letter and has only lower-case letters, digits and '-'"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          description: "One piece of work for a model. It waits in a fair queue until a place and the money are reserved, and ends with a signed receipt."
          required:
            - spec
      served: true
      storage: true
      subresources:
        status: {}
