---
apiVersion: "networking.k8s.io/v1"
kind: "Ingress"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/component: "acme-order"
  name: "mandala-acme-54ec2ffbae26bbf4"
  namespace: "mandala-system"
spec:
  ingressClassName: "nginx"
  rules:
  - host: "shop.test"
    http:
      paths:
      - backend:
          service:
            name: "mandala-acme"
            port:
              name: "http"
        path: "/.well-known/acme-challenge/ttttttttttttttttttttttttttttttttttttttttttt"
        pathType: "Exact"
---
apiVersion: "networking.k8s.io/v1"
kind: "Ingress"
metadata:
  annotations:
    mandala.network/acme-shared-with: "acme:bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/component: "acme-shared"
  name: "mandala-acme-54ec2ffbae26bbf4-shared"
  namespace: "mandala-system"
spec:
  ingressClassName: "nginx"
  rules:
  - host: "shop.test"
    http:
      paths:
      - backend:
          service:
            name: "mandala-acme"
            port:
              name: "http"
        path: "/.well-known/acme-challenge/"
        pathType: "Prefix"
