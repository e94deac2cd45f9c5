package io.jarnetes.console.lessons;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.raft.Cluster;
import io.jarnetes.console.store.Mirror;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The list of lessons, their pages, and their checks. */
public final class LessonRoutes implements Feature {
    private final @Nullable Cluster cluster;
    private final Mirror mirror;
    private final StoredValues values;

    /**
     * @param cluster null for a snapshot file
     */
    public LessonRoutes(@Nullable Cluster cluster, Mirror mirror, StoredValues values) {
        this.mirror = mirror;
        this.cluster = cluster;
        this.values = values;
    }

    @Override
    public void addTo(Routes routes) {
        routes.get("/api/lessons", call -> Map.of("lessons", list(language(call))));
        routes.get("/api/lesson", call -> lesson(call.required("id"), language(call)));
        routes.get("/api/lesson/check", this::check);
    }

    private static Language language(Call call) {
        return Language.of(call.text("lang"));
    }

    private static List<ObjectNode> list(Language language) {
        return LessonFiles.ids().stream()
                .map(id -> head(id, LessonFiles.page(id, language)))
                .toList();
    }

    static ObjectNode lesson(String id, Language language) {
        String page = LessonFiles.page(id, language);
        return head(id, page).set("body", new PageTree(language, Check.of(id)).of(page));
    }

    private static ObjectNode head(String id, String page) {
        Integer number =
                id.equals(LessonFiles.INTRODUCTION) ? null : Integer.valueOf(id.substring(0, 2));
        String title = page.lines().findFirst().orElse(id).replaceFirst("^# ([0-9]+\\. *)?", "");
        return JsonNodeFactory.instance
                .objectNode()
                .put("id", id)
                .put("number", number)
                .put("title", title);
    }

    private Map<String, Object> check(Call call) {
        Language language = language(call);
        List<Check> checks = Check.of(call.required("id"));
        if (checks.isEmpty()) {
            throw new ConsoleException(Code.NOT_FOUND, "there are no checks for that lesson");
        }
        call.required("check");
        Check check = checks.get((int) call.number("check", 0, 0, checks.size() - 1L));
        String why =
                cluster == null
                        ? Reason.SNAPSHOT.in(language)
                        : check.whyNot(cluster, mirror::hasDeletion, values, language).orElse("");
        return Map.of("holds", why.isEmpty(), "why", why);
    }
}
