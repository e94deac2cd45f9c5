package io.jarnetes.apiserver.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.etcd.PageSizes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PagedScanTest {
    @ParameterizedTest(name = "{0} objects of {1} bytes fit into pages of {2}")
    @CsvSource({
        "0, 0, 5000",
        "100, 1000, 4000",
        "5101, 0, 5000",
        "140, 1000000, 4",
        "103, 5000000, 1"
    })
    void pagesFitTheObjectsAndTheHeapAndShareOneRevision(int objects, int bytes, int fitting) {
        FakeEtcdKv kv = new FakeEtcdKv();
        byte[] value = new byte[bytes];
        List<String> keys = IntStream.range(0, objects).mapToObj(i -> "/a/" + i).sorted().toList();
        keys.forEach(key -> kv.put(key, value, 0));

        List<String> seen = new ArrayList<>();
        kv.scan(
                "/a/",
                "/a0",
                0,
                each -> {
                    seen.add(each.key());
                    kv.put("/a/later", value, 0);
                });

        assertThat(seen).isEqualTo(keys);
        long later = Math.max(0, objects - PageSizes.FIRST_KEYS);
        assertThat(kv.ranges())
                .isEqualTo(1 + Math.ceilDiv(later, Math.min(fitting, PageSizes.SCAN_KEYS)));
    }
}
