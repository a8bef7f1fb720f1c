# A runner: pods that serve one model to their own project, or to all projects if theirs is in inference.sharedProjects.
# The cluster downloads this one, of 23 MB, which makes embeddings.
#
#   kubectl apply -f examples/manifests/project.yaml
#   kubectl wait --for=condition=Ready project/shop
#   kubectl apply -f examples/manifests/runner.yaml
#   kubectl wait --for=condition=Ready runner/minilm -n mandala-project-shop --timeout 5m
#
# A chat model has backend llama_cpp, no jobTypes, and a GGUF file. `mandala model push` stores a file or hf://OWNER/NAME, and prints its source.
apiVersion: mandala.network/v1alpha1
kind: Runner
metadata:
  name: minilm
  namespace: mandala-project-shop
spec:
  backend: onnx
  jobTypes: [EMBEDDING]
  model:
    id: minilm # the model name that callers use
    # Alternatives: oci:///... in the installation's registry, or pvc://CLAIM/PATH.
    source: https://huggingface.co/Xenova/all-MiniLM-L6-v2/resolve/main/onnx/model_quantized.onnx
    sha256: afdb6f1a0e45b715d0bb9b11772f032c399babd23bfc31fed1c170afc848bdb1
  resources: # per pod; memory must exceed the file's size
    cpu: 250m
    memory: 512Mi
  scaling: # autoscaling bounds
    min: 1
    max: 3
  pricing: # per token, charged to the caller's project
    inputMillisatoshis: 100
  limits:
    maxConcurrent: 4
    timeout: 120s
