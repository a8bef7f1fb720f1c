apiVersion: v2
name: mandala
description: Hosts tenants' applications and models, with isolation, metering and prepaid billing in satoshis.
type: application
version: 0.2.0
appVersion: 0.2.0
kubeVersion: ">= 1.31.0-0"
keywords: [agents, hosting, bsv, inference, operator]
annotations:
  artifacthub.io/license: Apache-2.0
  # The number of this release. A chart with a lower one is refused: see templates/downgrade-protection.yaml.
  mandala.network/compatibility-level: "5"
