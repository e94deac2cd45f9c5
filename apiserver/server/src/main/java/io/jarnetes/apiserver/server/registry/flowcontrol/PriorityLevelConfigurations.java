package io.jarnetes.apiserver.server.registry.flowcontrol;

import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.generic.StatusStore;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Priority levels: shares of the server's concurrency, and their queues. */
public final class PriorityLevelConfigurations implements Strategy {

    public static final Declaration KIND =
            Declaration.of("flowcontrol.apiserver.k8s.io", "prioritylevelconfigurations")
                    .prefixInUpdates()
                    .generation(Generation.SPEC)
                    .notOwned("status", "spec", "metadata")
                    .strategy(_ -> new PriorityLevelConfigurations());

    private static final int MAX_QUEUES = 10_000_000;

    /** The hash from which queues are dealt has this many usable bits. */
    private static final int MAX_HASH_BITS = 60;

    private PriorityLevelConfigurations() {}

    @Override
    public void prepareForStatusUpdate(RequestContext context, ObjectNode object, ObjectNode old) {
        StatusStore.onlyStatus(context, object, old);
    }

    @Override
    public void validate(Field level) {
        Field spec = level.at("spec");
        Field type = spec.at("type");
        if (FlowRules.name(level).equals("exempt") != type.text().equals("Exempt")) {
            type.invalidText("must be 'Exempt' if and only if `name` is 'exempt'");
        }
        switch (type.text()) {
            case "Exempt" -> spec.at("exempt").whenSet(PriorityLevelConfigurations::shares);
            case "Limited" -> spec.at("limited").whenSet(PriorityLevelConfigurations::limited);
            default -> type.nonEmptyOneOf(List.of("Exempt", "Limited"));
        }
        FlowDefaults.validate(
                "prioritylevelconfigurations", "PriorityLevelConfigurationSpec", level);
        FlowRules.conditions(level);
    }

    private static void shares(Field level) {
        notNegative(level.at("nominalConcurrencyShares"), "must be a non-negative integer");
        lendable(level);
    }

    private static void notNegative(Field field, String detail) {
        if (field.number() < 0) {
            field.invalid(detail);
        }
    }

    private static void lendable(Field level) {
        Field percent = level.at("lendablePercent");
        if (percent.number() < 0 || percent.number() > 100) {
            percent.invalid("must be between 0 and 100, inclusive");
        }
    }

    private static void limited(Field limited) {
        notNegative(limited.at("nominalConcurrencyShares"), "must be a non-negative integer");
        Field response = limited.at("limitResponse");
        response.at("type").nonEmptyOneOf(List.of("Queue", "Reject"));
        if (response.at("type").text().equals("Queue")) {
            response.at("queuing").whenSet(PriorityLevelConfigurations::queues);
        }
        lendable(limited);
        notNegative(
                limited.at("borrowingLimitPercent"),
                "if specified, must be a non-negative integer");
    }

    private static void queues(Field queuing) {
        positive(queuing.at("queueLengthLimit"));
        long queues = queuing.at("queues").number();
        if (positive(queuing.at("queues")) && queues > MAX_QUEUES) {
            queuing.at("queues").invalid("must not be greater than " + MAX_QUEUES);
        }
        Field hand = queuing.at("handSize");
        if (!positive(hand)) {
            return;
        }
        long bits = (long) Math.ceil(Math.log(queues) / Math.log(2) * hand.number());
        if (hand.number() > queues) {
            hand.invalid("should not be greater than queues (" + queues + ")");
        } else if (bits > MAX_HASH_BITS) {
            hand.invalid(
                    "required entropy bits of deckSize "
                            + queues
                            + " and handSize "
                            + hand.number()
                            + " should not be greater than "
                            + MAX_HASH_BITS);
        }
    }

    private static boolean positive(Field field) {
        if (field.number() <= 0) {
            field.invalidNumber("must be positive");
            return false;
        }
        return true;
    }

    @Override
    public void validateStatusUpdate(Field object, ObjectNode old) {
        FlowRules.conditions(object);
    }
}
