# These are the MCP tools of b3620170, without descriptions. Never change them.
address_get:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
address_use:
  arguments:
    additionalProperties: false
    properties:
      readable: {type: boolean}
    required: [readable]
    type: object
  needsAllowDestroy: false
agent_delete:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: true
agent_earnings:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      days: {type: integer}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_estimate:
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
  needsAllowDestroy: false
agent_get:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_inspect:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
agent_metrics:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_pods:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_problems:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    type: object
  needsAllowDestroy: false
agent_releases:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_resize:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      memory: {type: string}
    required: [agent, memory]
    type: object
  needsAllowDestroy: false
agent_restart:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_resume:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_rollback:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      deleteData: {type: boolean}
      release: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_rollback_estimate:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      release: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_scale:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      max: {type: integer}
      min: {type: integer}
      replicas: {type: integer}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_series:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      minutes: {type: integer}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_set:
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
  needsAllowDestroy: false
agent_settings:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_suspend:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
agent_wait:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      ignoreFetch: {type: boolean}
    required: [agent]
    type: object
  needsAllowDestroy: false
billing_balance:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
billing_costs:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      day: {type: string}
      days: {type: integer}
      month: {type: string}
    type: object
  needsAllowDestroy: false
billing_deposit:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
billing_deposit_notice:
  arguments:
    additionalProperties: false
    properties:
      txid: {type: string}
    required: [txid]
    type: object
  needsAllowDestroy: false
billing_entries:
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
  needsAllowDestroy: false
billing_history:
  arguments:
    additionalProperties: false
    properties:
      days: {type: integer}
    type: object
  needsAllowDestroy: false
billing_limit:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
billing_prices:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
billing_statement:
  arguments:
    additionalProperties: false
    properties:
      month: {type: string}
    type: object
  needsAllowDestroy: false
billing_transactions:
  arguments:
    additionalProperties: false
    properties:
      beforeId: {type: integer}
      limit: {type: integer}
    type: object
  needsAllowDestroy: false
call_list:
  arguments:
    additionalProperties: false
    properties:
      before: {type: integer}
      limit: {type: integer}
      side:
        enum: [paid, earned]
        type: string
    type: object
  needsAllowDestroy: false
data_list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
data_purge:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      volumes:
        items: {type: string}
        type: array
    required: [agent]
    type: object
  needsAllowDestroy: true
data_restore:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      volumes:
        items: {type: string}
        type: array
    required: [agent]
    type: object
  needsAllowDestroy: false
database_backup:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      engine:
        enum: [mysql, mongo, redis, postgres]
        type: string
    required: [agent, engine]
    type: object
  needsAllowDestroy: false
database_delete_backup:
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
  needsAllowDestroy: true
database_list:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
database_restore:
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
  needsAllowDestroy: true
database_rotate:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      engine:
        enum: [mysql, mongo, redis, postgres]
        type: string
    required: [agent, engine]
    type: object
  needsAllowDestroy: false
deploy:
  arguments:
    additionalProperties: false
    properties:
      folder: {type: string}
      name: {type: string}
      noWait: {type: boolean}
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
    required: [folder]
    type: object
  needsAllowDestroy: false
deploy_apply:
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
  needsAllowDestroy: false
deploy_plan:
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
  needsAllowDestroy: false
deploy_wait:
  arguments:
    additionalProperties: false
    properties:
      folder: {type: string}
      name: {type: string}
    required: [folder]
    type: object
  needsAllowDestroy: false
domain_add:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      frontend: {type: boolean}
      host: {type: string}
    required: [host]
    type: object
  needsAllowDestroy: false
domain_list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
domain_remove:
  arguments:
    additionalProperties: false
    properties:
      host: {type: string}
    required: [host]
    type: object
  needsAllowDestroy: true
invite_list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
job_cancel:
  arguments:
    additionalProperties: false
    properties:
      job: {type: string}
    required: [job]
    type: object
  needsAllowDestroy: false
job_get:
  arguments:
    additionalProperties: false
    properties:
      job: {type: string}
    required: [job]
    type: object
  needsAllowDestroy: false
job_list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
job_output:
  arguments:
    additionalProperties: false
    properties:
      job: {type: string}
    required: [job]
    type: object
  needsAllowDestroy: false
job_receipt:
  arguments:
    additionalProperties: false
    properties:
      job: {type: string}
      window: {type: integer}
    required: [job]
    type: object
  needsAllowDestroy: false
job_submit:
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
  needsAllowDestroy: false
key_list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
key_revoke:
  arguments:
    additionalProperties: false
    properties:
      id: {type: integer}
    required: [id]
    type: object
  needsAllowDestroy: true
log_build:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
log_read:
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
  needsAllowDestroy: false
member_labels:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
member_list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
model_list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
project_get:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
project_notices:
  arguments:
    additionalProperties: false
    properties:
      limit: {type: integer}
    type: object
  needsAllowDestroy: false
runner_apply:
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
  needsAllowDestroy: false
runner_delete:
  arguments:
    additionalProperties: false
    properties:
      runner: {type: string}
    required: [runner]
    type: object
  needsAllowDestroy: true
runner_get:
  arguments:
    additionalProperties: false
    properties:
      runner: {type: string}
    required: [runner]
    type: object
  needsAllowDestroy: false
runner_list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
spore_delete:
  arguments:
    additionalProperties: false
    properties:
      spore: {type: string}
    required: [spore]
    type: object
  needsAllowDestroy: true
spore_get:
  arguments:
    additionalProperties: false
    properties:
      spore: {type: string}
    required: [spore]
    type: object
  needsAllowDestroy: false
spore_list:
  arguments:
    additionalProperties: false
    properties: {}
    type: object
  needsAllowDestroy: false
spore_promote:
  arguments:
    additionalProperties: false
    properties:
      allowOlder: {type: boolean}
      digest: {type: string}
      spore: {type: string}
    required: [spore, digest]
    type: object
  needsAllowDestroy: false
spore_rollback:
  arguments:
    additionalProperties: false
    properties:
      digest: {type: string}
      spore: {type: string}
    required: [spore]
    type: object
  needsAllowDestroy: false
spore_run:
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
  needsAllowDestroy: false
spore_stop:
  arguments:
    additionalProperties: false
    properties:
      spore: {type: string}
    required: [spore]
    type: object
  needsAllowDestroy: false
template_get:
  arguments:
    additionalProperties: false
    properties:
      template: {type: string}
    required: [template]
    type: object
  needsAllowDestroy: false
template_list:
  arguments:
    additionalProperties: false
    properties:
      search: {type: string}
    type: object
  needsAllowDestroy: false
variable_list:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
variable_provided:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
    required: [agent]
    type: object
  needsAllowDestroy: false
variable_set:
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
  needsAllowDestroy: false
variable_unset:
  arguments:
    additionalProperties: false
    properties:
      agent: {type: string}
      names:
        items: {type: string}
        type: array
    required: [agent, names]
    type: object
  needsAllowDestroy: false
