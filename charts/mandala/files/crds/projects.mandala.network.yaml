# Generated from the classes of the module crds: change those, then run
#   mvn -pl crds test -Dtest=CommittedCrdsMatchTheClassesTest -Dcrds.write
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
          properties:
            spec:
              properties:
                admins:
                  description: "Identity keys that may use the project through the signed API, at most 100. Empty: only Kubernetes users with rights on the resource. Default empty. Can be changed."
                  items:
                    properties:
                      identityKey:
                        description: "Compressed secp256k1 public key in lower-case hex, 66 characters. It signs the requests of this person or program."
                        maxLength: 66
                        type: string
                        x-kubernetes-validations:
                          - message: "admins[].identityKey must be a compressed public key: 66 hex digits in lower case that begin with 02 or 03"
                            rule: "self.matches(r'^0[23][0-9a-f]{64}$')"
                      role:
                        default: admin
                        description: "What the key may do. owner: everything, also delete the project and change owners; admin: deploy, configure, top up, change admins and viewers; viewer: read. Default admin. Can be changed."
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
                bridge:
                  default:
                    revealSecrets: false
                    blockchainFunding: false
                  description: What those who use the project with a key get through the signed API. Can be changed.
                  properties:
                    blockchainFunding:
                      default: false
                      description: "Whether the project has a key of its own: its pods are given SERVER_PRIVATE_KEY and NETWORK, and the node pays satoshis of the balance to it once. The bridge makes the key before it sets this. Default false. Can be changed; the key stays."
                      type: boolean
                    revealSecrets:
                      default: false
                      description: "Whether owners and admins are shown variables whose names look secret, as tools of older nodes that pay a key among them need; viewers never are. Default false. Can be changed."
                      type: boolean
                  type: object
                displayName:
                  description: "Name for people, up to 100 characters. Absent: the name of the resource. Can be changed."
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
                  description: What happens when the balance falls. Can be changed.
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
                      description: "Balances in satoshis, also below 0: the contacts are told each time the balance falls below one of them or rises to it again. Below the lowest that is still above suspendBelowSatoshis the project counts as running low. At most 10; an empty list: none. Default: 10 from 1000000000 down to -10000000000. Can be changed."
                      items:
                        maximum: 2100000000000000
                        minimum: -2100000000000000
                        type: integer
                      maxItems: 10
                      type: array
                      x-kubernetes-list-type: set
                    contacts:
                      default: {}
                      description: Who is told when the balance crosses one of alertsAtSatoshis. Can be changed.
                      properties:
                        emails:
                          description: "E-mail addresses, at most 10 of at most 254 characters. Default none. Can be changed."
                          items:
                            maxLength: 254
                            minLength: 3
                            pattern: "^[^\\s@,;:<>()\"\\\\]+@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+$"
                            type: string
                          maxItems: 10
                          type: array
                          x-kubernetes-list-type: set
                        webhooks:
                          description: "https URLs that get a POST, signed with the key of the node; at most 5 of at most 500 characters. Default none. Can be changed."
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
                      description: "How long a project may sleep for want of money before all its volumes are deleted, those of databases and those that are to be kept included, such as 30d. Events and the condition Funded say when. Absent: they are never deleted. Can be changed."
                      maxLength: 7
                      type: string
                      x-kubernetes-validations:
                        - message: "funding.reclaimAfter must be a whole number and one of s, m, h and d, such as 90s or 14d"
                          rule: "self.matches(r'^[0-9]{1,6}(s|m|h|d)$')"
                    suspendBelowSatoshis:
                      default: 0
                      description: "Satoshis. Below this balance all agents of the project are put to sleep: no routes, no pods, all data kept. Default 0. Can be changed."
                      maximum: 2100000000000000
                      minimum: 0
                      type: integer
                  type: object
                isolation:
                  default:
                    podSecurity: restricted
                    egress: internet
                  description: How the pods are kept apart from others and from the node. Can be changed.
                  properties:
                    egress:
                      default: internet
                      description: "Where pods may connect to beside DNS and their own namespace. internet: public addresses, never private, link-local, metadata or cluster addresses; none: nowhere. Default internet. Can be changed at once."
                      enum:
                        - internet
                        - none
                      type: string
                    podSecurity:
                      default: restricted
                      description: "Pod Security Standard that the namespace enforces. restricted: no root, no capabilities; baseline: root inside the container is allowed. Default restricted. Can be changed; it holds for new pods."
                      enum:
                        - baseline
                        - restricted
                      type: string
                    runtimeClassName:
                      description: "RuntimeClass of all pods, such as one of gVisor or Kata that the provider has installed. Absent: the node's own runtime. Can be changed; pods are replaced."
                      maxLength: 253
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                      type: string
                  type: object
                network:
                  default: main
                  description: "Blockchain network whose satoshis pay for the project: main or test. Default main. Cannot be changed."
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
                  description: The most that all pods and volumes of the project may ask for. Can be changed.
                  properties:
                    cpu:
                      default: "4"
                      description: "CPU cores that all pods together may request, builds included, such as 4 or 2500m. Default 4. Can be changed; running pods stay when it is lowered."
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
                      description: Whole GPUs that all pods together may request. Default 0. Can be changed.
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
                      description: "Memory in bytes that all pods together may request, builds included, such as 8Gi. Default 8Gi. Can be changed; running pods stay when it is lowered."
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
                      description: "Pods at one time, builds included. Default 20. Can be changed."
                      maximum: 10000
                      minimum: 0
                      type: integer
                    storage:
                      default: 20Gi
                      description: "Bytes that all volumes together may request, such as 20Gi. Default 20Gi. Can be changed; volumes stay when it is lowered."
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
                  description: "Keys whose signed bundles the spores of the project accept, at most 100. Empty: no bundle is accepted. Default empty. Can be changed."
                  items:
                    properties:
                      apps:
                        description: "Names of the apps that the key may sign, as in the manifest of the bundle. Empty: every app. Default empty. Can be changed."
                        items:
                          maxLength: 100
                          minLength: 1
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: set
                      name:
                        description: Name of the signer in messages; unique in the project.
                        maxLength: 63
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                        type: string
                      notAfter:
                        description: "Instant from which the key is no longer good (RFC 3339). Absent: never. Can be changed."
                        type: string
                        format: date-time
                      notBefore:
                        description: "First instant at which the key is good (RFC 3339). Absent: always. Can be changed."
                        type: string
                        format: date-time
                      publicKey:
                        description: "Raw Ed25519 public key, 32 bytes, in padded base64 (44 characters). Can be changed."
                        maxLength: 44
                        pattern: "^[A-Za-z0-9+/]{43}=$"
                        type: string
                      revoked:
                        default: false
                        description: "true refuses every bundle of this key, also those that run now: they are stopped. Default false. Can be changed."
                        type: boolean
                    required:
                      - name
                      - publicKey
                    type: object
                    x-kubernetes-validations:
                      - message: notBefore must be earlier than notAfter
                        rule: '!has(self.notBefore) || !has(self.notAfter) || self.notBefore < self.notAfter'
                  maxItems: 100
                  type: array
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-list-type: map
              type: object
              x-kubernetes-validations:
                - message: "network cannot be changed: the balance is in its satoshis; make another Project for the other network"
                  rule: self.network == oldSelf.network
                - message: "admins needs at least one entry with role owner, or must be empty"
                  rule: "!has(self.admins) || self.admins.size() == 0 || self.admins.exists(a, a.role == 'owner')"
              description: "What should be: written by people and programs, read by the node."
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
                  description: Number of Agents in the namespace.
                  minimum: 0
                  type: integer
                balance:
                  description: "The money of the project. Absent: no ledger is connected."
                  properties:
                    asOf:
                      description: Since when the ledger has this balance (RFC 3339).
                      type: string
                      format: date-time
                    runway:
                      description: "How long the balance lasts at the present use, such as 12d or 3h. Absent: not known, or nothing is used."
                      maxLength: 20
                      type: string
                    satoshis:
                      description: Balance in satoshis; negative when more was used than was paid.
                      type: integer
                    satoshisPerHour:
                      description: "Satoshis per hour that were used of late. Absent: not known."
                      minimum: 0
                      type: integer
                  type: object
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
                namespace:
                  description: Namespace that belongs to the project.
                  maxLength: 63
                  type: string
                observedGeneration:
                  description: The metadata.generation that this status answers.
                  minimum: 0
                  type: integer
                projectId:
                  description: Identity of the project in the ledger and in the signed API. It does not change.
                  maxLength: 63
                  type: string
                registry:
                  description: Where sources and images of the project are stored.
                  properties:
                    host:
                      description: "Host and port of the registry, as in image references."
                      maxLength: 255
                      type: string
                    repository:
                      description: "Prefix of the project's repositories in it, such as demo."
                      maxLength: 255
                      type: string
                  type: object
              type: object
              description: "What is: written by the node only."
          type: object
          x-kubernetes-validations:
            - message: "the name of a Project has at most 40 characters: it is part of its namespace and of host names"
              rule: self.metadata.name.size() <= 40
            - message: "the name of a Project has only lower-case letters, digits and '-': it is a part of host names"
              rule: "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
            - message: the names mandala and system belong to the node; choose another name
              rule: "!(self.metadata.name in ['mandala', 'system'])"
          description: "A tenant: one namespace with its quota and its isolation, and one balance that pays for what runs in it."
      served: true
      storage: true
      subresources:
        status: {}
