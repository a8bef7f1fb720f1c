module network.mandala/bridge-load

go 1.27.0
