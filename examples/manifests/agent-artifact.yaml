# An agent from source: the source is an artifact in the registry, built in the project's namespace. A push uploads a folder as
# such an artifact. These commands run a second agent from it:
#
#   kubectl apply -f examples/manifests/project.yaml
#   kubectl wait --for=condition=Ready project/shop
#   mandala agent push examples/hello-python --project shop --name first --no-wait
#   ARTIFACT=$(kubectl get agent first -n mandala-project-shop -o jsonpath='{.spec.source.artifact}')
#   sed "s|artifact: .*|artifact: $ARTIFACT|" examples/manifests/agent-artifact.yaml | kubectl apply -f -
#   kubectl wait --for=condition=Ready agent/helper -n mandala-project-shop --timeout 5m
apiVersion: mandala.network/v1alpha1
kind: Agent
metadata:
  name: helper
  namespace: mandala-project-shop
spec:
  source:
    # A placeholder. No host means the installation's registry. The repository must start with the project's name.
    artifact: shop/helper/source@sha256:0000000000000000000000000000000000000000000000000000000000000000
  runtime: python # or node, go, rust, ruby, java, static, docker
  build:
    runtimeVersion: "3.12" # a version that the provider offers
    entry: main.py # the file to start; detected if unset
  storage: # a volume that outlives the pods
    size: 1Gi
    mountPath: /data
  healthCheck:
    path: /
  # release: ... # an ID from status.releases, to roll back
  suspend: false # true removes pods and routes, and keeps the data
