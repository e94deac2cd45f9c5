package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The checks around admission. A write whose client has left goes no further, and mutating
 * admission can't leave managedFields unreadable.
 *
 * @param keepOwners false to store the object without managedFields
 */
record WriteGuards(AdmissionHook admission, ResourceCall call, boolean keepOwners)
        implements AdmissionHook {

    private static final String FIELD = "managedFields";

    /** Runs a write. If the object is too large for etcd, runs it again without managedFields. */
    static <T> T shrinking(
            AdmissionHook admission, ResourceCall call, Function<AdmissionHook, T> write) {
        try {
            return write.apply(new WriteGuards(admission, call, true));
        } catch (ApiException e) {
            String message = e.status().message();
            boolean tooLarge =
                    message.equals("etcdserver: request is too large")
                            || message.contains("message larger than max");
            if (e.code() != 500 || !tooLarge) {
                throw e;
            }
            return write.apply(new WriteGuards(admission, call, false));
        }
    }

    @Override
    public void mutate(ObjectNode object, @Nullable ObjectNode old) {
        call.stopIfCancelled();
        JsonNode before = object.path("metadata").path(FIELD);
        admission.mutate(object, old);
        JsonNode after = object.path("metadata").path(FIELD);
        String problem = after.equals(before) ? null : problem(after);
        if (problem != null) {
            call.answer()
                    .warnings()
                    .accept(
                            ".metadata.managedFields was in an invalid state after admission; this could be caused by an outdated mutating admission controller; please fix your requests: "
                                    + problem);
            Meta.of(object).set(FIELD, before);
        }
        if (!keepOwners || (problem != null && before.isMissingNode())) {
            Meta.of(object).remove(FIELD);
        }
    }

    private static @Nullable String problem(JsonNode entries) {
        for (int i = 0; i < entries.size(); i++) {
            JsonNode entry = entries.path(i);
            if (!List.of("Apply", "Update").contains(Trees.text(entry, "operation"))) {
                return "operation must be `Apply` or `Update`";
            }
            if (Trees.text(entry, "apiVersion").isEmpty()) {
                return "apiVersion must not be empty";
            }
            String type = Trees.text(entry, "fieldsType");
            if (!type.equals("FieldsV1")) {
                return (type.isEmpty()
                                ? "missing fieldsType"
                                : "invalid fieldsType " + GoQuote.of(type))
                        + " in managed fields entry "
                        + i;
            }
        }
        return null;
    }

    @Override
    public void validate(@Nullable ObjectNode object, @Nullable ObjectNode old) {
        call.stopIfCancelled();
        admission.validate(object, old);
        call.stopIfCancelled();
    }
}
