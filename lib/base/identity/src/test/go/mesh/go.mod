module mesh

go 1.27.0
