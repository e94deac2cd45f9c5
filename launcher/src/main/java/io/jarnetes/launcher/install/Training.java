package io.jarnetes.launcher.install;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.os.Folders;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates the missing start-up caches of a jar, after a {@link Trial} if the JVM needs one. One
 * training runs at a time: it holds a lock, which the system releases however the process ends.
 *
 * @param loadGenerators the benchmarks' jar, which may be missing
 */
record Training(Caches caches, String loadGenerators) {

    /** Without this, every start would repeat a training that can't succeed. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofHours(1);

    /** Ports can't be reserved for another process, so a run that finds one taken begins again. */
    private static final int ATTEMPTS = 5;

    /** The caches that these commands lack; all missing ones if the list is empty. */
    List<String> missing(List<String> commands) throws IOException {
        boolean hasLoad = Files.isRegularFile(Path.of(loadGenerators));
        List<String> wanted =
                (commands.isEmpty()
                                ? Recipes.ALL.stream()
                                : commands.stream().map(new JvmFlags()::listFor))
                        .map(list -> Recipes.ALL.contains(list) ? list : "up")
                        .map(list -> hasLoad || !Recipes.UNDER_LOAD.contains(list) ? list : "up")
                        .toList();
        boolean untried = new Trial(caches).isDue();
        return Recipes.ALL.stream()
                .filter(cache -> wanted.contains(cache.replace("-tls", "")))
                .filter(cache -> untried || !caches.isCurrent(cache))
                .toList();
    }

    boolean hasJustFailed(Instant now) throws IOException {
        return Files.exists(failure())
                && Files.readString(failure(), ISO_8859_1).equals(failureText(caches.mark()))
                && Duration.between(Files.getLastModifiedTime(failure()).toInstant(), now)
                                .abs()
                                .compareTo(PAUSE_AFTER_FAILURE)
                        < 0;
    }

    boolean isRunning() throws IOException {
        try (FileChannel lock = openLock()) {
            return lock.tryLock() == null;
        }
    }

    /** Has the output of the last step's JVMs, and the cause of a failure. */
    Path log() {
        return caches.beside("-training.log");
    }

    private Path failure() {
        return caches.ofJvm("-training.failed");
    }

    /** Records which JVM and jar failed, so that a different one can be trained at once. */
    private String failureText(String mark) throws IOException {
        return caches.jvmLines() + mark;
    }

    private FileChannel openLock() throws IOException {
        return FileChannel.open(
                caches.beside("-training.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
    }

    /**
     * Trains what the commands lack, after any other training has ended.
     *
     * @param forServer whether a server has asked, which doesn't repeat a recent failure
     * @param progress gets a line for each cache
     */
    void run(List<String> commands, boolean forServer, Jobs.Settings settings, PrintStream progress)
            throws IOException, InterruptedException {
        if (missing(commands).isEmpty()) {
            return;
        }
        try (FileChannel lock = openLock()) {
            if (lock.tryLock() == null) {
                progress.println("jarnetes: waiting for the training that is running already");
                while (lock.tryLock() == null) {
                    settings.failIfStopped();
                    Thread.sleep(Jobs.POLL_MILLIS);
                }
            }
            if (forServer && hasJustFailed(Instant.now())) {
                return;
            }
            // The jar's date is final only after the existing caches have been checked.
            missing(List.of());
            String mark = caches.mark();
            try {
                Trial trial = new Trial(caches);
                if (trial.isDue()) {
                    progress.println("jarnetes: trying our flags on this Java");
                    perform(settings, trial::tryFlags);
                }
                for (String cache : missing(commands)) {
                    progress.println(
                            "jarnetes: training "
                                    + caches.file(cache).getFileName()
                                    + ", once for this build");
                    perform(settings, jobs -> train(jobs, cache, trial, mark));
                }
                Files.deleteIfExists(failure());
            } catch (IOException e) {
                settings.failIfStopped();
                Files.writeString(failure(), failureText(mark), ISO_8859_1);
                Files.writeString(
                        log(),
                        Sentence.of(e) + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
                throw e;
            }
        }
    }

    private void train(Jobs jobs, String cache, Trial trial, String mark)
            throws IOException, InterruptedException {
        Path trained = new Recipes(jobs, caches.jar(), loadGenerators, cache).train();
        trial.tryCache(jobs, cache, trained);
        caches.keep(cache, trained, mark);
    }

    private interface Step {
        void run(Jobs jobs) throws IOException, InterruptedException;
    }

    /** Gives a step a new folder and an empty log. */
    private void perform(Jobs.Settings settings, Step step)
            throws IOException, InterruptedException {
        Path all = caches.beside("-training");
        for (int attempt = 1; ; attempt++) {
            // A JVM of a killed training may still be writing into its own folder.
            Path work = Files.createTempDirectory(Files.createDirectories(all), "");
            Jobs jobs = new Jobs(settings, work, Files.writeString(log(), ""));
            try (jobs) {
                step.run(jobs);
                return;
            } catch (IOException e) {
                if (attempt == ATTEMPTS || !jobs.hasLogged("already in use")) {
                    throw e;
                }
            } finally {
                delete(all);
            }
        }
    }

    private static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            // The JVM's files are read-only, and Windows doesn't delete those.
            files.forEach(file -> file.toFile().setWritable(true));
            Folders.delete(folder);
        } catch (IOException | UncheckedIOException e) {
            // The next training removes what is still in use.
        }
    }
}
