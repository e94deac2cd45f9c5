package io.jarnetes.text.regexp;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Classes of characters that have a name. Each method returns null for an unknown name. */
final class NamedClasses {
    static final IntPredicate WORD = ranges("09AZaz__");

    /** Unicode's general categories, in the order of {@link Character#getType}, which skips 17. */
    private static final List<String> CATEGORIES =
            List.of(
                    "cn lu ll lt lm lo mn me mc nd nl no zs zl zp cc cf - co cs pd ps pe pc po sm sc sk so pi pf"
                            .split(" "));

    private static final Map<String, String> LONG_NAMES =
            pairs(
                    """
                    letter=l casedletter=lc uppercaseletter=lu lowercaseletter=ll titlecaseletter=lt
                    modifierletter=lm otherletter=lo
                    mark=m combiningmark=m nonspacingmark=mn spacingmark=mc enclosingmark=me
                    number=n decimalnumber=nd digit=nd letternumber=nl othernumber=no
                    punctuation=p punct=p connectorpunctuation=pc dashpunctuation=pd
                    openpunctuation=ps closepunctuation=pe initialpunctuation=pi
                    finalpunctuation=pf otherpunctuation=po
                    symbol=s mathsymbol=sm currencysymbol=sc modifiersymbol=sk othersymbol=so
                    separator=z spaceseparator=zs lineseparator=zl paragraphseparator=zp
                    other=c control=cc cntrl=cc format=cf surrogate=cs privateuse=co unassigned=cn
                    """);

    private NamedClasses() {}

    /** The class of {@code \d}, {@code \s} or {@code \w}, for the letter in either case. */
    static @Nullable IntPredicate perl(int letter) {
        return switch (letter) {
            case 'd', 'D' -> ranges("09");
            case 's', 'S' -> ranges("\t\n\f\r  ");
            case 'w', 'W' -> WORD;
            default -> null;
        };
    }

    static @Nullable IntPredicate posix(String name) {
        return switch (name) {
            case "alnum" -> ranges("09AZaz");
            case "alpha" -> ranges("AZaz");
            case "ascii" -> c -> c < 0x80;
            case "blank" -> c -> c == ' ' || c == '\t';
            case "cntrl" -> c -> c < ' ' || c == 0x7f;
            case "digit" -> ranges("09");
            case "graph" -> ranges("!~");
            case "lower" -> ranges("az");
            case "print" -> ranges(" ~");
            case "punct" -> ranges("!/:@[`{~");
            case "space" -> ranges("\t\r  ");
            case "upper" -> ranges("AZ");
            case "word" -> WORD;
            case "xdigit" -> ranges("09AFaf");
            default -> null;
        };
    }

    /** A category or a script. Case, blanks, hyphens and underscores in the name don't matter. */
    static @Nullable IntPredicate unicode(String written) {
        String plain = plain(written);
        String name = LONG_NAMES.getOrDefault(plain, plain);
        return switch (name) {
            case "" -> null;
            case "any" -> _ -> true;
            case "ascii" -> posix(name);
            case "assigned" -> Character::isDefined;
            case "lc" -> categories(List.of("lu", "ll", "lt")::contains);
            default -> {
                IntPredicate category = categories(each -> each.startsWith(name));
                yield category != null ? category : script(name);
            }
        };
    }

    private static String plain(String name) {
        return name.replace("_", "").replace("-", "").replace(" ", "").toLowerCase(Locale.ROOT);
    }

    private static @Nullable IntPredicate categories(Predicate<String> wanted) {
        BitSet types = new BitSet();
        for (int type = 0; type < CATEGORIES.size(); type++) {
            types.set(type, wanted.test(CATEGORIES.get(type)));
        }
        return types.isEmpty() ? null : c -> types.get(Character.getType(c));
    }

    private static @Nullable IntPredicate script(String name) {
        for (Character.UnicodeScript script : Character.UnicodeScript.values()) {
            if (script != Character.UnicodeScript.UNKNOWN && plain(script.name()).equals(name)) {
                return c -> Character.UnicodeScript.of(c) == script;
            }
        }
        return null;
    }

    /** Takes the first and the last character of each range. */
    private static IntPredicate ranges(String bounds) {
        BitSet set = new BitSet();
        for (int i = 0; i < bounds.length(); i += 2) {
            set.set(bounds.charAt(i), bounds.charAt(i + 1) + 1);
        }
        return set::get;
    }

    private static Map<String, String> pairs(String text) {
        return Stream.of(text.split("\\s"))
                .map(pair -> pair.split("="))
                .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));
    }
}
