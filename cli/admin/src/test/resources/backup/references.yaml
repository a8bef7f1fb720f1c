# Every kind of reference into the registry at @HOST@. @PINNED@ is an artifact in it, by digest. Texts of tenants contain KEPT.
kind: Project
apiVersion: mandala.network/v1alpha1
metadata: {name: demo}
status: {registry: {host: "@HOST@", prefix: demo}}
---
kind: Namespace
apiVersion: v1
metadata: {name: mandala-project-demo}
---
kind: Agent
apiVersion: mandala.network/v1alpha1
metadata: {name: built, namespace: mandala-project-demo, annotations: {mandala.network/deployment-source: "@PINNED@"}}
spec:
  source: {artifact: "@PINNED@"}
  runtime: buildpacks
  build: {builder: "@HOST@/demo/shop:v1"}
  env: {IMAGE: "@HOST@/KEPT"}
status:
  source: "@PINNED@"
  image: "@PINNED@"
  build: {key: k, image: "@PINNED@", frontendImage: "@PINNED@"}
  releases:
  - {id: r00000002, image: "@PINNED@", frontendImage: "@PINNED@", configHash: c, createdAt: "2026-01-02T00:00:00Z", state: Active}
  - {id: r00000001, image: "@PINNED@", configHash: c, createdAt: "2026-01-01T00:00:00Z", state: Superseded}
---
kind: Agent
apiVersion: mandala.network/v1alpha1
metadata: {name: pushed, namespace: mandala-project-demo}
spec: {source: {image: "@HOST@/demo/shop:v1"}, frontend: {image: "@HOST@/demo/shop:v1"}}
---
kind: ControllerRevision
apiVersion: apps/v1
metadata: {name: built-r00000001, namespace: mandala-project-demo, annotations: {mandala.network/source: "@PINNED@"}}
revision: 1
data: {image: "@PINNED@", frontendImage: "@PINNED@", args: ["@HOST@/KEPT"]}
---
kind: Spore
apiVersion: mandala.network/v1alpha1
metadata: {name: billing, namespace: mandala-project-demo}
spec: {bundle: {artifact: "@PINNED@"}}
status: {image: "@PINNED@"}
---
kind: ControllerRevision
apiVersion: apps/v1
metadata: {name: billing-s0000000001, namespace: mandala-project-demo, annotations: {mandala.network/bundle: "@PINNED@"}}
revision: 1
data: {bundle: {image: "@PINNED@", env: {SIGNED: "@HOST@/KEPT"}}}
---
kind: Runner
apiVersion: mandala.network/v1alpha1
metadata: {name: model, namespace: mandala-project-demo}
spec: {backend: llama_cpp, image: "@HOST@/demo/shop:v1", model: {id: model, source: "oci://@PINNED@"}}
---
kind: InferenceJob
apiVersion: mandala.network/v1alpha1
metadata: {name: program, namespace: mandala-project-demo}
spec: {program: {image: "@PINNED@"}, input: {text: "@HOST@/KEPT"}}
status: {output: {artifact: "@PINNED@"}}
---
kind: Secret
apiVersion: v1
metadata: {name: mandala-registry-pull, namespace: mandala-project-demo}
type: kubernetes.io/dockerconfigjson
stringData: {.dockerconfigjson: '{"auths":{"@HOST@":{"auth":"YTpi"}}}'}
---
kind: Secret
apiVersion: v1
metadata: {name: mandala-registry-push, namespace: mandala-project-demo}
stringData: {host: "@HOST@"}
