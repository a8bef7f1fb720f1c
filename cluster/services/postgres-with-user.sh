# PostgreSQL for the tests of upgrades: releases up to 0.1.0 start it only in an image that knows our user.
# shellcheck shell=bash disable=SC2034
# shellcheck source=postgres.sh
. "$HERE/services/postgres.sh"
IMAGE=mandala/postgres-with-user:18 USERS+=("nonroot:$USER_ID:/tmp") FILES=services/postgres.sh
