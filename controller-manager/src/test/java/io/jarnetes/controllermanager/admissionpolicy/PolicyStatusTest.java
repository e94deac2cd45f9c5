package io.jarnetes.controllermanager.admissionpolicy;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import org.junit.jupiter.api.Test;

class PolicyStatusTest {

    @Test
    void updatesTheObservedGeneration() {
        Resource policies = Resource.VALIDATING_ADMISSION_POLICIES;
        try (World world = new World()) {
            world.put(policies, "{metadata: {name: p}, spec: {failurePolicy: Fail}}");
            world.start(PolicyStatus::start);
            world.until("the first generation to be observed", () -> seen(world) == 1);
            world.edit(policies, "p", "{spec: {failurePolicy: Ignore}}");
            world.until("the second generation to be observed", () -> seen(world) == 2);
            world.until(
                    "status.typeChecking",
                    () -> world.get(policies, "p").present("status", "typeChecking"));
        }
    }

    private static long seen(World world) {
        return world.get(Resource.VALIDATING_ADMISSION_POLICIES, "p")
                .at("status", "observedGeneration")
                .asLong(0);
    }
}
