module mandala.network/network-wait

go 1.27.0
