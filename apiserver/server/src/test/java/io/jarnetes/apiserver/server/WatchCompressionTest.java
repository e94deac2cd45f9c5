package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class WatchCompressionTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String INITIAL =
            "&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true";
    private static final Map<String, String> GZIP =
            Map.of("Authorization", "Bearer admin", "Accept-Encoding", "gzip");

    @TempDir Path dir;

    @Test
    void aWatchWithInitialEventsIsCompressedAndHoldsNothingBack() throws Exception {
        try (ReadyApi api = new ReadyApi(dir, new FakeEtcdKv())) {
            api.ok("POST", MAPS, "{'metadata':{'name':'first'}}");
            HttpResponse<InputStream> watch = api.client.stream(MAPS + "?watch=1" + INITIAL, GZIP);
            assertThat(watch.headers().firstValue("Content-Encoding")).hasValue("gzip");
            try (InputStream in = watch.body()) {
                assertThat(until(in, "initial-events-end")).contains("first");
                api.ok("POST", MAPS, "{'metadata':{'name':'second'}}");
                assertThat(until(in, "second")).contains("ADDED");
            }

            HttpResponse<InputStream> plain = api.client.stream(MAPS + "?watch=1", GZIP);
            plain.body().close();
            assertThat(plain.headers().firstValue("Content-Encoding")).isEmpty();
        }
    }

    /** Reads whole gzip members until they have the text. */
    private static String until(InputStream in, String wanted) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            packed.write(next);
            try (InputStream plain =
                    new GZIPInputStream(new ByteArrayInputStream(packed.toByteArray()))) {
                String text = new String(plain.readAllBytes(), UTF_8);
                if (text.contains(wanted)) {
                    assertThat(HexFormat.of().formatHex(packed.toByteArray()))
                            .as("a flush before the final block, which Go's reader needs")
                            .matches(".*0000ffff0300.{16}");
                    return text;
                }
            } catch (IOException expected) {
                // The member isn't complete yet.
            }
        }
        throw new AssertionError("the watch has ended without " + wanted);
    }
}
