#!/bin/sh
# AGIdentity is in no package registry: this compiles it from its repository. For another version, name another commit.
set -eu
commit=89561bebfb73973c1f037f74277499b2787b7579

git init --quiet upstream
git -C upstream fetch --quiet --depth 1 https://github.com/Mandala-Network/AGiD "$commit"
git -C upstream checkout --quiet FETCH_HEAD
esbuild upstream/src/start.ts --bundle --platform=node --format=esm --packages=external --outfile=dist/start.js
