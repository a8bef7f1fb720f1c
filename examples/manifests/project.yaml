# A project is one tenant. It owns the namespace mandala-project-shop with a quota, network policies
# and registry credentials. `kubectl explain project.spec` shows the defaults.
#
#   kubectl apply -f examples/manifests/project.yaml
#   kubectl wait --for=condition=Ready project/shop
apiVersion: mandala.network/v1alpha1
kind: Project
metadata:
  name: shop # part of its agents' host names; at most 40 characters
spec:
  displayName: The corner shop
  quota: # totals, including builds
    cpu: "4"
    memory: 8Gi
    storage: 10Gi
    pods: 20
  isolation:
    podSecurity: restricted # no root, privileges or host access; baseline allows root
    egress: internet # none: its agents reach each other and DNS only
