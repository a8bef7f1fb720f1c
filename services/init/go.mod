module mandala.network/init

go 1.27.0
