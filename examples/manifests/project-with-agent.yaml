# A project and its agent in one go:
#
#   kubectl apply -f examples/manifests/project-with-agent.yaml
#   kubectl wait --for=condition=Ready agent/stall -n mandala-project-market
apiVersion: v1
kind: Namespace # first, since an Agent can only be made in a namespace that exists
metadata:
  name: mandala-project-market
  labels: # these two give it to the project, which fences it, and deletes it when it goes
    app.kubernetes.io/managed-by: mandala
    mandala.network/project: market
---
apiVersion: mandala.network/v1alpha1
kind: Project
metadata:
  name: market
---
apiVersion: mandala.network/v1alpha1
kind: Agent # it gets no pod before the project is ready
metadata:
  name: stall
  namespace: mandala-project-market
spec:
  source:
    image: 10.43.0.20:5000/mandala/node:1 # the local cluster's Node.js
  command: [node, -e]
  args: ["require('http').createServer((request, response) => response.end('open')).listen(process.env.PORT)"]
