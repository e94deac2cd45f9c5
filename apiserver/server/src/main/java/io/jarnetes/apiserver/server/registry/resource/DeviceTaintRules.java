package io.jarnetes.apiserver.server.registry.resource;

import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.volumes.VolumeDrivers;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.ConditionRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** DeviceTaintRules, with which an administrator taints devices. */
public final class DeviceTaintRules implements Strategy {

    public static final Declaration KIND =
            Declaration.of("resource.k8s.io", "devicetaintrules")
                    .generation(Generation.SPEC)
                    .conditionalUpdate()
                    .lenientBeforeV1()
                    .statusKeeps("metadata")
                    .strategy(with -> new DeviceTaintRules(with.environment()::now));

    private static final int MAX_CONDITIONS = 8;

    private final Supplier<String> now;

    private DeviceTaintRules(Supplier<String> now) {
        this.now = now;
    }

    /** Tolerations count from {@code timeAdded}, so a new effect gets a new time. */
    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode rule, ObjectNode old) {
        JsonNode before = old.at("/spec/taint");
        if (rule.at("/spec/taint") instanceof ObjectNode taint
                && !Trees.text(taint, "effect").equals(Trees.text(before, "effect"))
                && taint.path("timeAdded").equals(before.path("timeAdded"))) {
            taint.put("timeAdded", now.get());
        }
    }

    @Override
    public void validate(Field rule) {
        Field selector = rule.at("spec").at("deviceSelector");
        selector.at("driver").whenSet(VolumeDrivers::csiName);
        selector.at("pool").whenSet(DeviceParts::pool);
        selector.at("device").ifSet(NameRules::dns1123Label);
        ResourceSlices.taint(rule.at("spec").at("taint"));
    }

    @Override
    public void validateStatusUpdate(Field rule, ObjectNode old) {
        Field conditions = rule.at("status").at("conditions");
        ConditionRules.validate(conditions);
        conditions.maxItems(MAX_CONDITIONS);
    }
}
