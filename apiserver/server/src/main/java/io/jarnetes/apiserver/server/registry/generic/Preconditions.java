package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.DeleteOptions;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.text.GoStrconv;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Checks the preconditions of a write on the stored object: its uid and resourceVersion. */
final class Preconditions {

    private Preconditions() {}

    /**
     * Checks the UID in the new state of a PUT, which may say which object it means.
     *
     * @param old null if there is no object yet
     * @param key of the object in etcd
     */
    static void checkUid(
            ResourceInfo info,
            String name,
            ObjectNode object,
            @Nullable ObjectNode old,
            String key) {
        checkStored(info, name, key, "UID", Meta.uid(object), old == null ? "" : Meta.uid(old));
    }

    /** Checks a precondition in the words of upstream's storage; an empty one always holds. */
    static void checkStored(
            ResourceInfo info, String name, String key, String what, String wanted, String found) {
        if (!wanted.isEmpty() && !wanted.equals(found)) {
            throw invalidObject(info, name, key, failed(what, wanted, found));
        }
    }

    static ApiException invalidObject(ResourceInfo info, String name, String key, String why) {
        return ApiException.conflict(
                info.resource(),
                name,
                "StorageError: invalid object, Code: 4, Key: %s, ResourceVersion: 0, AdditionalErrorMsg: %s"
                        .formatted(key, why));
    }

    private static String failed(String what, String wanted, String found) {
        return "Precondition failed: %s in precondition: %s, %s in object meta: %s"
                .formatted(what, wanted, what, found);
    }

    /**
     * Checks that a new object has no resourceVersion. Upstream notices this only when it stores
     * the object, after validation and admission, and so never in a dry run.
     */
    static void checkCreate(ObjectNode object) {
        String version = Meta.resourceVersion(object);
        if (version.chars().allMatch(Character::isDigit) && !version.matches("0*")) {
            throw ApiException.unclassified(
                    "resourceVersion should not be set on objects to be created");
        }
        Meta.of(object).remove("resourceVersion");
    }

    static void checkReadable(String version) {
        if (!version.chars().allMatch(Character::isDigit)) {
            throw ApiException.unclassified(GoStrconv.syntaxError("ParseUint", version));
        }
    }

    /** Checks the new state against the stored one, and sets the resourceVersion. */
    static void checkUpdate(
            ResourceInfo info, RequestContext context, ObjectNode object, ObjectNode old) {
        String name = Meta.name(old);
        String version = Meta.resourceVersion(object);
        String current = Meta.resourceVersion(old);
        if (version.isEmpty() || version.equals("0")) {
            if (!info.traits().unconditionalUpdate() && !info.traits().lenientTo(context)) {
                FieldErrors errors = new FieldErrors();
                errors.invalid("metadata.resourceVersion", 0, "must be specified for an update");
                // Upstream's error names the resource here, and the kind elsewhere.
                throw ApiException.invalid(
                        info.resource().group(), info.resource().resource(), name, errors.all());
            }
            Meta.of(object).put("resourceVersion", current);
        } else if (!version.equals(current)) {
            checkReadable(version);
            throw ApiException.conflict(info.resource(), name, ApiException.OBJECT_MODIFIED);
        }
    }

    /** Checks the preconditions of a delete. */
    static void checkDelete(
            ResourceInfo info, ObjectNode object, DeleteOptions options, boolean twoSteps) {
        check(info, object, "UID", options.uid(), Meta.uid(object), twoSteps);
        check(
                info,
                object,
                "ResourceVersion",
                options.resourceVersion(),
                Meta.resourceVersion(object),
                twoSteps);
    }

    /**
     * Checks preconditions. Namespaces, which are deleted in two steps, have their own messages.
     */
    private static void check(
            ResourceInfo info,
            ObjectNode object,
            String what,
            @Nullable String wanted,
            String found,
            boolean twoSteps) {
        if (wanted == null || wanted.equals(found)) {
            return;
        }
        if (twoSteps) {
            String why = failed(what, wanted, found);
            // Upstream begins this message in lower case for a CRD.
            throw ApiException.conflict(
                    info.resource(),
                    Meta.name(object),
                    info.resource().group().isEmpty() ? why : "p" + why.substring(1));
        }
        String since = what.equals("UID") ? "deleted and then recreated" : "modified";
        String why =
                "the %s in the precondition (%s) does not match the %s in record (%s)."
                        .formatted(what, wanted, what, found);
        // Upstream's error names the kind here, not the resource.
        throw ApiException.conflict(
                new GroupResource(info.resource().group(), info.hub().kind()),
                Meta.name(object),
                why + " The object might have been " + since);
    }
}
