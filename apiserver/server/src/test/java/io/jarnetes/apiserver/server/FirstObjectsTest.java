package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The objects that a new API server creates, many of them at the same time. */
class FirstObjectsTest {

    /** Otherwise a watch that resumes after one of them would miss others. */
    @Test
    void eachHasItsOwnResourceVersion(@TempDir Path dir) throws Exception {
        try (ServedApi api = new ServedApi(dir);
                ServedClient client = new ServedClient(api.url())) {
            Eventually.until(
                    "a ready server",
                    () -> client.call("GET", "/readyz", Map.of(), "").body().equals("ok"));
            List<EtcdKv.Kv> objects = api.etcd().range("/registry/", "/registry0", 0, 0).kvs();
            assertThat(objects).hasSizeGreaterThan(100);
            assertThat(objects).extracting(EtcdKv.Kv::createRevision).doesNotHaveDuplicates();
            assertThat(objects).extracting(EtcdKv.Kv::modRevision).doesNotHaveDuplicates();
        }
    }
}
