# These are the tenant operations of b3620170, without descriptions. Never change them.
address.get:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        properties:
          id: {type: string}
          main: {type: string}
          readable: {type: string}
        type: object
    type: object
  route: /v2/projects/{id}/operations/address.get
address.use:
  arguments:
    additionalProperties: false
    properties:
      readable: {type: boolean}
    required: [readable]
    type: object
  reply:
    properties:
      result:
        properties:
          id: {type: string}
          main: {type: string}
          readable: {type: string}
        type: object
    type: object
  route: /v2/projects/{id}/operations/address.use
agent.access:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      choice:
        properties:
          access:
            enum: [public, private, members]
            type: string
          openPaths:
            items: {type: string}
            type: array
          pathPrices:
            additionalProperties: {type: integer}
            type: object
          priceSatoshis: {type: integer}
        type: object
    required: [agent, choice]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.access
agent.delete:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/agent.delete
agent.earnings:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      days: {type: integer}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {type: string}
          calls: {type: integer}
          earnedSatoshis: {type: integer}
          estimate:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
          projectSpentSatoshis: {type: integer}
          since: {type: string}
          spentSatoshis: {type: integer}
          unitemizedSatoshis: {type: integer}
        required: [calls, earnedSatoshis, projectSpentSatoshis, unitemizedSatoshis]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.earnings
agent.egress:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      choice:
        properties:
          allowHosts:
            items: {type: string}
            type: array
          open: {type: boolean}
          removeHosts:
            items: {type: string}
            type: array
          revealSecrets:
            items: {type: string}
            type: array
          secrets:
            items:
              properties:
                hosts:
                  items: {type: string}
                  type: array
                name: {type: string}
                place: {type: string}
              type: object
            type: array
        type: object
    required: [agent, choice]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.egress
agent.estimate:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      backup:
        enum: [mysql, mongo, redis, postgres]
        type: string
      resume: {type: boolean}
      unset:
        items: {type: string}
        type: array
      values:
        additionalProperties: {type: string}
        type: object
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          after:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
          backupVolume:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
          before:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.estimate
agent.export:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          agents:
            items:
              properties:
                annotations:
                  additionalProperties: {type: string}
                  type: object
                images:
                  additionalProperties:
                    properties:
                      blobs:
                        items:
                          properties:
                            sha256: {type: string}
                            sizeBytes: {type: integer}
                          type: object
                        type: array
                      manifests:
                        items: {type: string}
                        type: array
                      mediaType: {type: string}
                    type: object
                  type: object
                manualFields:
                  allOf:
                  - {type: object}
                  - {}
                name: {type: string}
                secrets:
                  properties:
                    build:
                      additionalProperties: {type: string}
                      type: object
                    generated:
                      additionalProperties: {type: string}
                      type: object
                    given:
                      additionalProperties: {type: string}
                      type: object
                    missing:
                      items: {type: string}
                      type: array
                  type: object
                source:
                  properties:
                    sha256: {type: string}
                    sizeBytes: {type: integer}
                  type: object
                spec:
                  allOf:
                  - {type: object}
                  - {}
                suspended: {type: boolean}
              type: object
            type: array
          createdAt: {type: string}
          id: {type: string}
          notes:
            items: {type: string}
            type: array
          version: {type: integer}
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.export
agent.get:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/AgentResource'}
    type: object
  route: /v2/projects/{id}/operations/agent.get
agent.import:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      archive: {type: string}
      content:
        properties:
          annotations:
            additionalProperties: {type: string}
            type: object
          images:
            additionalProperties:
              properties:
                blobs:
                  items:
                    properties:
                      sha256: {type: string}
                      sizeBytes: {type: integer}
                    type: object
                  type: array
                manifests:
                  items: {type: string}
                  type: array
                mediaType: {type: string}
              type: object
            type: object
          manualFields:
            allOf:
            - {type: object}
            - {}
          name: {type: string}
          secrets:
            properties:
              build:
                additionalProperties: {type: string}
                type: object
              generated:
                additionalProperties: {type: string}
                type: object
              given:
                additionalProperties: {type: string}
                type: object
              missing:
                items: {type: string}
                type: array
            type: object
          source:
            properties:
              sha256: {type: string}
              sizeBytes: {type: integer}
            type: object
          spec:
            allOf:
            - {type: object}
            - {}
          suspended: {type: boolean}
        type: object
    required: [agent, archive, content]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/agent.import
agent.inspect:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          findings:
            items:
              properties:
                kind: {type: string}
                message: {type: string}
                subject: {type: string}
              type: object
            type: array
          unchecked:
            items: {type: string}
            type: array
        required: [findings, unchecked]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.inspect
agent.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items: {$ref: '#/components/schemas/AgentResource'}
        type: array
    type: object
  route: /v2/projects/{id}/operations/agent.list
agent.metrics:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          cpuMillicores: {type: integer}
          estimate:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
          measuredAt: {type: string}
          memoryBytes: {type: integer}
          requestsLastHour: {type: integer}
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.metrics
agent.move:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      expected:
        properties:
          attempt: {type: string}
          id: {type: string}
          phase:
            enum: [COPYING, STOPPED, MOVED]
            type: string
          project: {type: string}
          url: {type: string}
        type: object
      next:
        properties:
          attempt: {type: string}
          id: {type: string}
          phase:
            enum: [COPYING, STOPPED, MOVED]
            type: string
          project: {type: string}
          url: {type: string}
        type: object
    required: [agent]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/agent.move
agent.pods:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            active: {type: boolean}
            component: {type: string}
            lastExit:
              properties:
                at: {type: string}
                code: {type: integer}
                reason: {type: string}
              required: [code]
              type: object
            name: {type: string}
            ready: {type: boolean}
            readySeconds: {type: integer}
            restarts: {type: integer}
          required: [ready, restarts]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/agent.pods
agent.problems:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            agent: {type: string}
            crashes: {type: integer}
            log: {type: string}
            message: {type: string}
            reason: {type: string}
            remedy:
              properties:
                arguments: {type: object}
                kind: {type: string}
                label: {type: string}
                operation: {type: string}
              type: object
            since: {type: string}
          required: [crashes]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/agent.problems
agent.releases:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            changes:
              items: {type: string}
              type: array
            release:
              properties:
                change:
                  properties:
                    alsoBy: {type: string}
                    parts:
                      items: {type: string}
                      type: array
                    removed:
                      items: {type: string}
                      type: array
                    set:
                      items: {type: string}
                      type: array
                    unnamed: {type: integer}
                  type: object
                commit: {type: string}
                configHash: {type: string}
                createdAt: {type: string}
                createdBy: {type: string}
                deployment: {type: string}
                earlierNumbers:
                  items: {type: integer}
                  type: array
                failedAttempt: {type: string}
                frontendImage: {type: string}
                id: {type: string}
                image: {type: string}
                neverServed: {type: boolean}
                number: {type: integer}
                state:
                  enum: [RollingOut, Active, Superseded, Failed]
                  type: string
                userNamespace: {type: boolean}
              type: object
            summary: {type: string}
          required: [changes]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/agent.releases
agent.resize:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      memory: {type: string}
    required: [agent, memory]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.resize
agent.restart:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.restart
agent.resume:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.resume
agent.rollback:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      deleteData: {type: boolean}
      release: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.rollback
agent.rollback-estimate:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      release: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          after:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
          backupVolume:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
          before:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.rollback-estimate
agent.scale:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      max: {type: integer}
      min: {type: integer}
      replicas: {type: integer}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.scale
agent.series:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      minutes: {type: integer}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          minutes: {type: integer}
          points:
            items:
              properties:
                cpuMillicores:
                  type: [integer, 'null']
                epochSeconds: {type: integer}
                memoryBytes:
                  type: [integer, 'null']
                millisatoshisPerHour:
                  type: [integer, 'null']
                requests:
                  type: [integer, 'null']
              required: [cpuMillicores, epochSeconds, memoryBytes, millisatoshisPerHour, requests]
              type: object
            type: array
          stepSeconds: {type: integer}
        required: [minutes, points, stepSeconds]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.series
agent.set:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      deleteData: {type: boolean}
      files:
        additionalProperties: {type: string}
        type: object
      unset:
        items: {type: string}
        type: array
      values:
        additionalProperties: {type: string}
        type: object
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.set
agent.settings:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            description: {type: string}
            path: {type: string}
            set: {type: boolean}
            value: {type: string}
          required: [set]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/agent.settings
agent.suspend:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/agent.suspend
artifact.register:
  arguments:
    additionalProperties: false
    properties:
      blob:
        properties:
          kind:
            enum: [SOURCE, MODEL, SPORE, LAYER]
            type: string
          name: {type: string}
          sha256: {type: string}
          sizeBytes: {type: integer}
        type: object
      documents:
        additionalProperties: {contentEncoding: base64, type: string}
        type: object
    required: [blob]
    type: object
  reply:
    properties:
      result: {type: string}
    type: object
  route: /v2/projects/{id}/operations/artifact.register
billing.balance:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        properties:
          balanceSatoshis: {type: integer}
          burnSatoshisPerHour: {type: integer}
          changedAt: {type: string}
          grantedSatoshis: {type: integer}
          heldSatoshis: {type: integer}
          project: {type: string}
          projectId: {type: string}
          runwaySeconds: {type: integer}
        required: [balanceSatoshis, heldSatoshis]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.balance
billing.costs:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      day: {type: string}
      days: {type: integer}
      month: {type: string}
    type: object
  reply:
    properties:
      result:
        properties:
          agents:
            items:
              properties:
                agent: {type: string}
                earnedCalls: {type: integer}
                earnedSatoshis: {type: integer}
                satoshisByPart:
                  additionalProperties: {type: integer}
                  type: object
                satoshisPerHour: {type: integer}
                totalSatoshis: {type: integer}
              required: [earnedCalls, earnedSatoshis, totalSatoshis]
              type: object
            type: array
          balance:
            properties:
              addedSatoshis: {type: integer}
              closingSatoshis: {type: integer}
              earnedSatoshis: {type: integer}
              heldSatoshis: {type: integer}
              openingSatoshis: {type: integer}
              withdrawnSatoshis: {type: integer}
            required: [addedSatoshis, closingSatoshis, earnedSatoshis, heldSatoshis, openingSatoshis, withdrawnSatoshis]
            type: object
          days:
            items:
              properties:
                day: {type: string}
                satoshisByPart:
                  additionalProperties: {type: integer}
                  type: object
                totalSatoshis: {type: integer}
              required: [totalSatoshis]
              type: object
            type: array
          from: {type: string}
          satoshisByPart:
            additionalProperties: {type: integer}
            type: object
          satoshisPerHour: {type: integer}
          to: {type: string}
          totalSatoshis: {type: integer}
          unitemizedSatoshis: {type: integer}
        required: [agents, days, totalSatoshis, unitemizedSatoshis]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.costs
billing.deposit:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        properties:
          address: {type: string}
          credited:
            items:
              properties:
                satoshis: {type: integer}
                txid: {type: string}
              required: [satoshis]
              type: object
            type: array
          network: {type: string}
          pending:
            items:
              properties:
                confirmations: {type: integer}
                neededConfirmations: {type: integer}
                satoshis: {type: integer}
                txid: {type: string}
              required: [confirmations, neededConfirmations, satoshis]
              type: object
            type: array
          playMoney: {type: boolean}
          uri: {type: string}
        required: [credited, pending, playMoney]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.deposit
billing.deposit-notice:
  arguments:
    additionalProperties: false
    properties:
      txid: {type: string}
    required: [txid]
    type: object
  reply:
    properties:
      result:
        properties:
          address: {type: string}
          credited:
            items:
              properties:
                satoshis: {type: integer}
                txid: {type: string}
              required: [satoshis]
              type: object
            type: array
          network: {type: string}
          pending:
            items:
              properties:
                confirmations: {type: integer}
                neededConfirmations: {type: integer}
                satoshis: {type: integer}
                txid: {type: string}
              required: [confirmations, neededConfirmations, satoshis]
              type: object
            type: array
          playMoney: {type: boolean}
          uri: {type: string}
        required: [credited, pending, playMoney]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.deposit-notice
billing.entries:
  arguments:
    additionalProperties: false
    properties:
      beforeId: {type: integer}
      from: {format: date-time, type: string}
      kinds:
        items: {type: string}
        type: array
      limit: {type: integer}
      to: {format: date-time, type: string}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            actor: {type: string}
            at: {type: string}
            balanceAfterSatoshis: {type: integer}
            id: {type: integer}
            key: {type: string}
            kind: {type: string}
            reason: {type: string}
            satoshis: {type: integer}
          required: [balanceAfterSatoshis, id, satoshis]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/billing.entries
billing.history:
  arguments:
    additionalProperties: false
    properties:
      days: {type: integer}
    type: object
  reply:
    properties:
      result:
        properties:
          points:
            items:
              properties:
                balanceSatoshis: {type: integer}
                paidSatoshis: {type: integer}
                spentSatoshis: {type: integer}
                start: {type: string}
              required: [balanceSatoshis, paidSatoshis, spentSatoshis]
              type: object
            type: array
          stepSeconds: {type: integer}
        required: [points, stepSeconds]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.history
billing.invoice:
  arguments:
    additionalProperties: false
    properties:
      satoshis: {type: integer}
    required: [satoshis]
    type: object
  reply:
    properties:
      result:
        properties:
          btcSatoshis: {type: integer}
          expiresAt: {type: string}
          id: {type: string}
          paid: {type: boolean}
          paymentRequest: {type: string}
          satoshis: {type: integer}
        required: [btcSatoshis, paid, satoshis]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.invoice
billing.invoice-state:
  arguments:
    additionalProperties: false
    properties:
      id: {type: string}
    required: [id]
    type: object
  reply:
    properties:
      result:
        properties:
          btcSatoshis: {type: integer}
          expiresAt: {type: string}
          id: {type: string}
          paid: {type: boolean}
          paymentRequest: {type: string}
          satoshis: {type: integer}
        required: [btcSatoshis, paid, satoshis]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.invoice-state
billing.limit:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        properties:
          reached: {type: boolean}
          satoshisPerDay: {type: integer}
          spentTodaySatoshis: {type: integer}
        required: [reached, spentTodaySatoshis]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.limit
billing.pay-play-money:
  arguments:
    additionalProperties: false
    properties:
      satoshis: {type: integer}
    required: [satoshis]
    type: object
  reply:
    properties:
      result: {type: string}
    type: object
  route: /v2/projects/{id}/operations/billing.pay-play-money
billing.price-history:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items: {type: string}
        type: array
    type: object
  route: /v2/projects/{id}/operations/billing.price-history
billing.prices:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result: {type: string}
    type: object
  route: /v2/projects/{id}/operations/billing.prices
billing.receipts:
  arguments:
    additionalProperties: false
    properties:
      after: {type: integer}
    type: object
  reply:
    properties:
      result:
        properties:
          keys:
            items: {type: string}
            type: array
          receipts:
            items: {type: string}
            type: array
        required: [keys, receipts]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.receipts
billing.redeem:
  arguments:
    additionalProperties: false
    properties:
      code: {type: string}
    required: [code]
    type: object
  reply:
    properties:
      result:
        properties:
          alreadyRedeemed: {type: boolean}
          balanceAfterSatoshis: {type: integer}
          redeemedAt: {type: string}
          satoshis: {type: integer}
          voucherId: {type: integer}
        required: [alreadyRedeemed, balanceAfterSatoshis, satoshis, voucherId]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.redeem
billing.set-limit:
  arguments:
    additionalProperties: false
    properties:
      satoshisPerDay: {type: integer}
    type: object
  reply:
    properties:
      result:
        properties:
          reached: {type: boolean}
          satoshisPerDay: {type: integer}
          spentTodaySatoshis: {type: integer}
        required: [reached, spentTodaySatoshis]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.set-limit
billing.statement:
  arguments:
    additionalProperties: false
    properties:
      month: {type: string}
    type: object
  reply:
    properties:
      result:
        properties:
          addedSatoshis: {type: integer}
          chargedSatoshis: {type: integer}
          closingSatoshis: {type: integer}
          complete: {type: boolean}
          entries:
            items:
              properties:
                addedSatoshis: {type: integer}
                count: {type: integer}
                kind: {type: string}
                removedSatoshis: {type: integer}
              required: [addedSatoshis, count, removedSatoshis]
              type: object
            type: array
          models:
            items:
              properties:
                calls: {type: integer}
                inputTokens: {type: integer}
                millisatoshis: {type: integer}
                model: {type: string}
                outputTokens: {type: integer}
              required: [calls, inputTokens, millisatoshis, outputTokens]
              type: object
            type: array
          month: {type: string}
          openingSatoshis: {type: integer}
          projects:
            items:
              properties:
                addedSatoshis: {type: integer}
                chargedSatoshis: {type: integer}
                closingSatoshis: {type: integer}
                displayName: {type: string}
                network: {type: string}
                openingSatoshis: {type: integer}
                project: {type: string}
                projectId: {type: string}
                removedSatoshis: {type: integer}
              required: [addedSatoshis, chargedSatoshis, closingSatoshis, openingSatoshis, removedSatoshis]
              type: object
            type: array
          removedSatoshis: {type: integer}
          revenue:
            properties:
              grantedSatoshis: {type: integer}
              owedSatoshis: {type: integer}
              ownSatoshis: {type: integer}
              paidSatoshis: {type: integer}
            required: [grantedSatoshis, owedSatoshis, ownSatoshis, paidSatoshis]
            type: object
          usage:
            items:
              properties:
                meter: {type: string}
                millisatoshis: {type: integer}
                quantity: {type: string}
                unit: {type: string}
              type: object
            type: array
        required: [addedSatoshis, chargedSatoshis, closingSatoshis, complete, entries, models, openingSatoshis, projects, removedSatoshis, usage]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.statement
billing.statement-file:
  arguments:
    additionalProperties: false
    properties:
      format:
        enum: [html, csv]
        type: string
      month: {type: string}
    type: object
  reply:
    properties:
      result:
        properties:
          content: {type: string}
          name: {type: string}
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.statement-file
billing.transactions:
  arguments:
    additionalProperties: false
    properties:
      beforeId: {type: integer}
      limit: {type: integer}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            at: {type: string}
            id: {type: integer}
            kind: {type: string}
            reason: {type: string}
            satoshis: {type: integer}
          required: [id, satoshis]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/billing.transactions
billing.transfer:
  arguments:
    additionalProperties: false
    properties:
      idempotencyKey: {type: string}
      satoshis: {type: integer}
      to: {type: string}
    required: [to, idempotencyKey]
    type: object
  reply:
    properties:
      result:
        properties:
          balanceSatoshis: {type: integer}
          from: {type: string}
          satoshis: {type: integer}
          to: {type: string}
        required: [balanceSatoshis, satoshis]
        type: object
    type: object
  route: /v2/projects/{id}/operations/billing.transfer
call.list:
  arguments:
    additionalProperties: false
    properties:
      before: {type: integer}
      limit: {type: integer}
      side:
        enum: [paid, earned]
        type: string
    type: object
  reply:
    properties:
      result:
        properties:
          calls:
            items:
              properties:
                agent: {type: string}
                at: {type: string}
                caller: {type: string}
                earnedSatoshis: {type: integer}
                id: {type: string}
                path: {type: string}
                priceSatoshis: {type: integer}
                receipt: {type: string}
                sequence: {type: integer}
                side:
                  enum: [paid, earned]
                  type: string
              required: [earnedSatoshis, priceSatoshis, sequence]
              type: object
            type: array
          keys:
            items: {type: string}
            type: array
        required: [calls, keys]
        type: object
    type: object
  route: /v2/projects/{id}/operations/call.list
contacts.get:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        properties:
          emails:
            items: {type: string}
            type: array
          webhooks:
            items: {type: string}
            type: array
        type: object
    type: object
  route: /v2/projects/{id}/operations/contacts.get
contacts.set:
  arguments:
    additionalProperties: false
    properties:
      contacts:
        properties:
          emails:
            items: {type: string}
            type: array
          webhooks:
            items: {type: string}
            type: array
        type: object
    required: [contacts]
    type: object
  reply:
    properties:
      result:
        properties:
          emails:
            items: {type: string}
            type: array
          webhooks:
            items: {type: string}
            type: array
        type: object
    type: object
  route: /v2/projects/{id}/operations/contacts.set
data.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            agent: {type: string}
            content: {type: string}
            keptUntil: {type: string}
            name: {type: string}
            removedAt: {type: string}
            request: {type: string}
            size: {type: string}
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/data.list
data.purge:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      volumes:
        items: {type: string}
        type: array
    required: [agent]
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            agent: {type: string}
            content: {type: string}
            keptUntil: {type: string}
            name: {type: string}
            removedAt: {type: string}
            request: {type: string}
            size: {type: string}
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/data.purge
data.restore:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      volumes:
        items: {type: string}
        type: array
    required: [agent]
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            agent: {type: string}
            content: {type: string}
            keptUntil: {type: string}
            name: {type: string}
            removedAt: {type: string}
            request: {type: string}
            size: {type: string}
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/data.restore
database.backup:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      engine:
        enum: [mysql, mongo, redis, postgres]
        type: string
    required: [agent, engine]
    type: object
  reply:
    properties:
      result: {type: string}
    type: object
  route: /v2/projects/{id}/operations/database.backup
database.delete-backup:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      backup: {type: string}
      engine:
        enum: [mysql, mongo, redis, postgres]
        type: string
    required: [agent, engine, backup]
    type: object
  reply:
    properties:
      result: {type: string}
    type: object
  route: /v2/projects/{id}/operations/database.delete-backup
database.list:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            backup:
              properties:
                id: {type: string}
                message: {type: string}
                notes: {type: string}
                state:
                  enum: [Running, Done, Failed]
                  type: string
              type: object
            backups:
              items:
                properties:
                  bytes: {type: integer}
                  name: {type: string}
                type: object
              type: array
            deletion:
              properties:
                id: {type: string}
                message: {type: string}
                notes: {type: string}
                state:
                  enum: [Running, Done, Failed]
                  type: string
              type: object
            name: {type: string}
            restore:
              properties:
                id: {type: string}
                message: {type: string}
                notes: {type: string}
                state:
                  enum: [Running, Done, Failed]
                  type: string
              type: object
            rotation: {type: string}
            secret: {type: string}
            state:
              enum: [Preparing, Ready, Failed, Stopped]
              type: string
            version: {type: integer}
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/database.list
database.restore:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      backup: {type: string}
      engine:
        enum: [mysql, mongo, redis, postgres]
        type: string
    required: [agent, engine, backup]
    type: object
  reply:
    properties:
      result: {type: string}
    type: object
  route: /v2/projects/{id}/operations/database.restore
database.rotate:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      engine:
        enum: [mysql, mongo, redis, postgres]
        type: string
    required: [agent, engine]
    type: object
  reply:
    properties:
      result: {type: string}
    type: object
  route: /v2/projects/{id}/operations/database.rotate
deploy.apply:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      options:
        properties:
          access:
            properties:
              access:
                enum: [public, private, members]
                type: string
              openPaths:
                items: {type: string}
                type: array
              pathPrices:
                additionalProperties: {type: integer}
                type: object
              priceSatoshis: {type: integer}
            type: object
          command: {type: string}
          dailyBudgetSatoshis: {type: integer}
          databases:
            items:
              enum: [mysql, mongo, redis, postgres]
              type: string
            type: array
          directory: {type: string}
          memory: {type: string}
          model: {type: string}
          models: {type: boolean}
          port: {type: integer}
          volume: {type: string}
        type: object
      secrets:
        additionalProperties: {type: string}
        type: object
      source:
        properties:
          git:
            properties:
              pollSeconds: {type: integer}
              previews:
                enum: [None, Branches, All]
                type: string
              revision: {type: string}
              token: {type: string}
              url: {type: string}
            type: object
          image: {type: string}
          template: {type: string}
          upload:
            properties:
              kind:
                enum: [SOURCE, MODEL, SPORE, LAYER]
                type: string
              name: {type: string}
              sha256: {type: string}
              sizeBytes: {type: integer}
            type: object
        type: object
      variables:
        additionalProperties: {type: string}
        type: object
    required: [agent, source]
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            agent: {$ref: '#/components/schemas/AgentResource'}
            fields:
              items: {type: string}
              type: array
            notes:
              items: {type: string}
              type: array
          required: [fields, notes]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/deploy.apply
deploy.plan:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      options:
        properties:
          access:
            properties:
              access:
                enum: [public, private, members]
                type: string
              openPaths:
                items: {type: string}
                type: array
              pathPrices:
                additionalProperties: {type: integer}
                type: object
              priceSatoshis: {type: integer}
            type: object
          command: {type: string}
          dailyBudgetSatoshis: {type: integer}
          databases:
            items:
              enum: [mysql, mongo, redis, postgres]
              type: string
            type: array
          directory: {type: string}
          memory: {type: string}
          model: {type: string}
          models: {type: boolean}
          port: {type: integer}
          volume: {type: string}
        type: object
      secrets:
        additionalProperties: {type: string}
        type: object
      source:
        properties:
          git:
            properties:
              pollSeconds: {type: integer}
              previews:
                enum: [None, Branches, All]
                type: string
              revision: {type: string}
              token: {type: string}
              url: {type: string}
            type: object
          image: {type: string}
          template: {type: string}
          upload:
            properties:
              kind:
                enum: [SOURCE, MODEL, SPORE, LAYER]
                type: string
              name: {type: string}
              sha256: {type: string}
              sizeBytes: {type: integer}
            type: object
        type: object
      variables:
        additionalProperties: {type: string}
        type: object
    required: [agent, source]
    type: object
  reply:
    properties:
      result:
        properties:
          agents:
            items:
              properties:
                access:
                  properties:
                    access:
                      enum: [public, private, members]
                      type: string
                    openPaths:
                      items: {type: string}
                      type: array
                    pathPrices:
                      additionalProperties: {type: integer}
                      type: object
                    priceSatoshis: {type: integer}
                  type: object
                dailyBudgetSatoshis: {type: integer}
                databases:
                  items:
                    properties:
                      engine:
                        enum: [mysql, mongo, redis, postgres]
                        type: string
                      size: {type: string}
                    type: object
                  type: array
                estimate:
                  properties:
                    cpuUnlimited: {type: boolean}
                    range: {type: string}
                    satoshisPerHourBusy: {type: integer}
                    satoshisPerHourIdle: {type: integer}
                    satoshisPerHourMax: {type: integer}
                    satoshisPerHourMin: {type: integer}
                    satoshisPerMonthTypical: {type: integer}
                    typicalInCurrency: {type: string}
                  type: object
                exists: {type: boolean}
                model: {type: string}
                models: {type: boolean}
                name: {type: string}
                ports:
                  items: {type: integer}
                  type: array
                volume:
                  properties:
                    folders:
                      items: {type: string}
                      type: array
                    mountPath: {type: string}
                    size: {type: string}
                  required: [folders]
                  type: object
              required: [databases, exists, models, ports]
              type: object
            type: array
          estimate:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
          estimateBefore:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
          found:
            items: {type: string}
            type: array
          needs:
            items: {type: string}
            type: array
          next: {type: string}
          warnings:
            items: {type: string}
            type: array
        required: [agents, found, needs, warnings]
        type: object
    type: object
  route: /v2/projects/{id}/operations/deploy.plan
domain.add:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      frontend: {type: boolean}
      host: {type: string}
    required: [host]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {type: string}
          certificate:
            properties:
              expiresAt: {type: string}
              message: {type: string}
              valid: {type: boolean}
            required: [valid]
            type: object
          host: {type: string}
          leadsTo:
            enum: [Agent, Frontend]
            type: string
          message: {type: string}
          record:
            properties:
              name: {type: string}
              value: {type: string}
            type: object
          sharing:
            properties:
              account: {type: string}
              message: {type: string}
              sharedWith: {type: string}
            type: object
          state:
            enum: [Pending, Verified, Failed]
            type: string
        type: object
    type: object
  route: /v2/projects/{id}/operations/domain.add
domain.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            agent: {type: string}
            certificate:
              properties:
                expiresAt: {type: string}
                message: {type: string}
                valid: {type: boolean}
              required: [valid]
              type: object
            host: {type: string}
            leadsTo:
              enum: [Agent, Frontend]
              type: string
            message: {type: string}
            record:
              properties:
                name: {type: string}
                value: {type: string}
              type: object
            sharing:
              properties:
                account: {type: string}
                message: {type: string}
                sharedWith: {type: string}
              type: object
            state:
              enum: [Pending, Verified, Failed]
              type: string
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/domain.list
domain.remove:
  arguments:
    additionalProperties: false
    properties:
      host: {type: string}
    required: [host]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/domain.remove
domain.share:
  arguments:
    additionalProperties: false
    properties:
      account: {type: string}
      host: {type: string}
    required: [host, account]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {type: string}
          certificate:
            properties:
              expiresAt: {type: string}
              message: {type: string}
              valid: {type: boolean}
            required: [valid]
            type: object
          host: {type: string}
          leadsTo:
            enum: [Agent, Frontend]
            type: string
          message: {type: string}
          record:
            properties:
              name: {type: string}
              value: {type: string}
            type: object
          sharing:
            properties:
              account: {type: string}
              message: {type: string}
              sharedWith: {type: string}
            type: object
          state:
            enum: [Pending, Verified, Failed]
            type: string
        type: object
    type: object
  route: /v2/projects/{id}/operations/domain.share
domain.unshare:
  arguments:
    additionalProperties: false
    properties:
      host: {type: string}
    required: [host]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/domain.unshare
export.read:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      offsetBytes: {type: integer}
      sha256: {type: string}
    required: [agent, sha256, offsetBytes]
    type: object
  reply:
    properties:
      result: {contentEncoding: base64, type: string}
    type: object
  route: /v2/projects/{id}/operations/export.read
export.schedule:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      bucket:
        additionalProperties: {type: string}
        type: object
      everyHours: {type: integer}
      keep: {type: integer}
      passphrase: {type: string}
    required: [agent, bucket, passphrase, everyHours, keep]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/AgentResource'}
    type: object
  route: /v2/projects/{id}/operations/export.schedule
export.unschedule:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/export.unschedule
grant.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            createdAt: {type: string}
            createdBy: {type: string}
            expiresAt: {type: string}
            id: {type: integer}
            name: {type: string}
            parent: {type: string}
            resource: {type: string}
            role:
              enum: [caller, viewer, deployer, admin, owner]
              type: string
            state: {type: string}
            token: {type: string}
          required: [id]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/grant.list
grant.revoke:
  arguments:
    additionalProperties: false
    properties:
      id: {type: integer}
    required: [id]
    type: object
  reply:
    properties:
      result:
        properties:
          createdAt: {type: string}
          createdBy: {type: string}
          expiresAt: {type: string}
          id: {type: integer}
          name: {type: string}
          parent: {type: string}
          resource: {type: string}
          role:
            enum: [caller, viewer, deployer, admin, owner]
            type: string
          state: {type: string}
          token: {type: string}
        required: [id]
        type: object
    type: object
  route: /v2/projects/{id}/operations/grant.revoke
import.check:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      archive: {type: string}
      content:
        properties:
          annotations:
            additionalProperties: {type: string}
            type: object
          images:
            additionalProperties:
              properties:
                blobs:
                  items:
                    properties:
                      sha256: {type: string}
                      sizeBytes: {type: integer}
                    type: object
                  type: array
                manifests:
                  items: {type: string}
                  type: array
                mediaType: {type: string}
              type: object
            type: object
          manualFields:
            allOf:
            - {type: object}
            - {}
          name: {type: string}
          secrets:
            properties:
              build:
                additionalProperties: {type: string}
                type: object
              generated:
                additionalProperties: {type: string}
                type: object
              given:
                additionalProperties: {type: string}
                type: object
              missing:
                items: {type: string}
                type: array
            type: object
          source:
            properties:
              sha256: {type: string}
              sizeBytes: {type: integer}
            type: object
          spec:
            allOf:
            - {type: object}
            - {}
          suspended: {type: boolean}
        type: object
    required: [agent, archive, content]
    type: object
  reply:
    properties:
      result:
        enum: [ABSENT, LOADING, STARTED]
        type: string
    type: object
  route: /v2/projects/{id}/operations/import.check
import.check-replace:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      archive: {type: string}
      content:
        properties:
          annotations:
            additionalProperties: {type: string}
            type: object
          images:
            additionalProperties:
              properties:
                blobs:
                  items:
                    properties:
                      sha256: {type: string}
                      sizeBytes: {type: integer}
                    type: object
                  type: array
                manifests:
                  items: {type: string}
                  type: array
                mediaType: {type: string}
              type: object
            type: object
          manualFields:
            allOf:
            - {type: object}
            - {}
          name: {type: string}
          secrets:
            properties:
              build:
                additionalProperties: {type: string}
                type: object
              generated:
                additionalProperties: {type: string}
                type: object
              given:
                additionalProperties: {type: string}
                type: object
              missing:
                items: {type: string}
                type: array
            type: object
          source:
            properties:
              sha256: {type: string}
              sizeBytes: {type: integer}
            type: object
          spec:
            allOf:
            - {type: object}
            - {}
          suspended: {type: boolean}
        type: object
    required: [agent, archive, content]
    type: object
  reply:
    properties:
      result:
        enum: [ABSENT, LOADING, STARTED]
        type: string
    type: object
  route: /v2/projects/{id}/operations/import.check-replace
import.check-room:
  arguments:
    additionalProperties: false
    properties:
      agents:
        items:
          properties:
            annotations:
              additionalProperties: {type: string}
              type: object
            images:
              additionalProperties:
                properties:
                  blobs:
                    items:
                      properties:
                        sha256: {type: string}
                        sizeBytes: {type: integer}
                      type: object
                    type: array
                  manifests:
                    items: {type: string}
                    type: array
                  mediaType: {type: string}
                type: object
              type: object
            manualFields:
              allOf:
              - {type: object}
              - {}
            name: {type: string}
            secrets:
              properties:
                build:
                  additionalProperties: {type: string}
                  type: object
                generated:
                  additionalProperties: {type: string}
                  type: object
                given:
                  additionalProperties: {type: string}
                  type: object
                missing:
                  items: {type: string}
                  type: array
              type: object
            source:
              properties:
                sha256: {type: string}
                sizeBytes: {type: integer}
              type: object
            spec:
              allOf:
              - {type: object}
              - {}
            suspended: {type: boolean}
          type: object
        type: array
    required: [agents]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/import.check-room
import.discard:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      archive: {type: string}
    required: [agent, archive]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/import.discard
import.replace:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      archive: {type: string}
      content:
        properties:
          annotations:
            additionalProperties: {type: string}
            type: object
          images:
            additionalProperties:
              properties:
                blobs:
                  items:
                    properties:
                      sha256: {type: string}
                      sizeBytes: {type: integer}
                    type: object
                  type: array
                manifests:
                  items: {type: string}
                  type: array
                mediaType: {type: string}
              type: object
            type: object
          manualFields:
            allOf:
            - {type: object}
            - {}
          name: {type: string}
          secrets:
            properties:
              build:
                additionalProperties: {type: string}
                type: object
              generated:
                additionalProperties: {type: string}
                type: object
              given:
                additionalProperties: {type: string}
                type: object
              missing:
                items: {type: string}
                type: array
            type: object
          source:
            properties:
              sha256: {type: string}
              sizeBytes: {type: integer}
            type: object
          spec:
            allOf:
            - {type: object}
            - {}
          suspended: {type: boolean}
        type: object
    required: [agent, archive, content]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/import.replace
import.start:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      archive: {type: string}
      suspend: {type: boolean}
    required: [agent, archive]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/import.start
invite.create:
  arguments:
    additionalProperties: false
    properties:
      label: {type: string}
      lifetimeSeconds: {type: integer}
      role:
        enum: [owner, admin, viewer]
        type: string
    type: object
  reply:
    properties:
      result:
        properties:
          code: {type: string}
          createdBy: {type: string}
          expiresAt: {format: date-time, type: string}
          id: {type: string}
          label: {type: string}
          role:
            enum: [owner, admin, viewer]
            type: string
          url: {type: string}
        type: object
    type: object
  route: /v2/projects/{id}/operations/invite.create
invite.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            code: {type: string}
            createdBy: {type: string}
            expiresAt: {format: date-time, type: string}
            id: {type: string}
            label: {type: string}
            role:
              enum: [owner, admin, viewer]
              type: string
            url: {type: string}
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/invite.list
invite.revoke:
  arguments:
    additionalProperties: false
    properties:
      id: {type: string}
    required: [id]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/invite.revoke
job.cancel:
  arguments:
    additionalProperties: false
    properties:
      job: {type: string}
    required: [job]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/InferenceJobResource'}
    type: object
  route: /v2/projects/{id}/operations/job.cancel
job.get:
  arguments:
    additionalProperties: false
    properties:
      job: {type: string}
    required: [job]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/InferenceJobResource'}
    type: object
  route: /v2/projects/{id}/operations/job.get
job.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items: {$ref: '#/components/schemas/InferenceJobResource'}
        type: array
    type: object
  route: /v2/projects/{id}/operations/job.list
job.output:
  arguments:
    additionalProperties: false
    properties:
      job: {type: string}
    required: [job]
    type: object
  reply:
    properties:
      result:
        properties:
          sha256: {type: string}
          text: {type: string}
        type: object
    type: object
  route: /v2/projects/{id}/operations/job.output
job.receipt:
  arguments:
    additionalProperties: false
    properties:
      job: {type: string}
      window: {type: integer}
    required: [job]
    type: object
  reply:
    properties:
      result: {type: string}
    type: object
  route: /v2/projects/{id}/operations/job.receipt
job.submit:
  arguments:
    additionalProperties: false
    properties:
      job: {type: string}
      request:
        properties:
          budgetSatoshis: {type: integer}
          deadline: {format: date-time, type: string}
          maxTokens: {type: integer}
          model: {type: string}
          priority: {type: integer}
          program:
            properties:
              args:
                items: {type: string}
                type: array
              cpu: {type: string}
              gpu: {type: integer}
              image: {type: string}
              memory: {type: string}
            type: object
          prompt: {type: string}
          secret: {type: boolean}
        type: object
    required: [request]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/InferenceJobResource'}
    type: object
  route: /v2/projects/{id}/operations/job.submit
key.adopt:
  arguments:
    additionalProperties: false
    properties:
      id: {type: integer}
    required: [id]
    type: object
  reply:
    properties:
      result:
        properties:
          agents: {type: string}
          budgetSatoshis: {type: integer}
          calls: {type: integer}
          createdAt: {type: string}
          createdBy: {type: string}
          dailyBudgetSatoshis: {type: integer}
          expiresAt: {type: string}
          id: {type: integer}
          key: {type: string}
          lastCallAt: {type: string}
          maxPriceSatoshis: {type: integer}
          name: {type: string}
          parent: {type: string}
          requestsPerMinute: {type: integer}
          spentMsat: {type: integer}
          state: {type: string}
        required: [calls, id, spentMsat]
        type: object
    type: object
  route: /v2/projects/{id}/operations/key.adopt
key.create:
  arguments:
    additionalProperties: false
    properties:
      agents:
        items: {type: string}
        type: array
      budgetSatoshis: {type: integer}
      lifetimeSeconds: {type: integer}
      maxPriceSatoshis: {type: integer}
      name: {type: string}
      requestsPerMinute: {type: integer}
    type: object
  reply:
    properties:
      result:
        properties:
          expiresAt: {type: string}
          id: {type: integer}
          key: {type: string}
          name: {type: string}
          parent: {type: string}
          project: {type: string}
        required: [id]
        type: object
    type: object
  route: /v2/projects/{id}/operations/key.create
key.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            agents: {type: string}
            budgetSatoshis: {type: integer}
            calls: {type: integer}
            createdAt: {type: string}
            createdBy: {type: string}
            dailyBudgetSatoshis: {type: integer}
            expiresAt: {type: string}
            id: {type: integer}
            key: {type: string}
            lastCallAt: {type: string}
            maxPriceSatoshis: {type: integer}
            name: {type: string}
            parent: {type: string}
            requestsPerMinute: {type: integer}
            spentMsat: {type: integer}
            state: {type: string}
          required: [calls, id, spentMsat]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/key.list
key.revoke:
  arguments:
    additionalProperties: false
    properties:
      id: {type: integer}
    required: [id]
    type: object
  reply:
    properties:
      result:
        properties:
          agents: {type: string}
          budgetSatoshis: {type: integer}
          calls: {type: integer}
          createdAt: {type: string}
          createdBy: {type: string}
          dailyBudgetSatoshis: {type: integer}
          expiresAt: {type: string}
          id: {type: integer}
          key: {type: string}
          lastCallAt: {type: string}
          maxPriceSatoshis: {type: integer}
          name: {type: string}
          parent: {type: string}
          requestsPerMinute: {type: integer}
          spentMsat: {type: integer}
          state: {type: string}
        required: [calls, id, spentMsat]
        type: object
    type: object
  route: /v2/projects/{id}/operations/key.revoke
log.build:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result: {type: string}
    type: object
  route: /v2/projects/{id}/operations/log.build
log.read:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      filter:
        properties:
          before: {format: date-time, type: string}
          build: {type: boolean}
          cursor:
            additionalProperties: {format: date-time, type: string}
            type: object
          search: {type: string}
          since: {format: date-time, type: string}
          tail: {type: integer}
        type: object
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          cursor:
            additionalProperties: {format: date-time, type: string}
            type: object
          lines:
            items:
              properties:
                at: {format: date-time, type: string}
                line: {type: string}
                pod: {type: string}
              type: object
            type: array
          notes:
            items: {type: string}
            type: array
        required: [lines, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/log.read
member.accept:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/member.accept
member.credentials:
  arguments:
    additionalProperties: false
    properties:
      identityKey: {type: string}
      role:
        enum: [owner, admin, viewer]
        type: string
      withInvited: {type: boolean}
    required: [identityKey]
    type: object
  reply:
    properties:
      result:
        properties:
          keys:
            items:
              properties:
                agents: {type: string}
                budgetSatoshis: {type: integer}
                calls: {type: integer}
                createdAt: {type: string}
                createdBy: {type: string}
                dailyBudgetSatoshis: {type: integer}
                expiresAt: {type: string}
                id: {type: integer}
                key: {type: string}
                lastCallAt: {type: string}
                maxPriceSatoshis: {type: integer}
                name: {type: string}
                parent: {type: string}
                requestsPerMinute: {type: integer}
                spentMsat: {type: integer}
                state: {type: string}
              required: [calls, id, spentMsat]
              type: object
            type: array
          links:
            items:
              properties:
                code: {type: string}
                createdBy: {type: string}
                expiresAt: {format: date-time, type: string}
                id: {type: string}
                label: {type: string}
                role:
                  enum: [owner, admin, viewer]
                  type: string
                url: {type: string}
              type: object
            type: array
          members:
            items:
              properties:
                identityKey: {type: string}
                invitedBy: {type: string}
                role:
                  enum: [owner, admin, viewer]
                  type: string
              type: object
            type: array
          staying:
            items:
              properties:
                identityKey: {type: string}
                invitedBy: {type: string}
                role:
                  enum: [owner, admin, viewer]
                  type: string
              type: object
            type: array
          tokens:
            items:
              properties:
                createdAt: {type: string}
                createdBy: {type: string}
                expiresAt: {type: string}
                id: {type: integer}
                name: {type: string}
                parent: {type: string}
                resource: {type: string}
                role:
                  enum: [caller, viewer, deployer, admin, owner]
                  type: string
                state: {type: string}
                token: {type: string}
              required: [id]
              type: object
            type: array
        required: [keys, links, members, staying, tokens]
        type: object
    type: object
  route: /v2/projects/{id}/operations/member.credentials
member.label:
  arguments:
    additionalProperties: false
    properties:
      identityKey: {type: string}
      label: {type: string}
    required: [identityKey, label]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/member.label
member.labels:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        additionalProperties: {type: string}
        type: object
    type: object
  route: /v2/projects/{id}/operations/member.labels
member.leave:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/member.leave
member.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            identityKey: {type: string}
            invitedBy: {type: string}
            role:
              enum: [owner, admin, viewer]
              type: string
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/member.list
member.put:
  arguments:
    additionalProperties: false
    properties:
      member:
        properties:
          identityKey: {type: string}
          invitedBy: {type: string}
          role:
            enum: [owner, admin, viewer]
            type: string
        type: object
    required: [member]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/member.put
member.remove:
  arguments:
    additionalProperties: false
    properties:
      identityKey: {type: string}
      withInvited: {type: boolean}
    required: [identityKey]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/member.remove
model.chat:
  arguments:
    additionalProperties: false
    properties:
      maxTokens: {type: integer}
      messages:
        items:
          properties:
            content: {type: string}
            role: {type: string}
          type: object
        type: array
      model: {type: string}
    required: [model, messages]
    type: object
  reply:
    properties:
      result:
        properties:
          costMillisatoshis: {type: integer}
          finishReason: {type: string}
          inputTokens: {type: integer}
          outputTokens: {type: integer}
          text: {type: string}
        required: [costMillisatoshis, inputTokens, outputTokens]
        type: object
    type: object
  route: /v2/projects/{id}/operations/model.chat
model.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            abilities:
              items: {type: string}
              type: array
            chat: {type: boolean}
            contextWindow: {type: integer}
            id: {type: string}
            inputMillisatoshis: {type: integer}
            maxTokens: {type: integer}
            outputMillisatoshis: {type: integer}
            ready: {type: boolean}
            secondMillisatoshis: {type: integer}
            shared: {type: boolean}
          required: [abilities, chat, inputMillisatoshis, maxTokens, outputMillisatoshis, ready, secondMillisatoshis, shared]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/model.list
move.writers:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        items: {type: string}
        type: array
    type: object
  route: /v2/projects/{id}/operations/move.writers
one-off.get:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      id: {type: string}
    required: [agent, id]
    type: object
  reply:
    properties:
      result:
        properties:
          message: {type: string}
          pod: {type: string}
        type: object
    type: object
  route: /v2/projects/{id}/operations/one-off.get
one-off.hold:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      engine:
        enum: [mysql, mongo, redis, postgres]
        type: string
      id: {type: string}
    required: [agent, id]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/one-off.hold
one-off.hold-dump:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      engine:
        enum: [mysql, mongo, redis, postgres]
        type: string
      id: {type: string}
    required: [agent, id, engine]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/one-off.hold-dump
one-off.hold-volume:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      id: {type: string}
    required: [agent, id]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/one-off.hold-volume
one-off.release:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      id: {type: string}
    required: [agent, id]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/one-off.release
project.changes:
  arguments:
    additionalProperties: false
    properties:
      limit: {type: integer}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            action: {type: string}
            at: {format: date-time, type: string}
            by: {type: string}
            id: {type: integer}
            name: {type: string}
            status: {type: integer}
            step: {type: boolean}
            subject: {type: string}
          required: [id]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/project.changes
project.get:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/ProjectResource'}
    type: object
  route: /v2/projects/{id}/operations/project.get
project.notices:
  arguments:
    additionalProperties: false
    properties:
      limit: {type: integer}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            agent: {type: string}
            id: {type: integer}
            kind: {type: string}
            link: {type: string}
            message: {type: string}
            muted: {type: boolean}
            reason: {type: string}
            resolvedAt: {format: date-time, type: string}
            since: {format: date-time, type: string}
          required: [id, muted]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/project.notices
project.prune:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/project.prune
push.apply:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      push:
        properties:
          artifact: {type: string}
          deleteData: {type: boolean}
          flags:
            properties:
              access:
                properties:
                  access:
                    enum: [public, private, members]
                    type: string
                  openPaths:
                    items: {type: string}
                    type: array
                  pathPrices:
                    additionalProperties: {type: integer}
                    type: object
                  priceSatoshis: {type: integer}
                type: object
              application:
                properties:
                  buildVariables:
                    items: {type: string}
                    type: array
                  databases:
                    items: {type: string}
                    type: array
                  dockerfile: {type: string}
                  from: {type: string}
                  published: {type: boolean}
                  release: {type: string}
                  rules: {type: integer}
                  service: {type: string}
                  volumes:
                    items: {type: string}
                    type: array
                type: object
              egress:
                properties:
                  allowHosts:
                    items: {type: string}
                    type: array
                  open: {type: boolean}
                  removeHosts:
                    items: {type: string}
                    type: array
                  revealSecrets:
                    items: {type: string}
                    type: array
                  secrets:
                    items:
                      properties:
                        hosts:
                          items: {type: string}
                          type: array
                        name: {type: string}
                        place: {type: string}
                      type: object
                    type: array
                type: object
              environment:
                additionalProperties: {type: string}
                type: object
              models:
                properties:
                  dailyBudgetSatoshis: {type: integer}
                  wanted: {type: boolean}
                type: object
              program:
                properties:
                  buildCommand: {type: string}
                  builder: {type: string}
                  command: {type: string}
                  directory: {type: string}
                  entry: {type: string}
                  ports:
                    items: {type: integer}
                    type: array
                  runtime: {type: string}
                  runtimeVersion: {type: string}
                type: object
              run:
                properties:
                  memory: {type: string}
                  schedule:
                    additionalProperties: {type: string}
                    type: object
                  sessionAffinity: {type: boolean}
                type: object
              secrets:
                additionalProperties: {type: string}
                type: object
              unset:
                items: {type: string}
                type: array
            type: object
          git:
            properties:
              pollSeconds: {type: integer}
              previews:
                enum: [None, Branches, All]
                type: string
              revision: {type: string}
              token: {type: string}
              url: {type: string}
            type: object
          links:
            additionalProperties: {type: string}
            type: object
          manifest:
            properties:
              files:
                items: {type: string}
                type: array
              folders:
                items: {type: string}
                type: array
              json: {type: string}
              texts:
                additionalProperties: {type: string}
                type: object
            type: object
          plan:
            properties:
              digest: {type: string}
              healthCheck: {type: string}
              keepsSessions: {type: boolean}
              language:
                enum: [NODE, PYTHON, GO, RUST, RUBY, JAVA, PHP, DOTNET, STATIC, DOCKER, BUILDPACKS]
                type: string
              ports:
                items: {type: integer}
                type: array
              version: {type: string}
            type: object
          planned:
            allOf:
            - {type: object}
            - {}
          service: {type: string}
          withoutCompilers: {type: boolean}
        type: object
    required: [agent, push]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/push.apply
push.estimate:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      push:
        properties:
          artifact: {type: string}
          deleteData: {type: boolean}
          flags:
            properties:
              access:
                properties:
                  access:
                    enum: [public, private, members]
                    type: string
                  openPaths:
                    items: {type: string}
                    type: array
                  pathPrices:
                    additionalProperties: {type: integer}
                    type: object
                  priceSatoshis: {type: integer}
                type: object
              application:
                properties:
                  buildVariables:
                    items: {type: string}
                    type: array
                  databases:
                    items: {type: string}
                    type: array
                  dockerfile: {type: string}
                  from: {type: string}
                  published: {type: boolean}
                  release: {type: string}
                  rules: {type: integer}
                  service: {type: string}
                  volumes:
                    items: {type: string}
                    type: array
                type: object
              egress:
                properties:
                  allowHosts:
                    items: {type: string}
                    type: array
                  open: {type: boolean}
                  removeHosts:
                    items: {type: string}
                    type: array
                  revealSecrets:
                    items: {type: string}
                    type: array
                  secrets:
                    items:
                      properties:
                        hosts:
                          items: {type: string}
                          type: array
                        name: {type: string}
                        place: {type: string}
                      type: object
                    type: array
                type: object
              environment:
                additionalProperties: {type: string}
                type: object
              models:
                properties:
                  dailyBudgetSatoshis: {type: integer}
                  wanted: {type: boolean}
                type: object
              program:
                properties:
                  buildCommand: {type: string}
                  builder: {type: string}
                  command: {type: string}
                  directory: {type: string}
                  entry: {type: string}
                  ports:
                    items: {type: integer}
                    type: array
                  runtime: {type: string}
                  runtimeVersion: {type: string}
                type: object
              run:
                properties:
                  memory: {type: string}
                  schedule:
                    additionalProperties: {type: string}
                    type: object
                  sessionAffinity: {type: boolean}
                type: object
              secrets:
                additionalProperties: {type: string}
                type: object
              unset:
                items: {type: string}
                type: array
            type: object
          git:
            properties:
              pollSeconds: {type: integer}
              previews:
                enum: [None, Branches, All]
                type: string
              revision: {type: string}
              token: {type: string}
              url: {type: string}
            type: object
          links:
            additionalProperties: {type: string}
            type: object
          manifest:
            properties:
              files:
                items: {type: string}
                type: array
              folders:
                items: {type: string}
                type: array
              json: {type: string}
              texts:
                additionalProperties: {type: string}
                type: object
            type: object
          plan:
            properties:
              digest: {type: string}
              healthCheck: {type: string}
              keepsSessions: {type: boolean}
              language:
                enum: [NODE, PYTHON, GO, RUST, RUBY, JAVA, PHP, DOTNET, STATIC, DOCKER, BUILDPACKS]
                type: string
              ports:
                items: {type: integer}
                type: array
              version: {type: string}
            type: object
          planned:
            allOf:
            - {type: object}
            - {}
          service: {type: string}
          withoutCompilers: {type: boolean}
        type: object
    required: [agent, push]
    type: object
  reply:
    properties:
      result:
        properties:
          after:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
          backupVolume:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
          before:
            properties:
              cpuUnlimited: {type: boolean}
              range: {type: string}
              satoshisPerHourBusy: {type: integer}
              satoshisPerHourIdle: {type: integer}
              satoshisPerHourMax: {type: integer}
              satoshisPerHourMin: {type: integer}
              satoshisPerMonthTypical: {type: integer}
              typicalInCurrency: {type: string}
            type: object
        type: object
    type: object
  route: /v2/projects/{id}/operations/push.estimate
push.inspect:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          choice:
            properties:
              buildVariables:
                items: {type: string}
                type: array
              databases:
                items: {type: string}
                type: array
              dockerfile: {type: string}
              from: {type: string}
              published: {type: boolean}
              release: {type: string}
              rules: {type: integer}
              service: {type: string}
              volumes:
                items: {type: string}
                type: array
            type: object
          databases:
            items: {type: string}
            type: array
          plannedFields:
            items: {type: string}
            type: array
          secrets:
            items: {type: string}
            type: array
          served: {type: boolean}
          userNamespaces:
            properties:
              asUsualUser:
                items: {type: string}
                type: array
              byAgent:
                additionalProperties: {type: boolean}
                type: object
              offered: {type: boolean}
            type: object
          variables:
            additionalProperties: {type: string}
            type: object
        type: object
    type: object
  route: /v2/projects/{id}/operations/push.inspect
push.prepare:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          buildCommand: {type: string}
          builder: {type: string}
          command: {type: string}
          directory: {type: string}
          entry: {type: string}
          ports:
            items: {type: integer}
            type: array
          runtime: {type: string}
          runtimeVersion: {type: string}
        type: object
    type: object
  route: /v2/projects/{id}/operations/push.prepare
push.rotate-webhook:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          path: {type: string}
          secret: {type: string}
        type: object
    type: object
  route: /v2/projects/{id}/operations/push.rotate-webhook
push.validate:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      spec: {type: object}
    required: [agent, spec]
    type: object
  reply:
    properties:
      result:
        items: {type: string}
        type: array
    type: object
  route: /v2/projects/{id}/operations/push.validate
push.webhook:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          path: {type: string}
          secret: {type: string}
        type: object
    type: object
  route: /v2/projects/{id}/operations/push.webhook
runner.apply:
  arguments:
    additionalProperties: false
    properties:
      request:
        properties:
          abilities:
            items:
              enum: [chat, tools, json, vision, embeddings, rerank, classify]
              type: string
            type: array
          args:
            items: {type: string}
            type: array
          backend:
            enum: [mock, http, llama_cpp, vllm, onnx, openai]
            type: string
          callers: {type: integer}
          contextWindow: {type: integer}
          cpu: {type: string}
          gpu: {type: integer}
          inputMillisatoshis: {type: integer}
          jobType:
            enum: [EMBEDDING, RERANK, CLASSIFY, MODERATE, TOOL_CALL, SUMMARISE, GEN_CHUNK]
            type: string
          memory: {type: string}
          modelId: {type: string}
          modelStorage: {type: string}
          outputMillisatoshis: {type: integer}
          projectorSha256: {type: string}
          projectorSource: {type: string}
          sha256: {type: string}
          sleepAfterSeconds: {type: integer}
          source: {type: string}
        type: object
      runner: {type: string}
    required: [runner, request]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/RunnerResource'}
    type: object
  route: /v2/projects/{id}/operations/runner.apply
runner.delete:
  arguments:
    additionalProperties: false
    properties:
      runner: {type: string}
    required: [runner]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/runner.delete
runner.get:
  arguments:
    additionalProperties: false
    properties:
      runner: {type: string}
    required: [runner]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/RunnerResource'}
    type: object
  route: /v2/projects/{id}/operations/runner.get
runner.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items: {$ref: '#/components/schemas/RunnerResource'}
        type: array
    type: object
  route: /v2/projects/{id}/operations/runner.list
signer.trust:
  arguments:
    additionalProperties: false
    properties:
      signer:
        properties:
          apps:
            items: {type: string}
            type: array
          name: {type: string}
          notAfter: {type: string}
          notBefore: {type: string}
          publicKey: {type: string}
          requireSbom: {type: boolean}
          revoked: {type: boolean}
          sigstore:
            properties:
              identity: {type: string}
              issuer: {type: string}
            type: object
        type: object
    required: [signer]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/signer.trust
spore.delete:
  arguments:
    additionalProperties: false
    properties:
      spore: {type: string}
    required: [spore]
    type: object
  reply: {type: object}
  route: /v2/projects/{id}/operations/spore.delete
spore.get:
  arguments:
    additionalProperties: false
    properties:
      spore: {type: string}
    required: [spore]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/SporeResource'}
    type: object
  route: /v2/projects/{id}/operations/spore.get
spore.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items: {$ref: '#/components/schemas/SporeResource'}
        type: array
    type: object
  route: /v2/projects/{id}/operations/spore.list
spore.promote:
  arguments:
    additionalProperties: false
    properties:
      allowOlder: {type: boolean}
      digest: {type: string}
      spore: {type: string}
    required: [spore, digest]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/SporeResource'}
    type: object
  route: /v2/projects/{id}/operations/spore.promote
spore.rollback:
  arguments:
    additionalProperties: false
    properties:
      digest: {type: string}
      spore: {type: string}
    required: [spore]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/SporeResource'}
    type: object
  route: /v2/projects/{id}/operations/spore.rollback
spore.run:
  arguments:
    additionalProperties: false
    properties:
      request:
        properties:
          allowOlder: {type: boolean}
          cpuMilli: {type: integer}
          digest: {type: string}
          files:
            allOf:
            - additionalProperties: {contentEncoding: base64, type: string}
              type: object
            - additionalProperties: {contentEncoding: base64, type: string}
          instances: {type: integer}
          memoryMb: {type: integer}
          nodes: {type: integer}
          port: {type: integer}
          telemetry: {type: boolean}
          warmup: {type: string}
        type: object
      spore: {type: string}
    required: [spore, request]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/SporeResource'}
    type: object
  route: /v2/projects/{id}/operations/spore.run
spore.stop:
  arguments:
    additionalProperties: false
    properties:
      spore: {type: string}
    required: [spore]
    type: object
  reply:
    properties:
      result: {$ref: '#/components/schemas/SporeResource'}
    type: object
  route: /v2/projects/{id}/operations/spore.stop
template.get:
  arguments:
    additionalProperties: false
    properties:
      template: {type: string}
    required: [template]
    type: object
  reply:
    properties:
      result:
        properties:
          compose: {type: string}
          template:
            properties:
              category: {type: string}
              description: {type: string}
              documentation: {type: string}
              fromProvider: {type: boolean}
              name: {type: string}
              next: {type: string}
              started: {type: boolean}
              startedHow: {type: string}
              tags:
                items: {type: string}
                type: array
              title: {type: string}
            required: [fromProvider, started, tags]
            type: object
        type: object
    type: object
  route: /v2/projects/{id}/operations/template.get
template.list:
  arguments:
    additionalProperties: false
    properties:
      search: {type: string}
    type: object
  reply:
    properties:
      result:
        properties:
          templates:
            items:
              properties:
                category: {type: string}
                description: {type: string}
                documentation: {type: string}
                fromProvider: {type: boolean}
                name: {type: string}
                next: {type: string}
                started: {type: boolean}
                startedHow: {type: string}
                tags:
                  items: {type: string}
                  type: array
                title: {type: string}
              required: [fromProvider, started, tags]
              type: object
            type: array
          warning: {type: string}
        required: [templates]
        type: object
    type: object
  route: /v2/projects/{id}/operations/template.list
token.adopt:
  arguments:
    additionalProperties: false
    properties:
      id: {type: integer}
    required: [id]
    type: object
  reply:
    properties:
      result:
        properties:
          createdAt: {type: string}
          createdBy: {type: string}
          expiresAt: {type: string}
          id: {type: integer}
          name: {type: string}
          parent: {type: string}
          resource: {type: string}
          role:
            enum: [caller, viewer, deployer, admin, owner]
            type: string
          state: {type: string}
          token: {type: string}
        required: [id]
        type: object
    type: object
  route: /v2/projects/{id}/operations/token.adopt
token.create:
  arguments:
    additionalProperties: false
    properties:
      lifetimeSeconds: {type: integer}
      name: {type: string}
      role:
        enum: [caller, viewer, deployer, admin, owner]
        type: string
    required: [role, lifetimeSeconds]
    type: object
  reply:
    properties:
      result:
        properties:
          createdAt: {type: string}
          createdBy: {type: string}
          expiresAt: {type: string}
          id: {type: integer}
          name: {type: string}
          parent: {type: string}
          resource: {type: string}
          role:
            enum: [caller, viewer, deployer, admin, owner]
            type: string
          state: {type: string}
          token: {type: string}
        required: [id]
        type: object
    type: object
  route: /v2/projects/{id}/operations/token.create
token.list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            createdAt: {type: string}
            createdBy: {type: string}
            expiresAt: {type: string}
            id: {type: integer}
            name: {type: string}
            parent: {type: string}
            resource: {type: string}
            role:
              enum: [caller, viewer, deployer, admin, owner]
              type: string
            state: {type: string}
            token: {type: string}
          required: [id]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/token.list
token.revoke:
  arguments:
    additionalProperties: false
    properties:
      id: {type: integer}
    required: [id]
    type: object
  reply:
    properties:
      result:
        properties:
          createdAt: {type: string}
          createdBy: {type: string}
          expiresAt: {type: string}
          id: {type: integer}
          name: {type: string}
          parent: {type: string}
          resource: {type: string}
          role:
            enum: [caller, viewer, deployer, admin, owner]
            type: string
          state: {type: string}
          token: {type: string}
        required: [id]
        type: object
    type: object
  route: /v2/projects/{id}/operations/token.revoke
variable.list:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            name: {type: string}
            secret: {type: boolean}
            value: {type: string}
          required: [secret]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/variable.list
variable.pending:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            liveAsSecret: {type: boolean}
            liveValue: {type: string}
            name: {type: string}
          required: [liveAsSecret]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/variable.pending
variable.provided:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            name: {type: string}
            secret: {type: boolean}
            value: {type: string}
          required: [secret]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/variable.provided
variable.set:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      generation: {type: integer}
      secrets:
        additionalProperties: {type: string}
        type: object
      unpin: {type: boolean}
      unset:
        items: {type: string}
        type: array
      variables:
        additionalProperties: {type: string}
        type: object
    required: [agent]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/variable.set
variable.unset:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      names:
        items: {type: string}
        type: array
    required: [agent, names]
    type: object
  reply:
    properties:
      result:
        properties:
          agent: {$ref: '#/components/schemas/AgentResource'}
          fields:
            items: {type: string}
            type: array
          notes:
            items: {type: string}
            type: array
        required: [fields, notes]
        type: object
    type: object
  route: /v2/projects/{id}/operations/variable.unset
variable.values:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  reply:
    properties:
      result:
        items:
          properties:
            name: {type: string}
            secret: {type: boolean}
            value: {type: string}
          required: [secret]
          type: object
        type: array
    type: object
  route: /v2/projects/{id}/operations/variable.values
