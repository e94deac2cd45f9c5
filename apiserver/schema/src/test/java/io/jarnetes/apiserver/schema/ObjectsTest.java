package io.jarnetes.apiserver.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.access.CertificateSigningRequest;
import io.jarnetes.kubemodel.objects.workloads.Deployment;
import io.jarnetes.kubemodel.parts.Container;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that each getter of {@code kubemodel.objects}, the packages below it, and {@code
 * kubemodel.parts} reads a field that the API has, as the right type. The getters are called on an
 * object that has all fields of its type and fails when asked for others.
 */
class ObjectsTest {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final int NUMBER = 7;

    /** Types that contain themselves are filled down to this depth. */
    private static final int DEEPEST = 12;

    private static final Schema SCHEMA = Schema.builtIn();

    /** Getters of {@link Condition} for fields that only the conditions of some kinds have. */
    private static final Map<String, Set<Class<?>>> ONLY =
            Map.of(
                    "lastUpdateTime",
                    Set.of(Deployment.class, CertificateSigningRequest.class),
                    "lastHeartbeatTime",
                    Set.of(Node.class));

    /** All fields of a type, and no others. */
    private static final class Model extends ObjectNode {
        private static final long serialVersionUID = 1;
        private final transient TypeSchema type;

        Model(TypeSchema type, int depth) {
            super(NODES);
            this.type = type;
            for (FieldSchema field : type.fields()) {
                set(field.name(), value(field, depth));
            }
        }

        @Override
        public JsonNode get(String name) {
            check(name);
            return super.get(name);
        }

        @Override
        public JsonNode path(String name) {
            check(name);
            return super.path(name);
        }

        private void check(String name) {
            if (type.field(name) == null) {
                throw new AssertionError(type.goName() + " has no field " + name);
            }
        }
    }

    /** A map that has a value for every key. */
    private static final class AnyKey extends ObjectNode {
        private static final long serialVersionUID = 1;
        private final JsonNode value;

        AnyKey(JsonNode value) {
            super(NODES);
            this.value = value;
            set("key", value);
        }

        @Override
        public JsonNode get(String name) {
            return value;
        }

        @Override
        public JsonNode path(String name) {
            return value;
        }
    }

    private static JsonNode value(FieldSchema field, int depth) {
        JsonNode one = single(field, depth);
        return switch (field.shape()) {
            case SINGLE -> one;
            case LIST -> NODES.arrayNode().add(one);
            case MAP -> new AnyKey(one);
            case MAP_OF_LISTS -> new AnyKey(NODES.arrayNode().add(one));
        };
    }

    private static JsonNode single(FieldSchema field, int depth) {
        return switch (field.type()) {
            case BOOLEAN -> NODES.booleanNode(true);
            case INT32, INT64, INT_OR_STRING -> NODES.numberNode(NUMBER);
            case DOUBLE -> NODES.numberNode(0.5);
            case QUANTITY -> NODES.stringNode(Integer.toString(NUMBER));
            case TIME, MICRO_TIME -> NODES.stringNode("2026-01-02T03:04:05Z");
            case DURATION -> NODES.stringNode("7s");
            case RAW_OBJECT, ANY -> NODES.objectNode().put("key", "text");
            case OBJECT ->
                    depth == DEEPEST
                            ? NODES.objectNode()
                            : new Model(SCHEMA.require(field.ref()), depth + 1);
            // Some getters ask whether a condition is true, or ready.
            case STRING, BYTES ->
                    NODES.stringNode(
                            switch (field.name()) {
                                case "type" -> "Ready";
                                case "status" -> "True";
                                default -> "text";
                            });
        };
    }

    /** An object of the kind's newest stable version, with every field set. */
    private static KubeObject model(Class<?> kind) {
        GroupVersionKind found =
                ResourceTable.known().all().stream()
                        .flatMap(ObjectsTest::kinds)
                        .filter(gvk -> gvk.kind().equalsIgnoreCase(kind.getSimpleName()))
                        .filter(gvk -> gvk.version().matches("v\\d+"))
                        .max(Comparator.comparing(GroupVersionKind::version))
                        .orElseThrow(() -> new AssertionError("no kind is named " + kind));
        return KubeObject.of(new Model(SCHEMA.type(found).orElseThrow(), 0));
    }

    /** The resource's own kind, and those that its subresources accept and return. */
    private static Stream<GroupVersionKind> kinds(ResourceDefinition resource) {
        return Stream.concat(
                Stream.of(resource.gvk()), resource.subresources().stream().map(Subresource::kind));
    }

    private static List<Class<?>> classes() throws IOException, URISyntaxException {
        List<Class<?>> all = new ArrayList<>(classes(Pod.class));
        all.addAll(classes(Container.class));
        return all;
    }

    /** All classes in the package of one of them, and in the packages below it. */
    private static List<Class<?>> classes(Class<?> one) throws IOException, URISyntaxException {
        String file = one.getSimpleName() + ".class";
        URI home = Objects.requireNonNull(one.getResource(file)).toURI();
        if (!home.getScheme().equals("jar")) {
            return classes(one.getPackageName(), Path.of(home).getParent());
        }
        try (FileSystem jar = FileSystems.newFileSystem(home, Map.of())) {
            String name = one.getPackageName();
            return classes(name, jar.getPath(name.replace('.', '/')));
        }
    }

    private static List<Class<?>> classes(String home, @Nullable Path folder) throws IOException {
        Path top = Objects.requireNonNull(folder);
        try (Stream<Path> files = Files.walk(top)) {
            return files.map(file -> top.relativize(file).toString().replace('/', '.'))
                    .filter(name -> name.matches("([a-z]+\\.)*[A-Z][A-Za-z]*\\.class"))
                    .<Class<?>>map(name -> load(home, name.substring(0, name.lastIndexOf('.'))))
                    .sorted(Comparator.comparing(Class::getSimpleName))
                    .toList();
        }
    }

    private static Class<?> load(String home, String name) {
        try {
            return Class.forName(home + "." + name);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean isKind(Class<?> type) {
        return KubeObject.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers());
    }

    private static Object make(Class<?> kind) {
        try {
            return kind.getConstructor(KubeObject.class).newInstance(model(kind));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(kind.getName(), e);
        }
    }

    @TestFactory
    Stream<DynamicTest> gettersReadFieldsOfTheApi() throws IOException, URISyntaxException {
        return classes().stream()
                .filter(ObjectsTest::isKind)
                .map(kind ->
                        dynamicTest(kind.getSimpleName(), () -> ask(make(kind), new HashSet<>())));
    }

    /** Classes that aren't kinds are parts of kinds, so they are tested with them. */
    @Test
    void allClassesAreTested() throws IOException, URISyntaxException {
        Set<Class<?>> asked = new HashSet<>();
        for (Class<?> kind : classes()) {
            if (isKind(kind)) {
                ask(make(kind), asked);
            }
        }
        assertThat(asked)
                .containsAll(
                        classes().stream()
                                .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                                .toList());
    }

    @TestFactory
    Stream<DynamicTest> conditionsReadTheirFields() throws IOException, URISyntaxException {
        return classes().stream()
                .filter(ObjectsTest::isKind)
                .filter(kind -> hasConditions(model(kind).tree()))
                .map(kind -> dynamicTest(kind.getSimpleName(), () -> askCondition(kind)));
    }

    private static boolean hasConditions(JsonNode tree) {
        return has(tree, "status") && has(tree.path("status"), "conditions");
    }

    private static boolean has(JsonNode tree, String field) {
        return tree instanceof Model model && model.type.field(field) != null;
    }

    private static void askCondition(Class<?> kind) {
        Condition condition = model(kind).condition("Ready");
        assertThat(condition.isTrue()).isTrue();
        for (Method method : Condition.class.getDeclaredMethods()) {
            if (method.getReturnType() == String.class
                    && !method.getName().equals("toString")
                    && ONLY.getOrDefault(method.getName(), Set.of(kind)).contains(kind)) {
                look(method, answer(condition, method), new HashSet<>());
            }
        }
    }

    private static void ask(Object object, Set<Class<?>> asked) {
        asked.add(object.getClass());
        for (Method method : object.getClass().getMethods()) {
            if (isOurs(method.getDeclaringClass())
                    && !Modifier.isStatic(method.getModifiers())
                    && !method.isBridge()
                    && !List.of("equals", "hashCode", "toString").contains(method.getName())) {
                look(method, answer(object, method), asked);
            }
        }
    }

    private static @Nullable Object answer(Object object, Method method) {
        Object[] arguments =
                Stream.of(method.getParameterTypes()).map(ObjectsTest::argument).toArray();
        try {
            return method.invoke(object, arguments);
        } catch (InvocationTargetException e) {
            throw new AssertionError(method + ": " + e.getCause(), e.getCause());
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private static Object argument(Class<?> type) {
        if (type == int.class) {
            return NUMBER;
        }
        if (type == Instant.class) {
            return Instant.EPOCH;
        }
        if (type == Map.class) {
            return Map.of();
        }
        if (type == String.class) {
            return "key";
        }
        return type == KubeObject.class ? model(Pod.class) : make(type);
    }

    /** Every field is set, so a getter that returns its default expects a field of another type. */
    private static void look(Method getter, @Nullable Object answer, Set<Class<?>> asked) {
        String name = getter.toString();
        switch (answer) {
            case null -> throw new AssertionError(name + " finds nothing");
            case String text -> assertThat(text).as(name).isNotEmpty();
            case Number number -> assertThat(number.intValue()).as(name).isEqualTo(NUMBER);
            case Quantity amount -> assertThat(amount.longValue()).as(name).isEqualTo(NUMBER);
            case JsonNode node -> assertThat(node.isMissingNode()).as(name).isFalse();
            case Optional<?> optional -> assertThat(optional).as(name).isPresent();
            case List<?> list -> {
                assertThat(list).as(name).isNotEmpty();
                list.stream()
                        .filter(item -> isOurs(item.getClass()))
                        .forEach(item -> ask(item, asked));
            }
            case Record part when isOurs(part.getClass()) -> ask(part, asked);
            default -> {
                // Of booleans and selectors, only their presence can be checked.
            }
        }
    }

    private static boolean isOurs(Class<?> type) {
        return type.getPackageName().startsWith(Pod.class.getPackageName())
                || type.getPackage().equals(Container.class.getPackage());
    }
}
