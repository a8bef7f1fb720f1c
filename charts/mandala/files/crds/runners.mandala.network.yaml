# Generated from the classes of the module crds: change those, then run
#   mvn -pl crds -am test -Dtest=CommittedCrdsMatchTheClassesTest -Dsurefire.failIfNoSpecifiedTests=false -Dcrds.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: runners.mandala.network
spec:
  group: mandala.network
  names:
    kind: Runner
    categories:
      - mandala
    plural: runners
    shortNames:
      - mrunner
    singular: runner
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
        - jsonPath: .spec.model.id
          name: Model
          priority: 0
          type: string
        - jsonPath: .spec.backend
          name: Backend
          priority: 0
          type: string
        - jsonPath: .status.readyReplicas
          name: Pods
          priority: 0
          type: integer
        - jsonPath: .status.load.inFlight
          name: Load
          priority: 0
          type: integer
        - format: int64
          jsonPath: .spec.pricing.outputMillisatoshis
          name: mSat/Token
          priority: 1
          type: integer
        - jsonPath: .status.estimate.range
          name: Estimated-sat/h
          priority: 0
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          priority: 0
          type: date
        - jsonPath: .status.url
          name: URL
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
          description: "Pods, or an external server, that serve one model behind the gateway."
          properties:
            spec:
              properties:
                apiKey:
                  description: Secret key with the endpoint's bearer token.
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
                args:
                  description: "More options of vllm serve, such as --dtype=half. Changes restart pods."
                  items:
                    maxLength: 8192
                    type: string
                  maxItems: 50
                  type: array
                  x-kubernetes-list-type: atomic
                backend:
                  description: Model server. http is the runner contract and needs image or endpoint; mock is for tests. Changes restart pods.
                  enum:
                    - http
                    - llama_cpp
                    - mock
                    - onnx
                    - openai
                    - vllm
                  type: string
                endpoint:
                  description: Base URL of an external server. Excludes image; resources and scaling are ignored.
                  maxLength: 1000
                  minLength: 8
                  pattern: "^https?://[a-z0-9.-]+(:[0-9]{1,5})?(/[^\\s]*)?$"
                  type: string
                image:
                  description: Overrides the backend's image. Changes restart pods.
                  maxLength: 500
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                    - message: "image must be the name of an image such as ghcr.io/example/app:1.2, without https://"
                      rule: "self.matches(r'^[a-zA-Z0-9][-a-zA-Z0-9._:/]*(@sha256:[a-f0-9]{64})?$')"
                    - message: "image cannot be the id of an image: push it to a registry, and name it as repository:tag or repository@sha256:DIGEST"
                      rule: "!self.matches('^(sha256:[a-f0-9]+|[a-f0-9]{64})$')"
                jobTypes:
                  description: "Tasks announced to routers. Empty: GEN_CHUNK."
                  items:
                    enum:
                      - CLASSIFY
                      - EMBEDDING
                      - GEN_CHUNK
                      - MODERATE
                      - RERANK
                      - SUMMARISE
                      - TOOL_CALL
                    type: string
                  maxItems: 7
                  type: array
                  x-kubernetes-list-type: set
                limits:
                  default:
                    maxConcurrent: 4
                    maxQueued: 100
                    maxPromptBytes: 262144
                    maxRequestBytes: 1048576
                    maxTokens: 4096
                    timeout: 120s
                    requestsPerMinute: 0
                  description: Request limits.
                  properties:
                    maxConcurrent:
                      default: 4
                      description: Concurrent requests per pod. Default 4.
                      maximum: 10000
                      minimum: 1
                      type: integer
                    maxPromptBytes:
                      default: 262144
                      description: "Prompt size, at most maxRequestBytes. Default 262144."
                      maximum: 67108864
                      minimum: 1
                      type: integer
                    maxQueued:
                      default: 100
                      description: Waiting requests across all pods; more are rejected. Default 100.
                      maximum: 100000
                      minimum: 0
                      type: integer
                    maxRequestBytes:
                      default: 1048576
                      description: Request size. Default 1048576.
                      maximum: 134217728
                      minimum: 1
                      type: integer
                    maxTokens:
                      default: 4096
                      description: Output tokens. Default 4096.
                      maximum: 16777216
                      minimum: 1
                      type: integer
                    requestsPerMinute:
                      default: 0
                      description: Per calling key; 0 is unlimited. Default 0.
                      maximum: 1000000
                      minimum: 0
                      type: integer
                    timeout:
                      default: 120s
                      description: "Time per request, then 504. Default 120s."
                      maxLength: 7
                      type: string
                      x-kubernetes-validations:
                        - message: "limits.timeout must be a whole number and one of s, m, h and d, such as 90s or 14d"
                          rule: "self.matches(r'^[0-9]{1,6}(s|m|h|d)$')"
                  type: object
                  x-kubernetes-validations:
                    - message: limits.maxPromptBytes must not exceed limits.maxRequestBytes
                      rule: self.maxPromptBytes <= self.maxRequestBytes
                model:
                  description: Model to serve.
                  properties:
                    abilities:
                      description: "All that the model can do, for a server that does not report it. Unset: as reported, or as usual for the backend."
                      items:
                        enum:
                          - chat
                          - classify
                          - embeddings
                          - json
                          - rerank
                          - tools
                          - vision
                        type: string
                      maxItems: 7
                      type: array
                      x-kubernetes-list-type: set
                    contextWindow:
                      description: "Prompt plus output tokens. Unset: read from the file. Changes restart pods."
                      maximum: 16777216
                      minimum: 1
                      type: integer
                    family:
                      description: Informational only.
                      maxLength: 100
                      type: string
                    format:
                      description: "gguf for llama_cpp, safetensors for vllm, onnx for onnx. Changes restart pods."
                      enum:
                        - gguf
                        - onnx
                        - safetensors
                      type: string
                    id:
                      description: Model name that callers use. Immutable.
                      maxLength: 200
                      minLength: 1
                      pattern: "^[A-Za-z0-9][-A-Za-z0-9._:/]*$"
                      type: string
                    projector:
                      description: "For llama_cpp: the mmproj file of a vision model. Changes restart pods."
                      properties:
                        sha256:
                          description: Expected file hash. Required with an HTTPS source.
                          maxLength: 64
                          minLength: 64
                          type: string
                          x-kubernetes-validations:
                            - message: "model.projector.sha256 must be 64 hex digits in lower case, without sha256: before them"
                              rule: "self.matches(r'^[a-f0-9]{64}$')"
                        source:
                          description: In the forms of model.source. A volume must hold both files.
                          maxLength: 1000
                          minLength: 1
                          pattern: "^(oci|https|pvc)://[^\\s]+$"
                          type: string
                      required:
                        - source
                      type: object
                      x-kubernetes-validations:
                        - message: "model.projector.sha256 is required with an https source, to verify the download"
                          rule: '!self.source.startsWith(''https://'') || has(self.sha256)'
                        - message: "a projector in a volume is pvc://CLAIM/FOLDER/FILE, and no name in its path begins with a dot"
                          rule: "!self.source.startsWith('pvc://') || self.source.matches('^pvc://[a-z0-9]([-a-z0-9.]*[a-z0-9])?(/[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)+$')"
                    sha256:
                      description: Expected file hash. Required with an HTTPS source. Changes restart pods.
                      maxLength: 64
                      minLength: 64
                      type: string
                      x-kubernetes-validations:
                        - message: "model.sha256 must be 64 hex digits in lower case, without sha256: before them"
                          rule: "self.matches(r'^[a-f0-9]{64}$')"
                    source:
                      description: "oci://[host]/repository@sha256:DIGEST, https://HOST/PATH or pvc://CLAIM/PATH. Required for llama_cpp, vllm and onnx without endpoint. Changes restart pods."
                      maxLength: 1000
                      minLength: 1
                      pattern: "^(oci|https|pvc)://[^\\s]+$"
                      type: string
                    version:
                      description: Informational only.
                      maxLength: 100
                      type: string
                  required:
                    - id
                  type: object
                  x-kubernetes-validations:
                    - message: "model.id cannot be changed: create another Runner for another model"
                      rule: self.id == oldSelf.id
                    - message: "model.sha256 is required with an https source, to verify the download"
                      rule: '!has(self.source) || !self.source.startsWith(''https://'') || has(self.sha256)'
                    - message: "a model in a volume is pvc://CLAIM/FOLDER/FILE, and no name in its path begins with a dot"
                      rule: "!has(self.source) || !self.source.startsWith('pvc://') || self.source.matches('^pvc://[a-z0-9]([-a-z0-9.]*[a-z0-9])?(/[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)+$')"
                    - message: "model.source and model.projector.source must be in the same volume, or both in none"
                      rule: "!has(self.projector) || !has(self.source) || (self.source.startsWith('pvc://') ? self.projector.source.startsWith(self.source.substring(0, self.source.indexOf('/', 6) + 1)) : !self.projector.source.startsWith('pvc://'))"
                pricing:
                  default:
                    unit: token
                    inputMillisatoshis: 0
                    outputMillisatoshis: 0
                    payment: balance
                  description: Prices for new requests.
                  properties:
                    inputMillisatoshis:
                      default: 0
                      description: "Price per input token, or per second. Default 0."
                      maximum: 9007199254740991
                      minimum: 0
                      type: integer
                    outputMillisatoshis:
                      default: 0
                      description: Price per output token; ignored with unit second. Default 0.
                      maximum: 9007199254740991
                      minimum: 0
                      type: integer
                    payment:
                      default: balance
                      description: "The caller's project balance, a signed Lightning receipt, or free. Default balance."
                      enum:
                        - balance
                        - none
                        - receipt
                      type: string
                    unit:
                      default: token
                      description: Billing unit. Default token.
                      enum:
                        - second
                        - token
                      type: string
                  type: object
                region:
                  description: "Region announced to routers, if the gateway has none and no shared Runner names another."
                  maxLength: 100
                  type: string
                resources:
                  default:
                    cpu: "1"
                    memory: 2Gi
                    modelStorage: 10Gi
                    gpu: 0
                    gpuVendor: nvidia
                  description: Resources per pod. Changes restart pods.
                  properties:
                    cpu:
                      default: "1"
                      description: CPU request. Default 1.
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: "resources.cpu is in cores: write 500m or 2, not 500M or 500Mi"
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
                        - message: "resources.cpuLimit is in cores: write 500m or 2, not 500M or 500Mi"
                          rule: isQuantity(string(self)) && quantity(string(self)).isLessThan(quantity('1M'))
                    gpu:
                      default: 0
                      description: Number of GPUs. Default 0.
                      maximum: 64
                      minimum: 0
                      type: integer
                    gpuMemory:
                      description: Minimum memory per GPU. Requires gpu.
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: "resources.gpuMemory is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                          rule: isQuantity(string(self)) && (quantity(string(self)).compareTo(quantity('0')) == 0 || !quantity(string(self)).isLessThan(quantity('1Mi')))
                    gpuVendor:
                      default: nvidia
                      description: GPU vendor. Default nvidia.
                      enum:
                        - amd
                        - intel
                        - nvidia
                      type: string
                    memory:
                      default: 2Gi
                      description: Memory request. Default 2Gi.
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: "resources.memory is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                          rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                    memoryLimit:
                      description: "At least memory. Unset: equal to it."
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: "resources.memoryLimit is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                          rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                    modelStorage:
                      default: 10Gi
                      description: Size of the volume into which a vllm pod copies its model. Default 10Gi.
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: "resources.modelStorage is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                          rule: isQuantity(string(self)) && (quantity(string(self)).compareTo(quantity('0')) == 0 || !quantity(string(self)).isLessThan(quantity('1Mi')))
                  type: object
                  x-kubernetes-validations:
                    - message: resources.cpuLimit must be at least resources.cpu
                      rule: '!has(self.cpuLimit) || quantity(string(self.cpuLimit)).compareTo(quantity(string(self.cpu))) >= 0'
                    - message: resources.memoryLimit must be at least resources.memory
                      rule: '!has(self.memoryLimit) || quantity(string(self.memoryLimit)).compareTo(quantity(string(self.memory))) >= 0'
                    - message: resources.gpuMemory needs resources.gpu above 0
                      rule: '!has(self.gpuMemory) || self.gpu > 0'
                sandbox:
                  default:
                    mode: restricted
                  description: Network restrictions.
                  properties:
                    allowedEndpoints:
                      description: "Allowed origins of endpoint. Empty: any."
                      items:
                        maxLength: 300
                        minLength: 8
                        pattern: "^https?://[a-z0-9.-]+(:[0-9]{1,5})?$"
                        type: string
                      maxItems: 50
                      type: array
                      x-kubernetes-list-type: set
                    mode:
                      default: restricted
                      description: "restricted allows only the gateway, the model source and allowedEndpoints; disabled uses the Project's isolation. Default restricted."
                      enum:
                        - disabled
                        - restricted
                      type: string
                  type: object
                scaling:
                  default:
                    min: 1
                    max: 1
                    targetLoad: 70
                  description: Number of pods.
                  properties:
                    max:
                      default: 1
                      description: "Maximum pods; above min, enables autoscaling. Default 1."
                      maximum: 100
                      minimum: 1
                      type: integer
                    min:
                      default: 1
                      description: Minimum pods; 0 counts as 1. Default 1.
                      maximum: 100
                      minimum: 0
                      type: integer
                    replicas:
                      description: "Fixed count, set by kubectl scale. Overrides min, max and sleep."
                      maximum: 100
                      minimum: 0
                      type: integer
                    sleep:
                      description: "Scales to zero when idle; a call or a job wakes it. Unset: never."
                      properties:
                        afterIdleSeconds:
                          default: 900
                          description: Time without requests or open connections. Default 900.
                          maximum: 604800
                          minimum: 10
                          type: integer
                      type: object
                    targetLoad:
                      default: 70
                      description: Target percentage of limits.maxConcurrent. Default 70.
                      maximum: 100
                      minimum: 1
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: scaling.min must not exceed scaling.max
                      rule: self.min <= self.max
                suspend:
                  default: false
                  description: Stops serving; keeps the model file. Default false.
                  type: boolean
              required:
                - backend
                - model
              type: object
              x-kubernetes-validations:
                - message: "give image (pods in the cluster) or endpoint (an external server), not both"
                  rule: '!(has(self.image) && has(self.endpoint))'
                - message: "backend http needs an image that serves the runner contract, or an endpoint"
                  rule: self.backend != 'http' || has(self.image) || has(self.endpoint)
                - message: "model.source is required with backends llama_cpp, vllm and onnx, unless endpoint is given"
                  rule: "!(self.backend in ['llama_cpp', 'vllm', 'onnx']) || has(self.endpoint) || has(self.model.source)"
                - message: "llama_cpp reads gguf, vllm safetensors, onnx onnx: change model.format or backend"
                  rule: "!has(self.model.format) || !(self.backend in ['llama_cpp', 'vllm', 'onnx']) || self.model.format == (self.backend == 'llama_cpp' ? 'gguf' : self.backend == 'vllm' ? 'safetensors' : 'onnx')"
                - message: apiKey is for endpoint; remove it or give endpoint
                  rule: '!has(self.apiKey) || has(self.endpoint)'
                - message: endpoint must match an origin in sandbox.allowedEndpoints
                  rule: "!has(self.endpoint) || self.sandbox.mode == 'disabled' || !has(self.sandbox.allowedEndpoints) || self.sandbox.allowedEndpoints.size() == 0 || self.sandbox.allowedEndpoints.exists(o, self.endpoint == o || self.endpoint.startsWith(o + '/'))"
                - message: backend openai needs an endpoint
                  rule: self.backend != 'openai' || has(self.endpoint)
                - message: args is for backend vllm without endpoint; remove it
                  rule: '!has(self.args) || self.args.size() == 0 || self.backend == ''vllm'' && !has(self.endpoint)'
                - message: model.projector is for backend llama_cpp without endpoint; remove it
                  rule: '!has(self.model.projector) || self.backend == ''llama_cpp'' && !has(self.endpoint)'
              description: Desired state.
            status:
              properties:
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
                load:
                  description: Updated about once a minute.
                  properties:
                    asOf:
                      description: Measurement time.
                      type: string
                      format: date-time
                    capacity:
                      description: Slots in ready pods.
                      minimum: 0
                      type: integer
                    inFlight:
                      description: Running requests.
                      minimum: 0
                      type: integer
                    queued:
                      description: Waiting requests.
                      minimum: 0
                      type: integer
                  type: object
                model:
                  description: Metadata of the loaded model.
                  properties:
                    abilities:
                      description: What the server reports that the model can do.
                      items:
                        enum:
                          - chat
                          - classify
                          - embeddings
                          - json
                          - rerank
                          - tools
                          - vision
                        type: string
                      maxItems: 7
                      type: array
                      x-kubernetes-list-type: set
                    architecture:
                      description: "Architecture, such as llama."
                      maxLength: 100
                      type: string
                    contextWindow:
                      description: "Effective window, which low memory reduces."
                      minimum: 0
                      type: integer
                    parameters:
                      description: Parameter count.
                      minimum: 0
                      type: integer
                    quantization:
                      description: "Quantization, such as Q4_K_M."
                      maxLength: 50
                      type: string
                    sha256:
                      description: Hash of the file.
                      maxLength: 64
                      type: string
                    sizeBytes:
                      description: Size in bytes.
                      minimum: 0
                      type: integer
                  type: object
                observedGeneration:
                  description: "Last reconciled generation, or -1 before the first."
                  minimum: -1
                  type: integer
                readyReplicas:
                  description: Ready pods.
                  minimum: 0
                  type: integer
                replicas:
                  description: Existing pods.
                  minimum: 0
                  type: integer
                selector:
                  description: Pod selector for autoscalers.
                  maxLength: 500
                  type: string
                sleep:
                  description: "Set with spec.scaling.sleep, unless it is stopped."
                  properties:
                    lastUsedAt:
                      description: Last use before it fell asleep.
                      type: string
                      format: date-time
                    loaded:
                      default: false
                      description: Whether that release loaded the model at its last start. Default false.
                      type: boolean
                    phase:
                      description: "Queued waits for GPU quota, and Pending for a node's GPU."
                      enum:
                        - Asleep
                        - Awake
                        - Pending
                        - Queued
                        - Starting
                      type: string
                    release:
                      description: Release of its pods. A new one wakes it.
                      maxLength: 63
                      type: string
                    since:
                      description: When the phase began.
                      type: string
                      format: date-time
                  type: object
                url:
                  description: URL that the gateway calls.
                  maxLength: 500
                  type: string
              type: object
              description: "Observed state, set by the operator."
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - message: "the name of a Runner has at most 40 characters: it is part of the names of its pods"
              rule: self.metadata.name.size() <= 40
            - message: "the name of a Runner starts with a letter and has only lower-case letters, digits and '-': it is part of the names of its pods"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          required:
            - spec
      served: true
      storage: true
      subresources:
        scale:
          labelSelectorPath: .status.selector
          specReplicasPath: .spec.scaling.replicas
          statusReplicasPath: .status.replicas
        status: {}
