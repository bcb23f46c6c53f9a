module example.com/rafts

go 1.19
