package io.jarnetes.tests.workers;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Nothing can be pulled here, so nodes get an image of the name that the add-on ingress has, with
 * the program of {@code hack/lib/peers}.
 */
final class TraefikImage {

    private static final Path MANIFEST =
            Checkout.path("cluster/src/main/resources/io/jarnetes/cluster/workers/ingress.yaml");

    private TraefikImage() {}

    /** Returns false without the program, which needs micromamba. */
    static boolean provide(List<String> containers) {
        Path file = UpstreamPrograms.folder().resolve("traefik/usr/bin/traefik");
        if (!Files.exists(file)) {
            return false;
        }
        String image = "$(grep -o '[^ ]*@sha256:.*' '%s')".formatted(MANIFEST);
        String command =
                "docker exec -i %s bash -c \"$(< src/test/testdata/workers/stand-in)\" - %s traefik < '%s'";
        for (String container : containers) {
            Tools.of(Map.of()).patient().ok(command.formatted(container, image, file));
        }
        return true;
    }
}
