package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.selectors.FieldSelector;
import io.jarnetes.apiserver.server.storage.ResourceStorage;
import io.jarnetes.apiserver.server.storage.Selection;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.syntax.LabelSelectorParser;
import io.jarnetes.kubemodel.syntax.SelectorException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Converts the selectors of a request to what storage looks for. */
public final class Selectors {

    private static final String NODE = "spec.nodeName";

    private Selectors() {}

    /**
     * @throws ApiException 400 for a selector that can't be parsed
     */
    static Selection selection(
            ResourceInfo info, ResourceStorage storage, String namespace, ListOptions options) {
        try {
            FieldLabels known = info.fieldLabels();
            LabelSelector labels = LabelSelectorParser.parse(options.labelSelector());
            FieldSelector fields = known.check(FieldSelector.parse(options.fieldSelector()));
            String name = fields.exactly("metadata.name");
            String inNamespace = fields.exactly("metadata.namespace");
            String space = namespace;
            if (info.namespaced() && namespace.isEmpty() && inNamespace != null) {
                space = inNamespace;
            }
            if (name != null && !name.isEmpty() && (!info.namespaced() || !space.isEmpty())) {
                FieldSelector rest = fields.without("metadata.name");
                return selection(known, storage, storage.key(space, name), true, labels, rest);
            }
            return selection(known, storage, storage.prefix(space), false, labels, fields);
        } catch (SelectorException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private static Selection selection(
            FieldLabels known,
            ResourceStorage storage,
            String key,
            boolean exact,
            LabelSelector labels,
            FieldSelector fields) {
        FieldSelector own = fields.without("metadata.name").without("metadata.namespace");
        if (storage.converts() && !own.isEverything()) {
            // Each version of a custom resource has its own fields.
            return new Selection(key, exact, filter(known, labels, FieldSelector.EVERYTHING))
                    .afterConversion(object ->
                            fields.matches(field -> storage.field(object, field, known::value)));
        }
        Selection.Field node = exact ? null : node(fields.exactly(NODE));
        return new Selection(key, exact, filter(known, labels, fields), node);
    }

    /**
     * The node that a selector names. Storage finds watches by it, because each kubelet watches
     * only its own pods.
     */
    private static Selection.@Nullable Field node(@Nullable String name) {
        return name == null
                ? null
                : new Selection.Field(object -> FieldLabels.text(object, NODE), name);
    }

    /**
     * Both selectors as one test, for a store that reads every object.
     *
     * @throws ApiException 400 for a selector that can't be parsed
     */
    public static Predicate<StoredObject> filter(FieldLabels known, ListOptions options) {
        try {
            Predicate<StoredObject> filter =
                    filter(
                            known,
                            LabelSelectorParser.parse(options.labelSelector()),
                            known.check(FieldSelector.parse(options.fieldSelector())));
            return filter == null ? _ -> true : filter;
        } catch (SelectorException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private static @Nullable Predicate<StoredObject> filter(
            FieldLabels known, LabelSelector labels, FieldSelector fields) {
        if (labels.isEverything() && fields.isEverything()) {
            return null;
        }
        return object ->
                (labels.isEverything() || labels.matches(object.labels()))
                        && fields.matches(field -> known.value(object, field));
    }
}
