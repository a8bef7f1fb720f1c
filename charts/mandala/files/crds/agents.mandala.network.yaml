# Generated from the classes of the module crds: change those, then run
#   mvn -pl crds test -Dtest=CommittedCrdsMatchTheClassesTest -Dcrds.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: agents.mandala.network
spec:
  group: mandala.network
  names:
    kind: Agent
    categories:
      - mandala
    plural: agents
    shortNames:
      - magent
    singular: agent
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
        - jsonPath: .status.url
          name: URL
          priority: 0
          type: string
        - jsonPath: .status.release
          name: Release
          priority: 0
          type: string
        - jsonPath: .status.readyReplicas
          name: Pods
          priority: 0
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
        - jsonPath: .status.image
          name: Image
          priority: 1
          type: string
        - jsonPath: .status.frontendUrl
          name: Frontend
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
                args:
                  description: "Replaces the arguments of the image. Empty: the arguments of the image. Default empty. Can be changed: pods are replaced."
                  items:
                    maxLength: 8192
                    type: string
                  maxItems: 256
                  type: array
                  x-kubernetes-list-type: atomic
                build:
                  description: "How the image is built; only with source.artifact. Absent: the defaults. Can be changed: a new build."
                  properties:
                    builder:
                      description: "Image of a builder of Cloud Native Buildpacks, such as heroku/builder:24; only with runtime buildpacks, which needs it. Can be changed: a new build."
                      maxLength: 500
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "build.builder must be the name of an image such as ghcr.io/example/app:1.2, without https://"
                          rule: "self.matches(r'^[a-zA-Z0-9][-a-zA-Z0-9._:/]*(@sha256:[a-f0-9]{64})?$')"
                        - message: "build.builder cannot be the id of an image: push it to a registry, and name it as repository:tag or repository@sha256:DIGEST"
                          rule: "!self.matches('^(sha256:[a-f0-9]+|[a-f0-9]{64})$')"
                    command:
                      description: "Shell command that builds the program once its dependencies are installed. Absent: what the files of the source say. Can be changed: a new build."
                      maxLength: 8192
                      type: string
                    directory:
                      description: "Folder of the artifact that holds the program. Absent: its root. Can be changed: a new build."
                      maxLength: 255
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "build.directory must be a path inside the source such as src/app, without spaces, .., a leading ./ or /, or a trailing /"
                          rule: "self.matches(r'^[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*(/[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)*$')"
                    dockerfile:
                      description: "Dockerfile relative to directory; only with runtime docker. Absent: Dockerfile. Can be changed: a new build."
                      maxLength: 255
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "build.dockerfile must be a path inside the source such as src/app, without spaces, .., a leading ./ or /, or a trailing /"
                          rule: "self.matches(r'^[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*(/[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)*$')"
                    entry:
                      description: "File that is started, relative to directory. Absent: found by the files of the source, as mandala agent plan shows. Can be changed: a new build."
                      maxLength: 255
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "build.entry must be a path inside the source such as src/app, without spaces, .., a leading ./ or /, or a trailing /"
                          rule: "self.matches(r'^[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*(/[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)*$')"
                    npmrc:
                      description: "Key of a Secret with npm settings (.npmrc) for private packages; only with runtime node. It is shown to the step that installs dependencies and to nothing else, but install scripts of packages run in that step and can read it: give it a token that may only read. Absent: none. Can be changed: a new build."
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
                    pipConf:
                      description: "Key of a Secret with pip settings (pip.conf) for private packages; only with runtime python. Shown as npmrc is. Absent: none. Can be changed: a new build."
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
                    runtimeVersion:
                      description: "Version of the language, as the provider has images for it: 22 for node, 3.12 for python. Absent: the provider's usual one. Can be changed: a new build."
                      maxLength: 5
                      minLength: 1
                      pattern: "^[0-9]{1,2}([.][0-9]{1,2})?$"
                      type: string
                  type: object
                command:
                  description: "Replaces the entrypoint of the image. Empty: the entrypoint of the image. Default empty. Can be changed: pods are replaced."
                  items:
                    maxLength: 8192
                    type: string
                  maxItems: 64
                  type: array
                  x-kubernetes-list-type: atomic
                databases:
                  default: {}
                  description: "Database servers of its own for this agent: their URLs and passwords are in its environment, where env wins over them and they win over envFrom. Default none. Adding or removing one makes a release."
                  properties:
                    mongo:
                      description: "MongoDB, or what speaks its protocol on this node, in the environment as MONGO_URL. Absent: none; {} takes the defaults. Removing it deletes its data unless retain is keep."
                      properties:
                        backup:
                          description: "Copies of the data that are made by the clock, on a volume of their own. Absent: only those that are asked for. Can be changed."
                          properties:
                            keep:
                              default: 7
                              description: "How many copies are kept, those that were asked for among them; the oldest ones are deleted. Default 7. Can be changed."
                              maximum: 1000
                              minimum: 1
                              type: integer
                            schedule:
                              description: "When, in UTC: the five fields of cron (minute, hour, day, month, weekday), or @hourly, @daily, @weekly, @monthly. Absent: once a night, at a minute that the node chooses. Can be changed."
                              maxLength: 100
                              pattern: "^(@(hourly|daily|weekly|monthly)|[0-9*/,-]+( [0-9*/,-]+){4})$"
                              type: string
                            size:
                              default: 5Gi
                              description: Size in bytes of the volume of the copies. Default 5Gi. Can grow where the storage class allows it; cannot shrink.
                              maxLength: 30
                              pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                              anyOf:
                                - type: integer
                                - type: string
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                                - message: "databases.mongo.backup.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                                  rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                          type: object
                          x-kubernetes-validations:
                            - message: the size of the volume of backups can grow but not shrink
                              rule: quantity(string(self.size)).compareTo(quantity(string(oldSelf.size))) >= 0
                        memory:
                          description: "Memory in bytes that the server has for itself and cannot exceed, at least 128Mi. Absent: 512Mi for mysql and mongo, 256Mi for redis. Can be changed: the server is restarted."
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "databases.mongo.memory is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                        retain:
                          default: delete
                          description: "What happens to its volumes when the Agent is deleted or the database is removed. delete: they go with it; keep: the claims stay, are charged for, and a new database of the same name gets them. Default delete. Can be changed."
                          enum:
                            - delete
                            - keep
                          type: string
                        size:
                          default: 5Gi
                          description: Size of its volume in bytes. Default 5Gi. Can grow where the storage class allows it; cannot shrink.
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "databases.mongo.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                      type: object
                      x-kubernetes-validations:
                        - message: the size of a database can grow but not shrink
                          rule: quantity(string(self.size)).compareTo(quantity(string(oldSelf.size))) >= 0
                        - message: the memory of a database is at least 128Mi
                          rule: '!has(self.memory) || quantity(string(self.memory)).compareTo(quantity(''128Mi'')) >= 0'
                    mysql:
                      description: "MySQL, in the environment as MYSQL_URL. Absent: none; {} takes the defaults. Removing it deletes its data unless retain is keep."
                      properties:
                        backup:
                          description: "Copies of the data that are made by the clock, on a volume of their own. Absent: only those that are asked for. Can be changed."
                          properties:
                            keep:
                              default: 7
                              description: "How many copies are kept, those that were asked for among them; the oldest ones are deleted. Default 7. Can be changed."
                              maximum: 1000
                              minimum: 1
                              type: integer
                            schedule:
                              description: "When, in UTC: the five fields of cron (minute, hour, day, month, weekday), or @hourly, @daily, @weekly, @monthly. Absent: once a night, at a minute that the node chooses. Can be changed."
                              maxLength: 100
                              pattern: "^(@(hourly|daily|weekly|monthly)|[0-9*/,-]+( [0-9*/,-]+){4})$"
                              type: string
                            size:
                              default: 5Gi
                              description: Size in bytes of the volume of the copies. Default 5Gi. Can grow where the storage class allows it; cannot shrink.
                              maxLength: 30
                              pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                              anyOf:
                                - type: integer
                                - type: string
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                                - message: "databases.mysql.backup.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                                  rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                          type: object
                          x-kubernetes-validations:
                            - message: the size of the volume of backups can grow but not shrink
                              rule: quantity(string(self.size)).compareTo(quantity(string(oldSelf.size))) >= 0
                        memory:
                          description: "Memory in bytes that the server has for itself and cannot exceed, at least 128Mi. Absent: 512Mi for mysql and mongo, 256Mi for redis. Can be changed: the server is restarted."
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "databases.mysql.memory is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                        retain:
                          default: delete
                          description: "What happens to its volumes when the Agent is deleted or the database is removed. delete: they go with it; keep: the claims stay, are charged for, and a new database of the same name gets them. Default delete. Can be changed."
                          enum:
                            - delete
                            - keep
                          type: string
                        size:
                          default: 5Gi
                          description: Size of its volume in bytes. Default 5Gi. Can grow where the storage class allows it; cannot shrink.
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "databases.mysql.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                      type: object
                      x-kubernetes-validations:
                        - message: the size of a database can grow but not shrink
                          rule: quantity(string(self.size)).compareTo(quantity(string(oldSelf.size))) >= 0
                        - message: the memory of a database is at least 128Mi
                          rule: '!has(self.memory) || quantity(string(self.memory)).compareTo(quantity(''128Mi'')) >= 0'
                    redis:
                      description: "Redis, in the environment as REDIS_URL. Absent: none; {} takes the defaults. Removing it deletes its data unless retain is keep."
                      properties:
                        backup:
                          description: "Copies of the data that are made by the clock, on a volume of their own. Absent: only those that are asked for. Can be changed."
                          properties:
                            keep:
                              default: 7
                              description: "How many copies are kept, those that were asked for among them; the oldest ones are deleted. Default 7. Can be changed."
                              maximum: 1000
                              minimum: 1
                              type: integer
                            schedule:
                              description: "When, in UTC: the five fields of cron (minute, hour, day, month, weekday), or @hourly, @daily, @weekly, @monthly. Absent: once a night, at a minute that the node chooses. Can be changed."
                              maxLength: 100
                              pattern: "^(@(hourly|daily|weekly|monthly)|[0-9*/,-]+( [0-9*/,-]+){4})$"
                              type: string
                            size:
                              default: 5Gi
                              description: Size in bytes of the volume of the copies. Default 5Gi. Can grow where the storage class allows it; cannot shrink.
                              maxLength: 30
                              pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                              anyOf:
                                - type: integer
                                - type: string
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                                - message: "databases.redis.backup.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                                  rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                          type: object
                          x-kubernetes-validations:
                            - message: the size of the volume of backups can grow but not shrink
                              rule: quantity(string(self.size)).compareTo(quantity(string(oldSelf.size))) >= 0
                        memory:
                          description: "Memory in bytes that the server has for itself and cannot exceed, at least 128Mi. Absent: 512Mi for mysql and mongo, 256Mi for redis. Can be changed: the server is restarted."
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "databases.redis.memory is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                        retain:
                          default: delete
                          description: "What happens to its volumes when the Agent is deleted or the database is removed. delete: they go with it; keep: the claims stay, are charged for, and a new database of the same name gets them. Default delete. Can be changed."
                          enum:
                            - delete
                            - keep
                          type: string
                        size:
                          default: 5Gi
                          description: Size of its volume in bytes. Default 5Gi. Can grow where the storage class allows it; cannot shrink.
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "databases.redis.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                      type: object
                      x-kubernetes-validations:
                        - message: the size of a database can grow but not shrink
                          rule: quantity(string(self.size)).compareTo(quantity(string(oldSelf.size))) >= 0
                        - message: the memory of a database is at least 128Mi
                          rule: '!has(self.memory) || quantity(string(self.memory)).compareTo(quantity(''128Mi'')) >= 0'
                  type: object
                domains:
                  description: "Further host names that answer, in lower case; each needs a DNS record that points to the node and a TXT record that proves it to be yours, which status.domains names. At most 20. Default none. Can be changed without a new release."
                  items:
                    maxLength: 253
                    minLength: 4
                    type: string
                    x-kubernetes-validations:
                      - message: "domains[] must be a host name in lower case such as shop.example, without https://, port or /; write a name with letters beyond a-z in its xn-- form"
                        rule: "self.matches(r'^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)+[a-z]([-a-z0-9]{0,61}[a-z0-9])?$')"
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: set
                env:
                  additionalProperties:
                    maxLength: 32768
                    type: string
                  description: "Environment variables, name to value, at most 200. Who may read this resource can read them: secret values belong into Secrets, see secretEnv. PORT and names that start with MANDALA_ are set by the node and win. Default none. Can be changed: pods are replaced."
                  maxProperties: 200
                  type: object
                envFrom:
                  description: "Secrets and ConfigMaps whose keys become environment variables; later ones win, and env wins over all. Default none. Can be changed: pods are replaced."
                  items:
                    properties:
                      configMapRef:
                        description: ConfigMap whose keys become environment variables. Exactly one of secretRef and configMapRef.
                        properties:
                          name:
                            description: "Name of the object, in the same namespace."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                          - name
                        type: object
                      secretRef:
                        description: Secret whose keys become environment variables. Exactly one of secretRef and configMapRef.
                        properties:
                          name:
                            description: "Name of the object, in the same namespace."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                          - name
                        type: object
                    type: object
                    x-kubernetes-validations:
                      - message: each entry of envFrom needs exactly one of secretRef and configMapRef
                        rule: has(self.secretRef) != has(self.configMapRef)
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                frontend:
                  description: "Static files or an image that answers at a host of its own beside the agent. Absent: none. Can be changed."
                  properties:
                    directory:
                      description: "Folder of the source artifact whose files are served; it is left out of the image of the agent. Exactly one of directory and image. Can be changed: a new build."
                      maxLength: 255
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "frontend.directory must be a path inside the source such as src/app, without spaces, .., a leading ./ or /, or a trailing /"
                          rule: "self.matches(r'^[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*(/[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)*$')"
                    domains:
                      description: "Further host names that lead to the frontend, in lower case; www.<name> goes with each that does not start so, by the same proof, unless it is named by itself. Each needs a DNS record that points to the node and a TXT record that proves it to be yours, which status.domains names. At most 20. Default none. Can be changed without a new release."
                      items:
                        maxLength: 253
                        minLength: 4
                        type: string
                        x-kubernetes-validations:
                          - message: "frontend.domains[] must be a host name in lower case such as shop.example, without https://, port or /; write a name with letters beyond a-z in its xn-- form"
                            rule: "self.matches(r'^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)+[a-z]([-a-z0-9]{0,61}[a-z0-9])?$')"
                      maxItems: 20
                      type: array
                      x-kubernetes-list-type: set
                    image:
                      description: "Image that serves the frontend on port 8080. Exactly one of directory and image. Can be changed: pods are replaced."
                      maxLength: 500
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "frontend.image must be the name of an image such as ghcr.io/example/app:1.2, without https://"
                          rule: "self.matches(r'^[a-zA-Z0-9][-a-zA-Z0-9._:/]*(@sha256:[a-f0-9]{64})?$')"
                        - message: "frontend.image cannot be the id of an image: push it to a registry, and name it as repository:tag or repository@sha256:DIGEST"
                          rule: "!self.matches('^(sha256:[a-f0-9]+|[a-f0-9]{64})$')"
                    replicas:
                      default: 1
                      description: "Number of pods of the frontend, whatever the agent has. Default 1. Can be changed at once."
                      maximum: 20
                      minimum: 1
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: give exactly one of frontend.directory and frontend.image
                      rule: has(self.directory) != has(self.image)
                healthCheck:
                  description: "HTTP request or command by which a pod shows that it is well. Absent: it is well when the first port accepts connections; without a port, while it runs. Can be changed: pods are replaced."
                  properties:
                    command:
                      description: "Program and arguments that are run in the container in place of a request; exit code 0 is well. No shell: name one if you need it. Absent: path is requested. Can be changed: pods are replaced."
                      items:
                        maxLength: 8192
                        type: string
                      maxItems: 64
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    failureThreshold:
                      default: 3
                      description: "Failed checks in a row after which the pod is restarted. Default 3. Can be changed: pods are replaced."
                      maximum: 100
                      minimum: 1
                      type: integer
                    intervalSeconds:
                      default: 30
                      description: "Seconds between two checks. Default 30. Can be changed: pods are replaced."
                      maximum: 3600
                      minimum: 1
                      type: integer
                    path:
                      default: /
                      description: "Path that is requested; any status from 200 to 399 is well. Default /. Can be changed: pods are replaced."
                      maxLength: 1000
                      minLength: 1
                      pattern: "^/[^\\s]*$"
                      type: string
                    port:
                      description: "Port that is asked. Absent: the first of ports. Can be changed: pods are replaced."
                      maximum: 65535
                      minimum: 1
                      type: integer
                    startupSeconds:
                      description: "Seconds that a new pod has to answer for the first time; after that it is restarted. While they last, a failed check is no failure. More than the node usually gives a new release (5 min) makes it wait as long. Absent: as long as the node gives a new release. Can be changed: pods are replaced."
                      maximum: 3600
                      minimum: 1
                      type: integer
                    timeoutSeconds:
                      default: 5
                      description: "Seconds after which a check without an answer counts as failed. Default 5. Can be changed: pods are replaced."
                      maximum: 300
                      minimum: 1
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: "a pod is asked by a request or by a command: give healthCheck.path and port, or healthCheck.command"
                      rule: '!has(self.command) || (self.path == ''/'' && !has(self.port))'
                models:
                  description: "Lets the agent call the models of this installation: the address and a key of its own are in OPENAI_BASE_URL and OPENAI_API_KEY, where env wins over them. Empty ({}) has no budget but the project's. Absent: it cannot reach them. Adding or removing it makes a release."
                  properties:
                    dailyBudgetSatoshis:
                      description: "Most that the agent may spend on models in a day (UTC), in satoshis; then calls are refused until the next day. Absent: all that the project has. Can be changed at once."
                      maximum: 2100000000000000
                      minimum: 1
                      type: integer
                  type: object
                ports:
                  default:
                    - 8080
                  description: "TCP ports that the program listens on. The first one answers at the URL, and the program is told it as PORT. Empty ([]): it is no server (a bot, a worker), and has no URL. Default [8080]. Can be changed: pods are replaced."
                  items:
                    maximum: 65535
                    minimum: 1
                    type: integer
                  maxItems: 10
                  type: array
                  x-kubernetes-list-type: atomic
                release:
                  description: "Id of a release in status.releases to run in place of the newest: a roll-back. Absent: the newest. Can be changed."
                  maxLength: 63
                  minLength: 1
                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                  type: string
                resources:
                  default:
                    cpu: 100m
                    memory: 128Mi
                    gpu: 0
                  description: "What each pod is given. Can be changed: pods are replaced."
                  properties:
                    cpu:
                      default: 100m
                      description: "CPU cores that each pod is guaranteed and charged for, such as 500m or 2. Default 100m. Can be changed: pods are replaced."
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
                      description: "Most CPU cores that a pod may use when the node has them to spare. Absent: no limit of its own. At least cpu. Can be changed: pods are replaced."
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
                      description: "Whole GPUs (nvidia.com/gpu) for each pod. With any, the number of pods is fixed, and a new release starts after an old pod has ended and given its GPUs back. Default 0. Can be changed: pods are replaced."
                      maximum: 64
                      minimum: 0
                      type: integer
                    memory:
                      default: 128Mi
                      description: "Memory in bytes that each pod is guaranteed and charged for, such as 256Mi. Default 128Mi. Can be changed: pods are replaced."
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
                      description: "Most memory in bytes that a pod may use; above it the pod is killed and restarted. Absent: the larger of memory and 512Mi. At least memory. Can be changed: pods are replaced."
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: "resources.memoryLimit is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                          rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                  type: object
                  x-kubernetes-validations:
                    - message: resources.cpuLimit must be at least resources.cpu
                      rule: '!has(self.cpuLimit) || !isQuantity(string(self.cpuLimit)) || !isQuantity(string(self.cpu)) || quantity(string(self.cpuLimit)).compareTo(quantity(string(self.cpu))) >= 0'
                    - message: resources.memoryLimit must be at least resources.memory
                      rule: '!has(self.memoryLimit) || !isQuantity(string(self.memoryLimit)) || !isQuantity(string(self.memory)) || quantity(string(self.memoryLimit)).compareTo(quantity(string(self.memory))) >= 0'
                restartedAt:
                  description: "When a restart was last asked for (RFC 3339): a new value replaces all pods, with the same image and configuration, as a roll-out does. Absent: never. Can be changed."
                  maxLength: 40
                  type: string
                  format: date-time
                runAsUser:
                  description: "Number of the user that the program runs as. Needed for an image that gives its user a name and no number, where the project does not allow root: id -u in a container of the image shows it, and it is 1000 for those made from node. Absent: the user of the image. Can be changed: pods are replaced."
                  maximum: 2147483647
                  minimum: 1
                  type: integer
                runtime:
                  description: "What runs the source: a language, static (files that a web server shows) or docker (a Dockerfile in it). Required with source.artifact, refused with source.image. Can be changed: a new build."
                  enum:
                    - buildpacks
                    - docker
                    - go
                    - java
                    - node
                    - python
                    - ruby
                    - rust
                    - static
                  type: string
                scaling:
                  default:
                    min: 1
                    max: 1
                    targetCPU: 50
                  description: "How many pods run: a fixed number, or between min and max as the load asks for. Can be changed at once."
                  properties:
                    max:
                      default: 1
                      description: "Most pods. Default 1. Above min, an autoscaler follows targetCPU and targetMemory. Can be changed."
                      maximum: 100
                      minimum: 1
                      type: integer
                    min:
                      default: 1
                      description: Fewest pods. Default 1. At most max. Can be changed.
                      maximum: 100
                      minimum: 1
                      type: integer
                    replicas:
                      description: "A fixed number of pods: the autoscaler is off and min and max are not used. 0 stops all pods; the data stays. kubectl scale writes it. Absent: between min and max. Can be changed."
                      maximum: 100
                      minimum: 0
                      type: integer
                    sessionAffinity:
                      description: "Visitor: the requests of one visitor or MCP session reach the same pod while it is ready, for programs that keep sessions in memory. None: each request goes to any pod. Absent: None. Can be changed at once."
                      enum:
                        - None
                        - Visitor
                      type: string
                    sleep:
                      description: "Lets the agent have no pods while nobody asks for it; the next request is held until one has started. Not in force while replicas is set, nor for the types openclaw and agidentity, which poll for messages. Absent: it never sleeps. Can be changed."
                      properties:
                        afterIdleSeconds:
                          default: 900
                          description: Seconds without a request after which all pods end. An open connection counts as a request that goes on. Default 900. Can be changed at once.
                          maximum: 604800
                          minimum: 10
                          type: integer
                      type: object
                    targetCPU:
                      default: 50
                      description: "Average use of resources.cpu, in percent, that the autoscaler aims at. Default 50. Can be changed."
                      maximum: 1000
                      minimum: 1
                      type: integer
                    targetMemory:
                      description: "Average use of resources.memory, in percent, that the autoscaler aims at. Absent: memory does not scale. Can be changed."
                      maximum: 1000
                      minimum: 1
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: scaling.min must not exceed scaling.max
                      rule: self.min <= self.max
                schedule:
                  description: "Runs the program at times and lets it end, in place of keeping it running; ports are not used. Absent: it keeps running. Can be changed."
                  properties:
                    cron:
                      description: "The five fields of cron (minute, hour, day, month, weekday), such as 0 7 * * * for each day at 7:00, or @hourly, @daily, @weekly, @monthly, @yearly. Can be changed: a new release."
                      maxLength: 100
                      minLength: 1
                      type: string
                    overlap:
                      default: Forbid
                      description: "What happens when a run is due and the one before it goes on: Forbid leaves the new one out, Allow runs both, Replace stops the old one. Default Forbid. Can be changed: a new release."
                      enum:
                        - Allow
                        - Forbid
                        - Replace
                      type: string
                    timeZone:
                      default: Etc/UTC
                      description: "Time zone in which cron is read, such as Europe/Lisbon. Default Etc/UTC. Can be changed: a new release."
                      maxLength: 50
                      minLength: 1
                      type: string
                  required:
                    - cron
                  type: object
                  x-kubernetes-validations:
                    - message: "schedule.cron has five fields (minute, hour, day, month, weekday), such as 0 7 * * * for each day at 7:00"
                      rule: "self.cron.matches('^(@(hourly|daily|weekly|monthly|yearly)|[0-9A-Za-z*/,-]+( [0-9A-Za-z*/,-]+){4})$')"
                    - message: "schedule.timeZone is the name of a time zone, such as Europe/Lisbon"
                      rule: "self.timeZone.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')"
                secretEnv:
                  additionalProperties:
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
                  description: "Environment variables whose values are in Secrets, name to Secret and key, at most 200. They win over env. A release that is returned to (release) gets those of now. Default none. Can be changed: pods are replaced."
                  maxProperties: 200
                  type: object
                source:
                  description: "Where the program comes from: an image, or source to build one from. Can be changed: a new release."
                  properties:
                    artifact:
                      description: "Source to build an image from: an OCI artifact pushed by the CLI, [host/]repository@sha256:<digest>; without a host the node's registry; it must belong to the own project. Exactly one of image and artifact. Can be changed: a new build and a new release."
                      maxLength: 500
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "source.artifact must be [host/]repository@sha256:DIGEST, as a push prints it"
                          rule: "self.matches(r'^[a-zA-Z0-9][-a-zA-Z0-9._:/]*@sha256:[a-f0-9]{64}$')"
                    image:
                      description: "Image to run as it is, such as ghcr.io/example/app:1.2 or, better, with @sha256:... A tag is resolved once per release and kept as a digest. Exactly one of image and artifact. Can be changed: a new release."
                      maxLength: 500
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "source.image must be the name of an image such as ghcr.io/example/app:1.2, without https://"
                          rule: "self.matches(r'^[a-zA-Z0-9][-a-zA-Z0-9._:/]*(@sha256:[a-f0-9]{64})?$')"
                        - message: "source.image cannot be the id of an image: push it to a registry, and name it as repository:tag or repository@sha256:DIGEST"
                          rule: "!self.matches('^(sha256:[a-f0-9]+|[a-f0-9]{64})$')"
                  type: object
                  x-kubernetes-validations:
                    - message: give exactly one of source.image (run it as it is) and source.artifact (build it)
                      rule: has(self.image) != has(self.artifact)
                storage:
                  description: "A volume that outlives the pods; one pod at a time can use it, so a new release starts after the old pod has ended, and nothing answers in between. Absent: none. Can be added; removing it deletes the data unless retain is keep."
                  properties:
                    mountPath:
                      default: /data
                      description: "Absolute path of the volume in the container. Default /data. Can be changed: pods are replaced."
                      maxLength: 255
                      minLength: 2
                      pattern: "^(/[A-Za-z0-9._-]+)+$"
                      type: string
                    retain:
                      default: delete
                      description: "What happens to the volume when the Agent is deleted. delete: it goes with it; keep: the claim stays, is charged for, and a new Agent of the same name gets it. Default delete. Can be changed."
                      enum:
                        - delete
                        - keep
                      type: string
                    size:
                      default: 10Gi
                      description: "Size in bytes, such as 10Gi. Default 10Gi. Can grow where the storage class allows it; cannot shrink."
                      maxLength: 30
                      pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                      anyOf:
                        - type: integer
                        - type: string
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - message: "storage.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                          rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                  type: object
                  x-kubernetes-validations:
                    - message: storage.size can grow but not shrink
                      rule: quantity(string(self.size)).compareTo(quantity(string(oldSelf.size))) >= 0
                    - message: "storage.mountPath must not hide the program or the system: use a folder of its own such as /data"
                      rule: "!self.mountPath.split('/').exists(part, part == '..' || part == '.') && !(self.mountPath.split('/')[1] in ['app', 'bin', 'deps', 'dev', 'etc', 'lib', 'proc', 'sys', 'tmp', 'usr'])"
                suspend:
                  default: false
                  description: true takes the routes away and stops all pods; data and releases stay. false runs the release that ran before. Default false. Can be changed.
                  type: boolean
                terminationGraceSeconds:
                  default: 30
                  description: "Seconds that the program has to finish what it is doing after it was told to end (SIGTERM), before it is killed. New requests stop coming some seconds before. Default 30. Can be changed: pods are replaced."
                  maximum: 600
                  minimum: 1
                  type: integer
                type:
                  default: custom
                  description: "Convention that the source follows: custom and openclaw have none; agidentity is started by dist/start.js, which npm run build makes, keeps its data below /data and is told its port as AUTH_SERVER_PORT. Default custom. Can be changed: a new build."
                  enum:
                    - agidentity
                    - custom
                    - openclaw
                  type: string
              required:
                - source
              type: object
              x-kubernetes-validations:
                - message: "runtime is required with source.artifact: node, python, go, rust, ruby, java, static, docker or buildpacks"
                  rule: '!has(self.source.artifact) || has(self.runtime)'
                - message: "runtime and build say how source.artifact is built; remove them, or give source.artifact in place of source.image"
                  rule: has(self.source.artifact) || (!has(self.runtime) && !has(self.build))
                - message: build.dockerfile needs runtime docker
                  rule: '!has(self.build) || !has(self.build.dockerfile) || (has(self.runtime) && self.runtime == ''docker'')'
                - message: build.builder and runtime buildpacks need each other
                  rule: (has(self.build) && has(self.build.builder)) == (has(self.runtime) && self.runtime == 'buildpacks')
                - message: build.npmrc needs runtime node
                  rule: '!has(self.build) || !has(self.build.npmrc) || (has(self.runtime) && self.runtime == ''node'')'
                - message: build.pipConf needs runtime python
                  rule: '!has(self.build) || !has(self.build.pipConf) || (has(self.runtime) && self.runtime == ''python'')'
                - message: frontend.directory is a folder of source.artifact; use frontend.image with source.image
                  rule: '!has(self.frontend) || !has(self.frontend.directory) || has(self.source.artifact)'
                - message: "names in env have letters, digits and _ only and do not start with a digit"
                  rule: "!has(self.env) || self.env.all(name, name.matches('^[A-Za-z_][A-Za-z0-9_]*$'))"
                - message: "names in secretEnv have letters, digits and _ only and do not start with a digit"
                  rule: "!has(self.secretEnv) || self.secretEnv.all(name, name.matches('^[A-Za-z_][A-Za-z0-9_]*$'))"
                - message: "storage can be used by one pod only: set scaling.max (or scaling.replicas) to 1, or remove storage"
                  rule: "!has(self.storage) || (has(self.scaling.replicas) ? self.scaling.replicas <= 1 : self.scaling.max <= 1)"
                - message: "an agent with GPUs is not scaled by load, which is measured in CPU and memory: set scaling.min and scaling.max to the same number, or set scaling.replicas"
                  rule: self.resources.gpu == 0 || has(self.scaling.replicas) || self.scaling.min == self.scaling.max
                - message: "a domain leads to the agent or to its frontend: remove it from one of the lists"
                  rule: "!has(self.domains) || !has(self.frontend) || !has(self.frontend.domains) || !self.domains.exists(d, d in self.frontend.domains)"
                - message: ports must differ from each other
                  rule: "self.ports.all(p, self.ports.exists_one(q, q == p))"
                - message: "a domain leads to a port of the agent: give it one in ports, or remove domains"
                  rule: size(self.ports) > 0 || !has(self.domains) || size(self.domains) == 0
                - message: "an agent without a port is never asked, so nothing could wake it: remove scaling.sleep, or give it a port in ports"
                  rule: size(self.ports) > 0 || !has(self.scaling.sleep)
                - message: "a frontend calls its agent: give the agent a port in ports, or remove frontend"
                  rule: size(self.ports) > 0 || !has(self.frontend)
                - message: "healthCheck.path is requested at a port: name it in healthCheck.port or in ports, or give healthCheck.command"
                  rule: size(self.ports) > 0 || !has(self.healthCheck) || has(self.healthCheck.port) || has(self.healthCheck.command)
                - message: "an agent with a schedule answers no requests: remove domains, frontend, healthCheck and scaling.sleep, or remove schedule"
                  rule: '!has(self.schedule) || ((!has(self.domains) || size(self.domains) == 0) && !has(self.frontend) && !has(self.healthCheck) && !has(self.scaling.sleep))'
                - message: "each run of a schedule has one pod: set scaling.max (or scaling.replicas) to 1"
                  rule: '!has(self.schedule) || (self.scaling.max == 1 && (!has(self.scaling.replicas) || self.scaling.replicas <= 1))'
                - message: "storage can be used by one pod only: set schedule.overlap to Forbid or Replace, or remove storage"
                  rule: '!has(self.schedule) || !has(self.storage) || self.schedule.overlap != ''Allow'''
              description: "What should be: written by people and programs, read by the node."
            status:
              properties:
                build:
                  description: "The newest build. Absent: the image was given."
                  properties:
                    finishedAt:
                      description: "When the build ended (RFC 3339). Absent: it runs or waits."
                      type: string
                      format: date-time
                    frontendImage:
                      description: "Image with digest of the frontend, built from its folder of the same source. Absent: none yet, or there is no such folder."
                      maxLength: 500
                      type: string
                    image:
                      description: "Image with digest that was built. Absent: none yet, or the build failed."
                      maxLength: 500
                      type: string
                    job:
                      description: "Job that builds, in the namespace of the agent; that of a Dockerfile is in mandala-build-<project>."
                      maxLength: 63
                      type: string
                    key:
                      description: "Hash of everything that the image depends on: the same key is never built twice."
                      maxLength: 64
                      type: string
                    startedAt:
                      description: When the build was started (RFC 3339).
                      type: string
                      format: date-time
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
                databases:
                  description: Database servers of this agent.
                  items:
                    properties:
                      backup:
                        description: "The newest request for a copy. Absent: none was made."
                        properties:
                          id:
                            description: The value of the annotation that asked for it.
                            maxLength: 253
                            type: string
                          message:
                            description: "What was made, or why it failed."
                            maxLength: 4096
                            type: string
                          state:
                            description: "Running, Done or Failed."
                            enum:
                              - Done
                              - Failed
                              - Running
                            type: string
                        required:
                          - id
                        type: object
                      backups:
                        description: "Copies that can be gone back to, newest first, as of the last time that one was made."
                        items:
                          properties:
                            bytes:
                              description: Its size in bytes.
                              minimum: 0
                              type: integer
                            name:
                              description: "Its name, which begins with the time at which it was made (UTC)."
                              maxLength: 100
                              type: string
                          required:
                            - name
                          type: object
                        maxItems: 1000
                        type: array
                        x-kubernetes-list-type: atomic
                      name:
                        description: "mysql, mongo or redis."
                        maxLength: 20
                        type: string
                      restore:
                        description: "The newest request to go back to a copy. Absent: none was made."
                        properties:
                          id:
                            description: The value of the annotation that asked for it.
                            maxLength: 253
                            type: string
                          message:
                            description: "What was made, or why it failed."
                            maxLength: 4096
                            type: string
                          state:
                            description: "Running, Done or Failed."
                            enum:
                              - Done
                              - Failed
                              - Running
                            type: string
                        required:
                          - id
                        type: object
                      rotation:
                        description: "The request for a new password that the Secret answers. Absent: none was made."
                        maxLength: 253
                        type: string
                      secret:
                        description: "Secret with its URL, user and password."
                        maxLength: 253
                        type: string
                      state:
                        description: "Preparing, Ready, Failed or Stopped."
                        enum:
                          - Failed
                          - Preparing
                          - Ready
                          - Stopped
                        type: string
                    required:
                      - name
                    type: object
                  maxItems: 10
                  type: array
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-list-type: map
                domains:
                  description: "The domains of the spec, and whether they are proved to belong to the project."
                  items:
                    properties:
                      certificate:
                        description: "Its certificate. Absent: the node gets none for it; the ingress controller has one of its own, or the domain answers over http only."
                        properties:
                          expiresAt:
                            description: When it ends.
                            type: string
                            format: date-time
                          message:
                            description: "What stands against it. Absent: nothing."
                            maxLength: 1000
                            type: string
                          renewsAt:
                            description: "When the next one is asked for: at two thirds of its life."
                            type: string
                            format: date-time
                          secret:
                            description: "Secret that holds it. Absent: there is none yet."
                            maxLength: 253
                            type: string
                        type: object
                      checkedAt:
                        description: When a name server last said whether the proof is there.
                        type: string
                        format: date-time
                      host:
                        description: The host name.
                        maxLength: 253
                        type: string
                      impliedBy:
                        description: "The domain that this one goes with, as www.example.com does with example.com: the proof of that one counts. Absent: the spec names it."
                        maxLength: 253
                        type: string
                      leadsTo:
                        default: Agent
                        description: "Agent: it is in spec.domains. Frontend: it is in spec.frontend.domains, or goes with one there. Default Agent."
                        enum:
                          - Agent
                          - Frontend
                        type: string
                      message:
                        description: "What was found, and what to do next."
                        maxLength: 1000
                        type: string
                      missingSince:
                        description: "Since when the proof of a verified domain has been missing. Absent: it is there."
                        type: string
                        format: date-time
                      state:
                        description: "Verified: the proof was found. Pending: not yet. Failed: it has been missing for too long, or the name is not for tenants."
                        enum:
                          - Failed
                          - Pending
                          - Verified
                        type: string
                      verifiedAt:
                        description: Since when the proof stands without an end. Of two projects with a proof the earlier one has the domain.
                        type: string
                        format: date-time
                    required:
                      - host
                    type: object
                  maxItems: 60
                  type: array
                  x-kubernetes-list-map-keys:
                    - host
                  x-kubernetes-list-type: map
                estimate:
                  description: "What it costs at the present prices. Absent: nothing is charged here."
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
                frontendUrl:
                  description: "URL at which the frontend answers. Absent: the agent has no frontend."
                  maxLength: 500
                  type: string
                image:
                  description: "Image that runs, with digest."
                  maxLength: 500
                  type: string
                observedGeneration:
                  description: The metadata.generation that this status answers.
                  minimum: 0
                  type: integer
                readyReplicas:
                  description: Pods that are ready to answer.
                  minimum: 0
                  type: integer
                release:
                  description: Id of the release that serves.
                  maxLength: 63
                  type: string
                releases:
                  description: "Releases, newest first; older ones than the last 50 are forgotten."
                  items:
                    properties:
                      configHash:
                        description: Hash of the configuration that the pods run with.
                        maxLength: 64
                        type: string
                      createdAt:
                        description: "When the release was recorded, before it was rolled out (RFC 3339)."
                        type: string
                        format: date-time
                      createdBy:
                        description: "Who asked for it, as the client said that asked. Absent: it did not say."
                        maxLength: 200
                        type: string
                      deployment:
                        description: "Deployment of the signed API that it came with, the newest if there were several with the same content. Absent: it came in another way."
                        maxLength: 64
                        type: string
                      frontendImage:
                        description: "Image of the frontend. Absent: the release has no frontend."
                        maxLength: 500
                        type: string
                      id:
                        description: "Id, to be used in spec.release; unique in the agent."
                        maxLength: 63
                        type: string
                      image:
                        description: Image with digest; of a tag of another registry once a pod has pulled it.
                        maxLength: 500
                        type: string
                      state:
                        description: "RollingOut, Active, Superseded or Failed."
                        enum:
                          - Active
                          - Failed
                          - RollingOut
                          - Superseded
                        type: string
                    type: object
                  maxItems: 50
                  type: array
                  x-kubernetes-list-type: atomic
                replicas:
                  description: Pods that exist.
                  minimum: 0
                  type: integer
                schedule:
                  description: "The runs of an agent with a schedule. Absent: it has none."
                  properties:
                    lastResult:
                      description: "What has become of it. Absent: there was none yet."
                      enum:
                        - Failed
                        - Running
                        - Stopped
                        - Succeeded
                      type: string
                    lastRunAt:
                      description: "When the last run began (RFC 3339). Absent: none has yet."
                      type: string
                      format: date-time
                    nextRunAt:
                      description: "When the next run begins (RFC 3339). Absent: none will, the agent is suspended."
                      type: string
                      format: date-time
                  type: object
                selector:
                  description: "Label selector of the pods, for autoscalers."
                  maxLength: 500
                  type: string
                source:
                  description: "Source artifact that the image was built from. Absent: the image was given."
                  maxLength: 500
                  type: string
                url:
                  description: "URL at which the agent answers. Absent: it has no port."
                  maxLength: 500
                  type: string
              type: object
              description: "What is: written by the node only."
          type: object
          x-kubernetes-validations:
            - message: "the name of an Agent has at most 40 characters: it is part of its host name"
              rule: self.metadata.name.size() <= 40
            - message: "the name of an Agent starts with a letter and has only lower-case letters, digits and '-': it is part of its host name"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
            - message: "the name of an Agent does not end with -frontend: such names belong to the frontends of other agents"
              rule: '!self.metadata.name.endsWith(''-frontend'')'
          description: "A long-running program of a tenant, paid by its project and reachable at a URL if it has a port. It is given as an image, or as source that is built here."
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
