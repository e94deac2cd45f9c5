package io.jarnetes.text.regexp;

import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Unicode's simple case folding, in which k, K and the Kelvin sign are the same letter. */
final class CaseFolding {
    private static final int LAST_CASED = 0x1e943;

    /** The other forms of each letter, by its folded form. */
    private static final Map<Integer, List<Integer>> OTHER_FORMS = otherForms();

    private CaseFolding() {}

    static IntPredicate inAnyCase(IntPredicate set) {
        return c -> {
            int folded = fold(c);
            for (int form : OTHER_FORMS.getOrDefault(folded, List.of())) {
                if (set.test(form)) {
                    return true;
                }
            }
            return set.test(folded);
        };
    }

    private static int fold(int c) {
        // These two are forms of i only in Turkish.
        return c == 'İ' || c == 'ı' ? c : Character.toLowerCase(Character.toUpperCase(c));
    }

    private static Map<Integer, List<Integer>> otherForms() {
        return Map.copyOf(
                IntStream.rangeClosed(0, LAST_CASED)
                        .filter(c -> fold(c) != c)
                        .boxed()
                        .collect(Collectors.groupingBy(CaseFolding::fold)));
    }
}
