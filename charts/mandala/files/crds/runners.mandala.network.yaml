# Generated from the classes of the module crds: change those, then run
#   mvn -pl crds test -Dtest=CommittedCrdsMatchTheClassesTest -Dcrds.write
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
        - format: int64
          jsonPath: .status.estimate.satoshisPerHourMin
          name: Sat/h
          priority: 0
          type: integer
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
      name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                apiKey:
                  description: "Secret key with the API key for endpoint, sent as a bearer token. Absent: none. Can be changed."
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
                backend:
                  description: "Program that runs the model: mock (tests only), http (a server of the uniform runner contract), llama_cpp, vllm or onnx. Can be changed: pods are replaced."
                  enum:
                    - http
                    - llama_cpp
                    - mock
                    - onnx
                    - vllm
                  type: string
                endpoint:
                  description: "Base URL of a server that runs elsewhere; then no pods are made. Absent: pods are made. Can be changed."
                  maxLength: 1000
                  minLength: 8
                  pattern: "^https?://[a-z0-9.-]+(:[0-9]{1,5})?(/[^\\s]*)?$"
                  type: string
                image:
                  description: "Image of the backend. Absent: the image of the node for the backend; for http it is required unless endpoint is given. Can be changed: pods are replaced."
                  maxLength: 500
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                    - message: "image must be the name of an image such as ghcr.io/example/app:1.2, without https://"
                      rule: "self.matches(r'^[a-zA-Z0-9][-a-zA-Z0-9._:/]*(@sha256:[a-f0-9]{64})?$')"
                    - message: "image cannot be the id of an image: push it to a registry, and name it as repository:tag or repository@sha256:DIGEST"
                      rule: "!self.matches('^(sha256:[a-f0-9]+|[a-f0-9]{64})$')"
                jobTypes:
                  description: "What requests may ask of the model; announced to routers. Empty: text only (GEN_CHUNK). Default empty. Can be changed."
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
                  description: What is accepted; a request beyond it is refused before it reaches the model. Can be changed.
                  properties:
                    maxConcurrent:
                      default: 4
                      description: Requests that one pod works on at a time. Default 4. Can be changed.
                      maximum: 10000
                      minimum: 1
                      type: integer
                    maxPromptBytes:
                      default: 262144
                      description: Bytes of a prompt. Default 262144. Can be changed.
                      maximum: 67108864
                      minimum: 1
                      type: integer
                    maxQueued:
                      default: 100
                      description: "Requests that wait for a free place, over all pods; more are answered with 429. Default 100. Can be changed."
                      maximum: 100000
                      minimum: 0
                      type: integer
                    maxRequestBytes:
                      default: 1048576
                      description: Bytes of a whole request. Default 1048576. Can be changed.
                      maximum: 134217728
                      minimum: 1
                      type: integer
                    maxTokens:
                      default: 4096
                      description: Tokens that an answer may have. Default 4096. Can be changed.
                      maximum: 16777216
                      minimum: 1
                      type: integer
                    requestsPerMinute:
                      default: 0
                      description: "Requests per minute and calling key. 0: no limit. Default 0. Can be changed."
                      maximum: 1000000
                      minimum: 0
                      type: integer
                    timeout:
                      default: 120s
                      description: How long the model may work on one request; then it is stopped and answered with 504. Default 120s. Can be changed.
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
                  description: The model that is served.
                  properties:
                    contextWindow:
                      description: "Tokens of prompt and answer together that the model is run with. Absent: what the file says. Can be changed: pods are replaced."
                      maximum: 16777216
                      minimum: 1
                      type: integer
                    family:
                      description: "Family, such as llama. Only for people. Can be changed."
                      maxLength: 100
                      type: string
                    format:
                      description: "Format of the file: gguf, safetensors or onnx. Absent: what the backend reads. Can be changed: pods are replaced."
                      enum:
                        - gguf
                        - onnx
                        - safetensors
                      type: string
                    id:
                      description: "Id by which callers ask for the model, such as llama-3.2-1b. Cannot be changed: make another Runner."
                      maxLength: 200
                      minLength: 1
                      pattern: "^[A-Za-z0-9][-A-Za-z0-9._:/]*$"
                      type: string
                    sha256:
                      description: "SHA-256 of the file in lower-case hex; a file with another one is not loaded. Required with an https source. Can be changed: pods are replaced."
                      maxLength: 64
                      minLength: 64
                      type: string
                      x-kubernetes-validations:
                        - message: "model.sha256 must be 64 hex digits in lower case, without sha256: before them"
                          rule: "self.matches(r'^[a-f0-9]{64}$')"
                    source:
                      description: "Where the file comes from: oci://[host/]repository@sha256:<digest> (without a host the node's registry, written oci:///repository), https://, from where it is fetched into that registry once, or pvc://claim/path of a PersistentVolumeClaim of this namespace, where pods read it. Absent: with backend mock or with endpoint. Can be changed: pods are replaced."
                      maxLength: 1000
                      minLength: 1
                      pattern: "^(oci|https|pvc)://[^\\s]+$"
                      type: string
                    version:
                      description: Version. Only for people. Can be changed.
                      maxLength: 100
                      type: string
                  required:
                    - id
                  type: object
                  x-kubernetes-validations:
                    - message: "model.id cannot be changed: make another Runner for another model"
                      rule: self.id == oldSelf.id
                    - message: "model.sha256 is required with an https source: it is what makes the file trustworthy"
                      rule: '!has(self.source) || !self.source.startsWith(''https://'') || has(self.sha256)'
                    - message: "a model in a volume is pvc://CLAIM/FOLDER/FILE, and no name in its path begins with a dot"
                      rule: "!has(self.source) || !self.source.startsWith('pvc://') || self.source.matches('^pvc://[a-z0-9]([-a-z0-9.]*[a-z0-9])?(/[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)+$')"
                pricing:
                  default:
                    unit: token
                    inputMillisatoshis: 0
                    outputMillisatoshis: 0
                    payment: balance
                  description: "What a request costs, and how it is paid. Can be changed."
                  properties:
                    inputMillisatoshis:
                      default: 0
                      description: "Millisatoshis for each token read, or for each second. Default 0. Can be changed; it holds for requests from then on."
                      maximum: 9007199254740991
                      minimum: 0
                      type: integer
                    outputMillisatoshis:
                      default: 0
                      description: Millisatoshis for each token written; not used with unit second. Default 0. Can be changed; it holds for requests from then on.
                      maximum: 9007199254740991
                      minimum: 0
                      type: integer
                    payment:
                      default: balance
                      description: "How a request is paid. balance: from the project of the caller; receipt: by a signed Lightning receipt that comes with it; none: not at all. Default balance. Can be changed; it holds for requests from then on."
                      enum:
                        - balance
                        - none
                        - receipt
                      type: string
                    unit:
                      default: token
                      description: "What is counted: token or second. Default token. Can be changed; it holds for requests from then on."
                      enum:
                        - second
                        - token
                      type: string
                  type: object
                region:
                  description: "Region that is announced to routers, such as eu-west. Absent: none. Can be changed."
                  maxLength: 100
                  type: string
                resources:
                  default:
                    cpu: "1"
                    memory: 2Gi
                    modelStorage: 10Gi
                    gpu: 0
                    gpuVendor: nvidia
                  description: "What each pod is given. Not used with endpoint. Can be changed: pods are replaced."
                  properties:
                    cpu:
                      default: "1"
                      description: "CPU cores that each pod is guaranteed and charged for. Default 1. Can be changed: pods are replaced."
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
                      description: "Most CPU cores that a pod may use. Absent: no limit of its own. At least cpu. Can be changed: pods are replaced."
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
                      description: "Whole GPUs for each pod. Default 0. Can be changed: pods are replaced."
                      maximum: 64
                      minimum: 0
                      type: integer
                    gpuMemory:
                      description: "Least memory of each GPU in bytes, such as 24Gi. Absent: any GPU. Needs gpu above 0. Can be changed: pods are replaced."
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
                      description: "Who made the GPUs: nvidia, amd or intel. Not used when gpu is 0. Default nvidia. Can be changed: pods are replaced."
                      enum:
                        - amd
                        - intel
                        - nvidia
                      type: string
                    memory:
                      default: 2Gi
                      description: "Memory in bytes that each pod is guaranteed and charged for. Default 2Gi. Can be changed: pods are replaced."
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
                      description: "Most memory in bytes that a pod may use. Absent: the same as memory. At least memory. Can be changed: pods are replaced."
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
                      description: Bytes of the volume that the model file is kept on. Default 10Gi. Can grow; cannot shrink.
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
                    - message: resources.modelStorage can grow but not shrink
                      rule: quantity(string(self.modelStorage)).compareTo(quantity(string(oldSelf.modelStorage))) >= 0
                sandbox:
                  default:
                    mode: restricted
                  description: What the pods may reach. Can be changed.
                  properties:
                    allowedEndpoints:
                      description: "Origins that endpoint may have, such as https://models.example.org:8443. Empty: any. Default empty. Can be changed."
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
                      description: "restricted: pods have no network but the gateway and the source of the model, and endpoint must be one of allowedEndpoints when that is not empty; disabled: what the isolation of the Project allows. Default restricted. Can be changed."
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
                  description: How many pods are kept warm. Not used with endpoint. Can be changed.
                  properties:
                    max:
                      default: 1
                      description: "Most pods. Default 1. Above min, an autoscaler follows targetLoad. Can be changed."
                      maximum: 100
                      minimum: 1
                      type: integer
                    min:
                      default: 1
                      description: "Fewest warm pods. 0 counts as 1, since no call starts a pod. Default 1. At most max. Can be changed."
                      maximum: 100
                      minimum: 0
                      type: integer
                    replicas:
                      description: "A fixed number of pods: min and max are not used. kubectl scale writes it. Absent: between min and max. Can be changed."
                      maximum: 100
                      minimum: 0
                      type: integer
                    targetLoad:
                      default: 70
                      description: "Requests in work, in percent of limits.maxConcurrent, that the autoscaler aims at. Default 70. Can be changed."
                      maximum: 100
                      minimum: 1
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: scaling.min must not exceed scaling.max
                      rule: self.min <= self.max
                suspend:
                  default: false
                  description: true takes the runner from the gateway and stops all pods; the model file stays. Default false. Can be changed.
                  type: boolean
              required:
                - backend
                - model
              type: object
              x-kubernetes-validations:
                - message: "give image (pods are made) or endpoint (a server elsewhere), not both"
                  rule: '!(has(self.image) && has(self.endpoint))'
                - message: "backend http needs an image that serves the runner contract, or an endpoint"
                  rule: self.backend != 'http' || has(self.image) || has(self.endpoint)
                - message: "model.source is required with backends llama_cpp, vllm and onnx, unless endpoint is given"
                  rule: "!(self.backend in ['llama_cpp', 'vllm', 'onnx']) || has(self.endpoint) || has(self.model.source)"
                - message: "llama_cpp reads gguf, vllm safetensors, onnx onnx: change model.format or backend"
                  rule: "!has(self.model.format) || !(self.backend in ['llama_cpp', 'vllm', 'onnx']) || self.model.format == (self.backend == 'llama_cpp' ? 'gguf' : self.backend == 'vllm' ? 'safetensors' : 'onnx')"
                - message: apiKey is for endpoint; remove it or give endpoint
                  rule: '!has(self.apiKey) || has(self.endpoint)'
                - message: endpoint is at none of the origins in sandbox.allowedEndpoints
                  rule: "!has(self.endpoint) || self.sandbox.mode == 'disabled' || !has(self.sandbox.allowedEndpoints) || self.sandbox.allowedEndpoints.size() == 0 || self.sandbox.allowedEndpoints.exists(o, self.endpoint == o || self.endpoint.startsWith(o + '/'))"
              description: "What should be: written by people and programs, read by the node."
            status:
              properties:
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
                estimate:
                  description: "What the pods cost at the present prices. Absent: nothing is charged here."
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
                load:
                  description: How busy it is; brought up to date about once a minute.
                  properties:
                    asOf:
                      description: When this was measured (RFC 3339).
                      type: string
                      format: date-time
                    capacity:
                      description: Requests that the ready pods can work on at a time.
                      minimum: 0
                      type: integer
                    inFlight:
                      description: Requests in work.
                      minimum: 0
                      type: integer
                    queued:
                      description: Requests that wait for a free place.
                      minimum: 0
                      type: integer
                  type: object
                model:
                  description: "What was read from the file of the model. Absent: not loaded yet."
                  properties:
                    architecture:
                      description: "Architecture, such as llama."
                      maxLength: 100
                      type: string
                    contextWindow:
                      description: Tokens that prompt and answer of a call can have together; less than the model was made for where memory is small.
                      minimum: 0
                      type: integer
                    parameters:
                      description: "Number of parameters, summed over the tensors."
                      minimum: 0
                      type: integer
                    quantization:
                      description: "Quantisation, such as Q4_K_M."
                      maxLength: 50
                      type: string
                    sha256:
                      description: SHA-256 of the file in lower-case hex.
                      maxLength: 64
                      type: string
                    sizeBytes:
                      description: Size of the file in bytes.
                      minimum: 0
                      type: integer
                  type: object
                observedGeneration:
                  description: The metadata.generation that this status answers.
                  minimum: 0
                  type: integer
                readyReplicas:
                  description: Pods that have the model loaded and are ready to answer.
                  minimum: 0
                  type: integer
                replicas:
                  description: Pods that exist.
                  minimum: 0
                  type: integer
                selector:
                  description: "Label selector of the pods, for autoscalers."
                  maxLength: 500
                  type: string
                url:
                  description: URL at which the gateway reaches the runner.
                  maxLength: 500
                  type: string
              type: object
              description: "What is: written by the node only."
          type: object
          x-kubernetes-validations:
            - message: "the name of a Runner has at most 40 characters: it is part of names of its pods"
              rule: self.metadata.name.size() <= 40
            - message: "the name of a Runner starts with a letter and has only lower-case letters, digits and '-': it is part of names of its pods"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          description: "A pool of warm pods, or a server elsewhere, that serves one model behind the inference gateway."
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
