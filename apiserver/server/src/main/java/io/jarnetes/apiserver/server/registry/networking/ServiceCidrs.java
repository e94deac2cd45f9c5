package io.jarnetes.apiserver.server.registry.networking;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** ServiceCIDRs: the ranges from which Services get their addresses. */
public final class ServiceCidrs implements Strategy {

    public static final Declaration KIND =
            Declaration.of("networking.k8s.io", "servicecidrs")
                    .statusKeeps("metadata")
                    .strategy(_ -> new ServiceCidrs());

    private ServiceCidrs() {}

    @Override
    public void validate(Field object) {
        Field ranges = object.at("spec").at("cidrs");
        if (ranges.empty()) {
            ranges.required("at least one CIDR required");
            return;
        }
        if (ranges.size() > 2) {
            ranges.holding(object.at("spec").value())
                    .invalidAs("ServiceCIDRSpec", "may only hold up to 2 values");
            return;
        }
        ranges.items().forEach(range -> range.follows(AddressRules::canonicalCidr));
        List<String> texts = ranges.texts();
        if (texts.stream().allMatch(AddressRules::isCidr) && !AddressRules.onePerFamily(texts)) {
            ranges.invalid(
                    "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and"
                            + " 2001:db8::/64");
        }
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        Field ranges = object.at("spec").at("cidrs");
        JsonNode before = old.path("spec").path("cidrs");
        int size = ranges.size();
        boolean grows = before.size() == 1 && size == 2;
        if (size != before.size() && !grows) {
            ranges.invalid(Field.IMMUTABLE);
            return;
        }
        for (int i = 0; i < before.size(); i++) {
            ranges.item(i).unchanged(before.path(i));
        }
        if (grows) {
            validate(object);
        }
    }
}
