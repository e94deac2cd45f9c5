module jarnetes.io/hack/relay

go 1.25.0

require golang.org/x/sys v0.45.0
