# The Grafana dashboards, by uid; templates/dashboards.yaml lays them out. A panel with a legend is a graph, and one without is a single
# number, which turns red above `redAbove` or below `redBelow`. Units are Grafana's.
mandala-overview:
  title: Mandala overview
  panels:
    - title: Operator leaders
      description: Must be 1. Without a leader, agents keep running but nothing changes.
      expr: sum(mandala_leader) or vector(0)
      redBelow: 1
    - title: Ledger up
      description: 1 while the ledger responds to the operator.
      expr: max(mandala_ledger_up)
      redBelow: 1
    - title: Stale resources
      description: Changes that are unreconciled after a minute.
      expr: sum(max by (kind) (mandala_resources_stale))
      redAbove: 0
    - title: Canary lag
      description: The operator restarts above canary.deadline.
      expr: max(mandala_canary_lag_seconds)
      unit: s
      redAbove: 60
    - title: Billing lag
      description: Age of the last charged window of the slowest meter.
      expr: max(min by (meter) (mandala_billing_lag_seconds))
      unit: s
      redAbove: 1800
    - title: Audit findings
      description: Run mandala ledger audit for details.
      expr: sum(max by (check) (mandala_ledger_audit_problems))
      redAbove: 0
    - title: Reconciles
      description: Result user needs the action in a condition, transient is retried, and bug logs an error.
      expr: sum by (result) (rate(mandala_reconcile_seconds_count[$__rate_interval]))
      legend: "{{result}}"
      unit: ops
    - title: Reconcile time, p99
      description: A slow API server shows here first.
      expr: histogram_quantile(0.99, sum by (kind, le) (rate(mandala_reconcile_seconds_bucket[$__rate_interval])))
      legend: "{{kind}}"
      unit: s
    - title: Reconcile queue
      description: Resources waiting for a thread.
      expr: sum by (kind) (mandala_reconcile_queued)
      legend: "{{kind}}"
    - title: Child writes
      description: Writes at rest mean that something reverts them.
      expr: sum by (kind) (rate(mandala_child_writes_total[$__rate_interval]))
      legend: "{{kind}}"
      unit: ops
    - title: Admission reviews
      description: Unchecked reviews ended in an error or a timeout.
      expr: sum by (result) (rate(mandala_admission_review_seconds_count[$__rate_interval]))
      legend: "{{result}}"
      unit: reqps
    - title: Registry tokens
      description: Many refusals suggest expired or guessed credentials.
      expr: sum by (result) (rate(mandala_registry_tokens_total[$__rate_interval]))
      legend: "{{result}}"
      unit: reqps
    - title: Activator requests
      description: Requests for agents that may sleep, have session affinity or are unpaid.
      expr: sum by (result) (rate(mandala_activator_requests_total[$__rate_interval]))
      legend: "{{result}}"
      unit: reqps
    - title: Requests waiting for a pod
      description: Each replica holds up to activator.mostHeld.
      expr: sum(mandala_activator_held)
      legend: held
    - title: Spore errors
      description: The spores with the most 5xx responses.
      expr: topk(10, sum by (namespace, exported_namespace, app) (rate(mandala_edge_errors_total[$__rate_interval])))
      legend: "{{namespace}} {{exported_namespace}} {{app}}"
      unit: reqps
    - title: Bridge responses
      description: Signed API requests that reached a route.
      expr: sum by (status) (rate(mandala_bridge_request_duration_seconds_count[$__rate_interval]))
      legend: "{{status}}"
      unit: reqps
    - title: Bridge refusals
      description: Requests rejected before routing. Reason ledger is yours to fix.
      expr: sum by (reason) (rate(mandala_bridge_refused_total[$__rate_interval]))
      legend: "{{reason}}"
      unit: reqps
    - title: Undelivered alerts
      description: Balance alerts that tenants have not received.
      expr: max(mandala_alert_outbox_waiting)
      legend: waiting
mandala-money:
  title: Mandala money and inference
  panels:
    - title: Satoshis credited
      description: Main network payments in the time range. An estimate; the ledger has the exact amount.
      expr: sum(increase(mandala_bridge_payment_credited_satoshis_total{network="main"}[$__range]))
    - title: Satoshis reversed
      description: Main network payments that were taken back in the time range.
      expr: sum(increase(mandala_bridge_payment_reversed_satoshis_total{network="main"}[$__range]))
      redAbove: 0
    - title: Oldest pending payment
      description: Age of the oldest payment that the network has not seen.
      expr: max(mandala_bridge_payments_pending_age_seconds)
      unit: s
      redAbove: 3600
    - title: Last clean audit
      description: Time since the ledger last passed an audit. Empty if it has not since billing started.
      expr: time() - max(mandala_ledger_audit_last_success_timestamp_seconds > 0)
      unit: s
      redAbove: 10800
    - title: Suspended projects
      description: Projects that are stopped for lack of funds.
      expr: max(mandala_projects_by_funding{state="suspended"})
    - title: Model requests running
      description: At the gateway.
      expr: sum(node_inference_in_flight)
    - title: Projects
      description: By funding state.
      expr: max by (state) (mandala_projects_by_funding)
      legend: "{{state}}"
    - title: Wallet satoshis
      description: The provider's wallets.
      expr: max by (network, state) (mandala_bridge_wallet_satoshis)
      legend: "{{network}} {{state}}"
    - title: Payments per hour
      description: Results other than credited and waiting are rejections.
      expr: sum by (result) (increase(mandala_bridge_payments_total[1h]))
      legend: "{{result}}"
    - title: Metering runs per hour
      description: Results prometheus, ledger and failed delay charges.
      expr: sum by (result) (increase(mandala_billing_ticks_total[1h]))
      legend: "{{result}}"
    - title: Billing lag
      description: Age of the last charged window.
      expr: min by (meter) (mandala_billing_lag_seconds)
      legend: "{{meter}}"
      unit: s
    - title: Receipts per hour
      description: Receipts for metered usage.
      expr: sum(increase(mandala_billing_receipts_total[1h]))
      legend: receipts
    - title: Model requests
      description: Many 401s suggest unlisted or guessed keys.
      expr: sum by (status) (rate(node_inference_requests_total[$__rate_interval]))
      legend: "{{status}}"
      unit: reqps
    - title: Runner time, p95
      description: Of answered requests.
      expr: histogram_quantile(0.95, sum by (le) (rate(node_inference_duration_seconds_bucket[$__rate_interval])))
      legend: p95
      unit: s
    - title: Runner failures
      description: The gateway's log has the causes.
      expr: sum by (reason) (rate(node_runner_failures_total[$__rate_interval]))
      legend: "{{reason}}"
      unit: reqps
    - title: Jobs waiting
      description: InferenceJobs that wait for a slot or for funds.
      expr: max(mandala_jobs_waiting)
      legend: waiting
    - title: Job queue time, p95
      description: From creation to start.
      expr: histogram_quantile(0.95, sum by (le) (rate(mandala_job_queued_seconds_bucket[$__rate_interval])))
      legend: p95
      unit: s
    - title: Jobs ended per hour
      description: By final phase.
      expr: sum by (phase) (increase(mandala_jobs_ended_total[1h]))
      legend: "{{phase}}"
