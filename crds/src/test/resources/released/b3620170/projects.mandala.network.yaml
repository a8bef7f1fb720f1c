# The schema of b3620170, without descriptions and CEL rules.
properties:
  spec:
    default:
      bridge: {blockchainFunding: false, revealSecrets: false}
      funding:
        alertsAtSatoshis: [1000000000, 200000000, 30000000, 10000000, 0, -1000000, -20000000, -100000000, -1000000000, -10000000000]
        contacts: {}
        suspendBelowSatoshis: 0
      isolation: {egress: internet, podSecurity: restricted}
      network: main
      quota: {cpu: '4', gpu: '0', memory: 8Gi, pods: 20, storage: 20Gi}
    properties:
      admins:
        items:
          properties:
            identityKey: {maxLength: 66, type: string}
            invitedBy: {maxLength: 66, type: string}
            role:
              default: admin
              enum: [admin, owner, viewer]
              type: string
          required: [identityKey]
          type: object
        maxItems: 100
        type: array
        x-kubernetes-list-map-keys: [identityKey]
        x-kubernetes-list-type: map
      block:
        properties:
          reason: {maxLength: 500, minLength: 1, type: string}
        required: [reason]
        type: object
      bridge:
        default: {blockchainFunding: false, revealSecrets: false}
        properties:
          blockchainFunding: {default: false, type: boolean}
          earlyNamespace: {type: boolean}
          revealSecrets: {default: false, type: boolean}
        type: object
      displayName: {maxLength: 100, type: string}
      funding:
        default:
          alertsAtSatoshis: [1000000000, 200000000, 30000000, 10000000, 0, -1000000, -20000000, -100000000, -1000000000, -10000000000]
          contacts: {}
          suspendBelowSatoshis: 0
        properties:
          alertsAtSatoshis:
            default: [1000000000, 200000000, 30000000, 10000000, 0, -1000000, -20000000, -100000000, -1000000000, -10000000000]
            items: {maximum: 2100000000000000, minimum: -2100000000000000, type: integer}
            maxItems: 10
            type: array
            x-kubernetes-list-type: set
          contacts:
            default: {}
            properties:
              emails:
                items: {maxLength: 254, minLength: 3, pattern: '^[^\s@,;:<>()"\\]+@[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+$', type: string}
                maxItems: 10
                type: array
                x-kubernetes-list-type: set
              webhooks:
                items: {maxLength: 500, minLength: 9, pattern: '^https://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?([/?][^\s#@<>"\\]*)?$', type: string}
                maxItems: 5
                type: array
                x-kubernetes-list-type: set
            type: object
          reclaimAfter: {maxLength: 7, type: string}
          suspendBelowSatoshis: {default: 0, maximum: 2100000000000000, minimum: 0, type: integer}
        type: object
      isolation:
        default: {egress: internet, podSecurity: restricted}
        properties:
          egress:
            default: internet
            enum: [internet, none]
            type: string
          mail:
            enum: [closed, open]
            type: string
          nodeSelector:
            additionalProperties: {maxLength: 63, type: string}
            maxProperties: 20
            type: object
          podSecurity:
            default: restricted
            enum: [baseline, restricted]
            type: string
          runtimeClassName: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
        type: object
      network:
        default: main
        enum: [main, test]
        type: string
      quota:
        default: {cpu: '4', gpu: '0', memory: 8Gi, pods: 20, storage: 20Gi}
        properties:
          cpu:
            anyOf:
            - {type: integer}
            - {type: string}
            default: '4'
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
          gpu:
            anyOf:
            - {type: integer}
            - {type: string}
            default: '0'
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
          memory:
            anyOf:
            - {type: integer}
            - {type: string}
            default: 8Gi
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
          pods: {default: 20, maximum: 10000, minimum: 0, type: integer}
          registry:
            anyOf:
            - {type: integer}
            - {type: string}
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
          storage:
            anyOf:
            - {type: integer}
            - {type: string}
            default: 20Gi
            maxLength: 30
            pattern: ^[0-9]{1,15}(\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$
            x-kubernetes-int-or-string: true
        type: object
      trustedSigners:
        items:
          properties:
            apps:
              items: {maxLength: 100, minLength: 1, type: string}
              maxItems: 100
              type: array
              x-kubernetes-list-type: set
            name: {maxLength: 63, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
            notAfter: {format: date-time, type: string}
            notBefore: {format: date-time, type: string}
            publicKey: {maxLength: 44, pattern: '^[A-Za-z0-9+/]{43}=$', type: string}
            requireSbom: {type: boolean}
            revoked: {default: false, type: boolean}
            sigstore:
              properties:
                identity: {maxLength: 500, pattern: '^([!-)+-~]+|[a-z]+://[!-)+-.0-~]+/[!-)+-~]+/[*])$', type: string}
                issuer: {maxLength: 255, pattern: '^https?://[!-)+-~]+$', type: string}
              required: [identity, issuer]
              type: object
          required: [name]
          type: object
        maxItems: 100
        type: array
        x-kubernetes-list-map-keys: [name]
        x-kubernetes-list-type: map
    type: object
  status:
    default: {observedGeneration: -1}
    properties:
      agents: {minimum: 0, type: integer}
      balance:
        properties:
          asOf: {format: date-time, type: string}
          depositAddress: {maxLength: 40, type: string}
          runway: {maxLength: 20, type: string}
          satoshis: {type: integer}
          satoshisPerHour: {minimum: 0, type: integer}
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
      namespace: {maxLength: 63, type: string}
      observedGeneration: {minimum: -1, type: integer}
      projectId: {maxLength: 63, type: string}
      registry:
        properties:
          host: {maxLength: 255, type: string}
          repository: {maxLength: 255, type: string}
        type: object
    type: object
type: object
