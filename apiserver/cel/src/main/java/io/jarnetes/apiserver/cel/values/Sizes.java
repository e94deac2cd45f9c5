package io.jarnetes.apiserver.cel.values;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Limits on the values that expressions make. Upstream's costs don't bound them: doubling a list
 * thirty times is cheap, and so is replacing each character of a text by the whole text.
 */
public final class Sizes {
    public static final int MAX_CHARACTERS = 16_000_000;
    public static final int MAX_ELEMENTS = 1_000_000;
    private static final int MAX_DEPTH = 1000;

    private final boolean whole;
    private long elements;
    private long characters;

    private Sizes(boolean whole) {
        this.whole = whole;
    }

    public static void checkCharacters(long count) throws CostLimitException {
        check(count, MAX_CHARACTERS, "characters");
    }

    public static void checkElements(long count) throws CostLimitException {
        check(count, MAX_ELEMENTS, "elements");
    }

    /**
     * Counts the elements at all levels, as often as they occur. It doesn't look into a request's
     * objects, whose size has a limit already.
     */
    public static long builtElements(Object value) throws CostLimitException {
        Sizes sizes = new Sizes(false);
        sizes.count(value, 0);
        return sizes.elements;
    }

    /** Checks a value that is about to be written out, with its texts and a request's objects. */
    public static void checkWhole(Object value) throws CostLimitException {
        new Sizes(true).count(value, 0);
    }

    private void count(Object value, int depth) throws CostLimitException {
        check(depth, MAX_DEPTH, "levels");
        switch (value) {
            case String text -> addCharacters(text.length());
            case ByteString bytes -> addCharacters(bytes.size());
            case JsonList _, JsonMap _, TypedObject _ when !whole -> {}
            case TypedList list when !whole && !list.isSum() -> {}
            case Optional<?> optional when optional.isPresent() -> count(optional.get(), depth + 1);
            case List<?> list -> {
                addElements(list.size());
                for (Object item : list) {
                    count(item, depth + 1);
                }
            }
            case Map<?, ?> map -> {
                addElements(map.size());
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    count(entry.getKey(), depth + 1);
                    count(entry.getValue(), depth + 1);
                }
            }
            default -> {}
        }
    }

    private void addCharacters(int count) throws CostLimitException {
        characters += whole ? count : 0;
        checkCharacters(characters);
    }

    private void addElements(int count) throws CostLimitException {
        elements += count;
        checkElements(elements);
    }

    private static void check(long count, int limit, String unit) throws CostLimitException {
        if (count > limit) {
            throw CostLimitException.because("a value has more than " + limit + " " + unit);
        }
    }
}
