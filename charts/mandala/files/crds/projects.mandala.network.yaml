# Generated from the classes of the module crds: change those, then run
#   mvn -pl crds -am test -Dtest=CommittedCrdsMatchTheClassesTest -Dsurefire.failIfNoSpecifiedTests=false -Dcrds.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: projects.mandala.network
spec:
  group: mandala.network
  names:
    kind: Project
    categories:
      - mandala
    plural: projects
    shortNames:
      - mproj
    singular: project
  scope: Cluster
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
        - jsonPath: .status.namespace
          name: Namespace
          priority: 0
          type: string
        - jsonPath: .status.agents
          name: Agents
          priority: 0
          type: integer
        - format: int64
          jsonPath: .status.balance.satoshis
          name: Satoshis
          priority: 0
          type: integer
        - jsonPath: .status.balance.runway
          name: Runway
          priority: 0
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          priority: 0
          type: date
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
          name: Message
          priority: 1
          type: string
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: "A tenant: an isolated namespace with a quota and a balance."
          properties:
            spec:
              properties:
                admins:
                  description: Keys with access to the signed API. Needs an owner unless empty.
                  items:
                    properties:
                      identityKey:
                        description: "Compressed secp256k1 public key, in lowercase hex."
                        maxLength: 66
                        type: string
                        x-kubernetes-validations:
                          - message: "admins[].identityKey must be a compressed public key: 66 hex digits in lower case that begin with 02 or 03"
                            rule: "self.matches(r'^0[23][0-9a-f]{64}$')"
                      invitedBy:
                        description: "Who added the key, until it accepts. Until then it reaches the project only by ID, and the project counts toward none of its limits. Unset: accepted."
                        maxLength: 66
                        type: string
                      role:
                        default: admin
                        description: Viewers read. Admins do everything except change owners and delete the project. Default admin.
                        enum:
                          - admin
                          - owner
                          - viewer
                        type: string
                    required:
                      - identityKey
                    type: object
                  maxItems: 100
                  type: array
                  x-kubernetes-list-map-keys:
                    - identityKey
                  x-kubernetes-list-type: map
                block:
                  description: "Set by the provider: stops workloads, routes, API keys and tokens, and keeps the data. Unset: not blocked."
                  properties:
                    reason:
                      description: "Shown to the project's members, not to visitors."
                      maxLength: 500
                      minLength: 1
                      type: string
                  required:
                    - reason
                  type: object
                bridge:
                  default:
                    revealSecrets: false
                    blockchainFunding: false
                  description: Signed API settings.
                  properties:
                    blockchainFunding:
                      default: false
                      description: "Passes SERVER_PRIVATE_KEY and NETWORK to pods, and funds that key once. The bridge creates the key, then sets this. Default false."
                      type: boolean
                    earlyNamespace:
                      description: Creates the namespace before the first deposit. The bridge sets this to store a key or variables.
                      type: boolean
                    revealSecrets:
                      default: false
                      description: Shows secret-looking variables to owners and admins in the signed API. Default false.
                      type: boolean
                  type: object
                displayName:
                  description: "Unset: the resource name."
                  maxLength: 100
                  type: string
                funding:
                  default:
                    suspendBelowSatoshis: 0
                    alertsAtSatoshis:
                      - 1000000000
                      - 200000000
                      - 30000000
                      - 10000000
                      - 0
                      - -1000000
                      - -20000000
                      - -100000000
                      - -1000000000
                      - -10000000000
                    contacts: {}
                  description: Low-balance policy.
                  properties:
                    alertsAtSatoshis:
                      default:
                        - 1000000000
                        - 200000000
                        - 30000000
                        - 10000000
                        - 0
                        - -1000000
                        - -20000000
                        - -100000000
                        - -1000000000
                        - -10000000000
                      description: "Balances whose crossing alerts the contacts. Only the unchanged default list adds four alerts shortly before suspension. Empty: no alerts."
                      items:
                        maximum: 2100000000000000
                        minimum: -2100000000000000
                        type: integer
                      maxItems: 10
                      type: array
                      x-kubernetes-list-type: set
                    contacts:
                      default: {}
                      description: Alert recipients.
                      properties:
                        emails:
                          description: Email addresses.
                          items:
                            maxLength: 254
                            minLength: 3
                            pattern: "^[^\\s@,;:<>()\"\\\\]+@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+$"
                            type: string
                          maxItems: 10
                          type: array
                          x-kubernetes-list-type: set
                        webhooks:
                          description: HTTPS URLs that receive a signed POST.
                          items:
                            maxLength: 500
                            minLength: 9
                            pattern: "^https://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+\\])(:[0-9]{1,5})?([/?][^\\s#@<>\"\\\\]*)?$"
                            type: string
                          maxItems: 5
                          type: array
                          x-kubernetes-list-type: set
                      type: object
                    reclaimAfter:
                      description: "Suspension time after which all volumes are deleted, even retained ones. Unset: never."
                      maxLength: 7
                      type: string
                      x-kubernetes-validations:
                        - message: "funding.reclaimAfter must be a whole number and one of s, m, h and d, such as 90s or 14d"
                          rule: "self.matches(r'^[0-9]{1,6}(s|m|h|d)$')"
                    suspendBelowSatoshis:
                      default: 0
                      description: Balance below which pods and routes are removed; data stays. Default 0.
                      maximum: 2100000000000000
                      minimum: 0
                      type: integer
                  type: object
                isolation:
                  default:
                    podSecurity: restricted
                    egress: internet
                  description: Pod isolation.
                  properties:
                    egress:
                      default: internet
                      description: "Allowed beyond DNS and the namespace. internet excludes private, link-local, metadata and cluster addresses. Default internet."
                      enum:
                        - internet
                        - none
                      type: string
                    mail:
                      description: "Outgoing ports 25, 465 and 587. Unset: the chart's network.mail."
                      enum:
                        - closed
                        - open
                      type: string
                    nodeSelector:
                      additionalProperties:
                        maxLength: 63
                        type: string
                      description: Labels that the nodes of all pods must have. Changes restart pods.
                      maxProperties: 20
                      type: object
                    podSecurity:
                      default: restricted
                      description: Pod Security Standard for new pods; baseline allows root. Default restricted.
                      enum:
                        - baseline
                        - restricted
                      type: string
                    runtimeClassName:
                      description: "RuntimeClass of all pods, such as gVisor or Kata. Changes restart pods."
                      maxLength: 253
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                      type: string
                  type: object
                network:
                  default: main
                  description: Blockchain network of the balance. Default main. Immutable.
                  enum:
                    - main
                    - test
                  type: string
                quota:
                  default:
                    cpu: "4"
                    memory: 8Gi
                    storage: 20Gi
                    gpu: "0"
                    pods: 20
                  description: "Totals, including builds. Lowering them keeps existing pods and volumes."
                  properties:
                    cpu:
                      default: "4"
                      description: CPU requests. Default 4.
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: "quota.cpu is in cores: write 500m or 2, not 500M or 500Mi"
                          rule: isQuantity(string(self)) && quantity(string(self)).isLessThan(quantity('1M'))
                    gpu:
                      default: "0"
                      description: "Number of GPUs. Default: the chart's gpu.defaultQuota, which is 0 unless set."
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: quota.gpu is a whole number of GPUs
                          rule: isQuantity(string(self)) && quantity(string(self)).isInteger()
                    memory:
                      default: 8Gi
                      description: Memory requests. Default 8Gi.
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: "quota.memory is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                          rule: isQuantity(string(self)) && (quantity(string(self)).compareTo(quantity('0')) == 0 || !quantity(string(self)).isLessThan(quantity('1Mi')))
                    pods:
                      default: 20
                      description: Number of pods. Default 20.
                      maximum: 10000
                      minimum: 0
                      type: integer
                    registry:
                      description: "Size in the registry from which pushes are refused. Unset: the chart's diskLimits.registryGiB."
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: "quota.registry is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                          rule: isQuantity(string(self)) && (quantity(string(self)).compareTo(quantity('0')) == 0 || !quantity(string(self)).isLessThan(quantity('1Mi')))
                    storage:
                      default: 20Gi
                      description: Volume requests. Default 20Gi.
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: "quota.storage is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                          rule: isQuantity(string(self)) && (quantity(string(self)).compareTo(quantity('0')) == 0 || !quantity(string(self)).isLessThan(quantity('1Mi')))
                  type: object
                trustedSigners:
                  description: Keys and Sigstore identities whose bundles may run as Spores.
                  items:
                    properties:
                      apps:
                        description: "Apps it may sign. Empty: all."
                        items:
                          maxLength: 100
                          minLength: 1
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: set
                      name:
                        description: Unique signer name.
                        maxLength: 63
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                        type: string
                      notAfter:
                        description: End of validity.
                        type: string
                        format: date-time
                      notBefore:
                        description: Start of validity.
                        type: string
                        format: date-time
                      publicKey:
                        description: Raw Ed25519 key in padded base64. Unset with sigstore.
                        maxLength: 44
                        pattern: "^[A-Za-z0-9+/]{43}=$"
                        type: string
                      requireSbom:
                        description: "If true, its bundles start only with an SBOM that it has signed."
                        type: boolean
                      revoked:
                        default: false
                        description: Rejects its bundles and stops running ones. Default false.
                        type: boolean
                      sigstore:
                        description: "Trusts the bundles that this identity has signed, whatever their key."
                        properties:
                          identity:
                            description: "Email address or URI in the certificate. After a last slash, * matches any rest."
                            maxLength: 500
                            pattern: "^([!-)+-~]+|[a-z]+://[!-)+-.0-~]+/[!-)+-~]+/[*])$"
                            type: string
                          issuer:
                            description: URL of the OpenID Connect issuer.
                            maxLength: 255
                            pattern: "^https?://[!-)+-~]+$"
                            type: string
                        required:
                          - identity
                          - issuer
                        type: object
                    required:
                      - name
                    type: object
                    x-kubernetes-validations:
                      - message: notBefore must be earlier than notAfter
                        rule: '!has(self.notBefore) || !has(self.notAfter) || self.notBefore < self.notAfter'
                      - message: give either publicKey or sigstore
                        rule: has(self.publicKey) != has(self.sigstore)
                  maxItems: 100
                  type: array
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-list-type: map
              type: object
              x-kubernetes-validations:
                - message: "network cannot be changed: the balance is in its satoshis; create another Project for the other network"
                  rule: self.network == oldSelf.network
                - message: "admins needs at least one entry with role owner, or must be empty"
                  rule: "!has(self.admins) || self.admins.size() == 0 || self.admins.exists(a, a.role == 'owner')"
              description: Desired state.
              default:
                bridge:
                  revealSecrets: false
                  blockchainFunding: false
                funding:
                  suspendBelowSatoshis: 0
                  alertsAtSatoshis:
                    - 1000000000
                    - 200000000
                    - 30000000
                    - 10000000
                    - 0
                    - -1000000
                    - -20000000
                    - -100000000
                    - -1000000000
                    - -10000000000
                  contacts: {}
                isolation:
                  podSecurity: restricted
                  egress: internet
                network: main
                quota:
                  cpu: "4"
                  memory: 8Gi
                  storage: 20Gi
                  gpu: "0"
                  pods: 20
            status:
              properties:
                agents:
                  description: Number of Agents.
                  minimum: 0
                  type: integer
                balance:
                  description: Unset without a ledger.
                  properties:
                    asOf:
                      description: Time of the last change.
                      type: string
                      format: date-time
                    depositAddress:
                      description: BSV sent here tops it up. Unset if the provider offers none.
                      maxLength: 40
                      type: string
                    runway:
                      description: "Time left at current usage, such as 12d."
                      maxLength: 20
                      type: string
                    satoshis:
                      description: Negative means debt.
                      type: integer
                    satoshisPerHour:
                      description: Recent usage.
                      minimum: 0
                      type: integer
                  type: object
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
                namespace:
                  description: The project's namespace.
                  maxLength: 63
                  type: string
                observedGeneration:
                  description: "Last reconciled generation, or -1 before the first."
                  minimum: -1
                  type: integer
                projectId:
                  description: Permanent ID in the ledger and the signed API.
                  maxLength: 63
                  type: string
                registry:
                  description: Location of sources and images.
                  properties:
                    host:
                      description: Registry host and port.
                      maxLength: 255
                      type: string
                    repository:
                      description: Repository prefix.
                      maxLength: 255
                      type: string
                  type: object
              type: object
              description: "Observed state, set by the operator."
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - message: "the name of a Project has at most 40 characters: it is part of its namespace and of host names"
              rule: self.metadata.name.size() <= 40
            - message: "the name of a Project has only lower-case letters, digits and '-': it is part of host names"
              rule: "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
            - message: the names mandala and system are reserved; choose another name
              rule: "!(self.metadata.name in ['mandala', 'system'])"
      served: true
      storage: true
      subresources:
        status: {}
