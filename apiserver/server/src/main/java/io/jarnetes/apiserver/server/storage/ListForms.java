package io.jarnetes.apiserver.server.storage;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Caches the forms that objects have in lists, such as their rows in a Table, so that each is made
 * only once. When the cache is too large, the oldest forms are dropped.
 *
 * <p>Threads: any.
 */
public final class ListForms {

    /** The limit of the cache. 10,000 pods take about 20 MiB in protobuf, and 2 MiB as rows. */
    private static final long MOST_BYTES = 128L << 20;

    /** With a small heap, the limit is this part of it. */
    private static final int HEAP_PART = 16;

    private final LongSupplier limit;
    private final ArrayDeque<Kept> kept = new ArrayDeque<>();
    private long held;

    private record Kept(WeakReference<StoredObject> object, String name, long bytes) {}

    /**
     * A kind of form.
     *
     * @param name unique among all forms that an object can have
     * @param bytes the memory that a form takes
     */
    public record Kind<T>(String name, Function<StoredObject, T> make, ToLongFunction<T> bytes) {}

    public ListForms() {
        this(Math.min(MOST_BYTES, Runtime.getRuntime().maxMemory() / HEAP_PART));
    }

    ListForms(long limit) {
        this(() -> limit);
    }

    /** If the limit drops, the cache shrinks the next time an entry is added. */
    ListForms(LongSupplier limit) {
        this.limit = limit;
    }

    long limitBytes() {
        return limit.getAsLong();
    }

    /** The object's form, which is made if it isn't cached. */
    public <T> T of(StoredObject object, Kind<T> kind) {
        @SuppressWarnings("unchecked") // only this class stores forms under this name
        T known = (T) object.known(kind.name);
        if (known != null) {
            return known;
        }
        T made = kind.make.apply(object);
        if (object.keep(kind.name, made) == made) {
            note(object, kind.name, kind.bytes.applyAsLong(made));
        }
        return made;
    }

    private synchronized void note(StoredObject object, String name, long bytes) {
        kept.add(new Kept(new WeakReference<>(object), name, bytes));
        held += bytes;
        long most = limitBytes();
        while (held > most) {
            Kept oldest = kept.remove();
            held -= oldest.bytes;
            StoredObject of = oldest.object.get();
            if (of != null) {
                of.forget(oldest.name);
            }
        }
    }
}
