# What the public images of the chart are like, and so must be their stand-ins on the local cluster. Read the sources again before you add an
# image or a tag here.
#
#   images      as the chart's values name them; a name without a registry is one of docker.io/library
#   sources     repositories on GitHub, each with the Dockerfile that was read
#   standIn     the image in the cache that is compared
#   user        its USER; unset: root
#   users       by their IDs, all from 100 on but nobody
#   variables   those that change what a program does; HOME and LANG are unset unless they are listed
#   volumes     all that it declares
#   workingDir  unset: the root folder
#   entrypoint  whether it has one; unset where Mandala always replaces it
#   shell       what /bin/sh links to; unset: dash
#   has, lacks  files and folders
#   unlike      how the stand-in still differs

- images: ["docker.io/pgvector/pgvector:0.8.7-pg18"]
  sources: [pgvector/pgvector Dockerfile, docker-library/postgres 18/bookworm/Dockerfile]
  standIn: service-postgres
  users: {postgres: 999}
  variables: {LANG: en_US.utf8, PG_MAJOR: "18", PGDATA: /var/lib/postgresql/18/docker}
  volumes: [/var/lib/postgresql]
  has: [/usr/lib/postgresql/18/bin/initdb, /usr/bin/psql, /usr/bin/openssl, /usr/bin/perl, /usr/lib/locale/locale-archive, /run/postgresql]
  lacks: [/usr/bin/initdb, /usr/local/bin/psql, /etc/ssl/certs/ca-certificates.crt]
  unlike: It is Debian 13 with conda-forge's PostgreSQL, and has pgvector 0.8.1.

- images: ["mysql:9"]
  sources: [docker-library/mysql 9.7/Dockerfile.oracle]
  standIn: service-mysql
  users: {mysql: 999}
  volumes: [/var/lib/mysql]
  shell: bash
  has: [/usr/sbin/mysqld, /usr/bin/mysql, /usr/bin/mysqldump, /run/mysqld]
  # Its Dockerfile adds none of these to oraclelinux:9-slim.
  lacks: [/usr/bin/perl, /usr/bin/apt-get, /usr/bin/cmp, /usr/bin/diff, /usr/bin/hostname]
  unlike: It is Debian with MySQL 9.6, has mawk for gawk, and lacks /etc/my.cnf.

- images: ["mongo:8.0.30", "mongo:8"]
  sources: [docker-library/mongo 8.0/Dockerfile]
  standIn: service-mongo
  users: {mongodb: 999}
  variables: {HOME: /data/db, GLIBC_TUNABLES: glibc.pthread.rseq=0}
  volumes: [/data/db, /data/configdb]
  has: [/usr/bin/mongod, /usr/bin/mongodump, /usr/bin/mongorestore, /usr/bin/perl]
  unlike: It is Debian, and lacks mongosh and Ubuntu's own user.

- images: ["redis:8"]
  sources: [redis/docker-library-redis debian/Dockerfile]
  standIn: service-redis
  users: {redis: 999}
  workingDir: /data
  has: [/usr/local/bin/redis-server, /usr/local/bin/redis-cli]
  lacks: [/usr/bin/openssl, /etc/ssl]
  unlike: It lacks the modules.

- images: ["docker.io/nginxinc/nginx-unprivileged:1.28-alpine"]
  sources: [nginx/docker-nginx-unprivileged stable/alpine-slim/Dockerfile]
  standIn: service-nginx
  user: "101"
  users: {nginx: 101}
  has: [/usr/sbin/nginx, /var/cache/nginx]
  lacks: [/usr/bin/bash, /usr/bin/perl, /usr/bin/apt-get]
  unlike: It is Debian with Debian's nginx, and has GNU's programs for BusyBox.

- images: ["quay.io/buildah/stable:v1.43.5"]
  sources: [containers/image_build buildah/Containerfile]
  standIn: service-buildah
  users: {build: 1000}
  variables: {BUILDAH_ISOLATION: chroot}
  volumes: [/var/lib/containers, /home/build/.local/share/containers]
  shell: bash
  has: [/usr/bin/buildah, /usr/bin/bash, /etc/containers/policy.json]
  # Its Containerfile adds none of these to Fedora's image.
  lacks: [/usr/bin/perl, /usr/bin/apt-get, /usr/bin/awk]
  unlike: It is Debian with buildah 1.39, which is older.

- images: ["node:18-slim", "node:20-slim", "node:22-slim", "node:24-slim", "node:25-slim", "node:26-slim", "node:22-alpine"]
  sources: [nodejs/docker-node 22/bookworm-slim/Dockerfile]
  standIn: language-node-22
  users: {node: 1000}
  entrypoint: true
  has: [/usr/local/bin/node, /usr/local/bin/npm, /home/node]
  lacks: [/usr/bin/openssl, /etc/ssl, /usr/bin/gcc]
  unlike: It lacks Yarn and Corepack. It also stands in for the image on Alpine, which has musl and BusyBox.

- images: ["node:18", "node:20", "node:22", "node:24", "node:25", "node:26"]
  sources: [nodejs/docker-node 22/bookworm/Dockerfile, docker-library/buildpack-deps debian/bookworm/Dockerfile]
  standIn: language-node-22-build
  users: {node: 1000}
  entrypoint: true
  has: [/usr/local/bin/node, /usr/bin/gcc, /usr/bin/make, /usr/bin/git]
  lacks: [/usr/bin/cmake]
  unlike: It lacks Yarn and Corepack, and has fewer headers.

- images: ["python:3.9-slim", "python:3.10-slim", "python:3.11-slim", "python:3.12-slim", "python:3.13-slim", "python:3.14-slim", "python:3.15-slim"]
  sources: [docker-library/python 3.12/slim-trixie/Dockerfile]
  standIn: language-python-3.12
  variables: {LANG: C.UTF-8}
  entrypoint: false
  has: [/usr/local/bin/python3, /usr/local/bin/pip]
  lacks: [/usr/bin/gcc]
  unlike: An Agent without a version gets mandala/python:1 instead, which knows our user.

- images: ["python:3.9", "python:3.10", "python:3.11", "python:3.12", "python:3.13", "python:3.14", "python:3.15"]
  sources: [docker-library/python 3.12/trixie/Dockerfile, docker-library/buildpack-deps debian/trixie/Dockerfile]
  standIn: language-python-3.12-build
  variables: {LANG: C.UTF-8}
  entrypoint: false
  has: [/usr/local/bin/python3, /usr/bin/gcc]
  lacks: [/usr/bin/cmake]
  unlike: It has uv, which a provider's build downloads.

- images: ["debian:trixie-slim"]
  sources: [docker-library/official-images library/debian]
  standIn: language-go-1.26
  entrypoint: false
  lacks: [/usr/bin/openssl, /etc/ssl, /usr/local/bin/go]

- images: ["golang:1.26"]
  sources: [docker-library/golang 1.26/trixie/Dockerfile]
  standIn: language-go-1.26-build
  variables: {GOPATH: /go, GOTOOLCHAIN: local}
  entrypoint: false
  has: [/usr/bin/gcc, /usr/bin/git]
  unlike: It has headers of libraries that the public image lacks, and does not start in /go.

- images: ["rust:1.94", "rust:1.98", "rust:1.100"]
  sources: [rust-lang/docker-rust stable/trixie/Dockerfile]
  standIn: language-rust-1.94-build
  variables: {CARGO_HOME: /usr/local/cargo}
  entrypoint: false
  has: [/usr/bin/gcc]
  lacks: [/usr/bin/cmake]
  unlike: It lacks rustup, and there is none after 1.94.

- images: ["ruby:3.2-slim", "ruby:3.2", "ruby:3.3-slim", "ruby:3.3", "ruby:3.4-slim", "ruby:3.4", "ruby:4.0-slim", "ruby:4.0"]
  sources: [docker-library/ruby 4.0/slim-trixie/Dockerfile]
  standIn: language-ruby-3.4
  variables: {LANG: C.UTF-8, GEM_HOME: /usr/local/bundle, BUNDLE_APP_CONFIG: /usr/local/bundle, BUNDLE_SILENCE_ROOT_WARNING: "1"}
  entrypoint: false
  has: [/usr/local/bin/ruby, /usr/local/bin/bundle]

- images: ["eclipse-temurin:17-jre", "eclipse-temurin:21-jre", "eclipse-temurin:25-jre", "maven:3-eclipse-temurin-17", "maven:3-eclipse-temurin-21",
    "maven:3-eclipse-temurin-25"]
  sources: [adoptium/containers 21/jre/ubuntu/noble/Dockerfile, carlossg/docker-maven eclipse-temurin-21-noble/Dockerfile]
  standIn: language-java-21-build
  variables: {LANG: C.UTF-8, MAVEN_CONFIG: /root/.m2}
  entrypoint: true
  unlike: The public images are Ubuntu with LANG=en_US.UTF-8 and another JAVA_HOME, and have no C compiler.

- images: ["php:8.5-cli"]
  sources: [docker-library/php 8.5/trixie/cli/Dockerfile]
  standIn: language-php-8.5
  entrypoint: true
  has: [/usr/local/bin/php]
  unlike: It has conda-forge's choice of extensions.

- images: ["mcr.microsoft.com/dotnet/aspnet:10.0", "mcr.microsoft.com/dotnet/sdk:10.0"]
  sources: [dotnet/dotnet-docker src/runtime-deps/10.0/noble/amd64/Dockerfile]
  standIn: language-dotnet-10
  users: {app: 1654}
  variables: {ASPNETCORE_HTTP_PORTS: "8080", DOTNET_RUNNING_IN_CONTAINER: "true"}
  entrypoint: false
  unlike: It is Debian, and has the SDK also where programs run. The public SDK has no C compiler.

- images: ["registry:3.1", "quay.io/prometheus/prometheus:v3.5.1"]
  unlike: The local cluster has these programs alone, each in an image without other programs, which knows our user.

- images: ["docker.io/vllm/vllm-openai:v0.36.0"]
  unlike: It has no stand-in.
