package io.jarnetes.apiserver.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PagedScanTest {
    @ParameterizedTest(name = "{0} objects of {1} bytes take {2} pages")
    @CsvSource({
        "0, 0, 1",
        "100, 1000, 1",
        "5100, 0, 2",
        "5101, 0, 3",
        "140, 1000000, 11",
        "103, 5000000, 4"
    })
    void pagesFitTheObjectsAndShareOneRevision(int objects, int bytes, int pages) {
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
        assertThat(kv.ranges()).isEqualTo(pages);
    }
}
