package io.jarnetes.tests.workers;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Nothing can be pulled here, so nodes get images of the add-ons' names, with the programs of
 * {@code hack/lib/peers}.
 */
final class AddonImages {

    private static final Path MANIFESTS =
            Checkout.path("cluster/src/main/resources/io/jarnetes/cluster/workers");

    private static final Map<String, String> PROGRAMS =
            Map.of("network-policy", "netpol", "ingress", "traefik");

    private AddonImages() {}

    /** Returns false if this run's sample hasn't built the add-on's program. */
    static boolean provide(String addon, List<String> containers) {
        String program = PROGRAMS.getOrDefault(addon, addon);
        Path file = UpstreamPrograms.folder().resolve(program + "/usr/bin/" + program);
        if (!Files.exists(file)) {
            return false;
        }
        String image = "$(grep -o '[^ ]*@sha256:.*' '%s/%s.yaml')".formatted(MANIFESTS, addon);
        String command =
                "docker exec -i %s bash -c \"$(< src/test/testdata/workers/stand-in)\" - %s %s < '%s'";
        for (String container : containers) {
            Tools.of(Map.of()).patient().ok(command.formatted(container, image, program, file));
        }
        return true;
    }
}
