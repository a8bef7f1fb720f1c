# Each module's main code may use the modules that are listed for it, and no others.
# StructureTest compares this list with the imports and the POMs, and refuses an edge that nothing uses.

billing:
  - crds
  - lib/base/http
  - lib/base/identity
  - lib/base/prometheus
  - lib/base/runtime
  - lib/money/accounting
  - lib/money/ledger

cli/admin:
  - cli/tenant
  - cluster
  - crds
  - lib/base/bucket
  - lib/base/http
  - lib/base/identity
  - lib/base/kubernetes
  - lib/base/legacy-settings
  - lib/base/runtime
  - lib/base/terminal
  - lib/base/text
  - lib/deploy/agent
  - lib/deploy/manifest
  - lib/deploy/plan
  - lib/deploy/registry
  - lib/models/model-files
  - lib/money/accounting
  - lib/money/ledger
  - lib/tenant/api
  - lib/tenant/kubeconfig
  - lib/tenant/service
  - lib/traffic/domain-verification

cli/tenant:
  - cluster
  - crds
  - lib/base/bucket
  - lib/base/http
  - lib/base/identity
  - lib/base/kubernetes
  - lib/base/runtime
  - lib/base/terminal
  - lib/base/text
  - lib/deploy/agent
  - lib/deploy/manifest
  - lib/deploy/plan
  - lib/deploy/registry
  - lib/models/inference
  - lib/models/model-files
  - lib/money/accounting
  - lib/money/pricing
  - lib/network/p2p-client
  - lib/network/protocol
  - lib/network/sightings
  - lib/tenant/api
  - lib/tenant/client
  - lib/tenant/kubeconfig
  - lib/tenant/mcp
  - lib/tenant/service
  - lib/traffic/domain-verification

dev/benchmarks:
  - billing
  - crds
  - lib/base/prometheus
  - lib/base/runtime
  - lib/money/accounting
  - lib/money/ledger
  - services/bridge

dev/suite:
  - cli/admin
  - cli/tenant
  - cluster
  - crds
  - lib/base/identity
  - lib/base/terminal
  - lib/deploy/registry
  - standalone/mesh-host
  - standalone/peer

lib/base/kubernetes:
  - crds
  - lib/base/http

lib/base/legacy-settings:
  - lib/base/identity

lib/base/prometheus:
  - lib/base/http

lib/base/runtime:
  - lib/base/http

lib/base/terminal:
  - lib/base/http
  - lib/base/text

lib/deploy/agent:
  - crds
  - lib/base/http
  - lib/base/identity
  - lib/base/kubernetes

lib/deploy/manifest:
  - crds
  - lib/base/http

lib/deploy/plan:
  - lib/base/http

lib/deploy/registry:
  - lib/base/http
  - lib/base/text

lib/deploy/source:
  - lib/base/http
  - lib/base/text
  - lib/deploy/plan

lib/models/candidates:
  - crds
  - lib/models/inference
  - lib/models/scheduler

lib/models/inference:
  - lib/base/http
  - lib/base/identity
  - lib/base/runtime

lib/models/llama:
  - lib/base/runtime
  - lib/models/model-files

lib/models/model-files:
  - lib/base/http

lib/models/scheduler:
  - lib/base/identity
  - lib/models/inference

lib/money/accounting:
  - lib/base/identity

lib/money/ledger:
  - lib/base/identity
  - lib/money/accounting

lib/money/lightning:
  - lib/base/http

lib/money/pricing:
  - crds
  - lib/money/accounting

lib/money/wallet:
  - lib/base/bucket
  - lib/base/http
  - lib/base/identity
  - lib/money/accounting
  - lib/money/ledger
  - lib/money/lightning

lib/network/p2p-client:
  - lib/base/http
  - lib/base/identity
  - lib/base/text

lib/network/protocol:
  - lib/base/http
  - lib/base/identity
  - lib/base/text
  - lib/network/p2p-client

lib/network/sightings:
  - lib/base/terminal
  - lib/network/p2p-client
  - lib/network/protocol

lib/tenant/api:
  - crds
  - lib/base/http
  - lib/base/identity
  - lib/deploy/manifest
  - lib/deploy/plan

lib/tenant/client:
  - crds
  - lib/base/http
  - lib/base/identity
  - lib/tenant/api

lib/tenant/kubeconfig:
  - crds
  - lib/base/identity
  - lib/base/kubernetes
  - lib/base/runtime
  - lib/base/terminal
  - lib/money/accounting
  - lib/money/ledger
  - lib/tenant/api
  - lib/tenant/service

lib/tenant/mcp:
  - crds
  - lib/base/http
  - lib/deploy/agent
  - lib/deploy/manifest
  - lib/tenant/api
  - lib/tenant/service

lib/tenant/service:
  - crds
  - lib/base/http
  - lib/base/identity
  - lib/base/kubernetes
  - lib/base/text
  - lib/deploy/agent
  - lib/deploy/manifest
  - lib/deploy/plan
  - lib/deploy/registry
  - lib/deploy/source
  - lib/money/accounting
  - lib/money/ledger
  - lib/money/pricing
  - lib/tenant/api
  - lib/traffic/domain-verification

lib/traffic/access:
  - crds

lib/traffic/domain-verification:
  - crds

operator:
  - crds
  - lib/base/http
  - lib/base/identity
  - lib/base/kubernetes
  - lib/base/prometheus
  - lib/base/runtime
  - lib/deploy/agent
  - lib/deploy/plan
  - lib/deploy/registry
  - lib/models/candidates
  - lib/models/inference
  - lib/models/scheduler
  - lib/money/accounting
  - lib/money/ledger
  - lib/money/pricing
  - lib/traffic/access
  - lib/traffic/domain-verification
  - webhook

runner-image:
  - lib/base/http
  - lib/base/runtime
  - lib/models/llama
  - lib/models/model-files

services/activator:
  - crds
  - lib/base/http
  - lib/base/kubernetes
  - lib/base/runtime
  - lib/traffic/access
  - lib/traffic/proxy

services/bridge:
  - crds
  - lib/base/bucket
  - lib/base/http
  - lib/base/identity
  - lib/base/kubernetes
  - lib/base/runtime
  - lib/base/text
  - lib/deploy/agent
  - lib/deploy/manifest
  - lib/deploy/registry
  - lib/money/accounting
  - lib/money/ledger
  - lib/money/lightning
  - lib/money/wallet
  - lib/tenant/api
  - lib/tenant/mcp
  - lib/tenant/service
  - lib/traffic/access
  - lib/traffic/domain-verification

services/builder:
  - lib/base/bucket
  - lib/base/http
  - lib/deploy/manifest
  - lib/deploy/plan
  - lib/deploy/registry
  - lib/deploy/source

services/gateway:
  - crds
  - lib/base/http
  - lib/base/identity
  - lib/base/kubernetes
  - lib/base/legacy-settings
  - lib/base/runtime
  - lib/base/text
  - lib/models/inference
  - lib/models/llama
  - lib/models/model-files
  - lib/money/accounting
  - lib/money/ledger
  - lib/money/lightning

services/market:
  - crds
  - lib/base/http
  - lib/base/identity
  - lib/base/kubernetes
  - lib/base/runtime
  - lib/models/candidates
  - lib/models/scheduler
  - lib/network/p2p-client
  - lib/network/protocol

standalone/mesh-host:
  - lib/base/http
  - lib/base/identity
  - lib/base/runtime
  - lib/base/terminal
  - lib/base/text
  - lib/network/p2p-client
  - lib/traffic/proxy

standalone/peer:
  - lib/base/http
  - lib/base/identity
  - lib/base/runtime
  - lib/base/terminal
  - lib/base/text
  - lib/models/inference
  - lib/models/llama
  - lib/models/model-files
  - lib/models/scheduler
  - lib/network/p2p-client
  - lib/network/protocol
  - lib/network/sightings

webhook:
  - crds
  - lib/base/runtime
  - lib/traffic/domain-verification
