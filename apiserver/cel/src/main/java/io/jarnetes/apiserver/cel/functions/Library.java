package io.jarnetes.apiserver.cel.functions;

import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Collects functions while a library is put together. */
final class Library {

    static final CelType BOOL = SimpleType.BOOL;
    static final CelType INT = SimpleType.INT;
    static final CelType DOUBLE = SimpleType.DOUBLE;
    static final CelType STRING = SimpleType.STRING;
    static final CelType BYTES = SimpleType.BYTES;
    static final CelType DYN = SimpleType.DYN;
    static final CelType TIMESTAMP = SimpleType.TIMESTAMP;
    static final CelType DURATION = SimpleType.DURATION;
    static final CelType A = TypeParamType.create("A");
    static final CelType LIST = ListType.create(A);
    static final CelType STRINGS = ListType.create(SimpleType.STRING);

    private final Map<String, List<Overload>> overloads = new LinkedHashMap<>();
    private final Map<String, List<CelOverloadDecl>> declarations = new LinkedHashMap<>();
    private final NavigableMap<Integer, Map<String, List<CelOverloadDecl>>> byMinor =
            new TreeMap<>();
    private int minor;

    static CelType opaque(String name) {
        return OpaqueType.create(name);
    }

    /** The body of a function whose overloads are in {@link Signatures}. */
    Library body(String name, Overload.Body body, CelType... parameters) {
        return add(name, "", body, parameters);
    }

    private Library add(String name, String id, Overload.Body body, CelType... parameters) {
        overloads
                .computeIfAbsent(name, same -> new ArrayList<>())
                .add(new Overload(id, List.of(parameters), body));
        return this;
    }

    /** A function that is called on its first argument. */
    Library member(
            String name, String id, CelType result, Overload.Body body, CelType... parameters) {
        declare(name, CelOverloadDecl.newMemberOverload(id, result, List.of(parameters)));
        return add(name, id, body, parameters);
    }

    /** A function that is called with all its arguments in parentheses. */
    Library global(
            String name, String id, CelType result, Overload.Body body, CelType... parameters) {
        declare(name, CelOverloadDecl.newGlobalOverload(id, result, List.of(parameters)));
        return add(name, id, body, parameters);
    }

    void declare(String name, CelOverloadDecl overload) {
        declarations.computeIfAbsent(name, same -> new ArrayList<>()).add(overload);
    }

    /** The functions that are added from now on need this minor version of Kubernetes. */
    Library since(int later) {
        byMinor.put(minor, declared());
        minor = later;
        return this;
    }

    NavigableMap<Integer, Map<String, List<CelOverloadDecl>>> declarations() {
        byMinor.put(minor, declared());
        return byMinor;
    }

    private Map<String, List<CelOverloadDecl>> declared() {
        return declarations.entrySet().stream()
                .collect(
                        Collectors.toUnmodifiableMap(
                                Map.Entry::getKey, each -> List.copyOf(each.getValue())));
    }

    Map<String, List<Overload>> overloads() {
        return Map.copyOf(overloads);
    }
}
