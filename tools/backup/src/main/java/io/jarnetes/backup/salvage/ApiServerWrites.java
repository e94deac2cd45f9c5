package io.jarnetes.backup.salvage;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.BitSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * Applies two rules that an API server follows for its own keys. Its guards name only revisions
 * that it has read from the key, and each attempt to create an object gets a new UID.
 */
final class ApiServerWrites {
    private static final String USUAL_ROOT = "/registry/";
    private static final String PROTOBUF_MAGIC = "k8s\0";
    private static final ObjectReader JSON_UID = JsonMapper.shared().reader().at("/metadata/uid");
    private static final int UID_CHARS = 36;

    /** In protobuf, only the type and the names come before the UID. */
    private static final int HEAD_BYTES = 1024;

    private final ClusterLog log;
    private final Rows rows;
    private final Progress progress;
    private final BitSet keys = new BitSet();

    ApiServerWrites(ClusterLog log, Rows rows, Progress progress) {
        this.log = log;
        this.rows = rows;
        this.progress = progress;
        addRoot(USUAL_ROOT);
        // Kubernetes' protobuf outside /registry reveals another --etcd-prefix. JSON doesn't,
        // because any program could have written it.
        log.puts()
                .filter(put -> !keys.get(rows.key(put)) && startsWith(put, PROTOBUF_MAGIC))
                .forEach(put -> {
                    String key = Slices.text(rows.name(rows.key(put)));
                    int slash = key.indexOf('/', 1);
                    if (slash > 0) {
                        addRoot(key.substring(0, slash + 1));
                    }
                });
    }

    private void addRoot(String root) {
        int first = rows.keyFrom(Slices.of(root));
        keys.set(
                first,
                Ids.first(
                        first,
                        rows.keyCount(),
                        key -> !Slices.text(rows.name(key)).startsWith(root)));
    }

    /** Whether this step is a guarded request for a key of an API server. */
    boolean includes(int step) {
        return log.guard(step) >= 0 && !log.isGap(step) && keys.get(rows.key(log.firstRow(step)));
    }

    /** A creation succeeded if its UID appears again, in a page or in a later update. */
    void confirmCreations(Knowledge known) {
        Column hashes = new Column();
        int[] creations = log.puts().filter(this::isCreation).toArray();
        BitSet created = new BitSet();
        for (int put : creations) {
            progress.reached(put, rows.end());
            hashes.set(put, Integer.toUnsignedLong(uid(put).hashCode()));
            created.set(rows.key(put));
        }
        Ids.sort(
                creations, (a, b) -> Integer.compare(hashes.getInt(a), hashes.getInt(b)), progress);
        for (int row = 1; row < rows.end(); row++) {
            progress.reached(row, rows.end());
            long existedAt = row < rows.pagesEnd() ? rows.created(row) : log.guard(log.step(row));
            String uid =
                    existedAt > 0 && created.get(rows.key(row)) && rows.doubt(row) == null
                            ? uid(row)
                            : "";
            if (uid.isEmpty()) {
                continue;
            }
            int at =
                    Ids.first(
                            0,
                            creations.length,
                            i -> hashes.getInt(creations[i]) >= uid.hashCode());
            if (at < creations.length
                    && rows.key(creations[at]) == rows.key(row)
                    && uid(creations[at]).equals(uid)) {
                known.learnStored(creations[at], Truth.YES);
                known.bound(log.step(creations[at]), 1, existedAt);
            }
        }
    }

    private boolean isCreation(int put) {
        int step = log.step(put);
        return includes(step) && log.guard(step) == 0 && log.isCommitted(step);
    }

    private boolean startsWith(int row, String text) {
        long at = rows.value(row).mismatch(Slices.of(text));
        return at < 0 || at == text.length();
    }

    /** Empty unless the row's value is an object that isn't encrypted. */
    private String uid(int row) {
        if (startsWith(row, PROTOBUF_MAGIC)) {
            return protobufUid(rows.value(row));
        }
        return startsWith(row, "{") ? jsonUid(rows.value(row)) : "";
    }

    private static String jsonUid(MemorySegment value) {
        try {
            JsonNode uid = JSON_UID.readTree(Slices.bytes(value));
            return uid.isString() && uid.asString().length() == UID_CHARS ? uid.asString() : "";
        } catch (JacksonException _) {
            return "";
        }
    }

    private static String protobufUid(MemorySegment value) {
        int start = PROTOBUF_MAGIC.length();
        CodedInputStream in =
                CodedInputStream.newInstance(
                        Slices.bytes(
                                value.asSlice(
                                        start, Math.min(HEAD_BYTES, value.byteSize() - start))));
        try {
            // The fields are the envelope's raw object, its metadata, and the UID in that.
            boolean found = enter(in, 2) > 0 && enter(in, 1) > 0 && enter(in, 5) == UID_CHARS;
            return found ? Slices.text(MemorySegment.ofArray(in.readRawBytes(UID_CHARS))) : "";
        } catch (IOException _) {
            return "";
        }
    }

    /** Skips to a field's content, and returns its length; 0 if the field is missing. */
    private static int enter(CodedInputStream in, int field) throws IOException {
        while (true) {
            int tag = in.readTag();
            int number = WireFormat.getTagFieldNumber(tag);
            if (number > field
                    || WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                return 0;
            }
            int length = in.readRawVarint32();
            if (number == field) {
                return length;
            }
            in.skipRawBytes(length);
        }
    }
}
