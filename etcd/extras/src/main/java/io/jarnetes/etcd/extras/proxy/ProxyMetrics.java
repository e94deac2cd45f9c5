package io.jarnetes.etcd.extras.proxy;

import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.Metrics.Counter;
import io.jarnetes.base.metrics.Metrics.Gauge;

/** The proxy's own metrics at {@code /proxy/metrics}, with upstream's names. */
final class ProxyMetrics {
    final Metrics registry = new Metrics();
    final Gauge watchers =
            registry.gauge(
                    "etcd_grpc_proxy_watchers_coalescing_total",
                    "Total number of current watchers coalescing");
    final Counter events =
            registry.counter(
                    "etcd_grpc_proxy_events_coalescing_total", "Total number of events coalescing");
    final Gauge keys =
            registry.gauge(
                    "etcd_grpc_proxy_cache_keys_total", "Total number of keys/ranges cached");
    final Gauge hits =
            registry.gauge("etcd_grpc_proxy_cache_hits_total", "Total number of cache hits");
    final Gauge misses =
            registry.gauge("etcd_grpc_proxy_cache_misses_total", "Total number of cache misses");
}
