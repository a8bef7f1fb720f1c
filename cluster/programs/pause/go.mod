module mandala.network/local-cluster/pause

go 1.27.0
