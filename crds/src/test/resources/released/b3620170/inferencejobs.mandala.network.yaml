# The schema of b3620170, without descriptions and CEL rules.
properties:
  spec:
    properties:
      budgetSatoshis: {maximum: 2100000000000000, minimum: 1, type: integer}
      cancel: {default: false, type: boolean}
      deadline: {format: date-time, type: string}
      input:
        properties:
          secretRef:
            properties:
              key: {maxLength: 253, minLength: 1, pattern: '^[-._a-zA-Z0-9]+$', type: string}
              name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
            required: [key, name]
            type: object
          text: {maxLength: 262144, minLength: 1, type: string}
        type: object
      jobType:
        default: GEN_CHUNK
        enum: [CLASSIFY, EMBEDDING, GEN_CHUNK, MODERATE, RERANK, SUMMARISE, TOOL_CALL]
        type: string
      maxTokens: {default: 256, maximum: 16777216, minimum: 1, type: integer}
      mode:
        default: batch
        enum: [batch, session]
        type: string
      model: {maxLength: 200, minLength: 1, pattern: '^[A-Za-z0-9][-A-Za-z0-9._:/]*$', type: string}
      parameters:
        default: {}
        properties:
          seed: {maximum: 9007199254740991, minimum: 0, type: integer}
          stop:
            items: {maxLength: 256, minLength: 1, type: string}
            maxItems: 8
            type: array
            x-kubernetes-list-type: atomic
          temperature: {maximum: 2, minimum: 0, type: number}
          topK: {maximum: 100000, minimum: 1, type: integer}
          topP: {maximum: 1, minimum: 0, type: number}
        type: object
      policyRefs:
        items: {maxLength: 200, minLength: 1, type: string}
        maxItems: 20
        type: array
        x-kubernetes-list-type: atomic
      priority: {default: 0, maximum: 100, minimum: -100, type: integer}
      program:
        properties:
          args:
            items: {maxLength: 8192, type: string}
            maxItems: 256
            type: array
            x-kubernetes-list-type: atomic
          command:
            items: {maxLength: 8192, type: string}
            maxItems: 64
            type: array
            x-kubernetes-list-type: atomic
          env:
            additionalProperties: {maxLength: 8192, type: string}
            maxProperties: 100
            type: object
          image: {maxLength: 500, minLength: 1, type: string}
          resources:
            default: {cpu: 100m, gpu: 0, memory: 128Mi}
            properties:
              cpu:
                anyOf:
                - {type: integer}
                - {type: string}
                default: 100m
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
              memory:
                anyOf:
                - {type: integer}
                - {type: string}
                default: 128Mi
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
            type: object
        required: [image]
        type: object
      requirements:
        default: {}
        properties:
          gpuVendor:
            enum: [amd, intel, nvidia]
            type: string
          minRamGb: {maximum: 100000, minimum: 0, type: number}
          minVramGb: {maximum: 100000, minimum: 0, type: number}
        type: object
      runner: {maxLength: 63, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
      session:
        properties:
          heartbeatIntervalSeconds: {default: 30, maximum: 3600, minimum: 1, type: integer}
          maxConcurrentWindows: {default: 1, maximum: 100, minimum: 1, type: integer}
          maxTokensPerWindow: {default: 1024, maximum: 16777216, minimum: 1, type: integer}
          paymentMode:
            default: per_window
            enum: [per_window, postpaid, stream]
            type: string
          sessionId: {maxLength: 200, minLength: 1, type: string}
          windowSeconds: {default: 60, maximum: 86400, minimum: 1, type: integer}
        required: [sessionId]
        type: object
      ttlAfterFinished: {default: 7d, maxLength: 7, type: string}
    required: [input]
    type: object
  status:
    default: {observedGeneration: -1}
    properties:
      attempts: {minimum: 0, type: integer}
      completedAt: {format: date-time, type: string}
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
      costSatoshis: {minimum: 0, type: integer}
      observedGeneration: {minimum: -1, type: integer}
      output:
        properties:
          artifact: {maxLength: 500, type: string}
          key: {maxLength: 253, type: string}
          secret: {maxLength: 253, type: string}
        type: object
      outputsHash: {maxLength: 64, type: string}
      phase:
        enum: [Cancelled, Completed, Failed, Pending, Running, TimedOut]
        type: string
      queuePosition: {minimum: 0, type: integer}
      receipt:
        properties:
          executorPublicKey: {maxLength: 64, type: string}
          id: {maxLength: 200, type: string}
          secret: {maxLength: 253, type: string}
          sequence: {minimum: 0, type: integer}
        type: object
      reservedSatoshis: {minimum: 0, type: integer}
      runner: {maxLength: 253, type: string}
      startedAt: {format: date-time, type: string}
      tokens:
        properties:
          input: {minimum: 0, type: integer}
          output: {minimum: 0, type: integer}
        type: object
    type: object
required: [spec]
type: object
