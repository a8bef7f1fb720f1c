# The schema of b3620170, without descriptions and CEL rules.
properties:
  spec:
    properties:
      budget:
        default: {cpuMilli: 1000, maxInstances: 1, memoryMb: 512}
        properties:
          cpuMilli: {default: 1000, maximum: 1000000, minimum: 1, type: integer}
          maxInstances: {default: 1, maximum: 100, minimum: 0, type: integer}
          memoryMb: {default: 512, maximum: 16777216, minimum: 1, type: integer}
        type: object
      bundle:
        properties:
          artifact: {maxLength: 500, minLength: 1, type: string}
          digest: {maxLength: 64, minLength: 64, type: string}
        type: object
      drain: {default: 30s, maxLength: 7, type: string}
      envFrom:
        items:
          properties:
            configMapRef:
              properties:
                name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
              required: [name]
              type: object
            secretRef:
              properties:
                name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
              required: [name]
              type: object
          type: object
        maxItems: 20
        type: array
        x-kubernetes-list-type: atomic
      files:
        items:
          properties:
            configMapRef:
              properties:
                name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
              required: [name]
              type: object
            key: {maxLength: 253, pattern: '^[.]?[-_a-zA-Z0-9][-._a-zA-Z0-9]*$', type: string}
            path: {maxLength: 200, pattern: '^(/[.]?[-_a-zA-Z0-9][-._a-zA-Z0-9]*)+$', type: string}
            secretRef:
              properties:
                name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
              required: [name]
              type: object
          required: [path]
          type: object
        maxItems: 20
        type: array
        x-kubernetes-list-map-keys: [path]
        x-kubernetes-list-type: map
      plan:
        default: {max: 1, min: 1, port: 0, scaleOnSlo: false}
        properties:
          max: {default: 1, maximum: 100, minimum: 1, type: integer}
          min: {default: 1, maximum: 100, minimum: 0, type: integer}
          nodes: {maximum: 100, minimum: 1, type: integer}
          port: {default: 0, maximum: 65535, minimum: 0, type: integer}
          replicas: {maximum: 100, minimum: 0, type: integer}
          scaleOnSlo: {default: false, type: boolean}
        type: object
      rollback:
        default: refuse
        enum: [allow, refuse]
        type: string
      startup: {default: 6s, maxLength: 7, type: string}
      suspend: {default: false, type: boolean}
      telemetry: {type: boolean}
      warmup: {default: 2s, maxLength: 7, type: string}
    required: [bundle]
    type: object
  status:
    default: {observedGeneration: -1}
    properties:
      activeColour:
        enum: [blue, green]
        type: string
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
      digest: {maxLength: 64, type: string}
      endpoints:
        items:
          properties:
            nodeID: {maxLength: 253, type: string}
            url: {maxLength: 500, type: string}
          required: [url]
          type: object
        maxItems: 100
        type: array
        x-kubernetes-list-type: atomic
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
      highestAccepted:
        properties:
          createdAt: {format: date-time, type: string}
          version: {maxLength: 100, type: string}
        type: object
      history:
        items:
          properties:
            digest: {maxLength: 64, type: string}
            servedSince: {format: date-time, type: string}
            version: {maxLength: 100, type: string}
          type: object
        maxItems: 10
        type: array
        x-kubernetes-list-type: atomic
      image: {maxLength: 500, type: string}
      nodes: {minimum: 0, type: integer}
      observedGeneration: {minimum: -1, type: integer}
      readyReplicas: {minimum: 0, type: integer}
      replicas: {minimum: 0, type: integer}
      selector: {maxLength: 500, type: string}
      signer:
        properties:
          name: {maxLength: 63, type: string}
          publicKey: {maxLength: 44, type: string}
        type: object
      slo:
        properties:
          instances: {minimum: 1, type: integer}
          instancesSince: {format: date-time, type: string}
          measuredAt: {format: date-time, type: string}
          p99BudgetMs: {minimum: 0, type: integer}
          p99Ms: {minimum: 0, type: integer}
        type: object
      state:
        enum: [Draining, Idle, Launching, Ready, Stopped]
        type: string
      stateSince: {format: date-time, type: string}
      url: {maxLength: 500, type: string}
      usage:
        properties:
          cpuMilliSeconds: {minimum: 0, type: integer}
          cpuMilliSecondsBudget: {minimum: 0, type: integer}
          measuredAt: {format: date-time, type: string}
          memoryMbSeconds: {minimum: 0, type: integer}
          memoryMbSecondsBudget: {minimum: 0, type: integer}
        type: object
    type: object
required: [spec]
type: object
