package io.jarnetes.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LargeKeysTest {

    @ParameterizedTest
    @CsvSource({
        "big%s, 100, '[[big0, big:]]'",
        "big%s, 10, []",
        "/load/a/%s, 100, '[[/load/, --prefix]]'",
        "/k8s/%s/namespaces/kube-system, 100, []",
        "/%s, 100, '[[/0, /:]]'",
        "/registry/configmaps/a/c%s, 100, '[[/registry/configmaps/a/c0, /registry/configmaps/a/c:]]'",
        "/registry/configmaps/kube-system/c%s, 100, []",
        "/registry/pods/a/p%s, 100, []",
        "--from-key%s, 100, []"
    })
    void onlyWhatMustGoAndCanBeSparedIsDeleted(String format, int bytes, String ranges) {
        LargeKeys keys = new LargeKeys();
        keys.add("/registry/configmaps/a/config", 30);
        keys.add("/registry/namespaces/default", 1);
        for (int i = 0; i < 12; i++) {
            keys.add(format.formatted(i), bytes);
        }
        assertThat(keys.toDelete(1000, 5)).hasToString(ranges);
    }

    @Test
    void aRangeNeverCoversAKeyWithAnotherName() {
        LargeKeys keys = new LargeKeys();
        keys.add("/registry/namespaces/default", 1);
        keys.add("app-1", 500);
        keys.add("app-3", 400);
        assertThat(keys.toDelete(1000, 20)).isEqualTo(List.of(List.of("app-0", "app-:")));
        assertThat(keys.describe(List.of("app-0", "app-:")))
                .isEqualTo("2 keys, from app-1 to app-3");
        keys.add("app-2fa", 1);
        assertThat(keys.toDelete(1000, 20)).isEqualTo(List.of(List.of("app-1"), List.of("app-3")));
    }
}
