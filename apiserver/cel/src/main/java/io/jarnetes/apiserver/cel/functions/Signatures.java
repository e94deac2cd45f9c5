package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.A;
import static io.jarnetes.apiserver.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.cel.functions.Library.BYTES;
import static io.jarnetes.apiserver.cel.functions.Library.DOUBLE;
import static io.jarnetes.apiserver.cel.functions.Library.DURATION;
import static io.jarnetes.apiserver.cel.functions.Library.DYN;
import static io.jarnetes.apiserver.cel.functions.Library.INT;
import static io.jarnetes.apiserver.cel.functions.Library.LIST;
import static io.jarnetes.apiserver.cel.functions.Library.STRING;
import static io.jarnetes.apiserver.cel.functions.Library.TIMESTAMP;

import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import dev.cel.common.types.TypeType;
import java.util.List;
import java.util.Locale;

/**
 * The overloads of the language's own operators and functions, most of which share a body. Costs
 * depend on their names. If several fit, the first one decides the type of an empty list.
 */
final class Signatures {

    private static final CelType UINT = SimpleType.UINT;
    private static final CelType K = TypeParamType.create("K");
    private static final CelType MAP = MapType.create(K, A);
    private static final CelType OPTIONAL = OptionalType.create(A);
    private static final List<CelType> NUMBERS = List.of(INT, UINT, DOUBLE);

    private final Library library;

    private Signatures(Library library) {
        this.library = library;
    }

    static void addTo(Library library) {
        Signatures signatures = new Signatures(library);
        signatures.logic();
        signatures.arithmetic();
        signatures.containers();
        signatures.conversions();
        signatures.texts();
        signatures.optionals();
    }

    private void logic() {
        global("_?_:_", "conditional", A, BOOL, A, A);
        global("_&&_", "logical_and", BOOL, BOOL, BOOL);
        global("_||_", "logical_or", BOOL, BOOL, BOOL);
        global("!_", "logical_not", BOOL, BOOL);
        global("@not_strictly_false", "not_strictly_false", BOOL, BOOL);
        global("_==_", "equals", BOOL, A, A);
        global("_!=_", "not_equals", BOOL, A, A);
        comparison("_<_", "less");
        comparison("_<=_", "less_equals");
        comparison("_>_", "greater");
        comparison("_>=_", "greater_equals");
    }

    private void comparison(String function, String name) {
        binary(function, name, BOOL, BOOL, BOOL);
        for (CelType left : NUMBERS) {
            NUMBERS.forEach(right -> binary(function, name, BOOL, left, right));
        }
        for (CelType type : List.of(STRING, BYTES, TIMESTAMP, DURATION)) {
            binary(function, name, BOOL, type, type);
        }
    }

    private void arithmetic() {
        closed("_+_", "add", BYTES, DOUBLE, DURATION, INT, LIST, STRING, UINT);
        binary("_+_", "add", TIMESTAMP, DURATION, TIMESTAMP);
        binary("_+_", "add", TIMESTAMP, TIMESTAMP, DURATION);
        closed("_-_", "subtract", DOUBLE, DURATION, INT, UINT);
        binary("_-_", "subtract", TIMESTAMP, TIMESTAMP, DURATION);
        binary("_-_", "subtract", DURATION, TIMESTAMP, TIMESTAMP);
        closed("_*_", "multiply", DOUBLE, INT, UINT);
        closed("_/_", "divide", DOUBLE, INT, UINT);
        closed("_%_", "modulo", INT, UINT);
        global("-_", "negate_double", DOUBLE, DOUBLE);
        global("-_", "negate_int", INT, INT);
    }

    private void containers() {
        global("_[_]", "index_list", A, LIST, INT);
        global("_[_]", "index_map", A, MAP, K);
        global("@in", "in_list", BOOL, A, LIST);
        global("@in", "in_map", BOOL, K, MAP);
        for (CelType type : List.of(BYTES, LIST, MAP, STRING)) {
            global("size", "size_" + word(type), INT, type);
            member("size", word(type) + "_size", INT, type);
        }
        global("cel.@mapInsert", "map_insert_entry", MAP, MAP, K, A);
        global("cel.@mapInsert", "map_insert_map", MAP, MAP, MAP);
    }

    private void conversions() {
        global("type", "type", TypeType.create(A), A);
        global("dyn", "to_dyn", DYN, A);
        conversion(BOOL, BOOL, STRING);
        conversion(BYTES, BYTES, STRING);
        conversion(DOUBLE, DOUBLE, INT, STRING, UINT);
        conversion(DURATION, DURATION, STRING);
        conversion(INT, INT, DOUBLE, DURATION, STRING, TIMESTAMP, UINT);
        conversion(STRING, STRING, BOOL, BYTES, DOUBLE, DURATION, INT, TIMESTAMP, UINT);
        conversion(TIMESTAMP, TIMESTAMP, INT, STRING);
        conversion(UINT, UINT, DOUBLE, INT, STRING);
    }

    private void texts() {
        member("contains", "contains_string", BOOL, STRING, STRING);
        member("startsWith", "starts_with_string", BOOL, STRING, STRING);
        member("endsWith", "ends_with_string", BOOL, STRING, STRING);
        member("matches", "matches_string", BOOL, STRING, STRING);
        global("matches", "matches", BOOL, STRING, STRING);
    }

    private void optionals() {
        global("optional.of", "optional_of", OPTIONAL, A);
        global("optional.ofNonZeroValue", "optional_of_non_zero", OPTIONAL, A);
        global("optional.none", "optional_none", OPTIONAL);
        global("optional.unwrap", "optional_unwrap", LIST, ListType.create(OPTIONAL));
        member("unwrapOpt", "list_unwrap", LIST, ListType.create(OPTIONAL));
        member("value", "optional_value", A, OPTIONAL);
        member("hasValue", "optional_has_value", BOOL, OPTIONAL);
        member("or", "optional_or", OPTIONAL, OPTIONAL, OPTIONAL);
        member("orValue", "optional_or_value", A, OPTIONAL, A);
        member("first", "list_first", OPTIONAL, LIST);
        member("last", "list_last", OPTIONAL, LIST);
        global("_[?_]", "try_index_list", OPTIONAL, LIST, INT);
        global("_[?_]", "try_index_map", OPTIONAL, MAP, K);
        for (String index : List.of("_[?_]", "_[_]")) {
            global(index, "index_optional_list", OPTIONAL, OptionalType.create(LIST), INT);
            global(index, "index_optional_map", OPTIONAL, OptionalType.create(MAP), K);
        }
    }

    /** An operator whose operands and result have the same type. */
    private void closed(String function, String name, CelType... types) {
        for (CelType type : types) {
            binary(function, name, type, type, type);
        }
    }

    private void binary(String function, String name, CelType result, CelType left, CelType right) {
        String operands = left.equals(right) ? word(left) : word(left) + "_" + word(right);
        global(function, name + "_" + operands, result, left, right);
    }

    private void conversion(CelType to, CelType... from) {
        for (CelType type : from) {
            global(word(to), word(type) + "_to_" + word(to), to, type);
        }
    }

    private static String word(CelType type) {
        return type.kind().name().toLowerCase(Locale.ROOT);
    }

    private void global(String function, String id, CelType result, CelType... parameters) {
        library.declare(function, CelOverloadDecl.newGlobalOverload(id, result, parameters));
    }

    private void member(String function, String id, CelType result, CelType... parameters) {
        library.declare(function, CelOverloadDecl.newMemberOverload(id, result, parameters));
    }
}
