# The groups of ./mandala test. The first runs without options, with the unit tests.
#
#   minutes   what it takes on two cores with full caches, and with packaging if it needs that; --within starts a group only if that much time is left
#   sources   the folders that it tests; --changed also counts its own classes and script
#   classes   patterns of *IT classes, or of unit tests if they end in Test, after "network.mandala."; a class belongs to the first group that matches
#   script    prints one line per check
#   prepare   scripts that run first
#   cluster   installed: needs Mandala on a cluster; replaced: deletes the local cluster
#   images    what the local cluster gets first
#   reads     patterns of files that count for its pass, although they are in onlyIfRead or are the classes of other groups

# In CI any other skipped test fails. One of these two needs a Docker daemon, and the other its absence.
maySkip: [K3sInDockerIT]

# .ci/run runs these before its shard.
everyCommit: [core, linters, basics]

# These run before every other group. Those of every commit must work without root.
prepare:
  - cluster/packages.sh jq
  - cluster/programs.sh kubernetes mysql registry prometheus-3 pebble seaweedfs compose gateway-api
  - services/p2p/build.sh
  - cluster/service-images.sh mysql llama

# A change to any other file discards the passes of all groups that can reach it.
onlyIfRead:
  - "*.md"
  - "**/README.md"
  - "docs/**.{md,png,svg}"
  - .github/**
  - services/console/tests/**
  - tests/{assistants,lint,release,stock-kernel}/**
  - tests/groups.yaml

# A group that is neither of every commit nor in a shard is for releases. A shard takes 20 to 35 minutes, unless it is one longer group.
# Groups without a script share one run of Maven.
shards:
  - [data, day-two]
  - [builds, applications]
  - [workloads, tenants]
  - [examples, contract, strangers, assistants]
  - [access, doctor]
  - [nodes, clone, lifecycle]
  - [frameworks, openclaw, archives, stand-ins]
  - [operator]
  - [ledger, access-model, payments, bridge]
  - [models, lightning, soak, inference, mesh, images]
  - [fuzz, helm]
  - [disruption, gpu, lint]
  - [package]
  - [upgrade]
  - [server]
  - [commands, simulation, databases]
  - [console]
  - [gvisor, arm64]
  - [moving]

groups:
  - name: core
    about: The unit tests, and one journey on the cluster
    minutes: 16
    sources: [crds, lib/money, operator]
    prepare: [cluster/programs.sh kubernetes mysql registry]
    classes: [tests.e2e.JourneyIT]
    cluster: installed
    reads: ["docs/reference/{api,catalog,compatibility,compose,conditions,languages,metrics,model-options,mvp-node,reconcile,resources}.md"]

  - name: linters
    about: The linters, and the unit tests that read the whole checkout, such as those of the manual
    minutes: 7
    sources: [.ci]
    prepare: [cluster/programs.sh kubernetes]
    classes:
      - tests.docs.*Test
      - tests.docs.YamlIT
      - tests.compatibility.CompatibilityTest
      - admin.rollback.CompatibilityLevelTest
      - suite.{Benchmarks,DocumentedCommands,GroupInputs,Structure,TestGroups,TestNames}Test
    script: .ci/lint
    reads: ["**"]

  - name: basics
    about: The ledger, each controller, the simulation's known sequences and each release's data, with their servers
    minutes: 15
    sources: [crds, lib/money, operator]
    prepare: [cluster/programs.sh kubernetes mysql registry]
    classes:
      - ledger.{Concurrency,WholePath}IT
      - bridge.accessmodel.AccessModelIT
      - operator.simulation.SimulationIT
      - ledger.*.{Migration,Journal,Debits,Holds,Accounts,Projects,ApiKeys,CallPayments}IT
      - operator.*.{Projects,Agents,Spores,Runners,Jobs}OnTheApiServerIT
      - operator.agent.AgentCostsIT
      - tests.provider.ProviderConsoleIT
      - tests.released.*IT

  - name: examples
    about: Every example, the demo, and images on demand
    minutes: 9
    sources: [examples, cli/admin, cluster, lib/models/model-files]
    classes: ["tests.e2e.{Examples,Demo,Hello,Guestbook,ImageOnDemand}IT"]
    cluster: installed
    images: ["python:3.12-build"]

  - name: builds
    about: Source, Dockerfiles, buildpacks and frontends on the cluster
    minutes: 18
    sources: [cli/tenant/src/main/java/network/mandala/cli/image, cluster/public-images.sh, cluster/public-names.sh, cluster/public-paths.sh, services/builder, services/init, lib/deploy/source, lib/deploy/plan, lib/deploy/registry, operator/src/main/java/network/mandala/operator/build]
    classes: ["tests.e2e.{Builds,ChangedLine,Dockerfile,FirstPush,FreeBuild,Frontend,BadInput,Images}IT"]
    cluster: installed
    images: ["node:22-build", "python:3.12-build", "nginx:1", "buildah:1", "buildpacks:1"]

  - name: applications
    about: Compose, PostgreSQL, release commands and Git with previews on the cluster
    minutes: 16
    sources: [services/builder, services/init, lib/deploy/source, lib/deploy/plan, lib/tenant/service, lib/deploy/agent, operator]
    classes: ["tests.e2e.{Compose,Postgres,Git,ReleaseCommand}IT"]
    cluster: installed
    images: ["node:22-build", "buildah:1", "postgres:18", "mongo:8", "redis:8", "gitea:1"]

  - name: workloads
    about: Databases, releases, scaling, secrets, domains and isolation on the cluster
    minutes: 18
    sources: [operator, services/activator, services/network-wait, cluster/link-local.sh, lib/traffic/proxy, charts, crds]
    classes: ["tests.e2e.{Database,Releases,Scaling,Secrets,Delete,Domains,OneDomain,NetworkIsolation,Spore,PortForward}IT"]
    cluster: installed
    images: ["node:22-build", "nginx:1", "mongo:8", "redis:8", "pebble:2"]

  - name: data
    about: Removed data, backups of databases under writes, a lost ledger, and each engine with only a key
    minutes: 20
    sources: [cli/admin, lib/base/kubernetes, lib/deploy/agent, lib/tenant/service, operator]
    classes: ["tests.e2e.{RemovedData,VolumeBackup,DatabasesByKey,RestoreDrill}IT"]
    cluster: installed
    images: ["postgres:18", "node:22-build", "mongo:8", "redis:8"]

  - name: archives
    about: An application is exported, deleted, and imported
    minutes: 10
    sources: [cli/tenant, lib/base/kubernetes, lib/tenant, operator, services/bridge]
    classes: [tests.e2e.MovingIT]
    cluster: installed
    images: ["postgres:18", "node:22-build"]

  - name: moving
    about: An application moves to a server in a container under a writing client, and a standby outlives that server
    minutes: 28
    sources: [cli/tenant, lib/base/bucket, lib/base/kubernetes, lib/tenant, operator, services/bridge]
    prepare: [tests/cluster/fill-cache.sh, mandala package]
    script: tests/release/test-move.sh
    reads: [tests/release/**]
    cluster: installed
    images: ["postgres:18", "node:22-build", "pebble:2"]

  - name: tenants
    about: Tenants with keys, charges, models, jobs, the market and the tutorial on the cluster
    minutes: 11
    sources: [docs/tutorial.md, lib/tenant/service/src/main/resources, services/bridge, billing, services/gateway, services/market, runner-image, cli/tenant, lib/money]
    classes: ["tests.e2e.{Bridge,BridgeOperations,CarsCli,RemoteCli,Exec,Charges,Bill,Money,AgentModels,Infer,Jobs,Programs,OpenNetwork,Tutorial}IT"]
    cluster: installed
    images: ["node:22-build", "nginx:1", "postgres:18", "mongo:8", "redis:8"]
    reads: [docs/tutorial.md]

  - name: strangers
    about: A new key pays an address, runs dry and pays again; a withdrawal; a block
    minutes: 4
    sources: [services/bridge, lib/money, services/activator, operator/src/main/java/network/mandala/operator/funding]
    classes: ["tests.e2e.{Deposits,PlayMoneyTopUp,Block}IT"]
    cluster: installed

  - name: console
    about: A newcomer and the provider in Chromium, with axe, passkeys and a wallet; a journey in Firefox
    minutes: 29
    sources: [services/console, services/bridge, lib/money/wallet, lib/tenant/api, lib/tenant/service, lib/deploy/agent,
      docs/README.md, docs/concepts.md, docs/concepts.svg, docs/tenants/console.md, docs/reference/credentials.md]
    prepare: [cluster/packages.sh chromium firefox=firefox-esr]
    script: services/console/test.sh
    cluster: installed
    images: ["redis:8"]
    reads: [services/console/tests/**, docs/README.md, "docs/concepts.*", docs/tenants/console.md, docs/tenants/databases.md, docs/providers/backup.md, docs/reference/credentials.md]

  - name: assistants
    about: The published MCP clients sign in through Chromium; MCP's conformance suite
    minutes: 6
    sources: [tests/assistants, services/console/tests/assistants, lib/tenant/mcp, services/bridge, services/activator]
    prepare: [cluster/packages.sh chromium]
    script: tests/assistants/test.sh
    cluster: installed
    images: ["node:22-build", "python:3.12-build"]
    reads: [tests/assistants/**, services/console/tests/**]

  - name: gpu
    about: Quota, placement, queueing, release and charges of GPUs that the node only advertises
    minutes: 6
    sources: [operator/src/main/java/network/mandala/operator/runner, billing]
    classes: [tests.e2e.GpusIT]
    cluster: installed

  - name: gvisor
    about: A project whose builds, agent and Redis run under gVisor, with its isolation and its bill
    minutes: 8
    sources: [cluster/programs/gvisor, cluster/node.sh, operator/src/main/java/network/mandala/operator/usage, billing, services/network-wait, services/init]
    prepare: [cluster/programs.sh gvisor]
    classes: [tests.e2e.GvisorIT]
    cluster: installed
    images: ["node:22-build", "redis:8"]

  - name: access
    about: Agents for members, private ones, allowed hosts, and paid calls from a balance and by BRC-105
    minutes: 12
    images: ["node:22-build"]
    sources: [services/activator, services/egress, lib/traffic/access, lib/traffic/proxy, services/bridge, lib/money, operator, charts]
    classes: ["tests.e2e.{Access,Egress,KilledActivator}IT"]
    cluster: installed

  - name: contract
    about: Every tenant operation with a key and with the role; tokens and MCP
    minutes: 7
    sources: [lib/tenant/api, lib/tenant/service, lib/deploy/agent, lib/money/wallet, lib/tenant/client, lib/tenant/mcp, services/bridge, cli/tenant, charts]
    classes: ["tests.e2e.{TenantContract,TokenJourney}IT"]
    cluster: installed
    images: ["redis:8"]

  - name: day-two
    about: Logs, one-off pods, copies, dumps, tunnels and inspections, with a key and with the role
    minutes: 14
    sources: [lib/tenant/service, lib/base/kubernetes, lib/deploy/agent, cli/tenant, operator]
    classes: ["tests.e2e.{DayTwo,DatabaseDumps,Inspection}IT"]
    cluster: installed
    images: ["node:22-build", "mongo:8", "redis:8"]

  - name: disruption
    about: Killed processes, and rollouts under load
    minutes: 19
    sources: [operator, billing/src/main/java/network/mandala/billing/alert, services/activator, services/init, lib/traffic/proxy, charts]
    classes: ["tests.e2e.{Disturbed,ReleaseUnderLoad,SporeRollout}IT"]
    cluster: installed

  - name: nodes
    about: Nodes are drained, cut off, killed and added under requests and billing
    minutes: 16
    sources: [cluster, operator, billing, charts]
    classes: [tests.e2e.NodesIT]
    cluster: installed
    images: ["redis:8"]

  - name: doctor
    about: mandala doctor and helm test with every engine, also without Prometheus, policy enforcement and link-local rules
    minutes: 18
    sources: [cli/admin/src/main/java/network/mandala/admin/doctor, charts/mandala/templates/tests]
    classes: [tests.e2e.DoctorIT]
    cluster: installed
    images: ["node:22-build", "buildah:1", "postgres:18", "mongo:8", "redis:8"]

  - name: frameworks
    about: MCP servers and agent frameworks with a real model
    minutes: 8
    sources: [tests/agents, lib/tenant/service/src/main/resources, services/gateway]
    script: tests/agents/test.sh mcp frameworks
    cluster: installed

  - name: openclaw
    about: OpenClaw with a real model and a browser
    minutes: 13
    sources: [tests/agents, lib/tenant/service/src/main/resources, lib/deploy/source/src/main/resources, services/gateway]
    prepare: [cluster/packages.sh chromium]
    classes: [tests.e2e.OpenClawIT]
    script: tests/agents/test.sh openclaw
    cluster: installed

  - name: n8n
    about: n8n, built from its package
    minutes: 21
    sources: [tests/agents, lib/tenant/service/src/main/resources]
    script: tests/agents/test.sh n8n
    cluster: installed

  - name: package
    about: The signed package, and the local cluster that it starts
    minutes: 20
    sources: [cli/admin, dev/package, charts, tests/release]
    prepare: [mandala package]
    script: tests/release/test-package.sh
    cluster: replaced
    reads: [tests/release/**]

  - name: helm
    about: A release from a registry, installed by Helm alone
    minutes: 22
    sources: [charts, dev/package, tests/release, operator/src/main/java/network/mandala/operator/image]
    prepare: [mandala package]
    script: tests/release/test-helm.sh
    cluster: replaced
    reads: [tests/release/**]

  - name: arm64
    about: The command line's archive and installer for arm64 Linux, under QEMU
    minutes: 20
    sources: [dev/package, tests/release/arm64.sh, tests/release/try-command-line.sh]
    script: tests/release/test-arm64.sh
    reads: [tests/release/**]

  - name: clone
    about: The README's first commands in a fresh clone
    minutes: 7
    sources: [cluster, dev/images, cli/admin]
    script: tests/release/test-clone.sh
    cluster: replaced
    reads: [tests/release/**]

  - name: upgrade
    about: Upgrade from d252304c, rollback, backups in a bucket, a restore onto three nodes, and a restore of that release's own backup
    minutes: 80
    sources: [cli/admin, charts, crds, lib/money, tests/release]
    prepare: [cluster/programs.sh metrics-server, mandala package]
    script: tests/release/test-upgrade.sh d252304c --restore
    cluster: replaced
    reads: [tests/release/**]

  - name: upgrade-third
    about: Upgrade from aafff766 and rollback
    minutes: 47
    sources: [cli/admin, charts, crds, lib/money, tests/release]
    prepare: [cluster/programs.sh metrics-server, mandala package]
    script: tests/release/test-upgrade.sh aafff766
    cluster: replaced
    reads: [tests/release/**]

  - name: upgrade-second
    about: Upgrade from 4ab611b0 and rollback
    minutes: 42
    sources: [cli/admin, charts, crds, lib/money, tests/release]
    prepare: [cluster/programs.sh metrics-server, mandala package]
    script: tests/release/test-upgrade.sh 4ab611b0
    cluster: replaced
    reads: [tests/release/**]

  - name: upgrade-first
    about: Upgrade from 45642b3 and rollback
    minutes: 41
    sources: [cli/admin, charts, crds, lib/money, tests/release]
    prepare: [cluster/programs.sh metrics-server, mandala package]
    script: tests/release/test-upgrade.sh 45642b3
    cluster: replaced
    reads: [tests/release/**]

  - name: lifecycle
    about: Start, recovery and removal of the local cluster
    minutes: 4
    sources: [cluster]
    script: tests/cluster/test-lifecycle.sh
    cluster: replaced

  - name: server
    about: Installation, reboot, upgrade, full disk and removal of a server in a container
    minutes: 35
    sources: [cluster, cli/admin, dev/package, tests/release]
    prepare: [tests/cluster/fill-cache.sh, mandala package]
    script: tests/release/test-server.sh
    reads: [tests/release/**]

  - name: simulation
    about: Random steps of tenants, and faults, against the operator's invariants; takes SEED and STEPS
    minutes: 6
    sources: [operator, lib/tenant/service, lib/base/kubernetes, lib/deploy/agent]
    classes: [operator.simulation.RandomSimulationIT]

  - name: databases
    about: The scripts that start, dump and load databases, with the servers of their images
    minutes: 8
    sources: [lib/base/kubernetes/src/main/resources, operator/src/main/java/network/mandala/operator/database, cluster/services]
    prepare: [cluster/packages.sh, cluster/service-images.sh postgres mongo redis]
    classes: ["operator.database.*"]

  - name: stand-ins
    about: The local cluster's images against the public ones that the chart names
    minutes: 3
    sources: [cluster/services, cluster/languages, cluster/stand-ins.sh, cluster/service-images.sh, cluster/language-images.sh, cluster/debian.sh, operator/src/test/resources/public-images.yaml]
    classes: ["operator.images.*"]

  - name: operator
    about: The controllers' other cases, the CRDs and the chart on an API server
    minutes: 26
    sources: [operator, webhook, services/activator, crds, charts, lib/base/kubernetes, lib/deploy/agent]
    prepare: [cluster/programs.sh registry-3 cert-manager]
    classes: ["{operator,activator,crds}.*"]
    reads: [docs/reference/metrics.md]

  - name: ledger
    about: The ledger's other cases, such as crashes, outages, audits, archives and backups
    minutes: 6
    sources: [lib/money]
    classes: ["ledger.*"]

  - name: access-model
    about: Random steps of members, credentials and money against a model; takes SEED and STEPS
    minutes: 9
    sources: [services/bridge, lib/tenant, lib/deploy/agent, lib/money]
    classes: [bridge.accessmodel.RandomAccessModelIT]

  - name: payments
    about: Deposits, payments, wallets, metering and alerts with their servers
    minutes: 7
    sources: [services/bridge, billing, lib/money, lib/base/prometheus, cli/tenant/src/main/java/network/mandala/cli/payment]
    classes: ["bridge.payment.*", "wallet.*", "billing.*", admin.ledger.WalletToolboxIT]
    reads: [docs/reference/metrics.md]

  - name: bridge
    about: The signed API and the console's sessions with their servers
    minutes: 12
    sources: [services/bridge, lib/tenant/service, lib/money, lib/base/identity, lib/deploy/manifest, lib/base/runtime, lib/base/http, lib/traffic/domain-verification, tests/fixtures]
    prepare: [cluster/programs.sh registry-3, cluster/packages.sh age script=bsdutils]
    classes: ["{bridge,identity,runtime}.*"]

  - name: models
    about: Published agent clients with a real model, a vision model, a reranker, and a GPU in software
    minutes: 6
    sources: [services/gateway, runner-image, lib/models/llama]
    prepare: [services/gateway/src/test/clients/model.sh granite vision rerank, cluster/service-images.sh llama-gpu]
    reads: [docs/reference/model-options.md]
    classes: [gateway.AgentClientsIT, runner.ServedOnGpuIT, runner.RealModelsIT]

  - name: lightning
    about: Invoices and keysends between two LND daemons on a simulated chain
    minutes: 8
    sources: [lib/money/lightning, lib/money/wallet/src/main/java/network/mandala/wallet/lightning, services/bridge/src/main/java/network/mandala/bridge/payment, services/gateway/src/main/java/network/mandala/gateway/payment, cluster/programs/lightning]
    prepare: [cluster/programs.sh lightning]
    classes: [gateway.LightningIT, cli.payment.LightningTopUpIT]

  - name: soak
    about: fedai-node under timeouts, backpressure, required payment and kills
    minutes: 3
    sources: [services/gateway, lib/models/inference]
    classes: [gateway.standalone.SoakIT]

  - name: inference
    about: The gateway, runners, the queue and the open network with their servers
    minutes: 6
    sources: [services/gateway, runner-image, services/market, standalone/peer, services/p2p, lib/models/inference, lib/models/llama, lib/models/scheduler, lib/models/candidates, lib/network, tests/fixtures]
    prepare: [cluster/packages.sh bwrap=bubblewrap]
    classes: ["{gateway,runner,llama,inference,scheduler,market,peer,network,p2p}.*"]

  - name: mesh
    about: Spores as processes, on one machine and on several
    minutes: 7
    sources: [standalone/mesh-host, lib/base/runtime, lib/traffic/proxy, lib/network/p2p-client, services/p2p]
    prepare: [cluster/packages.sh bwrap=bubblewrap]
    classes: ["mesh.*"]

  - name: commands
    about: The command line and the builder with their servers
    minutes: 16
    sources: [cli/tenant, cli/admin, cluster, services/builder, lib/base/terminal, lib/base/text, lib/tenant/kubeconfig, lib/base/bucket, lib/base/legacy-settings, lib/deploy/registry, lib/deploy/source, lib/deploy/plan, lib/models/model-files]
    prepare: [cluster/programs.sh registry-3]
    classes: ["{cli,admin,cluster,bucket,builder,registry,source}.*"]

  - name: images
    about: The Java runtime and the class cache of Mandala's own images
    minutes: 1
    sources: [dev/images, cluster/JdkModules.java]
    classes: ["images.*"]

  - name: lint
    about: The linters of the Go programs whose libraries take minutes to compile
    minutes: 10
    sources: [cluster/programs, dev/benchmarks/scale, .ci]
    script: tests/lint/test.sh
    reads: [tests/lint/**]

  - name: fuzz
    about: Every fuzz target, guided by coverage
    minutes: 13
    sources: [tests/fuzz]
    script: tests/fuzz/test.sh
    reads: ["{billing,cli,crds,lib,operator,runner-image,services,standalone,webhook}/**Test.java"]

  - name: benchmarks
    about: The output of the benchmarks that need no cluster, at their smallest sizes
    minutes: 15
    sources: [dev/benchmarks, services/console/tests/benchmark]
    prepare: [cluster/packages.sh chromium]
    script: dev/benchmarks/test.sh alone
    reads: [services/console/tests/**]

  # Its minutes include compiling etcd and the Go operator.
  - name: benchmarks-scale
    about: The output of the operator's scale benchmark, at its smallest size
    minutes: 15
    sources: [dev/benchmarks/scale, dev/benchmarks/scale.sh, dev/benchmarks/expected/scale.txt, dev/benchmarks/lib.sh, dev/benchmarks/run.sh, dev/benchmarks/test.sh]
    script: dev/benchmarks/test.sh scale

  - name: benchmarks-cluster
    about: The output of the benchmarks on the cluster, at their smallest sizes
    minutes: 25
    sources: [dev/benchmarks]
    prepare: [mandala package --cli-only]
    script: dev/benchmarks/test.sh cluster
    cluster: installed
    images: ["node:22", "node:22-build", "python:3.12-build", "buildah:1"]
    reads: [services/console/tests/**]

  - name: languages
    about: The local cluster's images of each language
    minutes: 9
    sources: [cluster/languages, cluster/packages, cluster/language-images.sh, cluster/language-layers.sh, operator/src/main/resources/network/mandala/operator/build]
    script: tests/cluster/test-language-images.sh node-22 python-3.12 python-3.15 go-1.26 rust-1.94 ruby-3.4 ruby-4.0 java-21 php-8.5 dotnet-10

  - name: stock-kernel
    about: Policies, charges, limits, a volume, Dockerfiles and mesh on an emulated Debian 13 with cgroup v2 and AppArmor
    minutes: 75
    sources: [tests/stock-kernel, cluster/apparmor, cluster/cgroups.sh, cluster/node.sh, cluster/workers.sh, cluster/network-policies.sh, cluster/build-profile.sh, standalone/mesh-host/src/main/java/network/mandala/mesh/agent, standalone/mesh-host/src/main/java/network/mandala/mesh/sandbox]
    prepare: [tests/stock-kernel/debian-root.sh]
    script: tests/stock-kernel/test.sh
    cluster: installed
    images: ["buildah:1"]
    reads: [tests/stock-kernel/**]

  # Its minutes include the first run, in which that commit compiles Kubernetes.
  - name: first-cluster
    about: Opening a local cluster that 45642b3 made
    minutes: 75
    sources: [cluster]
    script: tests/release/test-first-cluster.sh
    cluster: replaced
    reads: [tests/release/**]
