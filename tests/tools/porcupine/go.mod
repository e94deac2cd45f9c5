// Porcupine with a model of etcd, which judges the histories that tests record: hack/lib/peers builds it.
module jarnetes.io/hack/porcupine

go 1.23

require github.com/anishathalye/porcupine v1.3.1
