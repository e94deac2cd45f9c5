package io.jarnetes.status.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.status.ApiFacts.Unreadable;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveApiTest {
    @Test
    void theReportOfAnEarlierReleaseIsUnderstood() {
        List<String> errors =
                List.of(
                        "unable to decode key \"/a\": junk",
                        "unable to transform key \"/b\": no key");
        assertThat(LiveApi.unreadable(Json.of("unreadable", errors)))
                .containsExactly(
                        new Unreadable("/a", true, "junk"), new Unreadable("/b", false, "no key"));
    }
}
