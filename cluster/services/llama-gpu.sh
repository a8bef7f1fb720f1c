# llama.cpp's server with its code for GPUs, by Vulkan. Mesa has the drivers of AMD and Intel, and a device in software for tests;
# NVIDIA's own is mounted by its container toolkit, and wants libEGL and libXext. Only `images/build.sh --gpu` needs it.
# shellcheck shell=bash disable=SC2034
TITLE="llama.cpp for GPUs" IMAGE=mandala/llama-gpu:1 FROM_SID=yes PACKAGES=(llama.cpp-tools libggml0-backend-vulkan mesa-vulkan-drivers libegl1 libxext6)
CONFIG='"Cmd":["llama-server","--list-devices"]'
