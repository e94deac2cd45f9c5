package io.jarnetes.backup.usage;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What fills a store. Sizes are in bytes and count keys and values; names are printable text.
 *
 * @param compacted the revision at which the history begins; 0 if it never was compacted
 * @param parts of the whole store, even if the rows are about some of its keys
 * @param types the largest first, as are namespaces and keys
 * @param prefixes of the keys of those types
 * @param problems a sentence for each rewritten key whose value can't be read
 */
public record Usage(
        long revision,
        long compacted,
        Parts parts,
        Rows types,
        Map<String, String> prefixes,
        Rows namespaces,
        Rows keys,
        List<Rewritten> rewritten,
        List<String> problems) {

    /**
     * The parts add up to the total, which is the size that etcd compares with its quota.
     *
     * @param history replaced and deleted values
     * @param overhead the rest of the used pages: headers, gaps, leases, users and members
     * @param unknown replaces the overhead and the free pages of a salvaged store; else null
     */
    public record Parts(
            long current,
            long history,
            long overhead,
            long free,
            @Nullable Long unknown,
            long total) {}

    /**
     * @param rest the sum of those that aren't among the largest
     */
    public record Rows(List<Row> largest, Row rest) {}

    /**
     * @param name empty for the keys without a namespace, and for a sum
     * @param keys those that exist now
     */
    public record Row(String name, long keys, long current, long history) {
        static final Row EMPTY = new Row("", 0, 0, 0);

        public long bytes() {
            return current + history;
        }

        Row plus(Row other) {
            return new Row(
                    name, keys + other.keys, current + other.current, history + other.history);
        }

        Row minus(Row other) {
            return plus(new Row("", -other.keys, -other.current, -other.history));
        }

        Row named(String text) {
            return new Row(text, keys, current, history);
        }
    }

    /**
     * @param writes since the last compaction
     * @param version the writes since the key was created; 0 if it is deleted
     * @param by the most frequent field managers of its latest writes, as far as they are known
     */
    public record Rewritten(String key, long writes, long version, long history, List<String> by) {}
}
