package io.jarnetes.backup.values;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Content;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.text.Utf8;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A value, decrypted and decoded as far as possible. Nothing in it is masked yet.
 *
 * @param format JSON, protobuf, text, binary, or unknown if there is a problem
 * @param object null unless it is a Kubernetes object
 * @param plain the decrypted bytes
 * @param problem why it can't be read
 */
public record Value(
        String format,
        @Nullable ObjectNode object,
        byte[] plain,
        boolean secret,
        @Nullable String problem) {

    /** The flag that names the keys, for messages. */
    public static final String ENCRYPTION_FLAG = "encryption-provider-config";

    /** The value of a key that doesn't exist. */
    private static final Value NONE = new Value("text", null, new byte[0], false, null);

    /** Comparing and printing recurse, so deeper objects are treated as text. */
    private static final int MAX_DEPTH = 200;

    /** The same for objects whose YAML would have more levels of indentation in all. */
    private static final long MAX_INDENTS = 4_000_000;

    public static Value of(@Nullable Pair pair, StoredValues values) {
        byte[] stored = pair == null ? null : pair.value();
        if (pair == null || stored == null) {
            return NONE;
        }
        if (stored.length == 0 || (stored[0] > ' ' && stored[0] != '{' && stored[0] != 'k')) {
            // Neither JSON nor "k8s". The decoder would find that out by an exception for each key.
            return of(pair.key(), new Content("text", null, stored, false));
        }
        try {
            return of(pair.key(), values.read(Utf8.text(pair.key()), stored));
        } catch (StorageException e) {
            // A decoder's message may quote the value.
            String problem =
                    unreadable(
                            pair,
                            values,
                            "it is damaged, or of a kind that this version doesn't know");
            return new Value("unknown", null, new byte[0], Masks.isSecret(pair.key(), ""), problem);
        }
    }

    private static Value of(String key, Content content) {
        ObjectNode tree = content.object();
        String kind = tree == null ? "" : Ref.text(tree, "/kind");
        boolean object =
                tree != null
                        && !kind.isEmpty()
                        && tree.has("apiVersion")
                        && indents(tree, 0) < MAX_INDENTS;
        String format = tree == null && !isText(content.plain()) ? "binary" : content.format();
        return new Value(
                format, object ? tree : null, content.plain(), Masks.isSecret(key, kind), null);
    }

    private static long indents(JsonNode node, int depth) {
        // YAML is written by Go's rules, which have no numbers beyond float64.
        if (depth > MAX_DEPTH
                || (node.isNumber() && !Double.isFinite(node.numberValue().doubleValue()))) {
            return MAX_INDENTS;
        }
        long sum = depth;
        for (JsonNode child : node) {
            sum += indents(child, depth + 1);
        }
        return sum;
    }

    static boolean isText(byte[] bytes) {
        for (byte each : bytes) {
            if (each >= 0 && each < ' ' && each != '\n' && each != '\r' && each != '\t') {
                return false;
            }
        }
        return Arrays.equals(new String(bytes, UTF_8).getBytes(UTF_8), bytes);
    }

    /**
     * Says why a value can't be read, and what to do.
     *
     * @param why the reason if encryption isn't
     */
    public static String unreadable(Pair pair, StoredValues values, String why) {
        String key = KeyText.of(pair.key());
        try {
            values.decrypt(Utf8.text(pair.key()), Objects.requireNonNull(pair.value()));
            return key + " can't be read: " + why;
        } catch (StorageException e) {
            return key + " is " + e.getMessage();
        }
    }
}
