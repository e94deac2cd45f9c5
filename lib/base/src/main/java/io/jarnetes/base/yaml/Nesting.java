package io.jarnetes.base.yaml;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;

/**
 * How deep lists and maps may be nested. Upstream allows 10,000 levels, which a Java thread's stack
 * can't hold; the deepest documents that people write have about 50.
 */
public final class Nesting {

    /** The limit for what clients send. */
    public static final int MAX_DEPTH = 600;

    /**
     * What we write wraps such documents in lists, events and managed fields, so it may be deeper.
     * Existing data may have objects with up to 650 levels.
     */
    private static final int OWN_DEPTH = MAX_DEPTH + 100;

    private Nesting() {}

    /**
     * A builder of JSON factories that can read whatever we have written. By default Jackson
     * refuses more than 500 levels, long names, which managed fields make of values, long numbers,
     * and many names with one hash.
     */
    public static JsonFactoryBuilder factory() {
        return JsonFactory.builder()
                .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
                .streamReadConstraints(
                        StreamReadConstraints.builder()
                                .maxNameLength(Integer.MAX_VALUE)
                                .maxNumberLength(Integer.MAX_VALUE)
                                .maxNestingDepth(OWN_DEPTH)
                                .build())
                .streamWriteConstraints(
                        StreamWriteConstraints.builder().maxNestingDepth(OWN_DEPTH).build());
    }
}
