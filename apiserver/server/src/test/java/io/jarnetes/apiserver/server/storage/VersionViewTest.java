package io.jarnetes.apiserver.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class VersionViewTest {

    private static final GroupVersionKind V1 = new GroupVersionKind("g", "v1", "K");
    private static final GroupVersionKind V2 = new GroupVersionKind("g", "v2", "K");

    private long limitBytes = 1_000;
    private int failingCall;
    private final List<Integer> asked = new ArrayList<>();
    private final VersionConverter converter =
            new VersionConverter() {
                @Override
                public ObjectNode convert(ObjectNode object, GroupVersionKind to) {
                    return convert(List.of(object), to).getFirst();
                }

                @Override
                public List<ObjectNode> convert(List<ObjectNode> objects, GroupVersionKind to) {
                    asked.add(objects.size());
                    if (asked.size() == failingCall) {
                        throw new IllegalStateException("refused");
                    }
                    objects.forEach(each -> each.put("apiVersion", to.apiVersion()));
                    return objects;
                }
            };
    private final VersionView view =
            new VersionView(
                    V2,
                    V1,
                    converter,
                    tree -> tree.toString().getBytes(StandardCharsets.UTF_8),
                    new ListForms(() -> limitBytes));

    private static StoredObject object(String version, String name) {
        String json =
                "{\"apiVersion\":\"g/"
                        + version
                        + "\",\"kind\":\"K\",\"metadata\":{\"name\":\""
                        + name
                        + "\"}}";
        return new StoredObject("/k/" + name, 1, json.getBytes(StandardCharsets.UTF_8));
    }

    private static String versions(List<StoredObject> objects) {
        return String.join(
                " ",
                objects.stream()
                        .map(each ->
                                each.tree().at("/metadata/name").asString()
                                        + each.tree().path("apiVersion").asString())
                        .toList());
    }

    @Test
    void aListConvertsAllMissingObjectsInOneCall() {
        List<StoredObject> objects =
                List.of(object("v1", "a"), object("v2", "b"), object("v1", "c"));
        assertThat(versions(view.show(objects))).isEqualTo("ag/v2 bg/v2 cg/v2");
        assertThat(asked).containsExactly(2);
        assertThat(view.show(objects.getLast()).tree().path("apiVersion").asString())
                .isEqualTo("g/v2");
        assertThat(asked).as("the converted object is cached").containsExactly(2);
    }

    private static ObjectWatch watch(List<WatchEvent> burst) {
        return new ObjectWatch() {
            @Override
            public List<WatchEvent> next(Duration timeout) {
                return burst;
            }

            @Override
            public List<WatchEvent> lastBookmark() {
                return List.of();
            }

            @Override
            public boolean ended() {
                return true;
            }

            @Override
            public void close() {}
        };
    }

    private static List<StoredObject> largeObjects() {
        return Stream.generate(() -> object("v1", "x".repeat(VersionView.BATCH_BYTES / 2)))
                .limit(4)
                .toList();
    }

    @Test
    void aLargeListIsConvertedInPartsAndNotKept() {
        List<StoredObject> shown = view.show(largeObjects());
        assertThat(asked).containsExactly(2, 2);
        shown.forEach(each -> assertThat(each.at("apiVersion").asString()).isEqualTo("g/v2"));
        assertThat(asked).containsExactly(2, 2, 2, 2);
    }

    @Test
    void anErrorInALaterPartFailsTheListBeforeItIsRead() {
        failingCall = 2;
        assertThatThrownBy(() -> view.show(largeObjects())).hasMessage("refused");
    }

    @Test
    void aListFromEtcdIsConvertedOnceIfThereIsRoom() {
        limitBytes = 3L * VersionView.BATCH_BYTES;
        List<StoredObject> shown = view.show(new LazyItems(4, () -> largeObjects().iterator()));
        shown.forEach(each -> assertThat(each.at("apiVersion").asString()).isEqualTo("g/v2"));
        assertThat(asked).containsExactly(2, 2);
    }

    @Test
    void aSelectorConvertsAnObjectOnceEvenIfItsCopyIsDropped() {
        StoredObject large = largeObjects().getFirst();
        for (int scan = 0; scan < 2; scan++) {
            String value =
                    view.field(large, "apiVersion", (each, path) -> each.at(path).asString());
            assertThat(value).isEqualTo("g/v2");
        }
        assertThat(asked).containsExactly(1);
    }

    @Test
    void aWatchSkipsPartsWithoutSelectedObjects() throws InterruptedException {
        List<WatchEvent> burst = new ArrayList<>();
        largeObjects()
                .forEach(each -> burst.add(new WatchEvent.Change(WatchEvent.Type.ADDED, each)));
        burst.add(new WatchEvent.Bookmark(7, true));
        assertThat(view.show(watch(burst), _ -> false).next(Duration.ZERO))
                .containsExactly(burst.getLast());
    }

    @Test
    void aLargeBurstIsConvertedInParts() throws InterruptedException {
        List<WatchEvent> burst = new ArrayList<>();
        largeObjects()
                .forEach(each -> burst.add(new WatchEvent.Change(WatchEvent.Type.ADDED, each)));
        ObjectWatch shown = view.show(watch(burst), null);
        assertThat(shown.next(Duration.ZERO)).hasSize(2);
        assertThat(shown.ended()).isFalse();
        assertThat(shown.next(Duration.ZERO)).hasSize(2);
        assertThat(shown.ended()).isTrue();
        assertThat(asked).containsExactly(2, 2);
    }

    @Test
    void aWatchSendsObjectsInItsVersion() throws InterruptedException {
        ObjectWatch raw =
                watch(
                        List.of(
                                new WatchEvent.Change(WatchEvent.Type.ADDED, object("v1", "a")),
                                new WatchEvent.Bookmark(7, false)));
        List<WatchEvent> events = view.show(raw, null).next(Duration.ZERO);
        assertThat(versions(List.of(((WatchEvent.Change) events.getFirst()).object())))
                .isEqualTo("ag/v2");
        assertThat(events.get(1)).isEqualTo(new WatchEvent.Bookmark(7, false));
    }

    @Test
    void writesConvertACopyToTheStoredVersion() {
        ObjectNode given = object("v2", "a").tree();
        assertThat(view.store(given).path("apiVersion").asString()).isEqualTo("g/v1");
        assertThat(given.path("apiVersion").asString()).isEqualTo("g/v2");
    }
}
