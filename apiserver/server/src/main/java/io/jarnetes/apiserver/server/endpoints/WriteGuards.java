package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The checks around admission. A write whose client has left goes no further.
 *
 * @param keepOwners false to store the object without managedFields
 */
record WriteGuards(AdmissionHook admission, ResourceCall call, boolean keepOwners)
        implements AdmissionHook {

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
        admission.mutate(object, old);
        if (!keepOwners) {
            Meta.of(object).remove("managedFields");
        }
    }

    @Override
    public void validate(@Nullable ObjectNode object, @Nullable ObjectNode old) {
        call.stopIfCancelled();
        admission.validate(object, old);
        call.stopIfCancelled();
    }
}
