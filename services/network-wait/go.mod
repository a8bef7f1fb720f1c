module mandala.network/network-wait

go 1.26.0
