package io.jarnetes.apiserver.server.registry.resource;

import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.Expressions;
import io.jarnetes.apiserver.cel.compile.Checked;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import java.util.Map;

/** Expressions in CEL that a scheduler evaluates for each device, so they must be cheap. */
final class DeviceSelectors {

    private static final int MAX_EXPRESSION_BYTES = 10 * 1024;
    private static final long MAX_COST = 1_000_000;
    private static final DeclaredType DEVICE =
            DeclaredType.object(
                    "kubernetes.DRADevice",
                    Map.of(
                            "driver",
                            DeclaredType.simple(DeclaredType.Kind.STRING, 63, 2),
                            "allowMultipleAllocations",
                            DeclaredType.BOOL,
                            "attributes",
                            byDomainAndName(DeclaredType.DEVICE_ATTRIBUTE),
                            "capacity",
                            byDomainAndName(DeclaredType.opaque("kubernetes.Quantity"))));

    private DeviceSelectors() {}

    private static DeclaredType byDomainAndName(DeclaredType value) {
        return DeclaredType.map(
                DeclaredType.map(value, DeviceParts.MAX_ITEMS), DeviceParts.MAX_ITEMS);
    }

    static void validate(Field selector) {
        Field expression = selector.at("cel").at("expression");
        expression.maxBytes(MAX_EXPRESSION_BYTES);
        if (!selector.at("cel").set()) {
            selector.at("cel").required("");
        } else if (expression.bytes() <= MAX_EXPRESSION_BYTES) {
            compile(expression);
        }
    }

    private static void compile(Field expression) {
        try {
            Checked checked =
                    Expressions.over(Map.of("device", DEVICE))
                            .withBindings()
                            .check(expression.text());
            if (!List.of("bool", "dyn").contains(checked.typeName())) {
                expression.invalid(
                        "must evaluate to bool or the unknown type, not " + checked.typeName());
            } else if (checked.maxCost(DEVICE) > MAX_COST) {
                expression.forbidden("too complex, exceeds cost limit");
            }
        } catch (ExpressionException e) {
            expression.errors().add(e.at(expression.path(), expression.text()));
        }
    }
}
