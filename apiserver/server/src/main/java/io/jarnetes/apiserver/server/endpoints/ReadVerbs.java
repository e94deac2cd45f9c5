package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.selectors.FieldSelector;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.syntax.SelectorException;
import java.util.List;

/** get, list, watch. */
final class ReadVerbs {

    private final WatchHandler watches;

    ReadVerbs(WatchHandler watches) {
        this.watches = watches;
    }

    static void get(ResourceCall call) {
        if (call.query().flag("export")) {
            throw ApiException.badRequest(
                    "the export parameter, deprecated since v1.14, is no longer supported");
        }
        String version = call.query().text("resourceVersion");
        StoredObject object = call.store().get(call.readContext(), call.info().name(), version);
        call.response().reserve(2L * object.json().length + call.auditBytes(List.of(object)));
        call.answer().send(200, call.encoder().contentType(), call.encoder().object(object));
    }

    static void list(ResourceCall call) {
        ListOptions options = call.query().listOptions();
        call.send(call.store().list(call.readContext(), options));
    }

    void watch(ResourceCall call) throws InterruptedException {
        ListOptions options = call.query().listOptions();
        if (!call.info().name().isEmpty()) {
            options =
                    new ListOptions(
                            options.labelSelector(),
                            onlyNamed(options.fieldSelector(), call.info().name()),
                            options.resourceVersion(),
                            options.resourceVersionMatch(),
                            options.limit(),
                            options.continueToken(),
                            options.allowWatchBookmarks(),
                            options.sendInitialEvents(),
                            options.timeout());
        }
        // Only a watch that replaces a list is compressed, and never the messages of a WebSocket.
        boolean compressed =
                Boolean.TRUE.equals(options.sendInitialEvents())
                        && options.allowWatchBookmarks()
                        && Gzip.accepted(call.request())
                        && call.request().headers().all("Upgrade").isEmpty();
        try (WatchWriter out = new WatchWriter(call.response(), compressed)) {
            watches.run(call.store(), call.readContext(), options, call.encoder(), out);
        }
    }

    /** A selector that matches no other object than the one for which the watch was authorized. */
    private static String onlyNamed(String given, String name) {
        try {
            FieldSelector selector = FieldSelector.parse(given);
            if (selector.isEverything()) {
                return "metadata.name=" + name.replaceAll("[\\\\,=]", "\\\\$0");
            }
            if (!name.equals(selector.exactly("metadata.name"))) {
                throw ApiException.badRequest(
                        "fieldSelector metadata.name doesn't match requested name");
            }
            return given;
        } catch (SelectorException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }
}
