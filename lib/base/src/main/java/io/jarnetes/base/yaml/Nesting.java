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
     */
    private static final int OWN_DEPTH = MAX_DEPTH + 50;

    private Nesting() {}

    /** A builder of JSON factories that accept such documents; Jackson's default limit is 500. */
    public static JsonFactoryBuilder factory() {
        return JsonFactory.builder()
                .streamReadConstraints(
                        StreamReadConstraints.builder().maxNestingDepth(OWN_DEPTH).build())
                .streamWriteConstraints(
                        StreamWriteConstraints.builder().maxNestingDepth(OWN_DEPTH).build());
    }
}
