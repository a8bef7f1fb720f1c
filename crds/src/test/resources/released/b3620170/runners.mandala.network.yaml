# The schema of b3620170, without descriptions and CEL rules.
properties:
  spec:
    properties:
      apiKey:
        properties:
          key: {maxLength: 253, minLength: 1, pattern: '^[-._a-zA-Z0-9]+$', type: string}
          name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
        required: [key, name]
        type: object
      args:
        items: {maxLength: 8192, type: string}
        maxItems: 50
        type: array
        x-kubernetes-list-type: atomic
      backend:
        enum: [http, llama_cpp, mock, onnx, openai, vllm]
        type: string
      endpoint: {maxLength: 1000, minLength: 8, pattern: '^https?://[a-z0-9.-]+(:[0-9]{1,5})?(/[^\s]*)?$', type: string}
      image: {maxLength: 500, minLength: 1, type: string}
      jobTypes:
        items:
          enum: [CLASSIFY, EMBEDDING, GEN_CHUNK, MODERATE, RERANK, SUMMARISE, TOOL_CALL]
          type: string
        maxItems: 7
        type: array
        x-kubernetes-list-type: set
      limits:
        default: {maxConcurrent: 4, maxPromptBytes: 262144, maxQueued: 100, maxRequestBytes: 1048576, maxTokens: 4096, requestsPerMinute: 0, timeout: 120s}
        properties:
          maxConcurrent: {default: 4, maximum: 10000, minimum: 1, type: integer}
          maxPromptBytes: {default: 262144, maximum: 67108864, minimum: 1, type: integer}
          maxQueued: {default: 100, maximum: 100000, minimum: 0, type: integer}
          maxRequestBytes: {default: 1048576, maximum: 134217728, minimum: 1, type: integer}
          maxTokens: {default: 4096, maximum: 16777216, minimum: 1, type: integer}
          requestsPerMinute: {default: 0, maximum: 1000000, minimum: 0, type: integer}
          timeout: {default: 120s, maxLength: 7, type: string}
        type: object
      model:
        properties:
          abilities:
            items:
              enum: [chat, classify, embeddings, json, rerank, tools, vision]
              type: string
            maxItems: 7
            type: array
            x-kubernetes-list-type: set
          contextWindow: {maximum: 16777216, minimum: 1, type: integer}
          family: {maxLength: 100, type: string}
          format:
            enum: [gguf, onnx, safetensors]
            type: string
          id: {maxLength: 200, minLength: 1, pattern: '^[A-Za-z0-9][-A-Za-z0-9._:/]*$', type: string}
          projector:
            properties:
              sha256: {maxLength: 64, minLength: 64, type: string}
              source: {maxLength: 1000, minLength: 1, pattern: '^(oci|https|pvc)://[^\s]+$', type: string}
            required: [source]
            type: object
          sha256: {maxLength: 64, minLength: 64, type: string}
          source: {maxLength: 1000, minLength: 1, pattern: '^(oci|https|pvc)://[^\s]+$', type: string}
          version: {maxLength: 100, type: string}
        required: [id]
        type: object
      pricing:
        default: {inputMillisatoshis: 0, outputMillisatoshis: 0, payment: balance, unit: token}
        properties:
          inputMillisatoshis: {default: 0, maximum: 9007199254740991, minimum: 0, type: integer}
          outputMillisatoshis: {default: 0, maximum: 9007199254740991, minimum: 0, type: integer}
          payment:
            default: balance
            enum: [balance, none, receipt]
            type: string
          unit:
            default: token
            enum: [second, token]
            type: string
        type: object
      region: {maxLength: 100, type: string}
      resources:
        default: {cpu: '1', gpu: 0, gpuVendor: nvidia, memory: 2Gi, modelStorage: 10Gi}
        properties:
          cpu:
            anyOf:
            - {type: integer}
            - {type: string}
            default: '1'
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
          cpuLimit:
            anyOf:
            - {type: integer}
            - {type: string}
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
          gpu: {default: 0, maximum: 64, minimum: 0, type: integer}
          gpuMemory:
            anyOf:
            - {type: integer}
            - {type: string}
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
          gpuVendor:
            default: nvidia
            enum: [amd, intel, nvidia]
            type: string
          memory:
            anyOf:
            - {type: integer}
            - {type: string}
            default: 2Gi
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
          memoryLimit:
            anyOf:
            - {type: integer}
            - {type: string}
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
          modelStorage:
            anyOf:
            - {type: integer}
            - {type: string}
            default: 10Gi
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
        type: object
      sandbox:
        default: {mode: restricted}
        properties:
          allowedEndpoints:
            items: {maxLength: 300, minLength: 8, pattern: '^https?://[a-z0-9.-]+(:[0-9]{1,5})?$', type: string}
            maxItems: 50
            type: array
            x-kubernetes-list-type: set
          mode:
            default: restricted
            enum: [disabled, restricted]
            type: string
        type: object
      scaling:
        default: {max: 1, min: 1, targetLoad: 70}
        properties:
          max: {default: 1, maximum: 100, minimum: 1, type: integer}
          min: {default: 1, maximum: 100, minimum: 0, type: integer}
          replicas: {maximum: 100, minimum: 0, type: integer}
          sleep:
            properties:
              afterIdleSeconds: {default: 900, maximum: 604800, minimum: 10, type: integer}
            type: object
          targetLoad: {default: 70, maximum: 100, minimum: 1, type: integer}
        type: object
      suspend: {default: false, type: boolean}
    required: [backend, model]
    type: object
  status:
    default: {observedGeneration: -1}
    properties:
      conditions:
        items:
          properties:
            lastTransitionTime: {format: date-time, type: string}
            message: {maxLength: 32768, type: string}
            observedGeneration: {format: int64, minimum: 0, type: integer}
            reason: {maxLength: 1024, minLength: 1, pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$', type: string}
            status:
              enum: ['True', 'False', Unknown]
              type: string
            type: {maxLength: 316, pattern: '^[A-Za-z0-9]([-A-Za-z0-9_./]*[A-Za-z0-9])?$', type: string}
          required: [lastTransitionTime, message, reason, status, type]
          type: object
        maxItems: 20
        type: array
        x-kubernetes-list-map-keys: [type]
        x-kubernetes-list-type: map
      estimate:
        properties:
          cpuUnlimited: {type: boolean}
          range: {maxLength: 40, type: string}
          satoshisPerHourBusy: {minimum: 0, type: integer}
          satoshisPerHourIdle: {minimum: 0, type: integer}
          satoshisPerHourMax: {minimum: 0, type: integer}
          satoshisPerHourMin: {minimum: 0, type: integer}
          satoshisPerMonthTypical: {minimum: 0, type: integer}
          typicalInCurrency: {maxLength: 40, type: string}
        type: object
      load:
        properties:
          asOf: {format: date-time, type: string}
          capacity: {minimum: 0, type: integer}
          inFlight: {minimum: 0, type: integer}
          queued: {minimum: 0, type: integer}
        type: object
      model:
        properties:
          abilities:
            items:
              enum: [chat, classify, embeddings, json, rerank, tools, vision]
              type: string
            maxItems: 7
            type: array
            x-kubernetes-list-type: set
          architecture: {maxLength: 100, type: string}
          contextWindow: {minimum: 0, type: integer}
          parameters: {minimum: 0, type: integer}
          quantization: {maxLength: 50, type: string}
          sha256: {maxLength: 64, type: string}
          sizeBytes: {minimum: 0, type: integer}
        type: object
      observedGeneration: {minimum: -1, type: integer}
      readyReplicas: {minimum: 0, type: integer}
      replicas: {minimum: 0, type: integer}
      selector: {maxLength: 500, type: string}
      sleep:
        properties:
          lastUsedAt: {format: date-time, type: string}
          loaded: {default: false, type: boolean}
          phase:
            enum: [Asleep, Awake, Pending, Queued, Starting]
            type: string
          release: {maxLength: 63, type: string}
          since: {format: date-time, type: string}
        type: object
      url: {maxLength: 500, type: string}
    type: object
required: [spec]
type: object
