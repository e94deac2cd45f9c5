package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.ClassPrepareRequest;
import io.jarnetes.base.Invocation;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.keys.ClusterPki;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.cli.SnapshotCommand;
import io.jarnetes.launcher.cli.UpCommand;
import io.jarnetes.os.Folders;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts {@code up} on everything that a kill can leave of a first start. A debugger holds the
 * process before each rename, with which all of our writes end, and a copy of the data directory at
 * that moment is what {@code kill -9} would leave.
 */
@Tag("kubernetes")
class KilledFirstStartTest {

    private static final List<String> SMALL =
            List.of("--ephemeral-ports", "--api-only", "--members=1");
    private static final String SAVED = "/api/v1/namespaces/saved";

    @TempDir Path home;

    @Test
    void aNewClusterBeginsAgain() throws Exception {
        assertThat(atEachWrite(List.of(), left -> up(left, List.of(), api -> {})))
                .isGreaterThan(30);
    }

    @Test
    void aCopyBeginsAgainAndNeverBecomesAnEmptyCluster() throws Exception {
        Path source = home.resolve("source");
        Path backup = home.resolve("saved.zip");
        up(
                source,
                List.of(),
                api ->
                        assertThat(
                                        api.send(
                                                        "POST",
                                                        "/api/v1/namespaces",
                                                        Json.of(
                                                                "metadata",
                                                                Json.of("name", "saved")))
                                                .ok())
                                .isTrue());
        Commands.run(new SnapshotCommand(), "save", backup.toString(), "--data-dir=" + source);
        List<String> from = List.of("--from=" + backup);

        int kills =
                atEachWrite(
                        from,
                        left -> {
                            if (Remembered.read(left).unfinished().isPresent()) {
                                assertThatThrownBy(() -> up(left, List.of(), api -> {}))
                                        .hasMessageContaining("with --from again");
                            }
                            up(
                                    left,
                                    Remembered.read(left).finished().exists() ? List.of() : from,
                                    api -> assertThat(api.ask(SAVED).ok()).isTrue());
                        });
        assertThat(kills).isGreaterThan(30);
    }

    private static List<String> words(Path dir, List<String> more) {
        return Stream.of(SMALL, List.of("--data-dir=" + dir), more).flatMap(List::stream).toList();
    }

    /** Runs {@code up} in this process until it is ready, and checks it. */
    private static void up(Path dir, List<String> flags, Consumer<ApiProbe> check)
            throws Exception {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        CompletableFuture<Void> stop = new CompletableFuture<>();
        FutureTask<Integer> run =
                new FutureTask<>(() ->
                        new UpCommand()
                                .run(new Invocation(words(dir, flags), Map.of(), out, out, stop)));
        Thread.ofPlatform().start(run);
        try {
            Eventually.until(
                    "a start on " + dir,
                    () ->
                            run.isDone()
                                    || text.toString(StandardCharsets.UTF_8).contains("ready in "));
            assertThat(run.isDone() ? run.get() : null)
                    .as(text.toString(StandardCharsets.UTF_8))
                    .isNull();
            assertThat(ClusterPki.ofLastStart(dir).faults(true)).isEmpty();
            try (Observer observer = Observer.of(dir)) {
                check.accept(observer.api());
            }
        } finally {
            stop.complete(null);
            run.get();
        }
    }

    /** Returns how many directories it has tried. */
    private int atEachWrite(List<String> flags, ThrowingConsumer<Path> next) throws Exception {
        List<Path> left = copiesOfAStart(flags);
        for (Path dir : left) {
            try {
                next.accept(dir);
            } catch (Throwable e) {
                throw new AssertionError("after a kill that left " + dir.getFileName(), e);
            }
            Folders.delete(dir);
        }
        return left.size();
    }

    private List<Path> copiesOfAStart(List<String> flags) throws Exception {
        ListeningConnector listener =
                Bootstrap.virtualMachineManager().listeningConnectors().stream()
                        .filter(each -> each.name().equals("com.sun.jdi.SocketListen"))
                        .findFirst()
                        .orElseThrow();
        Map<String, Connector.Argument> arguments = listener.defaultArguments();
        Objects.requireNonNull(arguments.get("localAddress")).setValue("127.0.0.1");
        String port = listener.startListening(arguments).replaceFirst(".*:", "");
        Path dir = home.resolve("data");
        List<String> agent =
                List.of("-agentlib:jdwp=transport=dt_socket,address=127.0.0.1:" + port);
        try (Jar _ =
                Jar.start(
                        home,
                        List.of(),
                        agent,
                        Stream.concat(Stream.of("up"), words(dir, flags).stream()).toList())) {
            return copyAtRenames(listener.accept(arguments), dir);
        } finally {
            listener.stopListening(arguments);
        }
    }

    private List<Path> copyAtRenames(VirtualMachine vm, Path dir) throws Exception {
        ClassPrepareRequest loading = vm.eventRequestManager().createClassPrepareRequest();
        loading.addClassFilter(Files.class.getName());
        loading.enable();
        vm.classesByName(Files.class.getName()).forEach(files -> holdAtMove(vm, files));
        List<Path> copies = new ArrayList<>();

        while (!StateFile.read(dir).phase().wasReady()) {
            EventSet events = vm.eventQueue().remove();
            for (Event event : events) {
                if (event instanceof ClassPrepareEvent loaded) {
                    holdAtMove(vm, loaded.referenceType());
                } else if (event instanceof BreakpointEvent && Files.exists(dir)) {
                    copies.add(copy(dir, home.resolve("write-" + copies.size())));
                }
            }
            events.resume();
        }
        return copies;
    }

    private static void holdAtMove(VirtualMachine vm, ReferenceType files) {
        vm.eventRequestManager()
                .createBreakpointRequest(files.methodsByName("move").getFirst().location())
                .enable();
    }

    /** The WAL is mostly reserved space, which {@code cp} leaves sparse. */
    private static Path copy(Path dir, Path target) throws Exception {
        assertThat(
                        new ProcessBuilder(
                                        "cp",
                                        "-a",
                                        "--sparse=always",
                                        dir.toString(),
                                        target.toString())
                                .inheritIO()
                                .start()
                                .waitFor())
                .isZero();
        return target;
    }
}
