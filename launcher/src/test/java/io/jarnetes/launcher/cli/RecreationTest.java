package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecreationTest extends WithEtcd {
    @Test
    void changesSaysUntilWhenTheEarlierNamespaceWasIntact() throws Exception {
        String key = "/registry/namespaces/shop";
        String value = "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{%s}}";
        put(key, value.formatted(""));
        put(key, value.formatted("\"deletionTimestamp\":\"2030-01-02T03:04:05Z\""));
        etcdctl("", "del " + key);
        put(key, value.formatted(""));
        assertThat(registry("changes 2"))
                .contains("deleted at revision 4 2030-01-02T03:04:05Z, intact until revision 2");
    }
}
