---
apiVersion: "v1"
kind: "Namespace"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
    pod-security.kubernetes.io/enforce: "baseline"
    pod-security.kubernetes.io/enforce-version: "latest"
    pod-security.kubernetes.io/audit: "restricted"
    pod-security.kubernetes.io/audit-version: "latest"
    pod-security.kubernetes.io/warn: "restricted"
    pod-security.kubernetes.io/warn-version: "latest"
  name: "mandala-project-all-set"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "default-deny"
  namespace: "mandala-project-all-set"
spec:
  podSelector: {}
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "agents"
  namespace: "mandala-project-all-set"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dns"
      podSelector:
        matchLabels:
          app: "coredns"
    - ipBlock:
        cidr: "169.254.20.10/32"
  - to:
    - podSelector: {}
  - ports:
    - port: 8086
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "activator"
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "traefik"
    - podSelector:
        matchExpressions:
        - key: "mandala.network/fork"
          operator: "DoesNotExist"
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "activator"
  podSelector:
    matchExpressions:
    - key: "mandala.network/component"
      operator: "NotIn"
      values:
      - "build"
      - "database"
      - "database-job"
    - key: "mandala.network/sandbox"
      operator: "NotIn"
      values:
      - "restricted"
    - key: "mandala.network/fork"
      operator: "DoesNotExist"
    - key: "mandala.network/egress"
      operator: "NotIn"
      values:
      - "restricted"
      - "proxy"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "builds"
  namespace: "mandala-project-all-set"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dns"
      podSelector:
        matchLabels:
          app: "coredns"
    - ipBlock:
        cidr: "169.254.20.10/32"
  - to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "registry"
  - ports:
    - port: 9082
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "operator"
  - ports:
    - port: 8000
      protocol: "TCP"
    - port: 8443
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "traefik"
  - ports:
    - endPort: 10249
      port: 1
      protocol: "TCP"
    - endPort: 65535
      port: 10251
      protocol: "TCP"
    - protocol: "UDP"
    to:
    - ipBlock:
        cidr: "10.5.0.0/16"
  podSelector:
    matchLabels:
      mandala.network/component: "build"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "databases"
  namespace: "mandala-project-all-set"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dns"
      podSelector:
        matchLabels:
          app: "coredns"
    - ipBlock:
        cidr: "169.254.20.10/32"
  - to:
    - podSelector: {}
  ingress:
  - from:
    - podSelector:
        matchExpressions:
        - key: "mandala.network/fork"
          operator: "DoesNotExist"
  podSelector:
    matchExpressions:
    - key: "mandala.network/fork"
      operator: "DoesNotExist"
    - key: "mandala.network/component"
      operator: "In"
      values:
      - "database"
      - "database-job"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "programs"
  namespace: "mandala-project-all-set"
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "operator"
    ports:
    - port: 8080
      protocol: "TCP"
  podSelector:
    matchLabels:
      mandala.network/component: "program"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "models"
  namespace: "mandala-project-all-set"
spec:
  egress:
  - ports:
    - port: "http"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "gateway"
  podSelector:
    matchLabels:
      mandala.network/models: "true"
  policyTypes:
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "buckets"
  namespace: "mandala-project-all-set"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dns"
      podSelector:
        matchLabels:
          app: "coredns"
    - ipBlock:
        cidr: "169.254.20.10/32"
  - to:
    - podSelector: {}
  - ports:
    - port: 8086
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "activator"
  podSelector:
    matchExpressions:
    - key: "mandala.network/fork"
      operator: "DoesNotExist"
    matchLabels:
      mandala.network/bucket: "true"
  policyTypes:
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "forks"
  namespace: "mandala-project-all-set"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dns"
      podSelector:
        matchLabels:
          app: "coredns"
    - ipBlock:
        cidr: "169.254.20.10/32"
  - to:
    - podSelector:
        matchLabels:
          mandala.network/fork: "true"
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "traefik"
    - podSelector: {}
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "activator"
  podSelector:
    matchExpressions:
    - key: "mandala.network/component"
      operator: "NotIn"
      values:
      - "build"
      - "database"
      - "database-job"
    - key: "mandala.network/egress"
      operator: "NotIn"
      values:
      - "restricted"
      - "proxy"
    matchLabels:
      mandala.network/fork: "true"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "fork-egress-proxies"
  namespace: "mandala-project-all-set"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dns"
      podSelector:
        matchLabels:
          app: "coredns"
    - ipBlock:
        cidr: "169.254.20.10/32"
  - to:
    - podSelector:
        matchExpressions:
        - key: "mandala.network/fork"
          operator: "In"
          values:
          - "true"
        - key: "mandala.network/egress"
          operator: "NotIn"
          values:
          - "proxy"
  podSelector:
    matchExpressions:
    - key: "mandala.network/component"
      operator: "NotIn"
      values:
      - "build"
      - "database"
      - "database-job"
    - key: "mandala.network/egress"
      operator: "In"
      values:
      - "proxy"
    matchLabels:
      mandala.network/fork: "true"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "fork-databases"
  namespace: "mandala-project-all-set"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dns"
      podSelector:
        matchLabels:
          app: "coredns"
    - ipBlock:
        cidr: "169.254.20.10/32"
  - to:
    - podSelector:
        matchLabels:
          mandala.network/fork: "true"
  ingress:
  - from:
    - podSelector: {}
  podSelector:
    matchExpressions:
    - key: "mandala.network/component"
      operator: "In"
      values:
      - "database"
      - "database-job"
    matchLabels:
      mandala.network/fork: "true"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "egress-proxies"
  namespace: "mandala-project-all-set"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dns"
      podSelector:
        matchLabels:
          app: "coredns"
    - ipBlock:
        cidr: "169.254.20.10/32"
  - to:
    - podSelector:
        matchExpressions:
        - key: "mandala.network/fork"
          operator: "NotIn"
          values:
          - "true"
        - key: "mandala.network/egress"
          operator: "NotIn"
          values:
          - "proxy"
  - ports:
    - port: 8086
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "activator"
  podSelector:
    matchExpressions:
    - key: "mandala.network/component"
      operator: "NotIn"
      values:
      - "build"
      - "database"
      - "database-job"
    - key: "mandala.network/sandbox"
      operator: "NotIn"
      values:
      - "restricted"
    - key: "mandala.network/fork"
      operator: "DoesNotExist"
    - key: "mandala.network/egress"
      operator: "In"
      values:
      - "proxy"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "restricted-agents"
  namespace: "mandala-project-all-set"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dns"
      podSelector:
        matchLabels:
          app: "coredns"
    - ipBlock:
        cidr: "169.254.20.10/32"
  - to:
    - podSelector:
        matchExpressions:
        - key: "mandala.network/fork"
          operator: "NotIn"
          values:
          - "true"
        - key: "mandala.network/egress"
          operator: "NotIn"
          values:
          - "proxy"
  - ports:
    - port: 8086
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "activator"
  - ports:
    - port: 3128
      protocol: "TCP"
    to:
    - podSelector:
        matchExpressions:
        - key: "mandala.network/fork"
          operator: "NotIn"
          values:
          - "true"
        - key: "mandala.network/egress"
          operator: "In"
          values:
          - "proxy"
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "traefik"
    - podSelector:
        matchExpressions:
        - key: "mandala.network/fork"
          operator: "DoesNotExist"
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "activator"
  podSelector:
    matchExpressions:
    - key: "mandala.network/component"
      operator: "NotIn"
      values:
      - "build"
      - "database"
      - "database-job"
    - key: "mandala.network/sandbox"
      operator: "NotIn"
      values:
      - "restricted"
    - key: "mandala.network/fork"
      operator: "DoesNotExist"
    - key: "mandala.network/egress"
      operator: "In"
      values:
      - "restricted"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "restricted-forks"
  namespace: "mandala-project-all-set"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dns"
      podSelector:
        matchLabels:
          app: "coredns"
    - ipBlock:
        cidr: "169.254.20.10/32"
  - to:
    - podSelector:
        matchExpressions:
        - key: "mandala.network/fork"
          operator: "In"
          values:
          - "true"
        - key: "mandala.network/egress"
          operator: "NotIn"
          values:
          - "proxy"
  - ports:
    - port: 3128
      protocol: "TCP"
    to:
    - podSelector:
        matchExpressions:
        - key: "mandala.network/fork"
          operator: "In"
          values:
          - "true"
        - key: "mandala.network/egress"
          operator: "In"
          values:
          - "proxy"
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "traefik"
    - podSelector: {}
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "activator"
  podSelector:
    matchExpressions:
    - key: "mandala.network/component"
      operator: "NotIn"
      values:
      - "build"
      - "database"
      - "database-job"
    - key: "mandala.network/egress"
      operator: "In"
      values:
      - "restricted"
    matchLabels:
      mandala.network/fork: "true"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "v1"
kind: "ResourceQuota"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "mandala"
  namespace: "mandala-project-all-set"
spec:
  hard:
    count/configmaps: "200"
    count/ingresses.networking.k8s.io: "200"
    count/jobs.batch: "200"
    count/secrets: "500"
    count/services: "200"
    limits.memory: "3000Mi"
    persistentvolumeclaims: "100"
    pods: "7"
    requests.amd.com/gpu: "1"
    requests.cpu: "2500m"
    requests.gpu.intel.com/i915: "1"
    requests.memory: "1500Mi"
    requests.nvidia.com/gpu: "1"
    requests.storage: "5Gi"
    services.loadbalancers: "0"
    services.nodeports: "0"
---
apiVersion: "v1"
kind: "LimitRange"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "mandala"
  namespace: "mandala-project-all-set"
spec:
  limits:
  - default:
      memory: "512Mi"
      ephemeral-storage: "2Gi"
    defaultRequest:
      cpu: "50m"
      memory: "64Mi"
      ephemeral-storage: "64Mi"
    type: "Container"
  - max:
      storage: "5Gi"
    type: "PersistentVolumeClaim"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "mandala-registry-pull"
  namespace: "mandala-project-all-set"
data:
  .dockerconfigjson: "eyJhdXRocyI6eyIxMC40My4wLjIwOjUwMDAiOnsiYXV0aCI6IllXeHNMWE5sZERwd2RXeHNMV2R5WVc1MCJ9fX0="
type: "kubernetes.io/dockerconfigjson"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "mandala-registry-push"
  namespace: "mandala-project-all-set"
data:
  host: "MTAuNDMuMC4yMDo1MDAw"
  insecure: "dHJ1ZQ=="
  password: "cHVzaC1ncmFudA=="
  username: "YWxsLXNldA=="
type: "Opaque"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "mandala-trust"
  namespace: "mandala-project-all-set"
data:
  ca.crt: |
    -----BEGIN CERTIFICATE-----
    AAAA
    -----END CERTIFICATE-----
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "agent"
  namespace: "mandala-project-all-set"
automountServiceAccountToken: false
imagePullSecrets:
- name: "mandala-registry-pull"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "RoleBinding"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "mandala-bridge"
  namespace: "mandala-project-all-set"
roleRef:
  kind: "ClusterRole"
  apiGroup: "rbac.authorization.k8s.io"
  name: "mandala-bridge-tenant"
subjects:
- kind: "ServiceAccount"
  name: "mandala-bridge"
  namespace: "mandala"
---
apiVersion: "v1"
kind: "Namespace"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
    pod-security.kubernetes.io/enforce: "baseline"
    pod-security.kubernetes.io/enforce-version: "latest"
    pod-security.kubernetes.io/audit: "baseline"
    pod-security.kubernetes.io/audit-version: "latest"
    pod-security.kubernetes.io/warn: "baseline"
    pod-security.kubernetes.io/warn-version: "latest"
  name: "mandala-build-all-set"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "default-deny"
  namespace: "mandala-build-all-set"
spec:
  podSelector: {}
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "builds"
  namespace: "mandala-build-all-set"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dns"
      podSelector:
        matchLabels:
          app: "coredns"
    - ipBlock:
        cidr: "169.254.20.10/32"
  - to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "registry"
  - ports:
    - port: 9082
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala"
      podSelector:
        matchLabels:
          app: "operator"
  - ports:
    - port: 8000
      protocol: "TCP"
    - port: 8443
      protocol: "TCP"
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "traefik"
  - ports:
    - endPort: 10249
      port: 1
      protocol: "TCP"
    - endPort: 65535
      port: 10251
      protocol: "TCP"
    - protocol: "UDP"
    to:
    - ipBlock:
        cidr: "10.5.0.0/16"
  podSelector:
    matchLabels:
      mandala.network/component: "build"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "mandala-registry-pull"
  namespace: "mandala-build-all-set"
data:
  .dockerconfigjson: "eyJhdXRocyI6eyIxMC40My4wLjIwOjUwMDAiOnsiYXV0aCI6IllXeHNMWE5sZERwd2RXeHNMV2R5WVc1MCJ9fX0="
type: "kubernetes.io/dockerconfigjson"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "mandala-trust"
  namespace: "mandala-build-all-set"
data:
  ca.crt: |
    -----BEGIN CERTIFICATE-----
    AAAA
    -----END CERTIFICATE-----
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "agent"
  namespace: "mandala-build-all-set"
automountServiceAccountToken: false
imagePullSecrets:
- name: "mandala-registry-pull"
---
apiVersion: "v1"
kind: "ResourceQuota"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "all-set"
  name: "mandala"
  namespace: "mandala-build-all-set"
spec:
  hard:
    count/jobs.batch: "200"
    count/secrets: "500"
    count/services: "0"
    limits.memory: "3000Mi"
    persistentvolumeclaims: "0"
    pods: "2"
    requests.cpu: "2500m"
    requests.memory: "1500Mi"
