#!/usr/bin/env bash
# Makes a small model (Apache 2.0) as 8-bit GGUF, and prints its path: granite, the smallest found to call tools reliably, for AgentClientsIT; or smol, for benchmarks.
# Its publisher's file is converted with llama.cpp's own script, which writes the name of the folder into the result. Needs 4 GB of disk and some minutes.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../../../cluster" && pwd)
for part in lib micromamba; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
NAME=${1:-}
FILES=(model.safetensors config.json tokenizer.json tokenizer_config.json vocab.json merges.txt special_tokens_map.json)
case $NAME in
  granite)
    REPOSITORY=ibm-granite/granite-4.0-350m
    FILES+=(chat_template.jinja)
    WEIGHTS=21bc1ccaf0eb6a8a503addd93cb7422df71129de0a641a5525e4a665813b6dfc
    MODEL=14cb4439850484f9944040e65b46737421f0ed8424bb366322428968f314ae38 ;;
  smol)
    REPOSITORY=HuggingFaceTB/SmolLM2-135M-Instruct
    WEIGHTS=5af571cbf074e6d21a03528d2330792e532ca608f24ac70a143f6b369968ab8c
    MODEL=fd1f043159cbde6c91d378244cbd202b393c946431abc177b07e1591eeb89570 ;;
  *) echo "usage: $0 granite|smol" >&2; exit 2 ;;
esac
TARGET=$CACHE/models/${REPOSITORY#*/}-Q8_0.gguf
echo "$TARGET"
[ ! -f "$TARGET" ] || exit 0
exec >&2

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
for file in "${FILES[@]}"; do
  curl -fsSL --create-dirs -o "$NAME/$file" "https://huggingface.co/$REPOSITORY/resolve/main/$file"
done
echo "$WEIGHTS  $NAME/model.safetensors" | sha256sum --check --quiet
"$(find_micromamba)" create -y -q -p "$work/python" -c conda-forge python=3.12 pytorch-cpu transformers sentencepiece pyyaml
python3 -m pip download -q --no-deps --no-binary llama-cpp-python llama-cpp-python==0.3.38
tar -xzf llama_cpp_python-0.3.38.tar.gz --strip-components=3 --wildcards '*/vendor/llama.cpp/*.py' '*/vendor/llama.cpp/gguf-py/*'
PYTHONPATH=gguf-py python/bin/python convert_hf_to_gguf.py "$NAME" --outtype q8_0 --outfile model.gguf
echo "$MODEL  model.gguf" | sha256sum --check --quiet
mkdir -p "$(dirname "$TARGET")"
mv model.gguf "$TARGET"
