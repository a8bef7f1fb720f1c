- case: an image is enough
  spec: {source: {image: "ghcr.io/example/app:1.2"}}
- case: an artifact and its runtime are enough
  spec: {source: {artifact: "demo/hello/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node}
- case: a version of Rust with three digits
  spec: {source: {artifact: "demo/hello/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: rust, build: {runtimeVersion: "1.100"}}
- case: everything that an agent can have
  spec:
    source: {artifact: "registry.example.org:5000/demo/hello/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}
    runtime: docker
    type: openclaw
    build: {entry: src/main.js, directory: app, dockerfile: Dockerfile.prod}
    command: [node]
    args: [--max-old-space-size=64, main.js]
    env: {GREETING: hello, _x1: ""}
    envFrom: [{secretRef: {name: keys}}, {configMapRef: {name: settings.v2}}]
    resources: {cpu: 1, memory: 256Mi, cpuLimit: "1.5", memoryLimit: 1Gi, gpu: 1}
    runAsUser: 1000
    ports: [3000, 9090]
    healthCheck: {path: "/health?deep=1", port: 9090, intervalSeconds: 10, startupSeconds: 900}
    terminationGraceSeconds: 120
    storage: {size: 1Gi, mountPath: /data/files, retain: keep}
    databases:
      mysql: {memory: 1Gi, retain: keep, backup: {schedule: "17 3 * * 1-5", keep: 30, size: 1Gi}}
      mongo: {backup: {schedule: "@daily"}}
      redis: {size: 1Gi, backup: {}}
    frontend: {directory: public, domains: [pages.example.org]}
    domains: [example.org, www.example.org]
    scaling: {min: 1, max: 1, targetCPU: 60, targetMemory: 80, sleep: {}}
    release: r1
    suspend: true
- case: settings of npm in a Secret
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node, build: {npmrc: {name: npm, key: .npmrc}}}
- case: settings of pip in a Secret
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: python, build: {pipConf: {name: pip, key: pip.conf}}}
- case: settings of npm for python
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: python, build: {npmrc: {name: npm, key: .npmrc}}}
  refused: build.npmrc needs runtime node
- case: settings of pip for node
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node, build: {pipConf: {name: pip, key: pip.conf}}}
  refused: build.pipConf needs runtime python
- case: system packages for a Dockerfile
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: docker, build: {packages: [ffmpeg]}}
  refused: build.packages needs the runtime of a language
- case: an option of apt for a package
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node, build: {packages: [--purge]}}
  refused: spec.build.packages[0]
- case: a name that is too long for a host name
  name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  spec: {source: {image: a}}
  refused: at most 40 characters
- case: a name that starts with a digit
  name: 1hello
  spec: {source: {image: a}}
  refused: starts with a letter
- case: the name of a frontend
  name: hello-frontend
  spec: {source: {image: a}}
  refused: does not end with -frontend
- case: no spec
  refused: "spec: Required value"
- case: no source
  spec: {}
  refused: "spec.source: Required value"
- case: a source that is empty
  spec: {source: {}}
  refused: give exactly one of source.image
- case: two sources
  spec: {source: {image: a, artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node}
  refused: give exactly one of source.image
- case: an artifact by tag
  spec: {source: {artifact: "demo/a/source:latest"}, runtime: node}
  refused: spec.source.artifact
- case: an artifact without a runtime
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}}
  refused: runtime is required with source.artifact
- case: a runtime that does not exist
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: cobol}
  refused: 'supported values: "buildpacks", "docker", "dotnet", "go", "java", "node", "php", "python"'
- case: an image and a runtime
  spec: {source: {image: a}, runtime: node}
  refused: runtime and build apply only to source.artifact
- case: an image and a build
  spec: {source: {image: a}, build: {entry: a.js}}
  refused: runtime and build apply only to source.artifact
- case: a Dockerfile that nobody reads
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node, build: {dockerfile: Dockerfile}}
  refused: build.dockerfile needs runtime docker
- case: an entry outside of the source
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node, build: {entry: ../../etc/passwd}}
  refused: spec.build.entry
- case: a directory with a command in it
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node, build: {directory: "x;id"}}
  refused: spec.build.directory
- case: a frontend folder without a source
  spec: {source: {image: a}, frontend: {directory: public}}
  refused: frontend.directory is a folder of source.artifact
- case: a frontend folder by a way round
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node, frontend: {directory: ../../kubeconfig}}
  refused: spec.frontend.directory
- case: a frontend of no pods
  spec: {source: {image: a}, frontend: {image: b, replicas: 0}}
  refused: spec.frontend.replicas
- case: a frontend of several pods
  spec: {source: {image: a}, frontend: {image: b, replicas: 3}}
- case: a Dockerfile by a way round
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: docker, build: {dockerfile: ../../kubeconfig}}
  refused: spec.build.dockerfile
- case: a Dockerfile with a shell's words
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: docker, build: {dockerfile: "Dockerfile$(id)"}}
  refused: spec.build.dockerfile
- case: a folder with back-quotes
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node, build: {directory: "`id`"}}
  refused: spec.build.directory
- case: an image with a line of its own
  spec: {source: {image: "a\n    securityContext: {privileged: true}"}}
  refused: spec.source.image
- case: a health check with a line of its own
  spec: {source: {image: a}, healthCheck: {path: "/\n    port: 1"}}
  refused: spec.healthCheck.path
- case: a folder for data with a line of its own
  spec: {source: {image: a}, storage: {mountPath: "/data\n    readOnly: true"}}
  refused: spec.storage.mountPath
- case: a template as the value of a variable
  spec: {source: {image: a}, env: {TEMPLATE: "{{ lookup `v1` `Secret` `kube-system` `x` }}"}}
- case: a template as the name of a variable
  spec: {source: {image: a}, env: {"{{ x }}": ""}}
  refused: names in env have letters
- case: two frontends
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node, frontend: {directory: a, image: b}}
  refused: give exactly one of frontend.directory and frontend.image
- case: an environment variable with a bad name
  spec: {source: {image: a}, env: {"MY-KEY": "1"}}
  refused: names in env have letters, digits, _ and dots only
- case: an environment variable with dots
  spec: {source: {image: a}, env: {discovery.type: single-node}}
- case: an environment variable that is a number
  spec: {source: {image: a}, env: {COUNT: 1}}
  refused: spec.env.COUNT
- case: an environment from nowhere
  spec: {source: {image: a}, envFrom: [{}]}
  refused: exactly one of secretRef and configMapRef
- case: memory in thousandths of a byte
  spec: {source: {image: a}, resources: {memory: 512m}}
  refused: write 512Mi or 2Gi, not 512m
- case: buildpacks without a builder
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: buildpacks}
  refused: build.builder and runtime buildpacks must be set together
- case: a builder for another runtime
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: node, build: {builder: "heroku/builder:24"}}
  refused: build.builder and runtime buildpacks must be set together
- case: buildpacks with their builder, and models with a budget
  spec: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: buildpacks, build: {builder: "heroku/builder:24"}, models: {dailyBudgetSatoshis: 5000}}
- case: models for nothing
  spec: {source: {image: a}, models: {dailyBudgetSatoshis: 0}}
  refused: spec.models.dailyBudgetSatoshis
- case: less memory at most than at least
  spec: {source: {image: a}, resources: {memory: 1Gi, memoryLimit: 512Mi}}
  refused: resources.memoryLimit must be at least resources.memory
- case: less memory at most than the default
  spec: {source: {image: a}, resources: {memoryLimit: 64Mi}}
  refused: resources.memoryLimit must be at least resources.memory
- case: less CPU at most than at least, in other units
  spec: {source: {image: a}, resources: {cpu: 1, cpuLimit: 900m}}
  refused: resources.cpuLimit must be at least resources.cpu
- case: a quantity with a line break in it
  spec: {source: {image: a}, resources: {cpu: "1\nprivileged: true"}}
  refused: spec.resources.cpu
- case: a port twice
  spec: {source: {image: a}, ports: [8080, 8080]}
  refused: ports must differ from each other
- case: no port at all
  spec: {source: {image: a}, ports: []}
- case: no port, and a health check at one that leads nowhere else
  spec: {source: {image: a}, ports: [], healthCheck: {port: 9090}}
- case: no port, and a health check that needs one
  spec: {source: {image: a}, ports: [], healthCheck: {path: /health}}
  refused: healthCheck.path needs a port
- case: a command as a health check, with a port and without
  spec: {source: {image: a}, healthCheck: {command: [test, -f, /tmp/healthy]}}
  changedTo: {source: {image: a}, ports: [], healthCheck: {command: [test, -f, /tmp/healthy]}}
- case: a command and a path
  spec: {source: {image: a}, healthCheck: {command: [a], path: /health}}
  refused: a health check is a request or a command
- case: a command that is none
  spec: {source: {image: a}, healthCheck: {command: []}}
  refused: spec.healthCheck.command
- case: a program that runs at times
  spec: {source: {image: a}, storage: {}, schedule: {cron: "*/15 7-9 * JAN-MAR MON,FRI", timeZone: America/Argentina/Buenos_Aires, overlap: Replace}}
  changedTo: {source: {image: a}, schedule: {cron: "@daily"}}
- case: a schedule without times
  spec: {source: {image: a}, schedule: {}}
  refused: "spec.schedule.cron: Required value"
- case: a schedule in words
  spec: {source: {image: a}, schedule: {cron: every morning}}
  refused: such as 0 7 * * * for each day at 7:00
- case: a time zone that is a time
  spec: {source: {image: a}, schedule: {cron: "@daily", timeZone: "+01:00"}}
  refused: such as Europe/Lisbon
- case: a run with a time limit
  spec: {source: {image: a}, schedule: {cron: "@daily", timeout: 90s}}
- case: a time limit without a unit
  spec: {source: {image: a}, schedule: {cron: "@daily", timeout: "90"}}
  refused: spec.schedule.timeout
- case: a time limit of zero
  spec: {source: {image: a}, schedule: {cron: "@daily", timeout: 00m}}
  refused: must be more than zero
- case: a schedule and a domain
  spec: {source: {image: a}, schedule: {cron: "@daily"}, domains: [example.org]}
  refused: an agent with a schedule answers no requests
- case: a schedule of several pods
  spec: {source: {image: a}, schedule: {cron: "@daily"}, scaling: {max: 2}}
  refused: each run of a schedule has one pod
- case: a single run
  spec: {source: {image: a}, runOnce: true, ports: [], storage: {}, dependsOn: [b]}
- case: a single run with the default port
  spec: {source: {image: a}, runOnce: true}
  refused: set ports to []
- case: a single run with a release command
  spec: {source: {image: a}, runOnce: true, ports: [], releaseCommand: migrate}
  refused: runs one command to its end
- case: a single run on a schedule
  spec: {source: {image: a}, runOnce: true, ports: [], schedule: {cron: "@daily"}}
  refused: runs one command to its end
- case: a single run of several pods
  spec: {source: {image: a}, runOnce: true, ports: [], scaling: {max: 2}}
  refused: an agent with runOnce has one pod
- case: a shared folder beside a volume
  spec: {source: {image: a}, storage: {}, sharedFolders: [{path: /x, agent: b, folder: /data}]}
- case: two shared folders at one path
  spec: {source: {image: a}, sharedFolders: [{path: /x, agent: b, folder: /y}, {path: /x, agent: c, folder: /y}]}
  refused: sharedFolders lists a path twice
- case: a shared folder that would hide a kept one
  spec: {source: {image: a}, storage: {folders: [/x]}, sharedFolders: [{path: /x, agent: b, folder: /y}]}
  refused: in both sharedFolders and storage
- case: runs that would share a volume
  spec: {source: {image: a}, storage: {}, schedule: {cron: "@daily", overlap: Allow}}
  refused: storage can be used by one pod only
- case: a domain that leads to no port
  spec: {source: {image: a}, ports: [], domains: [example.org]}
  refused: domains need a port
- case: sleep without a port
  spec: {source: {image: a}, ports: [], scaling: {sleep: {}}}
  refused: no request that could wake it
- case: a frontend beside an agent without a port
  spec: {source: {image: a}, ports: [], frontend: {image: b}}
  refused: a frontend needs an agent with a port
- case: a port that does not exist
  spec: {source: {image: a}, ports: [65536]}
  refused: less than or equal to 65535
- case: a health check of another host
  spec: {source: {image: a}, healthCheck: {path: "http://169.254.169.254/"}}
  refused: spec.healthCheck.path
- case: a volume over the program
  spec: {source: {image: a}, storage: {mountPath: /app}}
  refused: storage.mountPath must not hide the program or the system
- case: a volume by a way round
  spec: {source: {image: a}, storage: {mountPath: /data/../etc}}
  refused: storage.mountPath must not hide the program or the system
- case: a size goes back after a failed growth
  spec: {source: {image: a}, storage: {size: 2Gi}}
  changedTo: {source: {image: a}, storage: {size: 1500Mi}}
- case: a volume grows
  spec: {source: {image: a}, storage: {size: 1Gi}}
  changedTo: {source: {image: a}, storage: {size: 1500Mi}}
- case: a volume and several pods
  spec: {source: {image: a}, storage: {}, scaling: {max: 2}}
  refused: storage can be used by one pod only
- case: a volume and a fixed number of several pods
  spec: {source: {image: a}, storage: {}, scaling: {replicas: 2}}
  refused: storage can be used by one pod only
- case: a volume and a fixed number of one pod
  spec: {source: {image: a}, storage: {}, scaling: {max: 3, replicas: 1}}
- case: fewer pods at most than at least
  spec: {source: {image: a}, scaling: {min: 3, max: 2}}
  refused: scaling.min must not exceed scaling.max
- case: a domain in capitals
  spec: {source: {image: a}, domains: [Example.org]}
  refused: spec.domains[0]
- case: a domain with an empty label
  spec: {source: {image: a}, domains: [a..example.org]}
  refused: spec.domains[0]
- case: a domain of a frontend
  spec: {source: {image: a}, frontend: {image: b, domains: [example.org, www.example.com]}, domains: [www.example.org]}
- case: a domain of a frontend in capitals
  spec: {source: {image: a}, frontend: {image: b, domains: [Example.org]}}
  refused: spec.frontend.domains[0]
- case: a domain of a frontend twice
  spec: {source: {image: a}, frontend: {image: b, domains: [example.org, example.org]}}
  refused: Duplicate value
- case: a domain of the agent and of its frontend
  spec: {source: {image: a}, frontend: {image: b, domains: [a.example.org, example.org]}, domains: [example.org]}
  refused: remove it from one of the lists
- case: a domain twice
  spec: {source: {image: a}, domains: [example.org, example.org]}
  refused: Duplicate value
- case: a field that does not exist
  spec: {source: {image: a}, replicas: 3}
  refused: unknown field "spec.replicas"
- case: a new source, runtime and number of pods
  spec: {source: {image: a}}
  changedTo: {source: {artifact: "demo/a/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}, runtime: python, scaling: {max: 5}}
- case: GPUs and a number of pods that follows the load
  spec: {source: {image: a}, resources: {gpu: 1}, scaling: {max: 3}}
  refused: an agent with GPUs is not scaled by load
- case: GPUs and a fixed number of pods
  spec: {source: {image: a}, resources: {gpu: 2}, scaling: {min: 2, max: 2}}
- case: GPUs and a number of pods that somebody sets
  spec: {source: {image: a}, resources: {gpu: 1}, scaling: {max: 10, replicas: 3}}
- case: no time to end
  spec: {source: {image: a}, terminationGraceSeconds: 0}
  refused: spec.terminationGraceSeconds
- case: a day to end
  spec: {source: {image: a}, terminationGraceSeconds: 86400}
  refused: spec.terminationGraceSeconds
- case: no time to start
  spec: {source: {image: a}, healthCheck: {startupSeconds: 0}}
  refused: spec.healthCheck.startupSeconds
- case: a backup at a time that is none
  spec: {source: {image: a}, databases: {mysql: {backup: {schedule: "at night"}}}}
  refused: spec.databases.mysql.backup.schedule
- case: a backup that would keep nothing
  spec: {source: {image: a}, databases: {mysql: {backup: {keep: 0}}}}
  refused: spec.databases.mysql.backup.keep
- case: a database with less memory than a server needs
  spec: {source: {image: a}, databases: {mysql: {memory: 64Mi}}}
  refused: the memory of a database is at least 128Mi
- case: an agent that may sleep
  spec: {source: {image: a}, scaling: {min: 2, max: 5, sleep: {afterIdleSeconds: 600}}}
- case: an agent that sleeps at once
  spec: {source: {image: a}, scaling: {sleep: {afterIdleSeconds: 1}}}
  refused: spec.scaling.sleep.afterIdleSeconds
- case: root is a user to name
  spec: {source: {image: app}, runAsUser: 0}
- case: visitors stay with their pod
  spec: {source: {image: "app:1"}, scaling: {max: 3, sessionAffinity: Visitor}}
- case: a domain copied from a browser
  spec: {source: {image: "app:1"}, domains: ["https://Blumen-Müller.example/"]}
  refused: "without https://, port or /"
- case: the id of an image
  spec: {source: {image: "sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}}
  refused: "source.image cannot be the id of an image"
- case: the id of an image for a frontend
  spec: {source: {image: "app:1"}, frontend: {image: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}}
  refused: "frontend.image cannot be the id of an image"
- case: a limit of half a byte
  spec: {source: {image: "app:1"}, resources: {memoryLimit: 512m}}
  refused: "resources.memoryLimit is in bytes"
- case: a unit that Kubernetes does not know
  spec: {source: {image: "app:1"}, resources: {memory: 1GB}}
  refused: "write 512Mi or 2Gi"
- case: cores in a unit of bytes
  spec: {source: {image: "app:1"}, resources: {cpu: 500Mi}}
  refused: "resources.cpu is in cores"
- case: a volume of ten bytes
  spec: {source: {image: "app:1"}, storage: {size: 10}}
  refused: "storage.size is in bytes"
- case: a database of half a byte
  spec: {source: {image: "app:1"}, databases: {redis: {size: 500m}}}
  refused: "databases.redis.size is in bytes"
- case: the units of several tutorials
  spec: {source: {image: "app:1"}, resources: {cpu: "0.25", cpuLimit: 1000m, memory: 134217728, memoryLimit: 0.5G}, storage: {size: 1000000000}}
- case: members with open paths
  spec: {source: {image: a}, access: members, openPaths: [/webhooks, /webhooks-2, /]}
- case: a price by path, with an open path below one
  spec: {source: {image: a}, price: {satoshis: 10, paths: [{path: /a, satoshis: 0}, {path: /b, satoshis: 5}]}, openPaths: [/b/docs]}
- case: a private agent may sleep
  spec: {source: {image: a}, access: private, scaling: {sleep: {}}}
- case: a private agent may sleep, by visibility
  spec: {source: {image: a}, visibility: Private, scaling: {sleep: {}}}
- case: access narrows visibility Public
  spec: {source: {image: a}, visibility: Public, access: members}
- case: access does not widen visibility Private
  spec: {source: {image: a}, visibility: Private, access: public}
  refused: "visibility Private contradicts access"
- case: a private agent with a domain
  spec: {source: {image: a}, access: private, domains: [example.org]}
  refused: "a private agent gets no requests from outside"
- case: a private agent with a frontend, by visibility
  spec: {source: {image: a}, visibility: Private, frontend: {image: b}}
  refused: "a private agent gets no requests from outside"
- case: a price for members
  spec: {source: {image: a}, access: members, price: {satoshis: 1}}
  refused: "set access to public, or remove price"
- case: a price for a private agent, by visibility
  spec: {source: {image: a}, visibility: Private, price: {satoshis: 1}}
  refused: "set access to public, or remove price"
- case: a price without a port
  spec: {source: {image: a}, ports: [], price: {satoshis: 1}}
  refused: "a price needs an agent that answers requests"
- case: open paths of a public agent
  spec: {source: {image: a}, openPaths: [/a]}
  refused: "openPaths are exceptions"
- case: an open path twice
  spec: {source: {image: a}, access: members, openPaths: [/a/, /a]}
  refused: "openPaths lists a path twice"
- case: a priced path twice
  spec: {source: {image: a}, price: {paths: [{path: /a, satoshis: 1}, {path: /a, satoshis: 2}]}}
  refused: "price.paths lists a path twice"
- case: a path that is open and priced
  spec: {source: {image: a}, openPaths: [/a/], price: {paths: [{path: /a, satoshis: 1}]}}
  refused: "a path is in both"
- case: an open path with a dot segment
  spec: {source: {image: a}, access: members, openPaths: [/a/../b]}
  refused: "spec.openPaths[0]"
- case: allowed hosts and a hidden secret
  spec: {source: {image: a}, egress: {hosts: ["*", "*.a.test", b.test], secrets: [{name: T, hosts: [c.test], place: path}]}}
- case: an allowed host as a URL
  spec: {source: {image: a}, egress: {hosts: ["https://a.test"]}}
  refused: "must be a host name"
- case: a secret for a wildcard
  spec: {source: {image: a}, egress: {secrets: [{name: T, hosts: ["*.a.test"]}]}}
  refused: "must be a host name"
- case: a hidden secret twice
  spec: {source: {image: a}, egress: {secrets: [{name: T, hosts: [a.test]}, {name: T, hosts: [b.test]}]}}
  refused: "names a variable twice"
