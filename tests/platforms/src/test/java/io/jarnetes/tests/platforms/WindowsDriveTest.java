package io.jarnetes.tests.platforms;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Device;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;

/**
 * Linux's Java on a Windows drive, as under Docker Desktop. {@code tests/tools/drive} imitates one.
 */
@Tag("platforms")
class WindowsDriveTest {

    @Test
    void aWorkshopRuns() throws IOException {
        try (Laptop laptop = new Laptop("/bundle/bin/jarnetes", WindowsDriveTest::allowFuse)) {
            laptop.ok("mkdir /disk");
            laptop.serve("drive", "drive /disk /lab", "mounted");
            assertThat(laptop.run("mkdir a; exec 3> a/file; mv a b").output())
                    .contains("Permission denied");
            assertThat(laptop.run("exec 3> c; mv c d; stat - <&3").output())
                    .contains("No such file");
            new Workshop(laptop).play();
        }
    }

    private static void allowFuse(GenericContainer<?> container) {
        Laptop.mount(container, UpstreamPrograms.path("drive/usr/bin/drive"), "/laptop/drive");
        container.withCreateContainerCmdModifier(create ->
                requireNonNull(create.getHostConfig())
                        .withCapAdd(Capability.SYS_ADMIN)
                        .withSecurityOpts(List.of("apparmor=unconfined"))
                        .withDevices(Device.parse("/dev/fuse")));
    }
}
