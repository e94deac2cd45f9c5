package io.jarnetes.apiserver.server.cel.compile;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import io.jarnetes.apiserver.server.cel.types.DeclaredType;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tells the compiler about declared types. The compiler asks for an object type only when it meets
 * its name, so a large schema costs no more than the part that expressions use.
 */
@SuppressWarnings("Immutable") // Types are only added, never changed
final class TypeNames implements CelTypeProvider {

    /** Types of objects that expressions in mutating policies can create without a schema. */
    static final String OBJECT = "Object";

    static final String JSON_PATCH = "JSONPatch";

    private static final Pattern IDENTIFIER = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

    private final Map<String, StructType> objects = new ConcurrentHashMap<>();
    private final ImmutableSet<String> anyField;

    /**
     * @param patches the expression, if it may create patches: each word in it is accepted as a
     *     field of their objects. Otherwise empty.
     */
    TypeNames(String patches) {
        this.anyField =
                IDENTIFIER
                        .matcher(patches)
                        .results()
                        .map(java.util.regex.MatchResult::group)
                        .collect(ImmutableSet.toImmutableSet());
    }

    @Override
    public ImmutableCollection<CelType> types() {
        return ImmutableList.copyOf(objects.values());
    }

    @Override
    public Optional<CelType> findType(String name) {
        if (!anyField.isEmpty()) {
            if (name.equals(JSON_PATCH)) {
                return Optional.of(
                        StructType.create(
                                name,
                                ImmutableSet.of("op", "path", "from", "value"),
                                field ->
                                        Optional.of(
                                                field.equals("value")
                                                        ? SimpleType.DYN
                                                        : SimpleType.STRING)));
            }
            if (name.equals(OBJECT) || name.startsWith(OBJECT + ".")) {
                return Optional.of(
                        StructType.create(name, anyField, field -> Optional.of(SimpleType.DYN)));
            }
        }
        return Optional.ofNullable(objects.get(name));
    }

    /**
     * The compiler's name for a type.
     *
     * @param place the path of the type, which names objects that have no name of their own
     */
    CelType of(DeclaredType type, String place) {
        return switch (type.kind()) {
            case DYN -> SimpleType.DYN;
            case BOOL -> SimpleType.BOOL;
            case BYTES -> SimpleType.BYTES;
            case DOUBLE -> SimpleType.DOUBLE;
            case DURATION -> SimpleType.DURATION;
            case INT -> SimpleType.INT;
            case STRING -> SimpleType.STRING;
            case TIMESTAMP -> SimpleType.TIMESTAMP;
            case OPAQUE -> OpaqueType.create(type.name());
            case LIST -> ListType.create(of(element(type), place + ".@idx"));
            case MAP -> MapType.create(SimpleType.STRING, of(element(type), place + ".@elem"));
            case OBJECT -> object(type, type.name().isEmpty() ? place : type.name());
        };
    }

    private static DeclaredType element(DeclaredType type) {
        return Objects.requireNonNull(type.element(), "lists and maps have elements");
    }

    private StructType object(DeclaredType type, String name) {
        return objects.computeIfAbsent(
                name,
                same ->
                        StructType.create(
                                name,
                                names(type),
                                field ->
                                        Optional.ofNullable(type.field(field))
                                                .map(found ->
                                                        of(found.type(), name + "." + field))));
    }

    /**
     * Fields whose names are reserved words, such as {@code namespace}, can be selected by both of
     * their names.
     */
    private static ImmutableSet<String> names(DeclaredType type) {
        Set<String> names =
                type.fields().keySet().stream()
                        .filter(name -> name.startsWith("__") && name.endsWith("__"))
                        .map(name -> name.substring(2, name.length() - 2))
                        .collect(Collectors.toSet());
        return ImmutableSet.<String>builder().addAll(type.fields().keySet()).addAll(names).build();
    }

    /**
     * The type of a result, for variables that hold it. The types of objects are only known at run
     * time.
     */
    static DeclaredType declared(CelType type) {
        return switch (type.kind()) {
            case BOOL -> DeclaredType.BOOL;
            case INT -> DeclaredType.INT;
            case DOUBLE -> DeclaredType.DOUBLE;
            case STRING -> DeclaredType.STRING;
            case BYTES -> DeclaredType.simple(DeclaredType.Kind.BYTES, 0, 2);
            case TIMESTAMP -> DeclaredType.TIMESTAMP;
            case DURATION -> DeclaredType.simple(DeclaredType.Kind.DURATION, 0, 3);
            case LIST -> DeclaredType.list(declared(((ListType) type).elemType()));
            case MAP ->
                    ((MapType) type).keyType().equals(SimpleType.STRING)
                            ? DeclaredType.map(declared(((MapType) type).valueType()), 0)
                            : DeclaredType.DYN;
            default -> DeclaredType.DYN;
        };
    }
}
