# A spore: a signed binary, served at /billing/ of the installation's domain. The bundle's digest depends on your key, so these
# commands fill it in. They need Go and jq, and leave the key and the bundle in out/.
#
#   kubectl apply -f examples/manifests/project.yaml
#   kubectl wait --for=condition=Ready project/shop
#   CGO_ENABLED=0 go build -trimpath -o out/billing examples/spores/billing/main.go
#   mandala spore build --manifest examples/spores/billing/spore.json --binary out/billing
#   KEY=$(mandala spore inspect --spore out/billing-v0.1.0.spore -o json | jq -r .publicKey)
#   mandala spore trust example --public-key "$KEY" --project shop
#   DIGEST=$(mandala spore publish --spore out/billing-v0.1.0.spore --project shop -o json | jq -r .digest)
#   sed "s|digest: .*|digest: $DIGEST|" examples/manifests/spore.yaml | kubectl apply -f -
#   kubectl wait --for=condition=Ready spore/billing -n mandala-project-shop --timeout 5m
#   curl --fail --retry 5 http://localhost:8080/billing/hello
apiVersion: mandala.network/v1alpha1
kind: Spore
metadata:
  name: billing # also its path
  namespace: mandala-project-shop
spec:
  bundle:
    digest: "0000000000000000000000000000000000000000000000000000000000000000" # a placeholder
  plan: # instances
    min: 2
    max: 4
  budget: # the most that its manifest may ask for
    maxInstances: 4
    cpuMilli: 500
    memoryMb: 256
