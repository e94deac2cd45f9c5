package io.jarnetes.apiserver.server.registry.networking;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.kubemodel.syntax.NameRules;
import tools.jackson.databind.node.ObjectNode;

/** IPAddresses: each records that one address of a Service is taken. */
public final class IpAddresses implements Strategy {

    public static final Declaration KIND =
            Declaration.of("networking.k8s.io", "ipaddresses")
                    .names(NameRule.PATH_SEGMENT)
                    .strategy(_ -> new IpAddresses());

    private IpAddresses() {}

    @Override
    public void validate(Field object) {
        object.at("metadata").at("generateName").unlessEmpty(AddressRules::canonicalIp);
        object.at("metadata").at("name").follows(AddressRules::canonicalIp);
        Field parent = object.at("spec").at("parentRef");
        if (!parent.set()) {
            parent.required("");
            return;
        }
        parent.at("group").unlessEmpty(NameRules::dns1123Subdomain);
        parent.at("resource").needed(text -> NameRules.pathSegment(text, false));
        parent.at("name").needed(text -> NameRules.pathSegment(text, false));
        parent.at("namespace").follows(text -> NameRules.pathSegment(text, false));
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        validate(object);
        object.at("spec")
                .at("parentRef")
                .unchanged(old.path("spec").path("parentRef"), "networking.v1.ParentReference");
    }
}
