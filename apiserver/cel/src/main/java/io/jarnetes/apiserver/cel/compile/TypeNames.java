package io.jarnetes.apiserver.cel.compile;

import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructTypeReference;
import dev.cel.common.types.TypeType;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The variables and types that one expression may name, and how messages name types. A declared
 * type is converted only when it is used, so a large schema costs no more than that part.
 */
final class TypeNames {

    /** Types of objects that expressions in mutating policies can create without a schema. */
    private static final String OBJECT = "Object";

    private static final String JSON_PATCH = "JSONPatch";

    /**
     * Types of objects in a schema are named by their path below this name. {@code self} and {@code
     * oldSelf} share these types, so the name must not look like a path into either of them.
     */
    private static final String UNNAMED = "selfType";

    /** A message shows no more of a type, or of a call's types. */
    private static final int MAX_SHOWN_CHARACTERS = 4_096;

    /** The other types of Kubernetes' libraries, such as that of quantities, have no such name. */
    private static final Map<String, CelType> BUILT_IN =
            Stream.<CelType>of(
                            SimpleType.BOOL,
                            SimpleType.BYTES,
                            SimpleType.DOUBLE,
                            SimpleType.DURATION,
                            SimpleType.INT,
                            SimpleType.NULL_TYPE,
                            SimpleType.STRING,
                            SimpleType.TIMESTAMP,
                            SimpleType.UINT,
                            ListType.create(SimpleType.DYN),
                            MapType.create(SimpleType.DYN, SimpleType.DYN),
                            OptionalType.create(SimpleType.DYN),
                            OpaqueType.create("type"),
                            OpaqueType.create("net.IP"),
                            OpaqueType.create("net.CIDR"))
                    .collect(Collectors.toUnmodifiableMap(CelType::name, TypeType::create));

    private record Member(String owner, String field) {}

    private final Map<String, DeclaredType> objects = new HashMap<>();
    private final Map<String, CelType> variables = new HashMap<>();
    private final Map<Member, CelType> members = new HashMap<>();
    private final boolean patches;

    /**
     * @param optional names of variables that may be absent
     * @param patches whether the expression may create patches
     */
    TypeNames(Map<String, DeclaredType> declared, List<String> optional, boolean patches) {
        this.patches = patches;
        declared.forEach((name, type) -> {
            CelType known = of(type, UNNAMED);
            variables.put(name, optional.contains(name) ? OptionalType.create(known) : known);
        });
    }

    /** The type of a variable, or of a type's name as a value; null for an unknown name. */
    @Nullable CelType find(String name) {
        if (variables.containsKey(name)) {
            return variables.get(name);
        }
        boolean patch = isPatchObject(name) || (patches && name.equals(JSON_PATCH));
        return patch || (objects.containsKey(name) && !name.startsWith(UNNAMED))
                ? TypeType.create(StructTypeReference.create(name))
                : BUILT_IN.get(name);
    }

    private boolean isPatchObject(String name) {
        return patches && (name.equals(OBJECT) || name.startsWith(OBJECT + "."));
    }

    /** Upstream declares most types of its libraries as objects, though they have no fields. */
    static boolean isObject(CelType type) {
        return type.kind() == CelKind.STRUCT
                || (type.kind() == CelKind.OPAQUE && !BUILT_IN.containsKey(type.name()));
    }

    /** The type of an object's field; null if it has no such field. */
    @Nullable CelType field(CelType owner, String name) {
        if (isPatchObject(owner.name())) {
            return SimpleType.DYN;
        }
        if (owner.name().equals(JSON_PATCH)) {
            return switch (name) {
                case "op", "path", "from" -> SimpleType.STRING;
                case "value" -> SimpleType.DYN;
                default -> null;
            };
        }
        DeclaredType object = objects.get(owner.name());
        DeclaredType.Field field = object == null ? null : object.field(name);
        return field == null
                ? null
                : members.computeIfAbsent(
                        new Member(owner.name(), name),
                        _ -> of(field.type(), owner.name() + "." + name));
    }

    /**
     * @param place the path of the type, which names objects that have no name of their own
     */
    private CelType of(DeclaredType type, String place) {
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
            case OBJECT -> {
                String name = type.name().isEmpty() ? place : type.name();
                objects.putIfAbsent(name, type);
                yield StructTypeReference.create(name);
            }
        };
    }

    private static DeclaredType element(DeclaredType type) {
        return Objects.requireNonNull(type.element(), "lists and maps have elements");
    }

    /** The types that a type is made of, such as the key and value of a map. */
    static List<CelType> parts(CelType type) {
        return type instanceof TypeType value ? List.of(value.type()) : type.parameters();
    }

    /** A type as the message about a wrong result names it. */
    static String full(CelType type) {
        return append(new StringBuilder(), type, CelType::name).toString();
    }

    /** A type as the compiler's errors name it. */
    static String shown(CelType type) {
        return append(new StringBuilder(), type, TypeNames::shortName).toString();
    }

    /** The types of a call's arguments, in parentheses. */
    static String shown(List<CelType> types) {
        return append(new StringBuilder(), types, TypeNames::shortName).toString();
    }

    private static String shortName(CelType type) {
        return switch (type.kind()) {
            case TIMESTAMP -> "timestamp";
            case DURATION -> "duration";
            case NULL_TYPE -> "null";
            case ERROR -> "!error!";
            default -> type.name();
        };
    }

    private static StringBuilder append(
            StringBuilder text, CelType type, Function<CelType, String> name) {
        text.append(name.apply(type));
        return parts(type).isEmpty() ? text : append(text, parts(type), name);
    }

    private static StringBuilder append(
            StringBuilder text, List<CelType> types, Function<CelType, String> name) {
        text.append('(');
        for (int i = 0; i < types.size(); i++) {
            text.append(i == 0 ? "" : ", ");
            if (text.length() > MAX_SHOWN_CHARACTERS) {
                return text.append("...)");
            }
            append(text, types.get(i), name);
        }
        return text.append(')');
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
