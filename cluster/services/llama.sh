# What the image of runners stands on: llama.cpp's server, with its code for every kind of CPU. Only Debian's development suite has it;
# conda-forge's has no code for AVX, and brings Intel's MKL, which is many times larger.
# shellcheck shell=bash disable=SC2034
TITLE=llama.cpp IMAGE=mandala/llama:1 FROM_SID=yes PACKAGES=(llama.cpp-tools)
CONFIG='"Cmd":["llama-server","--version"]'
