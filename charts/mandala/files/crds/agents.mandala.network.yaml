# Generated from the classes of the module crds: change those, then run
#   mvn -pl crds -am test -Dtest=CommittedCrdsMatchTheClassesTest -Dsurefire.failIfNoSpecifiedTests=false -Dcrds.write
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
        - jsonPath: .status.estimate.range
          name: Estimated-sat/h
          priority: 0
          type: string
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
        - format: int64
          jsonPath: .status.estimate.satoshisPerHourMin
          name: Sat/h
          priority: 1
          type: integer
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: "A tenant's application, run from an image or built from source."
          properties:
            spec:
              properties:
                access:
                  description: "public: anybody. members: the project's tokens and signed-in members. private: no URL, only the project's pods. Unset: as visibility says. Not rolled back."
                  enum:
                    - members
                    - private
                    - public
                  type: string
                args:
                  description: Overrides the image's arguments. Changes restart pods.
                  items:
                    maxLength: 8192
                    type: string
                  maxItems: 256
                  type: array
                  x-kubernetes-list-type: atomic
                build:
                  description: Settings for building source.artifact. Changes trigger a build.
                  properties:
                    beforeStart:
                      description: Shell command that each pod runs before the detected start command. Not for Dockerfiles or buildpacks.
                      maxLength: 8192
                      minLength: 1
                      type: string
                    builder:
                      description: "Buildpacks builder image. Required by, and only for, runtime buildpacks."
                      maxLength: 500
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "build.builder must be the name of an image such as ghcr.io/example/app:1.2, without https://"
                          rule: "self.matches(r'^[a-zA-Z0-9][-a-zA-Z0-9._:/]*(@sha256:[a-f0-9]{64})?$')"
                        - message: "build.builder cannot be the id of an image: push it to a registry, and name it as repository:tag or repository@sha256:DIGEST"
                          rule: "!self.matches('^(sha256:[a-f0-9]+|[a-f0-9]{64})$')"
                    command:
                      description: Shell command run after installing dependencies. Detected if unset.
                      maxLength: 8192
                      type: string
                    directory:
                      description: "Program directory in the source. Unset: the root."
                      maxLength: 255
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "build.directory must be a path inside the source such as src/app, without spaces, .., a leading ./ or /, or a trailing /"
                          rule: "self.matches(r'^[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*(/[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)*$')"
                    dockerfile:
                      description: "Path relative to directory, for runtime docker. Unset: Dockerfile."
                      maxLength: 255
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "build.dockerfile must be a path inside the source such as src/app, without spaces, .., a leading ./ or /, or a trailing /"
                          rule: "self.matches(r'^[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*(/[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)*$')"
                    entry:
                      description: "File to start, relative to directory. Detected if unset."
                      maxLength: 255
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "build.entry must be a path inside the source such as src/app, without spaces, .., a leading ./ or /, or a trailing /"
                          rule: "self.matches(r'^[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*(/[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)*$')"
                    npmrc:
                      description: "Secret key with an .npmrc, for runtime node. Install scripts can read it: use a read-only token."
                      properties:
                        key:
                          description: Key in the Secret.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[-._a-zA-Z0-9]+$"
                          type: string
                        name:
                          description: Secret in this namespace.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                          type: string
                      required:
                        - key
                        - name
                      type: object
                    packages:
                      description: "Packages that apt installs for the build and the program, such as ffmpeg. Only for a language's runtime."
                      items:
                        maxLength: 100
                        minLength: 2
                        pattern: "^[a-z0-9][a-z0-9.+-]*[a-z0-9+]$"
                        type: string
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: atomic
                    pipConf:
                      description: "Like npmrc, but a pip.conf for runtime python."
                      properties:
                        key:
                          description: Key in the Secret.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[-._a-zA-Z0-9]+$"
                          type: string
                        name:
                          description: Secret in this namespace.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                          type: string
                      required:
                        - key
                        - name
                      type: object
                    runtimeVersion:
                      description: "Language version, such as 3.12. Unset: the provider's default."
                      maxLength: 5
                      minLength: 1
                      pattern: "^[0-9]{1,2}([.][0-9]{1,2})?$|^[0-9][.][0-9]{3}$"
                      type: string
                    target:
                      description: "Stage of the Dockerfile. Unset: the last."
                      maxLength: 100
                      minLength: 1
                      pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*$"
                      type: string
                    variables:
                      description: "Names in env, secretEnv or generatedSecrets that the build gets too."
                      items:
                        maxLength: 200
                        minLength: 1
                        pattern: "^[A-Za-z_][A-Za-z0-9_]*$"
                        type: string
                      maxItems: 200
                      type: array
                      x-kubernetes-list-type: atomic
                  type: object
                command:
                  description: Overrides the image's entrypoint. Changes restart pods.
                  items:
                    maxLength: 8192
                    type: string
                  maxItems: 64
                  type: array
                  x-kubernetes-list-type: atomic
                databases:
                  default: {}
                  description: "Dedicated database servers; {} uses the defaults. Variable precedence: env, databases, envFrom. Adding or removing one restarts pods."
                  properties:
                    mongo:
                      description: "MongoDB, at MONGO_URL."
                      properties:
                        authentication:
                          description: "None lets the project's pods use Redis or MongoDB without the password. Unset: Password."
                          enum:
                            - None
                            - Password
                          type: string
                        backup:
                          description: "Scheduled backups. Unset: on request only."
                          properties:
                            keep:
                              default: 7
                              description: "Backups to keep, including manual ones. Default 7."
                              maximum: 1000
                              minimum: 1
                              type: integer
                            s3Secret:
                              description: Secret with the address and keys of a bucket that gets an encrypted copy of each backup.
                              maxLength: 253
                              pattern: "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$"
                              type: string
                            schedule:
                              description: "Cron expression in UTC, or @hourly, @daily, @weekly, @monthly. Unset: nightly."
                              maxLength: 100
                              pattern: "^(@(hourly|daily|weekly|monthly)|[0-9*/,-]+( [0-9*/,-]+){4})$"
                              type: string
                            size:
                              default: 5Gi
                              description: "Room for backups. A larger volume keeps its size. Default 5Gi, for which the volume starts with 1Gi and grows when needed."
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
                        memory:
                          description: "Request and limit, at least 128Mi. Unset: 512Mi, for Redis 256Mi. Changes restart the server."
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
                          description: "After removal, volumes are deleted when the provider's period ends, or kept, billed and reused under the same name. Default delete."
                          enum:
                            - delete
                            - keep
                          type: string
                        size:
                          default: 5Gi
                          description: Volume size. A larger volume keeps its size. Default 5Gi.
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "databases.mongo.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                        version:
                          description: "Major version of a new PostgreSQL database. Existing data keeps its version. Unset: the provider's newest."
                          maximum: 99
                          minimum: 10
                          type: integer
                      type: object
                      x-kubernetes-validations:
                        - message: the memory of a database is at least 128Mi
                          rule: '!has(self.memory) || quantity(string(self.memory)).compareTo(quantity(''128Mi'')) >= 0'
                    mysql:
                      description: "MySQL, at MYSQL_URL."
                      properties:
                        authentication:
                          description: "None lets the project's pods use Redis or MongoDB without the password. Unset: Password."
                          enum:
                            - None
                            - Password
                          type: string
                        backup:
                          description: "Scheduled backups. Unset: on request only."
                          properties:
                            keep:
                              default: 7
                              description: "Backups to keep, including manual ones. Default 7."
                              maximum: 1000
                              minimum: 1
                              type: integer
                            s3Secret:
                              description: Secret with the address and keys of a bucket that gets an encrypted copy of each backup.
                              maxLength: 253
                              pattern: "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$"
                              type: string
                            schedule:
                              description: "Cron expression in UTC, or @hourly, @daily, @weekly, @monthly. Unset: nightly."
                              maxLength: 100
                              pattern: "^(@(hourly|daily|weekly|monthly)|[0-9*/,-]+( [0-9*/,-]+){4})$"
                              type: string
                            size:
                              default: 5Gi
                              description: "Room for backups. A larger volume keeps its size. Default 5Gi, for which the volume starts with 1Gi and grows when needed."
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
                        memory:
                          description: "Request and limit, at least 128Mi. Unset: 512Mi, for Redis 256Mi. Changes restart the server."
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
                          description: "After removal, volumes are deleted when the provider's period ends, or kept, billed and reused under the same name. Default delete."
                          enum:
                            - delete
                            - keep
                          type: string
                        size:
                          default: 5Gi
                          description: Volume size. A larger volume keeps its size. Default 5Gi.
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "databases.mysql.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                        version:
                          description: "Major version of a new PostgreSQL database. Existing data keeps its version. Unset: the provider's newest."
                          maximum: 99
                          minimum: 10
                          type: integer
                      type: object
                      x-kubernetes-validations:
                        - message: the memory of a database is at least 128Mi
                          rule: '!has(self.memory) || quantity(string(self.memory)).compareTo(quantity(''128Mi'')) >= 0'
                    postgres:
                      description: "PostgreSQL with pgvector, at DATABASE_URL."
                      properties:
                        authentication:
                          description: "None lets the project's pods use Redis or MongoDB without the password. Unset: Password."
                          enum:
                            - None
                            - Password
                          type: string
                        backup:
                          description: "Scheduled backups. Unset: on request only."
                          properties:
                            keep:
                              default: 7
                              description: "Backups to keep, including manual ones. Default 7."
                              maximum: 1000
                              minimum: 1
                              type: integer
                            s3Secret:
                              description: Secret with the address and keys of a bucket that gets an encrypted copy of each backup.
                              maxLength: 253
                              pattern: "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$"
                              type: string
                            schedule:
                              description: "Cron expression in UTC, or @hourly, @daily, @weekly, @monthly. Unset: nightly."
                              maxLength: 100
                              pattern: "^(@(hourly|daily|weekly|monthly)|[0-9*/,-]+( [0-9*/,-]+){4})$"
                              type: string
                            size:
                              default: 5Gi
                              description: "Room for backups. A larger volume keeps its size. Default 5Gi, for which the volume starts with 1Gi and grows when needed."
                              maxLength: 30
                              pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                              anyOf:
                                - type: integer
                                - type: string
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                                - message: "databases.postgres.backup.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                                  rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                          type: object
                        memory:
                          description: "Request and limit, at least 128Mi. Unset: 512Mi, for Redis 256Mi. Changes restart the server."
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "databases.postgres.memory is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                        retain:
                          default: delete
                          description: "After removal, volumes are deleted when the provider's period ends, or kept, billed and reused under the same name. Default delete."
                          enum:
                            - delete
                            - keep
                          type: string
                        size:
                          default: 5Gi
                          description: Volume size. A larger volume keeps its size. Default 5Gi.
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "databases.postgres.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                        version:
                          description: "Major version of a new PostgreSQL database. Existing data keeps its version. Unset: the provider's newest."
                          maximum: 99
                          minimum: 10
                          type: integer
                      type: object
                      x-kubernetes-validations:
                        - message: the memory of a database is at least 128Mi
                          rule: '!has(self.memory) || quantity(string(self.memory)).compareTo(quantity(''128Mi'')) >= 0'
                    redis:
                      description: "Redis, at REDIS_URL."
                      properties:
                        authentication:
                          description: "None lets the project's pods use Redis or MongoDB without the password. Unset: Password."
                          enum:
                            - None
                            - Password
                          type: string
                        backup:
                          description: "Scheduled backups. Unset: on request only."
                          properties:
                            keep:
                              default: 7
                              description: "Backups to keep, including manual ones. Default 7."
                              maximum: 1000
                              minimum: 1
                              type: integer
                            s3Secret:
                              description: Secret with the address and keys of a bucket that gets an encrypted copy of each backup.
                              maxLength: 253
                              pattern: "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$"
                              type: string
                            schedule:
                              description: "Cron expression in UTC, or @hourly, @daily, @weekly, @monthly. Unset: nightly."
                              maxLength: 100
                              pattern: "^(@(hourly|daily|weekly|monthly)|[0-9*/,-]+( [0-9*/,-]+){4})$"
                              type: string
                            size:
                              default: 5Gi
                              description: "Room for backups. A larger volume keeps its size. Default 5Gi, for which the volume starts with 1Gi and grows when needed."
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
                        memory:
                          description: "Request and limit, at least 128Mi. Unset: 512Mi, for Redis 256Mi. Changes restart the server."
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
                          description: "After removal, volumes are deleted when the provider's period ends, or kept, billed and reused under the same name. Default delete."
                          enum:
                            - delete
                            - keep
                          type: string
                        size:
                          default: 5Gi
                          description: Volume size. A larger volume keeps its size. Default 5Gi.
                          maxLength: 30
                          pattern: "^[0-9]{1,15}(\\.[0-9]{1,9})?(m|k|M|G|T|P|Ki|Mi|Gi|Ti|Pi)?$"
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - message: "databases.redis.size is in bytes, and less than 1Mi is too little: write 512Mi or 2Gi, not 512m, 512 or 2GB"
                              rule: isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('1Mi'))
                        version:
                          description: "Major version of a new PostgreSQL database. Existing data keeps its version. Unset: the provider's newest."
                          maximum: 99
                          minimum: 10
                          type: integer
                      type: object
                      x-kubernetes-validations:
                        - message: the memory of a database is at least 128Mi
                          rule: '!has(self.memory) || quantity(string(self.memory)).compareTo(quantity(''128Mi'')) >= 0'
                  type: object
                  x-kubernetes-validations:
                    - message: only postgres has a version
                      rule: '!(has(self.mysql) && has(self.mysql.version)) && !(has(self.mongo) && has(self.mongo.version)) && !(has(self.redis) && has(self.redis.version))'
                    - message: "mysql and postgres always ask for their password: remove authentication"
                      rule: '!(has(self.mysql) && has(self.mysql.authentication)) && !(has(self.postgres) && has(self.postgres.authentication))'
                dependsOn:
                  description: Agents that must be rolled out before a new release of this one starts.
                  items:
                    maxLength: 40
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                    type: string
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                domains:
                  description: "Custom host names, each verified by the TXT record in status.domains."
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
                egress:
                  description: "Limits what the agent reaches outside its project. Unset: no limit. Not rolled back. Adding or removing it, or one of its secrets, restarts pods."
                  properties:
                    hosts:
                      description: "Allowed on the ports 80 and 443: a name, *.SUFFIX for the names below one, or * for all."
                      items:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                          - message: "egress.hosts[] must be a host name in lower case such as api.example.com or *.example.com, without https://, port or /"
                            rule: "self.matches(r'^(\\*|(\\*\\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)+[a-z]([-a-z0-9]{0,61}[a-z0-9])?)$')"
                      maxItems: 50
                      type: array
                      x-kubernetes-list-type: atomic
                    secrets:
                      description: Secret variables of which the program sees only a placeholder. Their hosts are allowed too.
                      items:
                        properties:
                          hosts:
                            description: "Exact names of the hosts that get the value, over HTTPS."
                            items:
                              maxLength: 253
                              minLength: 3
                              type: string
                              x-kubernetes-validations:
                                - message: "egress.secrets[].hosts[] must be a host name in lower case such as shop.example, without https://, port or /; write a name with letters beyond a-z in its xn-- form"
                                  rule: "self.matches(r'^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)+[a-z]([-a-z0-9]{0,61}[a-z0-9])?$')"
                            maxItems: 10
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: atomic
                          name:
                            description: A variable of secretEnv.
                            maxLength: 200
                            minLength: 1
                            pattern: "^[A-Za-z_][A-Za-z0-9_]{0,199}$"
                            type: string
                          place:
                            description: "Where the placeholder is replaced: path, or a header's name. Unset: Authorization, X-Api-Key, Api-Key and X-Goog-Api-Key."
                            maxLength: 64
                            minLength: 1
                            pattern: "^[A-Za-z][-A-Za-z0-9_]{0,63}$"
                            type: string
                        required:
                          - hosts
                          - name
                        type: object
                      maxItems: 20
                      type: array
                      x-kubernetes-list-type: atomic
                  type: object
                  x-kubernetes-validations:
                    - message: "egress.secrets names a variable twice: list all of its hosts in one entry"
                      rule: "!has(self.secrets) || self.secrets.all(a, self.secrets.exists_one(b, a.name == b.name))"
                env:
                  additionalProperties:
                    maxLength: 32768
                    type: string
                  description: "Variables, visible to readers of this resource. PORT and MANDALA_* are reserved. Changes restart pods."
                  maxProperties: 200
                  type: object
                envFrom:
                  description: Sources of variables. Later entries and env take precedence. Changes restart pods.
                  items:
                    properties:
                      configMapRef:
                        description: ConfigMap to import.
                        properties:
                          name:
                            description: Name in this namespace.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                            type: string
                        required:
                          - name
                        type: object
                      secretRef:
                        description: Secret to import. Exactly one of secretRef and configMapRef.
                        properties:
                          name:
                            description: Name in this namespace.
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
                files:
                  description: "Read-only files in every pod, with at most 131,072 characters together. Changes restart pods."
                  items:
                    properties:
                      content:
                        description: "Its text, visible to readers of this resource."
                        maxLength: 131072
                        type: string
                      folder:
                        description: "A folder above it that has only the listed files, and none of the image's. Unset: the file lies among the image's."
                        maxLength: 255
                        minLength: 2
                        pattern: "^(/[.]?[^/.:\\x00-\\x1f][^/:\\x00-\\x1f]*)+$"
                        type: string
                      path:
                        description: Absolute path in the container.
                        maxLength: 255
                        minLength: 2
                        pattern: "^(/[.]?[^/.:\\x00-\\x1f][^/:\\x00-\\x1f]*)+$"
                        type: string
                      variable:
                        description: "The agent's variable whose value it holds, such as a secret. A reference in that variable must be its whole value."
                        maxLength: 200
                        minLength: 1
                        pattern: "^[A-Za-z_][A-Za-z0-9_]*$"
                        type: string
                    required:
                      - path
                    type: object
                    x-kubernetes-validations:
                      - message: a file has either content or variable
                        rule: has(self.content) != has(self.variable)
                      - message: the folder of a file must be one that its path lies in
                        rule: '!has(self.folder) || self.path.startsWith(self.folder + ''/'')'
                  maxItems: 100
                  type: array
                  x-kubernetes-list-map-keys:
                    - path
                  x-kubernetes-list-type: map
                frontend:
                  description: A site on its own host. Exactly one of directory and image.
                  properties:
                    directory:
                      description: "Source directory to serve, excluded from the agent's image. Changes trigger a build."
                      maxLength: 255
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "frontend.directory must be a path inside the source such as src/app, without spaces, .., a leading ./ or /, or a trailing /"
                          rule: "self.matches(r'^[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*(/[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)*$')"
                    domains:
                      description: "Custom host names. Each one's www name is served too, unless listed separately."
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
                      description: Image that listens on port 8080. Changes restart pods.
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
                      description: Frontend pods. Default 1.
                      maximum: 20
                      minimum: 1
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: give exactly one of frontend.directory and frontend.image
                      rule: has(self.directory) != has(self.image)
                generatedSecrets:
                  description: "Variables that get a lasting random value, unless env or secretEnv has them. Changes restart pods."
                  items:
                    maxLength: 200
                    minLength: 1
                    pattern: "^[A-Za-z_][A-Za-z0-9_]*$"
                    type: string
                  maxItems: 50
                  type: array
                  x-kubernetes-list-type: atomic
                healthCheck:
                  description: "HTTP or command probe. Unset: a TCP check of the first port, if any. Changes restart pods."
                  properties:
                    command:
                      description: "Run instead of a request, without a shell; exit code 0 is healthy."
                      items:
                        maxLength: 8192
                        type: string
                      maxItems: 64
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    failureThreshold:
                      default: 3
                      description: Consecutive failures before a restart. Default 3.
                      maximum: 100
                      minimum: 1
                      type: integer
                    intervalSeconds:
                      default: 30
                      description: Time between checks. Default 30.
                      maximum: 3600
                      minimum: 1
                      type: integer
                    path:
                      default: /
                      description: Path to request; 200 to 399 is healthy. Default /.
                      maxLength: 1000
                      minLength: 1
                      pattern: "^/[^\\s]*$"
                      type: string
                    port:
                      description: "Unset: the first of ports."
                      maximum: 65535
                      minimum: 1
                      type: integer
                    startupSeconds:
                      description: "Time to become healthy before a restart. Extends the rollout timeout if longer. Unset: that timeout."
                      maximum: 3600
                      minimum: 1
                      type: integer
                    timeoutSeconds:
                      default: 5
                      description: Timeout per check. Default 5.
                      maximum: 300
                      minimum: 1
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: "a health check is a request or a command: give healthCheck.path and port, or healthCheck.command"
                      rule: '!has(self.command) || (self.path == ''/'' && !has(self.port))'
                hostAliases:
                  additionalProperties:
                    maxLength: 63
                    type: string
                  description: "Extra host names, each for an agent or a database (AGENT-ENGINE) of the project. Changes restart pods."
                  maxProperties: 50
                  type: object
                models:
                  description: "Grants access to models through OPENAI_BASE_URL and OPENAI_API_KEY, which env overrides. Adding or removing it restarts pods."
                  properties:
                    dailyBudgetSatoshis:
                      description: "Spending limit per UTC day. Unset: the project's balance."
                      maximum: 2100000000000000
                      minimum: 1
                      type: integer
                  type: object
                openPaths:
                  description: "Paths that anybody may call for free, each with everything below it, such as /webhooks."
                  items:
                    maxLength: 200
                    minLength: 1
                    pattern: "^(/|(/[.]*[A-Za-z0-9_~@:+=,-][A-Za-z0-9._~@:+=,-]*)+/?)$"
                    type: string
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                ports:
                  default:
                    - 8080
                  description: "TCP ports. The first serves the URL and is passed as PORT. Empty: no URL. Default [8080]. Changes restart pods."
                  items:
                    maximum: 65535
                    minimum: 1
                    type: integer
                  maxItems: 10
                  type: array
                  x-kubernetes-list-type: atomic
                price:
                  description: What others pay for a call. Needs access public. Not rolled back.
                  properties:
                    paths:
                      description: Prices by path. The longest match applies.
                      items:
                        properties:
                          path:
                            description: Covers the path and everything below it.
                            maxLength: 200
                            minLength: 1
                            pattern: "^(/|(/[.]*[A-Za-z0-9_~@:+=,-][A-Za-z0-9._~@:+=,-]*)+/?)$"
                            type: string
                          satoshis:
                            description: For each call.
                            maximum: 100000000
                            minimum: 0
                            type: integer
                        required:
                          - path
                          - satoshis
                        type: object
                      maxItems: 20
                      type: array
                      x-kubernetes-list-type: atomic
                    satoshis:
                      description: "For each call that no entry of paths covers. Unset: 0."
                      maximum: 100000000
                      minimum: 0
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: price.paths lists a path twice; /a and /a/ are the same
                      rule: "!has(self.paths) || self.paths.all(p, self.paths.exists_one(q, q.path == p.path || q.path == p.path + '/'))"
                release:
                  description: "ID from status.releases to roll back to. Unset: the newest."
                  maxLength: 63
                  minLength: 1
                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                  type: string
                releaseCommand:
                  description: "Shell command that runs once in a pod of its own before each new release, such as a migration. If it fails, the old release stays."
                  maxLength: 8192
                  minLength: 1
                  type: string
                resources:
                  default:
                    cpu: 100m
                    memory: 128Mi
                    gpu: 0
                  description: Resources per pod. Changes restart pods.
                  properties:
                    cpu:
                      default: 100m
                      description: CPU request. Default 100m.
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
                      description: "At least cpu. Unset: unlimited."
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
                      description: Number of GPUs (nvidia.com/gpu). Default 0.
                      maximum: 64
                      minimum: 0
                      type: integer
                    memory:
                      default: 128Mi
                      description: Memory request. Default 128Mi.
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
                      description: "At least memory. Unset: the larger of memory and 512Mi."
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
                  description: Set a new time to restart pods.
                  maxLength: 40
                  type: string
                  format: date-time
                runAsGroup:
                  description: Overrides the image's group. Changes restart pods.
                  maximum: 2147483647
                  minimum: 0
                  type: integer
                runAsUser:
                  description: "Overrides the image's user. Without a user namespace, 0 is refused, and an image whose user is a name needs it. Changes restart pods."
                  maximum: 2147483647
                  minimum: 0
                  type: integer
                runOnce:
                  description: "Runs the program to its end once for each release, for at most 30 minutes. Needs empty ports. Changes create a release."
                  type: boolean
                runtime:
                  description: "Required by, and only for, source.artifact. Changes trigger a build."
                  enum:
                    - buildpacks
                    - docker
                    - dotnet
                    - go
                    - java
                    - node
                    - php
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
                  description: Number of pods.
                  properties:
                    max:
                      default: 1
                      description: "Maximum pods; above min, enables autoscaling. Default 1."
                      maximum: 100
                      minimum: 1
                      type: integer
                    min:
                      default: 1
                      description: Minimum pods. Default 1.
                      maximum: 100
                      minimum: 1
                      type: integer
                    replicas:
                      description: "Fixed count, set by kubectl scale. Overrides min and max."
                      maximum: 100
                      minimum: 0
                      type: integer
                    sessionAffinity:
                      description: "Visitor pins each visitor or MCP session to a pod. Unset: None."
                      enum:
                        - None
                        - Visitor
                      type: string
                    sleep:
                      description: "Scales to zero when idle. Ignored with replicas, and for types openclaw and agidentity."
                      properties:
                        afterIdleSeconds:
                          default: 900
                          description: Time without requests or open connections. Default 900.
                          maximum: 604800
                          minimum: 10
                          type: integer
                      type: object
                    targetCPU:
                      default: 50
                      description: Target percentage of the CPU request. Default 50.
                      maximum: 1000
                      minimum: 1
                      type: integer
                    targetMemory:
                      description: "Target percentage of the memory request. Unset: ignored."
                      maximum: 1000
                      minimum: 1
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: scaling.min must not exceed scaling.max
                      rule: self.min <= self.max
                schedule:
                  description: Runs the program periodically; ports are ignored. Changes create a release.
                  properties:
                    cron:
                      description: "Five cron fields, or @hourly, @daily, @weekly, @monthly, @yearly."
                      maxLength: 100
                      minLength: 1
                      type: string
                    overlap:
                      default: Forbid
                      description: As a CronJob's concurrencyPolicy. Default Forbid.
                      enum:
                        - Allow
                        - Forbid
                        - Replace
                      type: string
                    timeZone:
                      default: Etc/UTC
                      description: "Time zone, such as Europe/Lisbon. Default Etc/UTC."
                      maxLength: 50
                      minLength: 1
                      type: string
                    timeout:
                      description: "Time after which a run is ended, such as 90s or 6h. Unset: status.schedule.defaultTimeout."
                      maxLength: 7
                      type: string
                      x-kubernetes-validations:
                        - message: "schedule.timeout must be a whole number and one of s, m, h and d, such as 90s or 14d"
                          rule: "self.matches(r'^[0-9]{1,6}(s|m|h|d)$')"
                  required:
                    - cron
                  type: object
                  x-kubernetes-validations:
                    - message: "schedule.cron has five fields (minute, hour, day, month, weekday), such as 0 7 * * * for each day at 7:00"
                      rule: "self.cron.matches('^(@(hourly|daily|weekly|monthly|yearly)|[0-9A-Za-z*/,-]+( [0-9A-Za-z*/,-]+){4})$')"
                    - message: "schedule.timeZone is the name of a time zone, such as Europe/Lisbon"
                      rule: "self.timeZone.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')"
                    - message: "schedule.timeout must be more than zero, such as 90s or 6h"
                      rule: "!has(self.timeout) || !self.timeout.matches('^0+[smhd]$')"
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
                        description: Secret in this namespace.
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                        type: string
                    required:
                      - key
                      - name
                    type: object
                  description: Variables from Secrets. They override env and are not rolled back. Changes restart pods.
                  maxProperties: 200
                  type: object
                sharedDomains:
                  additionalProperties:
                    maxLength: 48
                    pattern: "^acme:[A-Za-z0-9_-]{43}$"
                    type: string
                  description: "For a host in domains or frontend.domains, the account of another provider that may get certificates for it too. That provider shows it in status.domains."
                  maxProperties: 40
                  type: object
                sharedFolders:
                  description: Folders that another agent of the project keeps. The pods run on that agent's node. Changes restart pods.
                  items:
                    properties:
                      agent:
                        description: The agent whose volume holds it.
                        maxLength: 40
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                        type: string
                      folder:
                        description: "That agent's storage.mountPath, or one of its storage.folders."
                        maxLength: 255
                        minLength: 2
                        pattern: "^(/[.]?[^/.:\\x00-\\x1f][^/:\\x00-\\x1f]*)+$"
                        type: string
                      path:
                        description: Absolute path in the container.
                        maxLength: 255
                        minLength: 2
                        pattern: "^(/[.]?[^/.:\\x00-\\x1f][^/:\\x00-\\x1f]*)+$"
                        type: string
                      readOnly:
                        description: "Whether this agent may only read it. Unset: it may also write."
                        type: boolean
                    required:
                      - agent
                      - folder
                      - path
                    type: object
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                source:
                  description: "An image, an artifact or a Git repository. Changes restart pods."
                  properties:
                    artifact:
                      description: "Pushed source of this project: [host/]repository@sha256:DIGEST."
                      maxLength: 500
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "source.artifact must be [host/]repository@sha256:DIGEST, as a push prints it"
                          rule: "self.matches(r'^[a-zA-Z0-9][-a-zA-Z0-9._:/]*@sha256:[a-f0-9]{64}$')"
                    commit:
                      description: "Commit of the artifact. With git, the operator sets both."
                      maxLength: 64
                      pattern: "^[0-9a-f]{40,64}$"
                      type: string
                    git:
                      description: "Repository to fetch, plan and build in the cluster."
                      properties:
                        directory:
                          description: "Folder of the application. Unset: the root."
                          maxLength: 255
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                            - message: "source.git.directory must be a path inside the source such as src/app, without spaces, .., a leading ./ or /, or a trailing /"
                              rule: "self.matches(r'^[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*(/[.]?[A-Za-z0-9_@+-][A-Za-z0-9._@+-]*)*$')"
                        pollSeconds:
                          default: 300
                          description: Time between checks for a new commit. Each runs a short pod. Default 300.
                          maximum: 604800
                          minimum: 10
                          type: integer
                        previews:
                          description: "Pull requests that get an agent of their own. Needs the webhook. Unset: None."
                          enum:
                            - All
                            - Branches
                            - None
                          type: string
                        requestedAt:
                          description: Set a new time to fetch now.
                          maxLength: 40
                          type: string
                          format: date-time
                        revision:
                          description: "Branch, tag or full commit ID. Unset: the default branch."
                          maxLength: 250
                          minLength: 1
                          type: string
                        secret:
                          description: "Secret key with an access token, or USER:TOKEN. Builds and programs never get it."
                          properties:
                            key:
                              description: Key in the Secret.
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            name:
                              description: Secret in this namespace.
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                              type: string
                          required:
                            - key
                            - name
                          type: object
                        url:
                          description: HTTPS or HTTP address to clone.
                          maxLength: 500
                          minLength: 1
                          type: string
                      required:
                        - url
                      type: object
                      x-kubernetes-validations:
                        - message: source.git.url is an https:// or http:// address without a password; a token belongs in source.git.secret
                          rule: "self.url.matches('^https?://[^/@ ]+/[^ ?#]+$')"
                    image:
                      description: Image to run. A tag is resolved to a digest once per release.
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
                    - message: "give exactly one of source.image (run it as it is) and source.artifact (build it), or source.git"
                      rule: has(self.image) != (has(self.artifact) || has(self.git))
                stopSignal:
                  description: "The signal that stops the program. Unset: the image's, or SIGTERM. Changes restart pods."
                  maxLength: 10
                  pattern: ^SIG(HUP|INT|QUIT|USR1|USR2|TERM|WINCH)$
                  type: string
                storage:
                  description: "Persistent volume. Allows one pod, so releases cause downtime. Removing it deletes the data unless retain is keep."
                  properties:
                    folders:
                      description: More folders to keep on the volume. Each begins as a copy of the image's. Changes restart pods.
                      items:
                        maxLength: 255
                        minLength: 2
                        pattern: "^(/[.]?[A-Za-z0-9_-][A-Za-z0-9._-]*)+$"
                        type: string
                      maxItems: 20
                      type: array
                      x-kubernetes-list-type: atomic
                    mountPath:
                      default: /data
                      description: Absolute path in the container. Default /data. Changes restart pods.
                      maxLength: 255
                      minLength: 2
                      pattern: "^(/[A-Za-z0-9._-]+)+$"
                      type: string
                    retain:
                      default: delete
                      description: "After removal, volumes are deleted when the provider's period ends, or kept, billed and reused under the same name. Default delete."
                      enum:
                        - delete
                        - keep
                      type: string
                    size:
                      default: 10Gi
                      description: Volume size. A larger volume keeps its size. Default 10Gi.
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
                    - message: "storage.mountPath must not hide the program or the system: use a folder of its own such as /data"
                      rule: "!self.mountPath.split('/').exists(part, part == '..' || part == '.') && self.mountPath != '/app' && !(self.mountPath.split('/')[1] in [ 'bin', 'deps', 'dev', 'etc', 'lib', 'proc', 'sys', 'tmp', 'usr'])"
                suspend:
                  default: false
                  description: Removes routes and pods; keeps data and history. Default false.
                  type: boolean
                temporaryFolders:
                  description: "Folders that begin empty in each pod, and that any user may write to. They share 1Gi. Changes restart pods."
                  items:
                    maxLength: 255
                    minLength: 2
                    pattern: "^(/[.]?[^/.:\\x00-\\x1f][^/:\\x00-\\x1f]*)+$"
                    type: string
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                terminationGraceSeconds:
                  default: 30
                  description: Time between SIGTERM and SIGKILL. Default 30. Changes restart pods.
                  maximum: 600
                  minimum: 1
                  type: integer
                type:
                  default: custom
                  description: "Source convention. agidentity starts dist/start.js, stores data in /data and receives AUTH_SERVER_PORT. Default custom. Changes trigger a build."
                  enum:
                    - agidentity
                    - custom
                    - openclaw
                  type: string
                userNamespace:
                  description: "Whether pods have a user namespace, in which they may be root. Unset: a new agent with an image or a Dockerfile has one, if the project offers it, and then keeps it. Changes restart pods."
                  type: boolean
                visibility:
                  description: "Private: no URL, only the project reaches it. Unset: Public."
                  enum:
                    - Private
                    - Public
                  type: string
                workingDir:
                  description: Overrides the image's working directory. Changes restart pods.
                  maxLength: 255
                  minLength: 1
                  pattern: ^/.*$
                  type: string
              required:
                - source
              type: object
              x-kubernetes-validations:
                - message: "runtime is required with source.artifact: node, python, go, rust, ruby, java, php, dotnet, static, docker or buildpacks"
                  rule: '!has(self.source.artifact) || has(self.runtime)'
                - message: "runtime and build apply only to source.artifact: remove them, or replace source.image with source.artifact"
                  rule: '!has(self.source.image) || (!has(self.runtime) && !has(self.build))'
                - message: build.dockerfile needs runtime docker
                  rule: '!has(self.build) || !has(self.build.dockerfile) || (has(self.runtime) && self.runtime == ''docker'')'
                - message: build.builder and runtime buildpacks must be set together
                  rule: (has(self.build) && has(self.build.builder)) == (has(self.runtime) && self.runtime == 'buildpacks')
                - message: build.npmrc needs runtime node
                  rule: '!has(self.build) || !has(self.build.npmrc) || (has(self.runtime) && self.runtime == ''node'')'
                - message: build.pipConf needs runtime python
                  rule: '!has(self.build) || !has(self.build.pipConf) || (has(self.runtime) && self.runtime == ''python'')'
                - message: "build.packages needs the runtime of a language: install them in a Dockerfile instead"
                  rule: "!has(self.build) || !has(self.build.packages) || size(self.build.packages) == 0 || !has(self.runtime) || !(self.runtime in ['docker', 'buildpacks', 'static'])"
                - message: frontend.directory is a folder of source.artifact; use frontend.image with source.image
                  rule: '!has(self.frontend) || !has(self.frontend.directory) || !has(self.source.image)'
                - message: "names in env have letters, digits, _ and dots only and do not start with a digit or a dot"
                  rule: "!has(self.env) || self.env.all(name, name.matches('^[A-Za-z_][A-Za-z0-9_.]*$'))"
                - message: "names in secretEnv have letters, digits and _ only and do not start with a digit"
                  rule: "!has(self.secretEnv) || self.secretEnv.all(name, name.matches('^[A-Za-z_][A-Za-z0-9_]*$'))"
                - message: "storage can be used by one pod only: set scaling.max (or scaling.replicas) to 1, or remove storage"
                  rule: "!has(self.storage) || (has(self.scaling.replicas) ? self.scaling.replicas <= 1 : self.scaling.max <= 1)"
                - message: "an agent with GPUs is not scaled by load: set scaling.min and scaling.max to the same number, or set scaling.replicas"
                  rule: self.resources.gpu == 0 || has(self.scaling.replicas) || self.scaling.min == self.scaling.max
                - message: "a domain cannot route to both the agent and its frontend: remove it from one of the lists"
                  rule: "!has(self.domains) || !has(self.frontend) || !has(self.frontend.domains) || !self.domains.exists(d, d in self.frontend.domains)"
                - message: ports must differ from each other
                  rule: "self.ports.all(p, self.ports.exists_one(q, q == p))"
                - message: "domains need a port: add one to ports, or remove domains"
                  rule: size(self.ports) > 0 || !has(self.domains) || size(self.domains) == 0
                - message: "an agent without a port gets no request that could wake it: remove scaling.sleep, or add a port to ports"
                  rule: size(self.ports) > 0 || !has(self.scaling.sleep)
                - message: "a frontend needs an agent with a port: add one to ports, or remove frontend"
                  rule: size(self.ports) > 0 || !has(self.frontend)
                - message: "healthCheck.path needs a port: set healthCheck.port or ports, or use healthCheck.command"
                  rule: size(self.ports) > 0 || !has(self.healthCheck) || has(self.healthCheck.port) || has(self.healthCheck.command)
                - message: "an agent with a schedule answers no requests: remove domains, frontend, healthCheck and scaling.sleep, or remove schedule"
                  rule: '!has(self.schedule) || ((!has(self.domains) || size(self.domains) == 0) && !has(self.frontend) && !has(self.healthCheck) && !has(self.scaling.sleep))'
                - message: "each run of a schedule has one pod: set scaling.max (or scaling.replicas) to 1"
                  rule: '!has(self.schedule) || (self.scaling.max == 1 && (!has(self.scaling.replicas) || self.scaling.replicas <= 1))'
                - message: "storage can be used by one pod only: set schedule.overlap to Forbid or Replace, or remove storage"
                  rule: '!has(self.schedule) || !has(self.storage) || self.schedule.overlap != ''Allow'''
                - message: "visibility Private contradicts access: remove visibility, or set access to private"
                  rule: '!has(self.access) || self.access == ''private'' || !has(self.visibility) || self.visibility != ''Private'''
                - message: "a private agent gets no requests from outside: remove domains and frontend, or set access to public or members"
                  rule: "!(has(self.access) ? self.access == 'private' : has(self.visibility) && self.visibility == 'Private') || ((!has(self.domains) || size(self.domains) == 0) && !has(self.frontend))"
                - message: "a price is for others, and members call for free: set access to public, or remove price"
                  rule: "!has(self.price) || (has(self.access) ? self.access == 'public' : !has(self.visibility) || self.visibility != 'Private')"
                - message: "a price needs an agent that answers requests, with a port and without a schedule"
                  rule: '!has(self.price) || (size(self.ports) > 0 && !has(self.schedule))'
                - message: "openPaths are exceptions from access members or from a price: set one of these, or remove openPaths"
                  rule: '!has(self.openPaths) || size(self.openPaths) == 0 || has(self.price) || (has(self.access) && self.access == ''members'')'
                - message: openPaths lists a path twice; /a and /a/ are the same
                  rule: "!has(self.openPaths) || self.openPaths.all(p, self.openPaths.exists_one(q, q == p || q == p + '/'))"
                - message: "a path is in both openPaths and price.paths: remove it from one of them"
                  rule: "!has(self.openPaths) || !has(self.price) || !has(self.price.paths) || !self.openPaths.exists(p, self.price.paths.exists(q, q.path == p || q.path == p + '/' || p == q.path + '/'))"
                - message: "files have at most 131,072 characters together: copy the larger ones into the image"
                  rule: "!has(self.files) || self.files.map(f, has(f.content) ? size(f.content) : 0).sum() <= 131072"
                - message: "an agent with runOnce answers no requests: set ports to [], or remove runOnce"
                  rule: '!has(self.runOnce) || !self.runOnce || size(self.ports) == 0'
                - message: "an agent with runOnce runs one command to its end: remove schedule, releaseCommand and healthCheck, or remove runOnce"
                  rule: '!has(self.runOnce) || !self.runOnce || (!has(self.schedule) && !has(self.releaseCommand) && !has(self.healthCheck))'
                - message: "an agent with runOnce has one pod: set scaling.max (or scaling.replicas) to 1"
                  rule: '!has(self.runOnce) || !self.runOnce || (self.scaling.max == 1 && (!has(self.scaling.replicas) || self.scaling.replicas <= 1))'
                - message: sharedFolders lists a path twice
                  rule: "!has(self.sharedFolders) || self.sharedFolders.all(f, self.sharedFolders.exists_one(g, g.path == f.path))"
                - message: "a path is in both sharedFolders and storage: remove it from one of them"
                  rule: "!has(self.sharedFolders) || !has(self.storage) || !self.sharedFolders.exists(f, f.path == self.storage.mountPath || (has(self.storage.folders) && f.path in self.storage.folders))"
              description: Desired state.
            status:
              properties:
                alternateFrontendUrl:
                  description: The same for the frontend.
                  maxLength: 500
                  type: string
                alternateUrl:
                  description: "The URL at the project's other address, if it has two."
                  maxLength: 500
                  type: string
                arrivedVersion:
                  description: The last push or commit that has reached all Agents of its application.
                  maxLength: 63
                  type: string
                backups:
                  description: The newest good backups of the volume and of each database.
                  items:
                    properties:
                      message:
                        description: "What is wrong or missing, and what to do."
                        maxLength: 4096
                        type: string
                      name:
                        description: "storage, postgres, mysql, mongo or redis, or export for the scheduled exports."
                        maxLength: 20
                        type: string
                      newestAt:
                        description: "Time of the newest good backup. Unset: there is none."
                        maxLength: 40
                        type: string
                      owner:
                        description: Who makes and restores them.
                        enum:
                          - Provider
                          - Tenant
                        type: string
                      schedule:
                        description: "The tenant's cron expression in UTC, the time between exports, or the greatest age that the provider allows, such as 30h."
                        maxLength: 100
                        type: string
                      scheduledSince:
                        description: Since when that schedule has applied without a break.
                        maxLength: 40
                        type: string
                      state:
                        description: Whether they keep to their schedule.
                        enum:
                          - Overdue
                          - Scheduled
                          - Unscheduled
                        type: string
                      volume:
                        description: Claim that holds the data.
                        maxLength: 253
                        type: string
                    required:
                      - name
                      - owner
                      - state
                    type: object
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                build:
                  description: Latest build.
                  properties:
                    finishedAt:
                      description: Completion time.
                      type: string
                      format: date-time
                    frontendImage:
                      description: Frontend image.
                      maxLength: 500
                      type: string
                    image:
                      description: "Built image, by digest."
                      maxLength: 500
                      type: string
                    job:
                      description: Name of the build Job.
                      maxLength: 63
                      type: string
                    key:
                      description: Hash of all inputs; each is built once.
                      maxLength: 64
                      type: string
                    limits:
                      additionalProperties:
                        type: integer
                      description: "Limits at the start of a build that has no image, by setting."
                      maxProperties: 20
                      type: object
                    startedAt:
                      description: Start time.
                      type: string
                      format: date-time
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
                crashes:
                  description: "The last 20 crashes within an hour, newest first. Those of a replaced release are left out."
                  items:
                    properties:
                      at:
                        description: When the program ended.
                        maxLength: 40
                        type: string
                      exitCode:
                        description: The program's exit code.
                        type: integer
                      pod:
                        description: Pod that it ran in.
                        maxLength: 253
                        type: string
                      reason:
                        description: OutOfMemory or Exited.
                        maxLength: 63
                        type: string
                      release:
                        description: Release label of that pod.
                        maxLength: 63
                        type: string
                    required:
                      - at
                      - exitCode
                      - pod
                      - reason
                      - release
                    type: object
                  maxItems: 20
                  type: array
                  x-kubernetes-list-type: atomic
                databases:
                  description: Database servers.
                  items:
                    properties:
                      backup:
                        description: Latest backup request.
                        properties:
                          id:
                            description: Value of the requesting annotation.
                            maxLength: 253
                            type: string
                          message:
                            description: Result or error.
                            maxLength: 4096
                            type: string
                          notes:
                            description: "What remains to do after a restore, one a line."
                            maxLength: 4096
                            type: string
                          state:
                            description: Current state.
                            enum:
                              - Done
                              - Failed
                              - Running
                            type: string
                        required:
                          - id
                        type: object
                      backups:
                        description: "Backups as of the latest one, newest first."
                        items:
                          properties:
                            bytes:
                              description: Size in bytes.
                              minimum: 0
                              type: integer
                            name:
                              description: Begins with the UTC creation time.
                              maxLength: 100
                              type: string
                          required:
                            - name
                          type: object
                        maxItems: 1000
                        type: array
                        x-kubernetes-list-type: atomic
                      deletion:
                        description: Latest request to delete a backup.
                        properties:
                          id:
                            description: Value of the requesting annotation.
                            maxLength: 253
                            type: string
                          message:
                            description: Result or error.
                            maxLength: 4096
                            type: string
                          notes:
                            description: "What remains to do after a restore, one a line."
                            maxLength: 4096
                            type: string
                          state:
                            description: Current state.
                            enum:
                              - Done
                              - Failed
                              - Running
                            type: string
                        required:
                          - id
                        type: object
                      name:
                        description: "postgres, mysql, mongo or redis."
                        maxLength: 20
                        type: string
                      restore:
                        description: Latest restore request.
                        properties:
                          id:
                            description: Value of the requesting annotation.
                            maxLength: 253
                            type: string
                          message:
                            description: Result or error.
                            maxLength: 4096
                            type: string
                          notes:
                            description: "What remains to do after a restore, one a line."
                            maxLength: 4096
                            type: string
                          state:
                            description: Current state.
                            enum:
                              - Done
                              - Failed
                              - Running
                            type: string
                        required:
                          - id
                        type: object
                      rotation:
                        description: Last completed password rotation.
                        maxLength: 253
                        type: string
                      secret:
                        description: Secret with URL and credentials.
                        maxLength: 253
                        type: string
                      state:
                        description: Current state.
                        enum:
                          - Failed
                          - Preparing
                          - Ready
                          - Stopped
                        type: string
                      version:
                        description: Major version of PostgreSQL.
                        minimum: 10
                        type: integer
                    required:
                      - name
                    type: object
                  maxItems: 10
                  type: array
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-list-type: map
                domains:
                  description: Custom domains.
                  items:
                    properties:
                      certificate:
                        description: Set if the operator issues it.
                        properties:
                          expiresAt:
                            description: Expiry time.
                            type: string
                            format: date-time
                          message:
                            description: What blocks issuance.
                            maxLength: 1000
                            type: string
                          renewsAt:
                            description: Renewal time.
                            type: string
                            format: date-time
                          secret:
                            description: Secret with the certificate.
                            maxLength: 253
                            type: string
                        type: object
                      checkedAt:
                        description: Last DNS answer.
                        type: string
                        format: date-time
                      host:
                        description: The host name.
                        maxLength: 253
                        type: string
                      impliedBy:
                        description: "For an automatic www name, its parent domain."
                        maxLength: 253
                        type: string
                      leadsTo:
                        default: Agent
                        description: Routing target. Default Agent.
                        enum:
                          - Agent
                          - Frontend
                        type: string
                      message:
                        description: Details and next step.
                        maxLength: 1000
                        type: string
                      missingSince:
                        description: When the TXT record disappeared.
                        type: string
                        format: date-time
                      sharing:
                        description: "Set if it can be shared with another provider, or is meant to be."
                        properties:
                          account:
                            description: "This provider's ACME account, for the other provider's spec.sharedDomains. It is public."
                            maxLength: 48
                            type: string
                          message:
                            description: What blocks sharing.
                            maxLength: 1000
                            type: string
                          sharedWith:
                            description: The account whose challenges are answered here.
                            maxLength: 48
                            type: string
                        type: object
                      state:
                        description: "Failed means missing for too long, or a reserved name."
                        enum:
                          - Failed
                          - Pending
                          - Verified
                        type: string
                      verifiedAt:
                        description: Start of continuous verification. The earliest project wins a domain.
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
                earnings:
                  description: "Earned against spent, with spec.price. Renewed every five minutes."
                  properties:
                    calls:
                      description: Paid calls.
                      minimum: 0
                      type: integer
                    earnedSatoshis:
                      description: After the provider's share.
                      minimum: 0
                      type: integer
                    hostingMillisatoshis:
                      description: "The part that was charged for its pods, volumes and traffic."
                      minimum: 0
                      type: integer
                    month:
                      description: "YYYY-MM, in UTC."
                      maxLength: 7
                      type: string
                    spentSatoshis:
                      description: "Its hosting, model calls and paid calls, as on the bill."
                      minimum: 0
                      type: integer
                    updatedAt:
                      description: Time of these figures (RFC 3339).
                      maxLength: 40
                      type: string
                  type: object
                estimate:
                  description: Cost at current prices. Unset without billing.
                  properties:
                    cpuUnlimited:
                      description: "Whether a pod has no CPU limit. It counts with one core or its request, and can use more."
                      type: boolean
                    range:
                      description: "Both ends as text, such as 120-15120."
                      maxLength: 40
                      type: string
                    satoshisPerHourBusy:
                      description: "The high end: the maximum pods use their limits."
                      minimum: 0
                      type: integer
                    satoshisPerHourIdle:
                      description: "The low end: the minimum pods use no CPU and no memory."
                      minimum: 0
                      type: integer
                    satoshisPerHourMax:
                      description: "The maximum pods use their limits, or else their requests. This is no upper bound."
                      minimum: 0
                      type: integer
                    satoshisPerHourMin:
                      description: The minimum pods use what they request. This is no lower bound.
                      minimum: 0
                      type: integer
                    satoshisPerMonthTypical:
                      description: "730 hours of light use: the minimum pods use a tenth of the CPU and half the memory that they request. With a minimum of 0, one pod runs 6 hours a day."
                      minimum: 0
                      type: integer
                    typicalInCurrency:
                      description: "That month in the provider's currency, such as 0.09 USD."
                      maxLength: 40
                      type: string
                  type: object
                frontendUrl:
                  description: Frontend URL.
                  maxLength: 500
                  type: string
                git:
                  description: Last fetch of source.git.
                  properties:
                    checkedAt:
                      description: When it ended.
                      type: string
                      format: date-time
                    failure:
                      description: Why it failed.
                      maxLength: 4096
                      type: string
                    lasting:
                      description: JSON of the planned fields that hold or guard data. They return if the Agent is replaced.
                      maxLength: 262144
                      type: string
                    notes:
                      description: What the plan adds and leaves out.
                      items:
                        maxLength: 4096
                        type: string
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: atomic
                    plan:
                      description: "Digest of the plan in the spec, which is stored in the registry beside the source."
                      maxLength: 71
                      pattern: "^sha256:[0-9a-f]{64}$"
                      type: string
                    request:
                      description: Hash of what was asked for.
                      maxLength: 64
                      type: string
                    rules:
                      description: "The edition of the rules that read its Compose files. Without it, an application that has served keeps the first."
                      type: integer
                    service:
                      description: The repository's service that this Agent runs.
                      maxLength: 4096
                      type: string
                    variables:
                      description: Names of the variables that the plan was given.
                      items:
                        maxLength: 4096
                        type: string
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: atomic
                  type: object
                image:
                  description: "Running image, by digest."
                  maxLength: 500
                  type: string
                neededSize:
                  description: "For an overfull volume, if raising its size is all that it takes."
                  properties:
                    field:
                      description: "Field of the spec, such as storage.size."
                      maxLength: 63
                      type: string
                    gib:
                      description: "In GiB, with a tenth to spare."
                      type: integer
                  required:
                    - field
                    - gib
                  type: object
                observedGeneration:
                  description: "Last reconciled generation, or -1 before the first."
                  minimum: -1
                  type: integer
                readyReplicas:
                  description: Ready pods.
                  minimum: 0
                  type: integer
                release:
                  description: Serving release.
                  maxLength: 63
                  type: string
                releaseCommands:
                  description: "The last runs of release commands, newest first."
                  items:
                    properties:
                      attempt:
                        description: Hash of spec.restartedAt. Another value repeats a failed run.
                        maxLength: 64
                        type: string
                      data:
                        description: IDs of the volumes that it worked on.
                        items:
                          maxLength: 64
                          type: string
                        maxItems: 10
                        type: array
                        x-kubernetes-list-type: atomic
                      job:
                        description: Name of its Job.
                        maxLength: 63
                        type: string
                      message:
                        description: Why it failed.
                        maxLength: 4096
                        type: string
                      outOfMemory:
                        description: True if it failed for lack of memory.
                        type: boolean
                      release:
                        description: Release that it belongs to.
                        maxLength: 63
                        type: string
                      state:
                        description: Current state.
                        enum:
                          - Failed
                          - Running
                          - Succeeded
                        type: string
                    required:
                      - release
                    type: object
                  maxItems: 50
                  type: array
                  x-kubernetes-list-type: atomic
                releaseLabel:
                  description: "Release label of the serving release's pods, if a frontend makes it differ from release."
                  maxLength: 63
                  type: string
                releases:
                  description: "The last 10 releases, newest first."
                  items:
                    properties:
                      change:
                        description: Difference from the release before. Unset if unknown.
                        properties:
                          alsoBy:
                            description: Who last changed the agent while another's source was built.
                            maxLength: 200
                            type: string
                          parts:
                            description: "What else changed, such as source, image or resources."
                            items:
                              maxLength: 100
                              type: string
                            maxItems: 20
                            type: array
                            x-kubernetes-list-type: atomic
                          removed:
                            description: Variables and secrets that it no longer has.
                            items:
                              maxLength: 100
                              type: string
                            maxItems: 20
                            type: array
                            x-kubernetes-list-type: atomic
                          set:
                            description: Variables and secrets with a new value.
                            items:
                              maxLength: 100
                              type: string
                            maxItems: 20
                            type: array
                            x-kubernetes-list-type: atomic
                          unnamed:
                            description: How many more variables changed than are named.
                            minimum: 1
                            type: integer
                        type: object
                      commit:
                        description: Git commit of its source.
                        maxLength: 64
                        type: string
                      configHash:
                        description: Hash of the pod configuration.
                        maxLength: 64
                        type: string
                      createdAt:
                        description: Creation time.
                        type: string
                        format: date-time
                      createdBy:
                        description: "Author, as the client reported."
                        maxLength: 200
                        type: string
                      deployment:
                        description: Latest signed API deployment with this content.
                        maxLength: 64
                        type: string
                      earlierNumbers:
                        description: "Numbers of earlier releases with the same content, newest first."
                        items:
                          type: integer
                        maxItems: 10
                        type: array
                        x-kubernetes-list-type: atomic
                      failedAttempt:
                        description: Hash of spec.restartedAt and spec.release when it failed.
                        maxLength: 64
                        type: string
                      frontendImage:
                        description: Frontend image.
                        maxLength: 500
                        type: string
                      id:
                        description: ID for spec.release.
                        maxLength: 63
                        type: string
                      image:
                        description: "Image, by digest once known."
                        maxLength: 500
                        type: string
                      neverServed:
                        description: True until it has been active.
                        type: boolean
                      number:
                        description: Counts the agent's releases from 1.
                        minimum: 1
                        type: integer
                      state:
                        description: Current state.
                        enum:
                          - Active
                          - Failed
                          - RollingOut
                          - Superseded
                        type: string
                      userNamespace:
                        description: True if its pods have a user namespace.
                        type: boolean
                    type: object
                  maxItems: 50
                  type: array
                  x-kubernetes-list-type: atomic
                replicas:
                  description: Existing pods.
                  minimum: 0
                  type: integer
                resolvedTags:
                  description: "Digests of the spec's tags, while its release waits."
                  properties:
                    images:
                      description: Each image with its digest.
                      items:
                        maxLength: 600
                        type: string
                      maxItems: 2
                      type: array
                      x-kubernetes-list-type: atomic
                    request:
                      description: Hash of the spec that they were looked up for.
                      maxLength: 64
                      type: string
                  required:
                    - request
                  type: object
                schedule:
                  description: Scheduled runs.
                  properties:
                    defaultTimeout:
                      description: "Time limit of a run without spec.schedule.timeout: 1h. Unset, and so no limit, for a schedule from before 0.2.0."
                      maxLength: 7
                      type: string
                    lastResult:
                      description: Result of the last run.
                      enum:
                        - Failed
                        - Running
                        - Stopped
                        - Succeeded
                      type: string
                    lastRunAt:
                      description: Start of the last run.
                      type: string
                      format: date-time
                    nextRunAt:
                      description: "Unset while suspended, and while a due run waits for the active one."
                      type: string
                      format: date-time
                    outOfMemory:
                      description: True if the last run failed for lack of memory.
                      type: boolean
                  type: object
                selector:
                  description: Pod selector for autoscalers.
                  maxLength: 500
                  type: string
                source:
                  description: Artifact the image was built from.
                  maxLength: 500
                  type: string
                startingVersions:
                  description: The entries that join versions when the release that is rolling out becomes active.
                  items:
                    properties:
                      id:
                        description: "The push or commit, the same in all its Agents."
                        maxLength: 63
                        type: string
                      release:
                        description: This Agent's release.
                        maxLength: 63
                        type: string
                      services:
                        description: "In a main Agent: the Agents of its other services."
                        items:
                          maxLength: 63
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  maxItems: 30
                  type: array
                  x-kubernetes-list-type: atomic
                stoppedVersion:
                  description: "The push or commit whose rollback has stopped this service, until it runs again."
                  maxLength: 63
                  type: string
                url:
                  description: "Public URL, if there is a port."
                  maxLength: 500
                  type: string
                versions:
                  description: "Which release has served in each push or commit of its application, newest first."
                  items:
                    properties:
                      id:
                        description: "The push or commit, the same in all its Agents."
                        maxLength: 63
                        type: string
                      release:
                        description: This Agent's release.
                        maxLength: 63
                        type: string
                      services:
                        description: "In a main Agent: the Agents of its other services."
                        items:
                          maxLength: 63
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  maxItems: 50
                  type: array
                  x-kubernetes-list-type: atomic
              type: object
              description: "Observed state, set by the operator."
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - message: "the name of an Agent has at most 40 characters: it is part of its host name"
              rule: self.metadata.name.size() <= 40
            - message: "the name of an Agent starts with a letter and has only lower-case letters, digits and '-': it is part of its host name"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
            - message: "the name of an Agent does not end with -frontend: such names belong to the frontends of other agents"
              rule: '!self.metadata.name.endsWith(''-frontend'')'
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
