# A job: a prompt that waits in a fair queue for a runner of its model. The project pays. The output is
# in the Secret that status.output names, with a signed receipt.
#
#   kubectl apply -f examples/manifests/project.yaml
#   kubectl wait --for=condition=Ready project/shop
#   kubectl apply -f examples/manifests/job.yaml
#   kubectl wait --for=jsonpath='{.status.phase}'=Completed inferencejob/greeting -n mandala-project-shop --timeout 5m
#   mandala job output greeting --project shop
#
# `mandala job submit --project shop --model tiny "..."` creates one, and with --wait prints its output.
apiVersion: mandala.network/v1alpha1
kind: InferenceJob
metadata:
  name: greeting
  namespace: mandala-project-shop
spec:
  model: tiny # the local cluster's test model, whose words mean nothing; `mandala runner list` shows others
  input:
    text: Write a greeting for a shop that sells keys # private prompts: secretRef {name, key}
  maxTokens: 200
  budgetSatoshis: 200 # reserved at the start; the rest is refunded
  priority: 0 # from -100 to 100: higher runs first; rises while queued
  ttlAfterFinished: 1d
