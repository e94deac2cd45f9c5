package io.jarnetes.apiserver.server.readonly;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.server.ServedClient;
import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.pki.SelfSigned;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A read-only server on keys that a test puts into a map. */
final class FrozenApi implements FrozenKeys, AutoCloseable {
    static final long REVISION = 9000;

    final List<String> warnings = new CopyOnWriteArrayList<>();
    final ServedClient client;

    boolean salvaged;

    private final TreeMap<String, Entry> entries = new TreeMap<>();
    private final ReadOnlyServer server;

    FrozenApi() throws IOException {
        SelfSigned made =
                SelfSigned.make(List.of("127.0.0.1"), Clock.systemUTC(), new SecureRandom());
        server =
                new ReadOnlyServer(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        new Tls.Identity(made.chain(), made.keys().getPrivate()),
                        "token",
                        Log.none());
        client = new ServedClient(URI.create("https://127.0.0.1:" + server.address().getPort()));
    }

    /** The key gets the next revision. */
    FrozenApi put(String key, byte[] value) {
        entries.put(prefix() + key, new Entry(prefix() + key, value, entries.size() + 1));
        return this;
    }

    /** JSON is written with single quotes. */
    FrozenApi put(String key, String json) {
        return put(key, json.replace('\'', '"').getBytes(UTF_8));
    }

    void serve() {
        serve(StoredValues.inClear());
    }

    void serve(StoredValues values) {
        server.serve(this, values, warnings::add);
    }

    Reply read(String path, String... headers) throws IOException, InterruptedException {
        return call("GET", path, "", headers);
    }

    Reply call(String method, String path, String json, String... headers)
            throws IOException, InterruptedException {
        Map<String, String> all =
                new TreeMap<>(
                        Map.of(
                                "Authorization",
                                "Bearer token",
                                "Content-Type",
                                "application/json"));
        for (int i = 0; i < headers.length; i += 2) {
            all.put(headers[i], headers[i + 1]);
        }
        return client.call(method, path, all, json.replace('\'', '"'));
    }

    @Override
    public long revision() {
        return REVISION;
    }

    @Override
    public boolean salvaged() {
        return salvaged;
    }

    @Override
    public String prefix() {
        return "/registry/";
    }

    @Override
    public @Nullable Entry get(String key) {
        return entries.get(key);
    }

    @Override
    public void keys(Consumer<String> taker) {
        entries.keySet().forEach(taker);
    }

    @Override
    public void entries(String below, String from, Predicate<Entry> taker) {
        boolean _ =
                entries.subMap(from.isEmpty() ? below : from, below + '\uffff').values().stream()
                        .allMatch(taker);
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
