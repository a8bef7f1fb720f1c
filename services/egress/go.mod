module mandala.network/egress

go 1.27.0
