package io.jarnetes.tests.platforms;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Bundle;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import io.jarnetes.tests.support.labs.Containers;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;

/**
 * A container without a network that stands for somebody's laptop. It has the bundle in {@code
 * /bundle}, and upstream's kubectl and etcdctl. Commands run in the folder {@code /lab}.
 */
final class Laptop implements AutoCloseable {

    private final GenericContainer<?> container;

    /**
     * @param jar the command line that runs the jar, up to its arguments; it becomes {@code
     *     jarnetes}
     */
    Laptop(String jar, Consumer<GenericContainer<?>> settings) {
        container =
                Containers.of(Containers.BASE_IMAGE, "sleep", "infinity")
                        .withWorkingDirectory("/lab")
                        .withCreateContainerCmdModifier(
                                create -> requireNonNull(create.getHostConfig()).withInit(true))
                        // As much as a worker has, or labs that run beside it would starve it.
                        .withCreateContainerCmdModifier(create ->
                                requireNonNull(create.getHostConfig()).withCpuShares(4096))
                        .withCreateContainerCmdModifier(create -> create.withHostName("localhost"))
                        .withEnv("LC_ALL", "C.UTF-8")
                        .withEnv("PATH", "/laptop:/usr/bin")
                        .withCopyToContainer(
                                Transferable.of("#!/bin/sh\nexec " + jar + " \"$@\"\n", 0755),
                                "/laptop/jarnetes");
        mount(container, Bundle.need().folder(), "/bundle");
        mount(container, UpstreamPrograms.path("kubectl/usr/bin/kubectl"), "/laptop/kubectl");
        mount(container, UpstreamPrograms.etcd("3.5.30", "etcdctl"), "/laptop/etcdctl");
        settings.accept(container);
        container.start();
    }

    static void mount(GenericContainer<?> container, Path path, String inside) {
        container.withFileSystemBind(path.toString(), inside, BindMode.READ_ONLY);
    }

    Tools.Result run(String script) {
        // In a file, because the tests' own locale may not allow every letter in an argument.
        container.copyFileToContainer(Transferable.of(script), "/laptop/typed");
        return Tools.of(Map.of())
                .patient()
                .run(
                        "docker exec %s bash -e -o pipefail /laptop/typed"
                                .formatted(container.getContainerId()));
    }

    /** Runs a script, which must succeed, and returns its output. */
    String ok(String script) {
        Tools.Result result = run(script);
        assertThat(result.status()).as(() -> script + "\n" + result.output() + servers()).isZero();
        return result.output();
    }

    /** A client's time-out doesn't tell whether its server has ended, or why. */
    private String servers() {
        return run("""
        for file in $(ls -t /*.pid | head -n 1); do
          tail -n 5 ${file%.pid}.log | sed 's/.*"msg"://'
          kill -0 $(< $file) 2> /dev/null && echo "$file runs" || echo "$file has ended"
        done
        """)
                .output();
    }

    /**
     * Starts a server, with NAME.log and NAME.pid in {@code /}, and waits until it prints a text.
     */
    void serve(String name, String command, String ready) {
        ok(
                """
                : > /%1$s.log
                %2$s >> /%1$s.log 2>&1 < /dev/null &
                echo $! > /%1$s.pid
                until grep -q '%3$s' /%1$s.log; do
                  kill -0 $! || { cat /%1$s.log; exit 1; }
                  sleep 0.1
                done
                """
                        .formatted(name, command, ready));
    }

    void kill(String name) {
        ok("kill -9 $(< /%1$s.pid); tail --pid $(< /%1$s.pid) -s 0.1 -f /dev/null".formatted(name));
    }

    @Override
    public void close() {
        container.close();
    }
}
