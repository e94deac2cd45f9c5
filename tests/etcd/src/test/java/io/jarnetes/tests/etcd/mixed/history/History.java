package io.jarnetes.tests.etcd.mixed.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The input of {@code tests/tools/porcupine}, which describes the fields.
 *
 * @param events what a watch has shown since the cluster's start
 */
record History(List<Operation> operations, List<Entry> events) {

    /**
     * @param call the time before the request was sent; {@code end} is that after the response
     * @param response null after an error
     */
    record Operation(
            String member, long call, long end, Request request, @Nullable Response response) {}

    record Response(long revision, boolean changed, List<Entry> found) {}

    /** A key as reads and watches show it. A deletion has only {@code key} and {@code mod}. */
    record Entry(String key, String value, long create, long mod, long version) {
        static Entry of(KeyValue kv) {
            return new Entry(
                    kv.getKey().toStringUtf8(),
                    kv.getValue().toStringUtf8(),
                    kv.getCreateRevision(),
                    kv.getModRevision(),
                    kv.getVersion());
        }
    }

    /** Throws an AssertionError with the reason, unless Porcupine finds the history legal. */
    void verify() throws IOException {
        String program = UpstreamPrograms.path("porcupine/usr/bin/porcupine").toString();
        Process checker = new ProcessBuilder(program).redirectErrorStream(true).start();
        try (OutputStream in = checker.getOutputStream()) {
            JsonMapper.shared().writeValue(in, this);
        }
        String verdict = new String(checker.getInputStream().readAllBytes(), UTF_8);
        if (!verdict.equals("linearizable\n")) {
            throw new AssertionError(verdict);
        }
    }
}
