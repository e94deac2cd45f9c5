package io.jarnetes.apiserver.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.http.RequestThreads.Lane;
import io.netty.handler.codec.http.HttpMethod;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestThreadsTest {
    private static final String GROUP = "/apis/coordination.k8s.io/v1";

    @Test
    void healthChecksAndSingleLeasesAreUrgent() {
        assertThat(RequestThreads.lane(HttpMethod.GET, "/readyz/etcd?verbose"))
                .isEqualTo(Lane.HEALTH);
        assertThat(
                        RequestThreads.lane(
                                HttpMethod.PUT,
                                GROUP + "/namespaces/kube-system/leases/a?timeout=5s"))
                .isEqualTo(Lane.SYSTEM_LEASES);
        assertThat(
                        RequestThreads.lane(
                                HttpMethod.POST, GROUP + "/namespaces/kube-node-lease/leases"))
                .isEqualTo(Lane.NODE_LEASES);
        assertThat(RequestThreads.lane(HttpMethod.PATCH, GROUP + "/namespaces/ns/leases/a"))
                .isEqualTo(Lane.OTHER_LEASES);
    }

    @Test
    void listsWatchesAndOtherPathsAreNot() {
        assertThat(
                        List.of(
                                "/api/v1/pods",
                                GROUP + "/leases",
                                GROUP + "/namespaces/",
                                GROUP + "/namespaces/ns",
                                GROUP + "/namespaces/ns/leases",
                                GROUP + "/namespaces/ns/leases/",
                                GROUP + "/namespaces/ns/leases?watch=1&a=/b",
                                GROUP + "/namespaces/ns/leases/a/log",
                                GROUP + "/watch/namespaces/ns/leases/a"))
                .allMatch(uri -> RequestThreads.lane(HttpMethod.GET, uri) == null);
    }
}
