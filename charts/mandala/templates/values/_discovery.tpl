{{/*
Each of these fills empty values from the cluster, as "mandala install" does, and prints nothing.
They take (dict "root" . "before" EARLIER-RECORD "found" NEW-RECORD).
*/}}

{{/* The default or only IngressClass; without any, the only Gateway. */}}
{{- define "mandala.discover.controller" -}}
{{- $ingress := .root.Values.ingress -}}
{{- $classes := dict -}}
{{- $defaults := list -}}
{{- range (lookup "networking.k8s.io/v1" "IngressClass" "" "").items -}}
  {{- $_ := set $classes .metadata.name . -}}
  {{- if eq (dig "annotations" "ingressclass.kubernetes.io/is-default-class" "" .metadata) "true" -}}
    {{- $defaults = append $defaults .metadata.name -}}
  {{- end -}}
{{- end -}}
{{- $gateways := list -}}
{{- if .root.Capabilities.APIVersions.Has "gateway.networking.k8s.io/v1/Gateway" -}}
  {{- range (lookup "gateway.networking.k8s.io/v1" "Gateway" "" "").items -}}
    {{- $name := $ingress.gateway.name | default (get $.before "gateway") | default .metadata.name -}}
    {{- $namespace := $ingress.gateway.namespace | default .metadata.namespace -}}
    {{- if and (eq $name .metadata.name) (eq $namespace .metadata.namespace) }}{{ $gateways = append $gateways . }}{{ end -}}
  {{- end -}}
{{- end -}}
{{- if or $ingress.gateway.name (and (not $ingress.className) (or (get .before "gateway") (empty $classes))) -}}
  {{- if eq (len $gateways) 1 -}}
    {{- $gateway := first $gateways -}}
    {{- if not $ingress.gateway.name }}{{ $_ := set .found "gateway" $gateway.metadata.name }}{{ end -}}
    {{- $_ := set $ingress.gateway "name" $gateway.metadata.name -}}
    {{- $_ := set $ingress.gateway "namespace" $gateway.metadata.namespace -}}
    {{- include "mandala.discover.namespace" (list . $gateway.spec.gatewayClassName $gateway.metadata.name "") -}}
  {{- end -}}
{{- else -}}
  {{- $candidates := .before.ingressClass | default "" | list | compact -}}
  {{- if not (hasKey $classes (get .before "ingressClass")) }}{{ $candidates = $defaults | default (keys $classes) }}{{ end -}}
  {{- if and (not $ingress.className) (eq (len $candidates) 1) -}}
    {{- $_ := set $ingress "className" (first $candidates) -}}
    {{- $_ := set .found "ingressClass" $ingress.className -}}
  {{- end -}}
  {{- with get $classes $ingress.className -}}
    {{- include "mandala.discover.namespace" (list $ .metadata.name "" (dig "annotations" "meta.helm.sh/release-namespace" "" .metadata)) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/*
Nothing links a class to pods, so this goes by its Helm release, by a Gateway's label, or by names: (list STATE CLASS GATEWAY RELEASE-NAMESPACE).
Projects' namespaces do not count, because tenants name the workloads there.
*/}}
{{- define "mandala.discover.namespace" -}}
{{- $state := index . 0 -}}
{{- $class := index . 1 -}}
{{- $gateway := index . 2 -}}
{{- $ingress := $state.root.Values.ingress -}}
{{- if not $ingress.namespace -}}
  {{- $controller := list $class $gateway | compact | join "/" -}}
  {{- $namespaces := index . 3 | list | compact -}}
  {{- if eq (get $state.before "controller") $controller }}{{ $namespaces = list (get $state.before "controllerNamespace") }}{{ end -}}
  {{- if not $namespaces -}}
    {{- $labeled := list -}}
    {{- range $kind := list "Deployment" "DaemonSet" -}}
      {{- range (lookup "apps/v1" $kind "" "").items -}}
        {{- if not (regexMatch "^mandala-(project|build)-" .metadata.namespace) -}}
          {{- if and $gateway (eq (dig "labels" "gateway.networking.k8s.io/gateway-name" "" .metadata) $gateway) -}}
            {{- $labeled = append $labeled .metadata.namespace -}}
          {{- else if contains $class .metadata.name -}}
            {{- $namespaces = append $namespaces .metadata.namespace -}}
          {{- end -}}
        {{- end -}}
      {{- end -}}
    {{- end -}}
    {{- $namespaces = $labeled | default $namespaces | uniq -}}
  {{- end -}}
  {{- if eq (len $namespaces) 1 -}}
    {{- $_ := set $ingress "namespace" (first $namespaces) -}}
    {{- $_ := set $state.found "controller" $controller -}}
    {{- $_ := set $state.found "controllerNamespace" $ingress.namespace -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* cert-manager's only ClusterIssuer, unless the values say where certificates come from. */}}
{{- define "mandala.discover.issuer" -}}
{{- $values := .root.Values -}}
{{- $isOpen := not (or $values.ingress.annotations $values.ingress.gateway.name $values.tls.wildcard.secretName) -}}
{{- if and $isOpen (eq $values.url.scheme "https") (.root.Capabilities.APIVersions.Has "cert-manager.io/v1/ClusterIssuer") -}}
  {{- $names := list -}}
  {{- range (lookup "cert-manager.io/v1" "ClusterIssuer" "" "").items }}{{ $names = append $names .metadata.name }}{{ end -}}
  {{- if has (get .before "clusterIssuer") $names }}{{ $names = list .before.clusterIssuer }}{{ end -}}
  {{- if eq (len $names) 1 -}}
    {{- $_ := set $values.ingress "annotations" (dict "cert-manager.io/cluster-issuer" (first $names)) -}}
    {{- $_ := set .found "clusterIssuer" (first $names) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* The public addresses of the nodes and the API server, and NodeLocal DNSCache. */}}
{{- define "mandala.discover.network" -}}
{{- $network := .root.Values.network -}}
{{- if not $network.deniedCidrs -}}
  {{- $addresses := list -}}
  {{- range (lookup "v1" "Node" "" "").items -}}
    {{- range dig "status" "addresses" list . }}{{ if hasSuffix "IP" .type }}{{ $addresses = append $addresses .address }}{{ end }}{{ end -}}
  {{- end -}}
  {{- range (lookup "discovery.k8s.io/v1" "EndpointSlice" "default" "kubernetes").endpoints }}{{ $addresses = concat $addresses .addresses }}{{ end -}}
  {{- $cidrs := list -}}
  {{- range $addresses | uniq | sortAlpha -}}
    {{- if not (regexMatch "^(10[.]|127[.]|169[.]254[.]|192[.]168[.]|172[.](1[6-9]|2[0-9]|3[01])[.]|f[cde][0-9a-f]{2}:|::1$)" .) -}}
      {{- $cidrs = append $cidrs (print . (contains ":" . | ternary "/128" "/32")) -}}
    {{- end -}}
  {{- end -}}
  {{- $_ := set $network "deniedCidrs" $cidrs -}}
  {{- with $cidrs }}{{ $_ := set $.found "deniedCidrs" (join ", " .) }}{{ end -}}
{{- end -}}
{{- if and (not $network.dns.cidrs) (lookup "apps/v1" "DaemonSet" "kube-system" "node-local-dns") -}}
  {{- $_ := set $network.dns "cidrs" (list "169.254.20.10/32") -}}
  {{- $_ := set .found "dnsCidrs" (first $network.dns.cidrs) -}}
{{- end -}}
{{- end }}

{{/* For the notes of a first installation: what the cluster lacks. Takes the root. */}}
{{- define "mandala.discover.warnings" -}}
{{- if and .Release.IsInstall (not (include "mandala.offline" .)) }}
{{- if not (or .Values.ingress.className (include "mandala.routes.gateway" .)) }}

WARNING: no single ingress controller was found. Install one, or set ingress.className or ingress.gateway.name, and upgrade.
{{- else }}

Agents accept outside traffic from namespace {{ .Values.ingress.namespace }}. If the ingress controller runs elsewhere, set ingress.namespace.
{{- end }}
{{- if not ((lookup "storage.k8s.io/v1" "StorageClass" "" "").items | toJson | contains "is-default-class\":\"true") }}

WARNING: there is no default StorageClass, so volumes without a class stay pending.
{{- end }}
{{- if not (.Capabilities.APIVersions.Has "metrics.k8s.io/v1beta1") }}

WARNING: there is no metrics API. Install metrics-server, or agents do not scale by CPU.
{{- end }}
{{- end }}
{{- end }}
