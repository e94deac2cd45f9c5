package io.jarnetes.cluster.workers;

import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.cluster.text.StartProgress;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.os.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Our worker image. The jar has a copy of {@code compose/worker}, so a build needs no checkout. */
final class WorkerImage {

    private static final String FOLDER = "io/jarnetes/launcher/worker-image/";

    private final Map<String, String> files = new TreeMap<>();

    private WorkerImage() throws IOException, URISyntaxException {
        URL dockerfile = WorkerImage.class.getResource("/" + FOLDER + "Dockerfile");
        if (dockerfile == null) {
            throw new IOException("this jar lacks its files");
        }
        if (dockerfile.openConnection() instanceof JarURLConnection jar) {
            read(jar.getJarFile());
        } else {
            read(Path.of(dockerfile.toURI().resolve(".")));
        }
    }

    /**
     * Builds or pulls the image unless the engine has it, and returns its name.
     *
     * @param prebuilt the value of {@code JARNETES_IMAGE}; if it is empty, the image is built
     */
    static String provide(
            Docker docker,
            String prebuilt,
            Path logs,
            StartProgress progress,
            CompletableFuture<Void> stop) {
        if (prebuilt.contains("@")) {
            throw new UserException(
                    "JARNETES_IMAGE needs a tag instead of a digest, because the worker image's name is derived from it");
        }
        boolean builds = prebuilt.isEmpty();
        try {
            WorkerImage image = new WorkerImage();
            String name = builds ? image.name() : prebuilt + "-worker";
            if (docker.inspect("image", name, "{{.Id}}").isPresent()) {
                return name;
            }
            Path log = Files.createDirectories(logs).resolve("worker-image.log");
            progress.notice(
                    "%s the image %s, which takes a few minutes, once; its log is %s"
                            .formatted(builds ? "building" : "pulling", name, log));
            BooleanSupplier stopped =
                    () -> {
                        progress.waiting("the worker image");
                        return stop.isDone();
                    };
            if (builds) {
                image.build(docker, log, stopped);
            } else {
                run(docker.command(List.of("pull", "--", name)), log, stopped);
            }
            return name;
        } catch (IOException | URISyntaxException e) {
            String failure = builds ? "wasn't built" : "for JARNETES_IMAGE wasn't pulled";
            throw UserException.because("the worker image " + failure, e);
        }
    }

    /** The tag changes with the files, so that a newer jar doesn't run an older image. */
    private String name() {
        return "jarnetes-worker:" + ClusterLabel.shortHash(files.toString());
    }

    private void read(JarFile jar) throws IOException {
        for (JarEntry entry : Collections.list(jar.entries())) {
            if (entry.getName().startsWith(FOLDER)
                    && !entry.isDirectory()
                    && !Folders.isClutter(entry.getName().substring(FOLDER.length()))) {
                try (InputStream in = jar.getInputStream(entry)) {
                    files.put(
                            entry.getName().substring(FOLDER.length()),
                            new String(in.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
    }

    private void read(Path folder) throws IOException {
        try (Stream<Path> all = Folders.list(folder)) {
            for (Path file : all.toList()) {
                files.put(String.valueOf(file.getFileName()), Files.readString(file));
            }
        }
    }

    private void build(Docker docker, Path log, BooleanSupplier stopped) throws IOException {
        try (TemporaryFolder context = new TemporaryFolder(System.getenv())) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                Files.writeString(context.path().resolve(file.getKey()), file.getValue());
            }
            ProcessBuilder build = docker.command(arguments(context.path()));
            // Only BuildKit skips the stage that downloads the programs. It may need buildx.
            if (!System.getenv().getOrDefault("JARNETES_WORKER_PROGRAMS", "").isEmpty()) {
                build.environment().putIfAbsent("DOCKER_BUILDKIT", "1");
            }
            run(build, log, stopped);
        }
    }

    private static void run(ProcessBuilder command, Path log, BooleanSupplier stopped)
            throws IOException {
        Process process =
                Docker.start(command.redirectErrorStream(true).redirectOutput(log.toFile()));
        if (!Docker.await(process, stopped)) {
            throw new IOException("the start was stopped");
        }
        if (process.exitValue() != 0) {
            String end = Docker.end(log.toFile());
            throw new IOException(
                    end.substring(end.lastIndexOf('\n') + 1).strip() + "; see " + log);
        }
    }

    /**
     * Docker takes the values of the build arguments from the variables, as it does for the labs.
     */
    private List<String> arguments(Path context) {
        String network = System.getenv().getOrDefault("JARNETES_BUILD_NETWORK", "");
        return List.of(
                "build",
                "--tag=" + name(),
                "--build-arg=JARNETES_BASE",
                "--build-arg=JARNETES_WORKER_PROGRAMS",
                "--network=" + (network.isEmpty() ? "default" : network),
                context.toString());
    }
}
