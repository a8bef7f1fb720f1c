---
apiVersion: "gateway.networking.k8s.io/v1"
kind: "HTTPRoute"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
  name: "hello"
  namespace: "mandala-project-demo"
spec:
  hostnames:
  - "hello.demo.example.org"
  parentRefs:
  - name: "public"
    namespace: "edge"
    sectionName: "https"
  rules:
  - backendRefs:
    - name: "hello-door"
      port: 80
    matches:
    - path:
        type: "PathPrefix"
        value: "/"
---
apiVersion: "gateway.networking.k8s.io/v1"
kind: "HTTPRoute"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
  name: "hello.d0c43d388506"
  namespace: "mandala-project-demo"
spec:
  hostnames:
  - "api.example.com"
  parentRefs:
  - name: "public"
    namespace: "edge"
  rules:
  - backendRefs:
    - name: "hello-door"
      port: 80
    matches:
    - path:
        type: "PathPrefix"
        value: "/"
---
apiVersion: "gateway.networking.k8s.io/v1"
kind: "HTTPRoute"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
  name: "hello-frontend"
  namespace: "mandala-project-demo"
spec:
  hostnames:
  - "frontend.demo.example.org"
  - "hello-frontend.demo.example.org"
  parentRefs:
  - name: "public"
    namespace: "edge"
    sectionName: "https"
  rules:
  - backendRefs:
    - name: "hello-frontend"
      port: 80
    matches:
    - path:
        type: "PathPrefix"
        value: "/"
