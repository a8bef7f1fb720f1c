# What a new K3s with two nodes has, as far as a server reads it. @ROOT@ is the stand-in machine.
apiVersion: v1
kind: Node
metadata: {name: other, labels: {kubernetes.io/hostname: other}}
spec: {podCIDRs: [10.42.1.0/24]}
status: {addresses: [{type: InternalIP, address: 203.0.113.8}], nodeInfo: {architecture: amd64}}
---
apiVersion: v1
kind: Node
metadata: {name: this, labels: {kubernetes.io/hostname: this.example.com}}
spec: {podCIDRs: [10.42.0.0/24]}
status: {addresses: [{type: Hostname, address: this}, {type: InternalIP, address: 203.0.113.7}], nodeInfo: {architecture: amd64}}
---
apiVersion: helm.cattle.io/v1
kind: HelmChart
metadata: {name: traefik, namespace: kube-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: traefik, namespace: kube-system}
spec:
  replicas: 0 # there is no kubelet
  selector: {matchLabels: {app.kubernetes.io/name: traefik}}
  template:
    metadata: {labels: {app.kubernetes.io/name: traefik}}
    spec: {containers: [{name: traefik, image: traefik}]}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: traefik}
spec: {controller: traefik.io/ingress-controller}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local-path, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: rancher.io/local-path
---
apiVersion: v1
kind: ConfigMap
metadata: {name: local-path-config, namespace: kube-system}
data:
  config.json: |-
    {
      "nodePathMap":[
      {
        "node":"DEFAULT_PATH_FOR_NON_LISTED_NODES",
        "paths":["@ROOT@/var/lib/rancher/k3s/storage"]
      }
      ]
    }
