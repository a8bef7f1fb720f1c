# The schema of b3620170, without descriptions and CEL rules.
properties:
  spec:
    properties:
      access:
        enum: [members, private, public]
        type: string
      args:
        items: {maxLength: 8192, type: string}
        maxItems: 256
        type: array
        x-kubernetes-list-type: atomic
      build:
        properties:
          beforeStart: {maxLength: 8192, minLength: 1, type: string}
          builder: {maxLength: 500, minLength: 1, type: string}
          command: {maxLength: 8192, type: string}
          directory: {maxLength: 255, minLength: 1, type: string}
          dockerfile: {maxLength: 255, minLength: 1, type: string}
          entry: {maxLength: 255, minLength: 1, type: string}
          npmrc:
            properties:
              key: {maxLength: 253, minLength: 1, pattern: '^[-._a-zA-Z0-9]+$', type: string}
              name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
            required: [key, name]
            type: object
          packages:
            items: {maxLength: 100, minLength: 2, pattern: '^[a-z0-9][a-z0-9.+-]*[a-z0-9+]$', type: string}
            maxItems: 100
            type: array
            x-kubernetes-list-type: atomic
          pipConf:
            properties:
              key: {maxLength: 253, minLength: 1, pattern: '^[-._a-zA-Z0-9]+$', type: string}
              name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
            required: [key, name]
            type: object
          runtimeVersion: {maxLength: 5, minLength: 1, pattern: '^[0-9]{1,2}([.][0-9]{1,2})?$|^[0-9][.][0-9]{3}$', type: string}
          target: {maxLength: 100, minLength: 1, pattern: '^[A-Za-z0-9][A-Za-z0-9._-]*$', type: string}
          variables:
            items: {maxLength: 200, minLength: 1, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', type: string}
            maxItems: 200
            type: array
            x-kubernetes-list-type: atomic
        type: object
      command:
        items: {maxLength: 8192, type: string}
        maxItems: 64
        type: array
        x-kubernetes-list-type: atomic
      databases:
        default: {}
        properties:
          mongo:
            properties:
              authentication:
                enum: [None, Password]
                type: string
              backup:
                properties:
                  keep: {default: 7, maximum: 1000, minimum: 1, type: integer}
                  s3Secret: {maxLength: 253, pattern: '^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$', type: string}
                  schedule: {maxLength: 100, pattern: '^(@(hourly|daily|weekly|monthly)|[0-9*/,-]+( [0-9*/,-]+){4})$', type: string}
                  size:
                    anyOf:
                    - {type: integer}
                    - {type: string}
                    default: 5Gi
                    maxLength: 30
                    pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                    x-kubernetes-int-or-string: true
                type: object
              memory:
                anyOf:
                - {type: integer}
                - {type: string}
                maxLength: 30
                pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                x-kubernetes-int-or-string: true
              retain:
                default: delete
                enum: [delete, keep]
                type: string
              size:
                anyOf:
                - {type: integer}
                - {type: string}
                default: 5Gi
                maxLength: 30
                pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                x-kubernetes-int-or-string: true
              version: {maximum: 99, minimum: 10, type: integer}
            type: object
          mysql:
            properties:
              authentication:
                enum: [None, Password]
                type: string
              backup:
                properties:
                  keep: {default: 7, maximum: 1000, minimum: 1, type: integer}
                  s3Secret: {maxLength: 253, pattern: '^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$', type: string}
                  schedule: {maxLength: 100, pattern: '^(@(hourly|daily|weekly|monthly)|[0-9*/,-]+( [0-9*/,-]+){4})$', type: string}
                  size:
                    anyOf:
                    - {type: integer}
                    - {type: string}
                    default: 5Gi
                    maxLength: 30
                    pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                    x-kubernetes-int-or-string: true
                type: object
              memory:
                anyOf:
                - {type: integer}
                - {type: string}
                maxLength: 30
                pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                x-kubernetes-int-or-string: true
              retain:
                default: delete
                enum: [delete, keep]
                type: string
              size:
                anyOf:
                - {type: integer}
                - {type: string}
                default: 5Gi
                maxLength: 30
                pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                x-kubernetes-int-or-string: true
              version: {maximum: 99, minimum: 10, type: integer}
            type: object
          postgres:
            properties:
              authentication:
                enum: [None, Password]
                type: string
              backup:
                properties:
                  keep: {default: 7, maximum: 1000, minimum: 1, type: integer}
                  s3Secret: {maxLength: 253, pattern: '^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$', type: string}
                  schedule: {maxLength: 100, pattern: '^(@(hourly|daily|weekly|monthly)|[0-9*/,-]+( [0-9*/,-]+){4})$', type: string}
                  size:
                    anyOf:
                    - {type: integer}
                    - {type: string}
                    default: 5Gi
                    maxLength: 30
                    pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                    x-kubernetes-int-or-string: true
                type: object
              memory:
                anyOf:
                - {type: integer}
                - {type: string}
                maxLength: 30
                pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                x-kubernetes-int-or-string: true
              retain:
                default: delete
                enum: [delete, keep]
                type: string
              size:
                anyOf:
                - {type: integer}
                - {type: string}
                default: 5Gi
                maxLength: 30
                pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                x-kubernetes-int-or-string: true
              version: {maximum: 99, minimum: 10, type: integer}
            type: object
          redis:
            properties:
              authentication:
                enum: [None, Password]
                type: string
              backup:
                properties:
                  keep: {default: 7, maximum: 1000, minimum: 1, type: integer}
                  s3Secret: {maxLength: 253, pattern: '^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$', type: string}
                  schedule: {maxLength: 100, pattern: '^(@(hourly|daily|weekly|monthly)|[0-9*/,-]+( [0-9*/,-]+){4})$', type: string}
                  size:
                    anyOf:
                    - {type: integer}
                    - {type: string}
                    default: 5Gi
                    maxLength: 30
                    pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                    x-kubernetes-int-or-string: true
                type: object
              memory:
                anyOf:
                - {type: integer}
                - {type: string}
                maxLength: 30
                pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                x-kubernetes-int-or-string: true
              retain:
                default: delete
                enum: [delete, keep]
                type: string
              size:
                anyOf:
                - {type: integer}
                - {type: string}
                default: 5Gi
                maxLength: 30
                pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
                x-kubernetes-int-or-string: true
              version: {maximum: 99, minimum: 10, type: integer}
            type: object
        type: object
      dependsOn:
        items: {maxLength: 40, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
        maxItems: 20
        type: array
        x-kubernetes-list-type: atomic
      domains:
        items: {maxLength: 253, minLength: 4, type: string}
        maxItems: 20
        type: array
        x-kubernetes-list-type: set
      egress:
        properties:
          hosts:
            items: {maxLength: 253, minLength: 1, type: string}
            maxItems: 50
            type: array
            x-kubernetes-list-type: atomic
          secrets:
            items:
              properties:
                hosts:
                  items: {maxLength: 253, minLength: 3, type: string}
                  maxItems: 10
                  minItems: 1
                  type: array
                  x-kubernetes-list-type: atomic
                name: {maxLength: 200, minLength: 1, pattern: '^[A-Za-z_][A-Za-z0-9_]{0,199}$', type: string}
                place: {maxLength: 64, minLength: 1, pattern: '^[A-Za-z][-A-Za-z0-9_]{0,63}$', type: string}
              required: [hosts, name]
              type: object
            maxItems: 20
            type: array
            x-kubernetes-list-type: atomic
        type: object
      env:
        additionalProperties: {maxLength: 32768, type: string}
        maxProperties: 200
        type: object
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
            content: {maxLength: 131072, type: string}
            folder: {maxLength: 255, minLength: 2, pattern: '^(/[.]?[^/.:\x00-\x1f][^/:\x00-\x1f]*)+$', type: string}
            path: {maxLength: 255, minLength: 2, pattern: '^(/[.]?[^/.:\x00-\x1f][^/:\x00-\x1f]*)+$', type: string}
            variable: {maxLength: 200, minLength: 1, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', type: string}
          required: [path]
          type: object
        maxItems: 100
        type: array
        x-kubernetes-list-map-keys: [path]
        x-kubernetes-list-type: map
      frontend:
        properties:
          directory: {maxLength: 255, minLength: 1, type: string}
          domains:
            items: {maxLength: 253, minLength: 4, type: string}
            maxItems: 20
            type: array
            x-kubernetes-list-type: set
          image: {maxLength: 500, minLength: 1, type: string}
          replicas: {default: 1, maximum: 20, minimum: 1, type: integer}
        type: object
      generatedSecrets:
        items: {maxLength: 200, minLength: 1, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', type: string}
        maxItems: 50
        type: array
        x-kubernetes-list-type: atomic
      healthCheck:
        properties:
          command:
            items: {maxLength: 8192, type: string}
            maxItems: 64
            minItems: 1
            type: array
            x-kubernetes-list-type: atomic
          failureThreshold: {default: 3, maximum: 100, minimum: 1, type: integer}
          intervalSeconds: {default: 30, maximum: 3600, minimum: 1, type: integer}
          path: {default: /, maxLength: 1000, minLength: 1, pattern: '^/[^\s]*$', type: string}
          port: {maximum: 65535, minimum: 1, type: integer}
          startupSeconds: {maximum: 3600, minimum: 1, type: integer}
          timeoutSeconds: {default: 5, maximum: 300, minimum: 1, type: integer}
        type: object
      hostAliases:
        additionalProperties: {maxLength: 63, type: string}
        maxProperties: 50
        type: object
      models:
        properties:
          dailyBudgetSatoshis: {maximum: 2100000000000000, minimum: 1, type: integer}
        type: object
      openPaths:
        items: {maxLength: 200, minLength: 1, pattern: '^(/|(/[.]*[A-Za-z0-9_~@:+=,-][A-Za-z0-9._~@:+=,-]*)+/?)$', type: string}
        maxItems: 20
        type: array
        x-kubernetes-list-type: atomic
      ports:
        default: [8080]
        items: {maximum: 65535, minimum: 1, type: integer}
        maxItems: 10
        type: array
        x-kubernetes-list-type: atomic
      price:
        properties:
          paths:
            items:
              properties:
                path: {maxLength: 200, minLength: 1, pattern: '^(/|(/[.]*[A-Za-z0-9_~@:+=,-][A-Za-z0-9._~@:+=,-]*)+/?)$', type: string}
                satoshis: {maximum: 100000000, minimum: 0, type: integer}
              required: [path, satoshis]
              type: object
            maxItems: 20
            type: array
            x-kubernetes-list-type: atomic
          satoshis: {maximum: 100000000, minimum: 0, type: integer}
        type: object
      release: {maxLength: 63, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
      releaseCommand: {maxLength: 8192, minLength: 1, type: string}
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
      restartedAt: {format: date-time, maxLength: 40, type: string}
      runAsGroup: {maximum: 2147483647, minimum: 0, type: integer}
      runAsUser: {maximum: 2147483647, minimum: 0, type: integer}
      runOnce: {type: boolean}
      runtime:
        enum: [buildpacks, docker, dotnet, go, java, node, php, python, ruby, rust, static]
        type: string
      scaling:
        default: {max: 1, min: 1, targetCPU: 50}
        properties:
          max: {default: 1, maximum: 100, minimum: 1, type: integer}
          min: {default: 1, maximum: 100, minimum: 1, type: integer}
          replicas: {maximum: 100, minimum: 0, type: integer}
          sessionAffinity:
            enum: [None, Visitor]
            type: string
          sleep:
            properties:
              afterIdleSeconds: {default: 900, maximum: 604800, minimum: 10, type: integer}
            type: object
          targetCPU: {default: 50, maximum: 1000, minimum: 1, type: integer}
          targetMemory: {maximum: 1000, minimum: 1, type: integer}
        type: object
      schedule:
        properties:
          cron: {maxLength: 100, minLength: 1, type: string}
          overlap:
            default: Forbid
            enum: [Allow, Forbid, Replace]
            type: string
          timeZone: {default: Etc/UTC, maxLength: 50, minLength: 1, type: string}
          timeout: {maxLength: 7, type: string}
        required: [cron]
        type: object
      secretEnv:
        additionalProperties:
          properties:
            key: {maxLength: 253, minLength: 1, pattern: '^[-._a-zA-Z0-9]+$', type: string}
            name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
          required: [key, name]
          type: object
        maxProperties: 200
        type: object
      sharedDomains:
        additionalProperties: {maxLength: 48, pattern: '^acme:[A-Za-z0-9_-]{43}$', type: string}
        maxProperties: 40
        type: object
      sharedFolders:
        items:
          properties:
            agent: {maxLength: 40, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
            folder: {maxLength: 255, minLength: 2, pattern: '^(/[.]?[^/.:\x00-\x1f][^/:\x00-\x1f]*)+$', type: string}
            path: {maxLength: 255, minLength: 2, pattern: '^(/[.]?[^/.:\x00-\x1f][^/:\x00-\x1f]*)+$', type: string}
            readOnly: {type: boolean}
          required: [agent, folder, path]
          type: object
        maxItems: 20
        type: array
        x-kubernetes-list-type: atomic
      source:
        properties:
          artifact: {maxLength: 500, minLength: 1, type: string}
          commit: {maxLength: 64, pattern: '^[0-9a-f]{40,64}$', type: string}
          git:
            properties:
              directory: {maxLength: 255, minLength: 1, type: string}
              pollSeconds: {default: 300, maximum: 604800, minimum: 10, type: integer}
              previews:
                enum: [All, Branches, None]
                type: string
              requestedAt: {format: date-time, maxLength: 40, type: string}
              revision: {maxLength: 250, minLength: 1, type: string}
              secret:
                properties:
                  key: {maxLength: 253, minLength: 1, pattern: '^[-._a-zA-Z0-9]+$', type: string}
                  name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
                required: [key, name]
                type: object
              url: {maxLength: 500, minLength: 1, type: string}
            required: [url]
            type: object
          image: {maxLength: 500, minLength: 1, type: string}
        type: object
      stopSignal: {maxLength: 10, pattern: ^SIG(HUP|INT|QUIT|USR1|USR2|TERM|WINCH)$, type: string}
      storage:
        properties:
          folders:
            items: {maxLength: 255, minLength: 2, pattern: '^(/[.]?[A-Za-z0-9_-][A-Za-z0-9._-]*)+$', type: string}
            maxItems: 20
            type: array
            x-kubernetes-list-type: atomic
          mountPath: {default: /data, maxLength: 255, minLength: 2, pattern: '^(/[A-Za-z0-9._-]+)+$', type: string}
          retain:
            default: delete
            enum: [delete, keep]
            type: string
          size:
            anyOf:
            - {type: integer}
            - {type: string}
            default: 10Gi
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
        type: object
      suspend: {default: false, type: boolean}
      temporaryFolders:
        items: {maxLength: 255, minLength: 2, pattern: '^(/[.]?[^/.:\x00-\x1f][^/:\x00-\x1f]*)+$', type: string}
        maxItems: 20
        type: array
        x-kubernetes-list-type: atomic
      terminationGraceSeconds: {default: 30, maximum: 600, minimum: 1, type: integer}
      type:
        default: custom
        enum: [agidentity, custom, openclaw]
        type: string
      userNamespace: {type: boolean}
      visibility:
        enum: [Private, Public]
        type: string
      workingDir: {maxLength: 255, minLength: 1, pattern: ^/.*$, type: string}
    required: [source]
    type: object
  status:
    default: {observedGeneration: -1}
    properties:
      alternateFrontendUrl: {maxLength: 500, type: string}
      alternateUrl: {maxLength: 500, type: string}
      arrivedVersion: {maxLength: 63, type: string}
      backups:
        items:
          properties:
            message: {maxLength: 4096, type: string}
            name: {maxLength: 20, type: string}
            newestAt: {maxLength: 40, type: string}
            owner:
              enum: [Provider, Tenant]
              type: string
            schedule: {maxLength: 100, type: string}
            scheduledSince: {maxLength: 40, type: string}
            state:
              enum: [Overdue, Scheduled, Unscheduled]
              type: string
            volume: {maxLength: 253, type: string}
          required: [name, owner, state]
          type: object
        maxItems: 20
        type: array
        x-kubernetes-list-type: atomic
      build:
        properties:
          finishedAt: {format: date-time, type: string}
          frontendImage: {maxLength: 500, type: string}
          image: {maxLength: 500, type: string}
          job: {maxLength: 63, type: string}
          key: {maxLength: 64, type: string}
          limits:
            additionalProperties: {type: integer}
            maxProperties: 20
            type: object
          startedAt: {format: date-time, type: string}
        type: object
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
      crashes:
        items:
          properties:
            at: {maxLength: 40, type: string}
            exitCode: {type: integer}
            pod: {maxLength: 253, type: string}
            reason: {maxLength: 63, type: string}
            release: {maxLength: 63, type: string}
          required: [at, exitCode, pod, reason, release]
          type: object
        maxItems: 20
        type: array
        x-kubernetes-list-type: atomic
      databases:
        items:
          properties:
            backup:
              properties:
                id: {maxLength: 253, type: string}
                message: {maxLength: 4096, type: string}
                notes: {maxLength: 4096, type: string}
                state:
                  enum: [Done, Failed, Running]
                  type: string
              required: [id]
              type: object
            backups:
              items:
                properties:
                  bytes: {minimum: 0, type: integer}
                  name: {maxLength: 100, type: string}
                required: [name]
                type: object
              maxItems: 1000
              type: array
              x-kubernetes-list-type: atomic
            deletion:
              properties:
                id: {maxLength: 253, type: string}
                message: {maxLength: 4096, type: string}
                notes: {maxLength: 4096, type: string}
                state:
                  enum: [Done, Failed, Running]
                  type: string
              required: [id]
              type: object
            name: {maxLength: 20, type: string}
            restore:
              properties:
                id: {maxLength: 253, type: string}
                message: {maxLength: 4096, type: string}
                notes: {maxLength: 4096, type: string}
                state:
                  enum: [Done, Failed, Running]
                  type: string
              required: [id]
              type: object
            rotation: {maxLength: 253, type: string}
            secret: {maxLength: 253, type: string}
            state:
              enum: [Failed, Preparing, Ready, Stopped]
              type: string
            version: {minimum: 10, type: integer}
          required: [name]
          type: object
        maxItems: 10
        type: array
        x-kubernetes-list-map-keys: [name]
        x-kubernetes-list-type: map
      domains:
        items:
          properties:
            certificate:
              properties:
                expiresAt: {format: date-time, type: string}
                message: {maxLength: 1000, type: string}
                renewsAt: {format: date-time, type: string}
                secret: {maxLength: 253, type: string}
              type: object
            checkedAt: {format: date-time, type: string}
            host: {maxLength: 253, type: string}
            impliedBy: {maxLength: 253, type: string}
            leadsTo:
              default: Agent
              enum: [Agent, Frontend]
              type: string
            message: {maxLength: 1000, type: string}
            missingSince: {format: date-time, type: string}
            sharing:
              properties:
                account: {maxLength: 48, type: string}
                message: {maxLength: 1000, type: string}
                sharedWith: {maxLength: 48, type: string}
              type: object
            state:
              enum: [Failed, Pending, Verified]
              type: string
            verifiedAt: {format: date-time, type: string}
          required: [host]
          type: object
        maxItems: 60
        type: array
        x-kubernetes-list-map-keys: [host]
        x-kubernetes-list-type: map
      earnings:
        properties:
          calls: {minimum: 0, type: integer}
          earnedSatoshis: {minimum: 0, type: integer}
          hostingMillisatoshis: {minimum: 0, type: integer}
          month: {maxLength: 7, type: string}
          spentSatoshis: {minimum: 0, type: integer}
          updatedAt: {maxLength: 40, type: string}
        type: object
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
      frontendUrl: {maxLength: 500, type: string}
      git:
        properties:
          checkedAt: {format: date-time, type: string}
          failure: {maxLength: 4096, type: string}
          lasting: {maxLength: 262144, type: string}
          notes:
            items: {maxLength: 4096, type: string}
            maxItems: 100
            type: array
            x-kubernetes-list-type: atomic
          plan: {maxLength: 71, pattern: '^sha256:[0-9a-f]{64}$', type: string}
          request: {maxLength: 64, type: string}
          rules: {type: integer}
          service: {maxLength: 4096, type: string}
          variables:
            items: {maxLength: 4096, type: string}
            maxItems: 1000
            type: array
            x-kubernetes-list-type: atomic
        type: object
      image: {maxLength: 500, type: string}
      neededSize:
        properties:
          field: {maxLength: 63, type: string}
          gib: {type: integer}
        required: [field, gib]
        type: object
      observedGeneration: {minimum: -1, type: integer}
      readyReplicas: {minimum: 0, type: integer}
      release: {maxLength: 63, type: string}
      releaseCommands:
        items:
          properties:
            attempt: {maxLength: 64, type: string}
            data:
              items: {maxLength: 64, type: string}
              maxItems: 10
              type: array
              x-kubernetes-list-type: atomic
            job: {maxLength: 63, type: string}
            message: {maxLength: 4096, type: string}
            outOfMemory: {type: boolean}
            release: {maxLength: 63, type: string}
            state:
              enum: [Failed, Running, Succeeded]
              type: string
          required: [release]
          type: object
        maxItems: 50
        type: array
        x-kubernetes-list-type: atomic
      releaseLabel: {maxLength: 63, type: string}
      releases:
        items:
          properties:
            change:
              properties:
                alsoBy: {maxLength: 200, type: string}
                parts:
                  items: {maxLength: 100, type: string}
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                removed:
                  items: {maxLength: 100, type: string}
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                set:
                  items: {maxLength: 100, type: string}
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                unnamed: {minimum: 1, type: integer}
              type: object
            commit: {maxLength: 64, type: string}
            configHash: {maxLength: 64, type: string}
            createdAt: {format: date-time, type: string}
            createdBy: {maxLength: 200, type: string}
            deployment: {maxLength: 64, type: string}
            earlierNumbers:
              items: {type: integer}
              maxItems: 10
              type: array
              x-kubernetes-list-type: atomic
            failedAttempt: {maxLength: 64, type: string}
            frontendImage: {maxLength: 500, type: string}
            id: {maxLength: 63, type: string}
            image: {maxLength: 500, type: string}
            neverServed: {type: boolean}
            number: {minimum: 1, type: integer}
            state:
              enum: [Active, Failed, RollingOut, Superseded]
              type: string
            userNamespace: {type: boolean}
          type: object
        maxItems: 50
        type: array
        x-kubernetes-list-type: atomic
      replicas: {minimum: 0, type: integer}
      resolvedTags:
        properties:
          images:
            items: {maxLength: 600, type: string}
            maxItems: 2
            type: array
            x-kubernetes-list-type: atomic
          request: {maxLength: 64, type: string}
        required: [request]
        type: object
      schedule:
        properties:
          defaultTimeout: {maxLength: 7, type: string}
          lastResult:
            enum: [Failed, Running, Stopped, Succeeded]
            type: string
          lastRunAt: {format: date-time, type: string}
          nextRunAt: {format: date-time, type: string}
          outOfMemory: {type: boolean}
        type: object
      selector: {maxLength: 500, type: string}
      source: {maxLength: 500, type: string}
      startingVersions:
        items:
          properties:
            id: {maxLength: 63, type: string}
            release: {maxLength: 63, type: string}
            services:
              items: {maxLength: 63, type: string}
              maxItems: 100
              type: array
              x-kubernetes-list-type: atomic
          type: object
        maxItems: 30
        type: array
        x-kubernetes-list-type: atomic
      stoppedVersion: {maxLength: 63, type: string}
      url: {maxLength: 500, type: string}
      versions:
        items:
          properties:
            id: {maxLength: 63, type: string}
            release: {maxLength: 63, type: string}
            services:
              items: {maxLength: 63, type: string}
              maxItems: 100
              type: array
              x-kubernetes-list-type: atomic
          type: object
        maxItems: 50
        type: array
        x-kubernetes-list-type: atomic
    type: object
required: [spec]
type: object
