package io.jarnetes.apiserver.cel.functions;

import dev.cel.common.CelOverloadDecl;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;

/** All functions that Kubernetes' expressions can call. */
public final class Functions {

    private static final int SEMVER_SINCE = 33;
    private static final int LIST_EXTENSIONS_SINCE = 34;
    private static final int INCLUDES_SINCE = 37;

    /** The minor version of Kubernetes that added the newest library. */
    public static final int ALL_SINCE = INCLUDES_SINCE;

    private final Map<String, List<Overload>> overloads;

    /** By the minor version from which they apply. */
    private final NavigableMap<Integer, Map<String, List<CelOverloadDecl>>> declarations;

    private Functions(Library library) {
        this.overloads = library.overloads();
        this.declarations = library.declarations();
    }

    public static Functions kubernetes() {
        Library library = new Library();
        Signatures.addTo(library);
        Operators.addTo(library);
        Conversions.addTo(library);
        TimeFunctions.addTo(library);
        TextFunctions.addTo(library);
        RegexpFunctions.addTo(library);
        ListFunctions.addTo(library);
        OptionalFunctions.addTo(library);
        Quantities.addTo(library);
        Urls.addTo(library);
        Addresses.addTo(library);
        NamedFormats.addTo(library);
        AuthorizerFunctions.addTo(library);
        Versions.addTo(library.since(SEMVER_SINCE));
        ListFunctions.addExtensionsTo(library.since(LIST_EXTENSIONS_SINCE));
        ListFunctions.addIncludesTo(library.since(INCLUDES_SINCE));
        return new Functions(library);
    }

    static Functions of(Library library) {
        return new Functions(library);
    }

    /** The overloads of each function of a minor version. */
    public Map<String, List<CelOverloadDecl>> declarations(int minor) {
        return Objects.requireNonNull(declarations.floorEntry(minor)).getValue();
    }

    /** The function of a name, for arguments of any types. */
    public Function find(String name) {
        return find(name, "");
    }

    /**
     * The function of a name.
     *
     * @param overload the one that the compiler has chosen; empty if it depends on the values
     */
    public Function find(String name, String overload) {
        List<Overload> all = overloads.getOrDefault(name, List.of());
        return new Function(
                name,
                all.stream()
                        .filter(each -> !overload.isEmpty() && each.id().equals(overload))
                        .findFirst()
                        .map(List::of)
                        .orElse(all));
    }

    /** All overloads of one name. */
    public static final class Function {

        private final String name;
        private final List<Overload> overloads;

        private Function(String name, List<Overload> overloads) {
            this.name = name;
            this.overloads = overloads;
        }

        public String name() {
            return name;
        }

        /**
         * Calls the overload that takes these arguments.
         *
         * @throws EvaluationException for an error of the language, such as a missing overload
         */
        public Object call(Object... arguments) throws EvaluationException {
            for (Overload overload : overloads) {
                if (overload.takes(arguments)) {
                    return overload.body().apply(arguments);
                }
            }
            throw EvaluationException.noSuchOverload();
        }
    }
}
