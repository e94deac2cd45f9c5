package io.jarnetes.tests.support.labs;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Types the commands of a {@link Seed}, and compares their output. */
public final class SeedPlayer {

    private static final Path SEEDS = Checkout.path("tests/compose/src/test/testdata/seeds");
    private static final Path SAID = Path.of("target/seeds");
    private static final long PATIENCE_NANOS = 60_000_000_000L;
    private static final long LOOK_NANOS = 100_000_000;

    private final StringBuilder said = new StringBuilder();

    private SeedPlayer() {}

    /**
     * @param host the shell for docker commands
     * @param ports the host's ports
     */
    public static void play(String name, TypedShell inside, TypedShell host, WorkshopPorts ports)
            throws IOException {
        SeedPlayer player = new SeedPlayer();
        try {
            player.play(Seed.read(SEEDS.resolve(name + ".txt")), inside, host, ports);
        } finally {
            player.keep(name);
        }
    }

    private void play(Seed seed, TypedShell inside, TypedShell host, WorkshopPorts ports) {
        List<String> failures = new ArrayList<>();
        for (Seed.Step step : seed.steps()) {
            long end = System.nanoTime() + PATIENCE_NANOS;
            TypedShell shell = step.command().startsWith("docker ") ? host : inside;
            String command = shell == host ? ports.real(step.command()) : step.command();
            if (step.kind() == '&') {
                shell.start(step.number(), command);
            }
            Tools.Result result = look(step, shell, command);
            while ((step.kind() == '?' || step.kind() == '&')
                    && !fits(step, result, ports)
                    && System.nanoTime() < end) {
                LockSupport.parkNanos(LOOK_NANOS);
                result = look(step, shell, command);
            }
            String output = ports.asTyped(plain(result.output()));
            said.append(
                    "%s %s %s%n%s".formatted(step.kind(), step.number(), step.command(), output));
            if (!fits(step, result, ports)) {
                failures.add(
                        "%s %s%nwanted:%n%s%n= %d%nprinted:%n%s= %d"
                                .formatted(
                                        step.number(),
                                        command,
                                        String.join("\n", step.printed()),
                                        step.status(),
                                        output,
                                        result.status()));
            }
        }
        assertThat(failures).isEmpty();
    }

    private static Tools.Result look(Seed.Step step, TypedShell shell, String command) {
        return switch (step.kind()) {
            case '&' -> new Tools.Result(shell.output(step.number()), 0);
            case '!' -> new Tools.Result(shell.interrupt(step.number()), 0);
            default -> shell.run(command);
        };
    }

    private static boolean fits(Seed.Step step, Tools.Result result, WorkshopPorts ports) {
        boolean ended = step.kind() == '!' && step.printed().isEmpty();
        return ended
                || (step.status() == result.status()
                        && step.fits(ports.asTyped(plain(result.output()))));
    }

    /** Removes colours; each line keeps its line feed. */
    private static String plain(String output) {
        String text = output.replaceAll("\u001b\\[[0-9;]*m", "").replace("\r", "");
        return text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    }

    /** Saves the complete output, for the analysis of a failure. */
    private void keep(String name) throws IOException {
        Files.createDirectories(SAID);
        Files.writeString(SAID.resolve(name.replace('/', '-') + ".txt"), said);
    }
}
